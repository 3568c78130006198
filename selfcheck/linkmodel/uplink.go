package linkmodel

import (
	"slices"

	"meshsim/selfcheck/faultmodel"
	"meshsim/sim"
	"meshsim/trace"
)

// leaveUplink takes the packets that a link has accepted out of its sender's uplink, and reports whether there were any.
func (m *model) leaveUplink(l *link) bool {
	if l.uplink == nil {
		return false
	}
	accepted, unsent := byPacket(l.line.unsent(m.now)), l.uplink.unsent(m.now)
	l.uplink.sent = slices.DeleteFunc(unsent, func(s transmission) bool { return accepted[s.packet] != nil })
	return len(l.uplink.sent) < len(unsent)
}

// byPacket indexes the transmissions of a link by their events.
func byPacket(all []transmission) map[*trace.Event]*transmission {
	index := map[*trace.Event]*transmission{}
	for i := range all {
		index[all[i].flights[0].event] = &all[i]
	}
	return index
}

// moveUp closes the gaps that an outage has left in an uplink, and checks the new times of the packets behind them.
func (m *model) moveUp(node sim.NodeID, c *faultmodel.Change) {
	turns, before := map[*trace.Event]*transmission{}, &transmission{end: m.now}
	for i := range m.uplinks[node].sent {
		s := &m.uplinks[node].sent[i]
		if s.start > m.now {
			s.follow(before)
			s.finish((*constantRate)(&m.Mesh.Nodes[node].Uplink.Bandwidth))
		}
		turns[s.packet], before = s, s
	}
	for i := range m.leaving[node] {
		l := &m.leaving[node][i]
		unsent, before := m.rewind(l), &transmission{end: m.now}
		for k := range unsent {
			s := &unsent[k]
			turn := turns[s.flights[0].event]
			if turn != nil {
				s.ready = turn.end
				s.follow(before)
				s.finish(l)
			}
			for n := range s.flights {
				m.checkMove(&s.flights[n], s, turn, c)
			}
			before = s
		}
	}
}

// checkMove checks a flight's times after an outage. turn is its transmission in the uplink, or nil if that is over.
func (m *model) checkMove(f *flight, s, turn *transmission, c *faultmodel.Change) {
	e, start := f.event, f.start
	if turn != nil {
		start = turn.start
	}
	if next := m.peek(f); start != f.start && isRescheduling(next) && next.T == m.now {
		e, f.start, f.arrive = m.take(f), next.Start, next.Arrive
	}
	switch wrong := f.check(s.end); {
	case f.gone:
	case f.start != start:
		m.fail(f.link, e, ruleUnsent, c.String(), "starts transmitting at %v after an outage has freed the uplink; expected: %v", f.start, start)
	case wrong != "":
		m.fail(f.link, e, ruleUnsent, c.String()+"; "+f.describe(s), "moves a packet up in the uplink, and plans %s", wrong)
	}
}
