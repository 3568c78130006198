package linkmodel

import (
	"cmp"
	"fmt"
	"math"
	"reflect"
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// checkArrivals checks what becomes of each packet at the end of its link.
func (m *model) checkArrivals() {
	queued := map[sim.NodeID][]*flight{} // by receiver with a downlink
	for i := range m.flights {
		f := &m.flights[i]
		l := f.link
		m.now = min(f.arrive, m.End)
		if f.gone || f.arrive > m.End {
			m.checkNotBefore(f, f.arrive)
			continue
		}
		switch s, _ := l.settingsAt(f.arrive); {
		case s.severed != trace.NoReason:
			m.expectEnd(f, s.severed, f.arrive, ruleOutage, func() string { return s.describe() })
		case m.Mesh.Nodes[l.To].Downlink.Bandwidth > 0:
			queued[l.To] = append(queued[l.To], f)
		default:
			m.checkEntry(f, f.arrive, f.arrive, nil)
		}
	}
	for node := range sim.NodeID(len(m.Mesh.Nodes)) {
		if flights := queued[node]; flights != nil {
			m.checkDownlink(node, flights)
		}
	}
}

// checkNotBefore checks that a packet which is gone, or is due after the end of the run, has no event.
func (m *model) checkNotBefore(f *flight, due clock.Time) {
	switch e := m.peek(f); {
	case e == nil:
	case f.gone:
		m.fail(f.link, e, ruleAccounted, fmt.Sprintf("the packet of event #%d is dropped already", f.event.Seq), "%s", deed(e))
	default:
		m.failEnd(f, ruleArrival, fmt.Sprintf("event #%d transmits it", f.event.Seq), "nothing before %v", due)
	}
}

// expectEnd checks that a packet is dropped at a time.
func (m *model) expectEnd(f *flight, reason trace.Reason, at clock.Time, rule string, basis func() string) {
	switch e := m.peek(f); {
	case e != nil && e.Kind == trace.EnvelopeDropped && e.Reason == reason && e.T == at:
		m.take(f)
	case e != nil || at < m.End:
		m.failEnd(f, rule, basis(), "a drop as %s at %v", reason, at)
	}
}

// failEnd reports that the next event of a flight is missing or not the expected one.
func (m *model) failEnd(f *flight, rule, basis, want string, args ...any) {
	e, what := f.event, "neither delivers nor drops a packet"
	if next := m.peek(f); next != nil {
		e, what = next, deed(next)
	}
	if e.Layer == trace.Wire && e.T < f.arrive {
		rule, basis = ruleUnsent, fmt.Sprintf("no outage or crash interrupts the transmission of event #%d", f.event.Seq)
	}
	m.fail(f.link, e, rule, basis, "%s; expected: %s", what, fmt.Sprintf(want, args...))
}

// checkEntry checks a packet that reaches its node between two times, which are usually equal.
// downlink describes the downlink that it has passed, and is nil if there is none.
func (m *model) checkEntry(f *flight, earliest, latest clock.Time, downlink func() string) {
	e, node := m.peek(f), &m.Schedule.Nodes[f.link.To]
	basis := func() string {
		text := fmt.Sprintf("the packet of event #%d arrives at %v, when %s", f.event.Seq, f.arrive, f.link.faultsAt(f.arrive))
		if downlink != nil {
			text += "; " + downlink()
		}
		return text
	}
	seenCorrupt := e != nil && e.Reason == trace.Corrupt
	switch {
	case e != nil && e.Layer == trace.Wire && !seenCorrupt, e != nil && e.T < earliest:
		m.failEnd(f, ruleArrival, basis(), "a delivery at %v", earliest)
		return
	case e != nil && !f.corrupt.allows(seenCorrupt):
		m.fail(f.link, e, ruleImpairment, f.settings.describe("corrupt"), "%s, contrary to the packet's random value", either(seenCorrupt, "corrupts a packet", "doesn't corrupt a packet"))
		return
	case earliest != latest:
		if e != nil {
			m.take(f)
		}
		return
	case seenCorrupt || f.corrupt == yes:
		m.expectEnd(f, trace.Corrupt, earliest, ruleArrival, basis)
		return
	}
	if down := node.Down.At(earliest); down != nil {
		if e != nil && e.T == earliest && e.Seq < down.By.Strike && e.Reason != trace.NodeIsDown {
			return // this packet may be what led the program to its crash point
		}
		m.expectEnd(f, trace.NodeIsDown, earliest, ruleArrival, func() string { return basis() + "; its receiver is down" })
		return
	}
	due := earliest
	if pause := node.Paused.At(due); pause != nil {
		if crash := node.Down.Next(due); crash != nil && crash.From <= pause.To && e == nil {
			return // the drop names the crash as its cause
		} else if crash != nil && crash.From < pause.To {
			m.failEnd(f, ruleArrival, basis()+"; its receiver is paused", "the crash at %v drops it", crash.From)
			return
		}
		due = pause.To
	}
	switch keeps := m.Keeps(f.link.To); {
	case e == nil && (keeps || due >= m.End):
	case e == nil, e.T < due, e.T > due && !keeps, e.Reason == trace.NodeIsDown:
		m.failEnd(f, ruleArrival, basis(), "%s handles it at %v", m.Name(f.link.To), due)
	}
}

// checkDownlink passes the packets that arrive at a node through its downlink.
func (m *model) checkDownlink(node sim.NodeID, flights []*flight) {
	// Of the packets that arrive together, the events show which were first, and the queue is at its
	// fullest for those that it drops.
	turn := func(f *flight) uint64 {
		if e := m.peek(f); e == nil {
			return math.MaxUint64 - 1
		} else if !isRefusal(e) {
			return e.Seq
		}
		return math.MaxUint64
	}
	slices.SortStableFunc(flights, func(a, b *flight) int {
		if a.arrive != b.arrive {
			return cmp.Compare(a.arrive, b.arrive)
		}
		return cmp.Compare(turn(a), turn(b))
	})
	spec, line := &m.Mesh.Nodes[node].Downlink, transmitter{}
	uncertain := false // the order of some packets since the downlink was last idle is unknown
	blind := m.behindOpaque[node]
	for i, f := range flights {
		at := f.arrive
		if m.now = at; i == 0 || flights[i-1].arrive != at {
			uncertain = blind || uncertain && line.free() > at || m.isAmbiguous(node, flights[i:])
		}
		s, _ := f.link.settingsAt(at)
		bytes := f.event.Size + s.keys.Header
		basis := func() string {
			return fmt.Sprintf("the downlink of %s, %s, %s", m.Name(node), schema.FormatValue(reflect.ValueOf(*spec)), line.describe(at))
		}
		switch refused := isRefusal(m.peek(f)); {
		case uncertain && refused, !uncertain && !line.room(at, bytes, spec.Queue):
			m.expectEnd(f, trace.QueueFull, at, ruleQueue, basis)
		case refused:
			m.failEnd(f, ruleQueue, basis(), "the downlink has room")
		case uncertain:
			line.send(at, at, bytes, (*constantRate)(&spec.Bandwidth))
			m.checkEntry(f, at, clock.Never, basis)
		default:
			end := line.send(at, at, bytes, (*constantRate)(&spec.Bandwidth)).end
			m.checkEntry(f, end, end, basis)
		}
	}
}

func isRefusal(e *trace.Event) bool {
	return e != nil && e.Layer == trace.Wire && e.Reason == trace.QueueFull
}

// isAmbiguous reports whether the first flights arrive together, and their events don't show in which
// order: the node may handle one of them late or never.
func (m *model) isAmbiguous(node sim.NodeID, flights []*flight) bool {
	at := flights[0].arrive
	if len(flights) == 1 || flights[1].arrive != at {
		return false
	}
	last := at
	for _, f := range flights {
		e := m.peek(f)
		if f.arrive != at {
			break
		} else if e == nil {
			return true
		}
		last = max(last, e.T)
	}
	pause := m.Schedule.Nodes[node].Paused.Next(at)
	return m.Keeps(node) || pause != nil && pause.From <= last
}
