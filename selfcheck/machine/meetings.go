package machine

import (
	"cmp"
	"slices"

	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/world"
	"meshsim/trace"
)

// meeting is a link_up that makes a node greet a peer.
type meeting struct {
	event trace.Event // with the time of the step, which a pause may delay
	step  *world.Step
}

// OnGreeting makes Replay call greet with a link_up when an honest node handles it by greeting the peer.
func (m *Machine) OnGreeting(greet func(*trace.Event)) {
	m.greet = greet
	for i := range m.run.Index.About(record.Kinds(trace.LinkUp)) {
		e := m.run.Events[i]
		if step := m.run.Meeting(&e); step != nil && m.run.Greets() && m.run.Honest(e.Node) {
			e.T = step.T
			m.meetings = append(m.meetings, meeting{e, step})
		}
	}
	slices.SortFunc(m.meetings, func(a, b meeting) int { return cmp.Compare(a.step.ID, b.step.ID) })
}

// meetBefore handles the meetings that precede the event with a number.
func (m *Machine) meetBefore(seq int) *record.Finding {
	for ; len(m.meetings) > 0 && int(m.meetings[0].step.First) <= seq; m.meetings = m.meetings[1:] {
		e := &m.meetings[0].event
		if f := m.advance(e.T); f != nil {
			return f
		}
		m.current, m.now = e, e.T
		m.greet(e)
	}
	return nil
}
