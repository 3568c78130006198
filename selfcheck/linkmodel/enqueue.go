package linkmodel

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/selfcheck/faultmodel"
	"meshsim/sim"
	"meshsim/trace"
)

// packet is a packet that a node has given to a wire.
type packet struct {
	send  *trace.Event // its envelope_sent or envelope_forwarded
	event *trace.Event // its transmission, or its drop before that
	key   sim.Key
	keyed bool // the key is known

	taken    clock.Time // when it was sent or released from a hold
	settings *settings  // of the link at that time
	held     bool       // a hold has kept it
}

func (p *packet) bytes() int64 { return p.send.Size + p.settings.keys.Header }

// heldPacket is a packet that waits for the end of a hold.
type heldPacket struct {
	packet
	link *link
	by   *faultmodel.Outage
}

// send gives the packets of a send to their wires.
func (m *model) send(e *trace.Event) {
	p := packet{send: e}
	p.key, p.keyed = m.PacketKey(e)
	m.checkMessage(e)
	left := e.Copies
	for seq := m.first[e.Seq]; seq != 0; seq = m.next[seq] {
		if p.event = m.event(seq); p.event.Copy != 0 {
			continue
		}
		l := m.wire(p.event.Node, p.event.Peer)
		switch left--; {
		case left < 0 || p.event.Node != e.Node || p.event.ID != e.ID:
			m.fail(l, p.event, ruleAccounted, fmt.Sprintf("event #%d has copies = %d", e.Seq, e.Copies), "%s that its node did not send", deed(p.event))
		case p.event.Size != e.Size:
			m.fail(l, p.event, ruleAccounted, fmt.Sprintf("event #%d sends %d bytes", e.Seq, e.Size), "%s", deed(p.event))
		case !l.opaque:
			m.offer(l, p)
		}
	}
	if left > 0 {
		m.place(e, left)
	}
}

// offer makes the checks of a link, in the order of docs/spec/links.md.
func (m *model) offer(l *link, p packet) {
	m.serve(l, m.now-1)
	switch p.taken, p.settings = m.now, l.settings; {
	case l.blocked != trace.NoReason:
		m.expectDrop(l, &p, l.blocked, ruleOutage, func() string { return l.describe() })
	case l.keys.MTU > 0 && p.send.Size > l.keys.MTU:
		m.expectDrop(l, &p, trace.MTU, ruleMTU, func() string { return l.describe("mtu") })
	case l.hold != nil:
		p.held = true
		m.held = append(m.held, heldPacket{p, l, l.hold})
	case l.queue.exists:
		m.enqueueLate(l, p)
	default:
		m.enqueue(l, &p)
	}
}

// release offers the packets of a hold to their links again.
func (m *model) release(hold *faultmodel.Outage) {
	var free []heldPacket
	m.held = slices.DeleteFunc(m.held, func(p heldPacket) bool {
		if p.by == hold {
			free = append(free, p)
		}
		return p.by == hold
	})
	for _, p := range free {
		m.offer(p.link, p.packet)
	}
}

// enqueue passes a packet through the uplink and a drop-tail queue. Both decide at once.
func (m *model) enqueue(l *link, p *packet) {
	ready, first := m.now, clock.Time(-1)
	if up := &m.Mesh.Nodes[l.From].Uplink; l.uplink != nil {
		if !l.uplink.room(ready, p.bytes(), up.Queue) {
			m.expectDrop(l, p, trace.QueueFull, ruleQueue, func() string { return m.describeUplink(l) })
			return
		}
		s := l.uplink.send(ready, ready, p.bytes(), (*constantRate)(&up.Bandwidth))
		ready, first, s.packet = s.end, s.start, p.event
	}
	if !l.line.room(ready, p.bytes(), l.keys.Queue) {
		m.expectDrop(l, p, trace.QueueFull, ruleQueue, func() string { return m.describeQueue(l, ready) })
		return
	}
	if !m.expectTransmission(l, p, ready) {
		return
	}
	s := l.line.send(m.now, ready, p.bytes(), l)
	if first < 0 {
		first = s.start
	}
	m.transmit(l, p, s, first)
}

func (m *model) describeUplink(l *link) string {
	return fmt.Sprintf("the uplink of %s, %s, %s", m.Name(l.From), schema.FormatValue(reflect.ValueOf(m.Mesh.Nodes[l.From].Uplink)), l.uplink.describe(m.now))
}

func (m *model) describeQueue(l *link, at clock.Time) string {
	state := "the link " + l.line.describe(at)
	if q := &l.queue; q.exists && l.line.free() >= at {
		state = fmt.Sprintf("the link is busy until %v, with %v", l.line.free(), q.backlog())
	}
	if l.uplink != nil {
		state += "; " + m.describeUplink(l)
	}
	return l.describe("queue", "queue_policy", "bandwidth", "header") + "; " + state
}

// expectDrop checks that the link drops a packet now, without transmitting it.
func (m *model) expectDrop(l *link, p *packet, reason trace.Reason, rule string, basis func() string) {
	if e := p.event; e.Kind == trace.EnvelopeDropped && e.Reason == reason && e.T == m.now {
		m.open[e.Seq] = false
	} else if !m.failOverdue(l, p) {
		m.fail(l, e, rule, basis(), "%s; expected: a drop as %s at %v", deed(e), reason, m.now)
	}
}

// expectTransmission checks that the link accepts a packet now, which reaches its queue at ready.
func (m *model) expectTransmission(l *link, p *packet, ready clock.Time) bool {
	e := p.event
	if e.Kind == trace.EnvelopeTransmitted && e.T == m.now {
		m.open[e.Seq] = false
		return true
	}
	if !m.failOverdue(l, p) {
		rule, basis := m.ruleAgainst(l, p, ready)
		m.fail(l, e, rule, basis, "%s; expected: a transmission at %v", deed(e), m.now)
	}
	return false
}

// ruleAgainst returns the rule that the event of a packet breaks if the model has no reason for it,
// and the state of the link that says so.
func (m *model) ruleAgainst(l *link, p *packet, at clock.Time) (rule, basis string) {
	switch e := p.event; {
	case e.Reason == trace.MTU:
		return ruleMTU, p.settings.describe("mtu")
	case e.Reason == trace.QueueFull && l.queue.exists:
		return rulePolicy, m.describeQueue(l, at) + l.queue.describe(l.QueuePolicy)
	case e.Reason == trace.QueueFull:
		return ruleQueue, m.describeQueue(l, at)
	case e.Kind == trace.EnvelopeDropped:
		return ruleOutage, l.faultsAt(min(e.T, m.now))
	case p.held || !l.queue.exists:
		return ruleHold, fmt.Sprintf("event #%d sends the packet at %v, when %s", p.send.Seq, p.send.T, l.faultsAt(p.send.T))
	}
	return ruleRate, fmt.Sprintf("event #%d sends the packet at %v; %s", p.send.Seq, p.send.T, m.describeQueue(l, at))
}

// faultsAt lists the faults that are in effect on a link at a time.
func (l *link) faultsAt(t clock.Time) string {
	s, _ := l.settingsAt(t)
	return s.describe()
}

// failOverdue reports a packet in the queue whose event comes before that of p. The model and the
// run parted there, and p only shows a consequence.
func (m *model) failOverdue(l *link, p *packet) bool {
	var first *packet
	for i := range l.queue.waiting {
		other := &l.queue.waiting[i]
		e := other.event
		past := e.T < m.now || e.T == m.now && (e.Reason == trace.NoReason || e.Reason == trace.QueueFull) // an outage drops all at once
		if past && e.Seq < cmp.Or(first, p).event.Seq && !l.queue.excuses(other) {
			first = other
		}
	}
	if first != nil {
		m.failWaiting(l, first)
	}
	return first != nil
}

func (m *model) failWaiting(l *link, p *packet) {
	rule, basis := m.ruleAgainst(l, p, m.now)
	m.fail(l, p.event, rule, basis, "%s; expected: the packet goes on waiting", deed(p.event))
}

// checkWaiting checks that the packets that still wait at the end of the run have no event.
func (m *model) checkWaiting() {
	for i := range m.wires {
		l := &m.wires[i]
		m.serve(l, m.End)
		for _, p := range l.queue.waiting {
			if l.queue.excuses(&p) {
				m.open[p.event.Seq] = false
			} else {
				m.failWaiting(l, &p)
			}
		}
	}
	for _, p := range m.held {
		m.failWaiting(p.link, &p.packet)
	}
}

// unplaced is a send of which some packets have no event. They must still wait at the end of the
// run, but no event says at which links.
type unplaced struct {
	send    *trace.Event
	packets int32
	links   []*link // those at which one may wait
	keeper  *link   // the first at which one had to wait when it was sent, or nil
}

// place finds the links that may have the packets of a send that have no event.
func (m *model) place(e *trace.Event, packets int32) {
	u := unplaced{send: e, packets: packets}
	if m.Mesh.Nodes[e.Node].Radio { // one packet may be the radio's
		u.packets--
	}
	for i := range m.leaving[e.Node] {
		l := &m.leaving[e.Node][i]
		if l.opaque {
			u.packets--
			continue
		}
		m.serve(l, m.now-1)
		waits := l.hold != nil || l.queue.exists && (l.line.free() > m.now || len(l.queue.waiting) > 0)
		for seq := m.first[e.Seq]; seq != 0 && waits; seq = m.next[seq] {
			waits = m.event(seq).Peer != l.To // otherwise this link's packet has an event
		}
		if !waits || l.blocked != trace.NoReason {
			continue
		}
		if u.keeper = cmp.Or(u.keeper, l); l.lastSend < e.Seq {
			l.queue.uncertain, u.links = true, append(u.links, l)
		}
	}
	if u.packets > 0 {
		m.unplaced = append(m.unplaced, u)
	}
}

// checkUnplaced checks that each packet without an event has a link at which it can still wait.
func (m *model) checkUnplaced() {
	for _, u := range m.unplaced {
		if u.send.T >= m.End {
			return
		}
		crash := m.Schedule.Nodes[u.send.Node].Down.Next(u.send.T)
		crashed := crash != nil && crash.From < m.End
		waiting := slices.DeleteFunc(u.links, func(l *link) bool {
			s, _ := l.settingsAt(m.End - 1)
			return crashed || s.hold == nil && l.hold == nil && !(l.queue.exists && l.line.free() >= m.End)
		})
		if int32(len(waiting)) < u.packets {
			m.found = record.Violation(ruleAccounted, u.send, "a packet that %s sends is never transmitted or dropped%s", m.Name(u.send.Node), m.lastSeen(u)).
				Because(fmt.Sprintf("packets without an event: %d of %d; links that may hold one until %v: %d", u.packets, u.send.Copies, m.End, len(waiting)))
			return
		}
	}
}

// lastSeen says where a lost packet may have waited, and which step should have taken it from there.
func (m *model) lastSeen(u unplaced) string {
	l := u.keeper
	if l == nil {
		return ", although no link has a reason to keep it"
	}
	place, step := "in the queue of", "the link must serve it"
	if s, _ := l.settingsAt(u.send.T); s.hold != nil {
		place, step = "under the hold fault "+s.hold.Fault.Name+" on", "the fault's end must release it"
	}
	if crash := m.Schedule.Nodes[l.From].Down.Next(u.send.T); crash != nil && crash.From < m.End {
		step += fmt.Sprintf(", or the sender's crash at %v must drop it", crash.From)
	}
	return fmt.Sprintf("; it had to wait %s %s, and %s", place, m.linkName(l.MeshLink), step)
}
