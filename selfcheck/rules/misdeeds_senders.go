package rules

import (
	"slices"
	"sort"
	"time"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/mesh"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
)

// adversaryState is the state of the behaviours that send messages of their own.
type adversaryState struct {
	machine.State
	junk     machine.Timer
	captured []*capture      // oldest first
	repeated map[string]bool // ids of all messages that were captured
}

// capture is a message that a replayer must repeat.
type capture struct {
	seen  *trace.Event
	due   clock.Time
	timer machine.Timer
}

// floods checks the schedule of a flooder.
func (m *misdeedsModel) floods(e *trace.Event, a *adversaryEntry, b schema.Flood) *finding {
	if e.Kind != trace.NodeUp && !isJunk(e) {
		return nil
	}
	s := m.nodes.At(e.Node, struct{}{})
	if e.Kind == trace.NodeUp {
		m.expectJunk(s, m.HandledIn(e), a, b, 0)
		return nil
	}
	if !s.junk.Pending() || e.Destination != sim.Everyone || e.Size != 200 {
		return s.Violation("A12", e, "%s sends junk that isn't one of its scheduled broadcasts of 200 bytes", m.Name(e.Node)).
			Given("adversary.rate")
	}
	if f := s.junk.Meet(e); f != nil {
		return f
	}
	m.expectJunk(s, m.StepOf(e.Node, e), a, b, time.Nanosecond)
	return nil
}

// expectJunk expects the first broadcast that is due at least some time after a step (A12). If the node's
// clock is set back before the timer fires, the node sends nothing and sets the timer again.
func (m *misdeedsModel) expectJunk(s *adversaryState, step *world.Step, a *adversaryEntry, b schema.Flood, after time.Duration) {
	if step == nil {
		return
	}
	c := m.ClockIn(s.Node(), step)
	local := nextJunk(a, b, c.Local.At(step.T).Add(after))
	due := m.Unpaused(s.Node(), c.Reaches(step.T, local))
	if fired, now := m.adversaryTimer(s.Node(), step, due); now < local {
		m.expectJunk(s, fired, a, b, 0)
	} else if local != clock.Never {
		s.Expect(&s.junk, machine.Deadline{
			Rule: "A12", Action: "broadcast junk", Settings: "adversary.rate", Earliest: due, Latest: due, Adjusted: true,
		})
	}
}

// adversaryTimer returns the step, if any, in which an adversary handles a timer that it set in another,
// and what its clock shows then.
func (m *misdeedsModel) adversaryTimer(node sim.NodeID, setIn *world.Step, due clock.Time) (*world.Step, clock.Time) {
	for s := range m.timersAt(node, due, setIn.ID) {
		if s.Owner == nil {
			return s, m.ClockIn(node, s).Local.At(due)
		}
	}
	return nil, m.ClockAt(node, due).Local.At(due)
}

// nextJunk returns the first time of a flooder's schedule from a time on, or clock.Never. Both are local.
func nextJunk(a *adversaryEntry, b schema.Flood, from clock.Time) clock.Time {
	period, messages := b.Rate.Gap()
	begin := a.begin
	if a.period > 0 && from > begin {
		begin = from.Add(-(from.Sub(begin) % a.period))
	}
	nth := func(n int) clock.Time { return begin + clock.Time(sim.ScaleHalfUp(uint64(n), period, messages)) }
	most := int(sim.ScaleHalfUp(uint64(max(from-begin, 0)), messages, period)) + 1
	switch due := nth(sort.Search(most, func(n int) bool { return nth(n) >= from })); {
	case a.end == clock.Never || due.Sub(begin) < a.end.Sub(a.begin):
		return due
	case a.period == 0:
		return clock.Never
	}
	return begin.Add(a.period)
}

func isJunk(e *trace.Event) bool {
	return e.Kind == trace.EnvelopeSent && e.Type == mesh.TypeFlood && e.Flow == trace.Flow{}
}

// replays checks that a replayer repeats each message that it sees once, a second later.
func (m *misdeedsModel) replays(e *trace.Event, a *adversaryEntry) *finding {
	p := m.PayloadOf(e)
	if !p.BuiltIn || !p.IsCIP && !record.IsSegment(e) || m.entry(e.Node, "delay") != nil { // a delay hides when it saw a message
		return nil
	}
	s, id, author := m.nodes.At(e.Node, struct{}{}), "", e.Origin
	if said := m.cip(e); p.IsCIP {
		id, author = said.ID, said.Sender
	}
	s.captured = slices.DeleteFunc(s.captured, func(c *capture) bool { return !c.timer.Pending() })
	if e.Kind == trace.EnvelopeSent {
		return m.repeats(e, s, a, author)
	}
	if id == "" {
		id = e.ID.String()
	}
	if m.arrives(e) && a.activeAt(m.LocalTime(e)) && e.Destination != e.Node && author != e.Node && !s.repeated[id] {
		m.captures(e, s, a, id)
	}
	return nil
}

// arrives reports whether an event shows that a packet has reached the node's behaviours.
func (m *misdeedsModel) arrives(e *trace.Event) bool {
	hidden := e.Reason == trace.Duplicate && m.Scenario.Routing.Stores() || record.ArrivesExpired(e) // a store hides these from its node
	return e.Cause > 0 && m.Events[e.Cause-1].Kind == trace.EnvelopeTransmitted &&
		!e.Reason.BeforeProtocols() && !hidden
}

// captures expects a replayer to repeat a message after a second of its clock, if it is active then (A13).
func (m *misdeedsModel) captures(e *trace.Event, s *adversaryState, a *adversaryEntry, id string) {
	step := m.StepOf(e.Node, e)
	if len(s.captured) == 1024 || step == nil {
		return
	}
	c := &capture{seen: e, due: m.Clock(e.Node, e).After(e.T, time.Second)}
	put(&s.repeated, id, true)
	// From here on, it may forget ids; or a change of its drift lets this timer repeat an earlier message.
	if n := len(s.captured); len(s.repeated) > 4096 || n > 0 && c.due < s.captured[n-1].due {
		m.Abandon(e.Node)
		return
	}
	at := m.Unpaused(e.Node, c.due)
	deadline := machine.Deadline{
		Rule: "A13", Action: "repeat a message that it saw", Settings: "adversary", Earliest: at, Latest: at, Adjusted: true,
	}
	if _, now := m.adversaryTimer(e.Node, step, at); !a.activeAt(now) {
		deadline.Then = func() *finding { return nil }
	}
	s.Expect(&c.timer, deadline)
	s.captured = append(s.captured, c)
}

// repeats checks a message that a replayer sends, which may also be one of its own.
func (m *misdeedsModel) repeats(e *trace.Event, s *adversaryState, a *adversaryEntry, author sim.NodeID) *finding {
	copies := func(of *trace.Event) bool {
		return of.Type == e.Type && of.Destination == e.Destination && m.PayloadOf(of).Text == m.PayloadOf(e).Text
	}
	// The node may capture one of its own segments from another replayer, and then send the same text twice.
	// The timer of the repetition has the cause of the capture: the arrival of a packet for another node.
	var arrival *trace.Event
	if e.Cause > 0 && m.Events[e.Cause-1].Kind == trace.EnvelopeTransmitted && m.Events[e.Cause-1].Destination != e.Node {
		arrival = &m.Events[e.Cause-1]
	}
	for _, c := range s.captured {
		if c.timer.Due() && a.activeAt(m.LocalTime(e)) && copies(c.seen) && (arrival != nil || author != e.Node) {
			return c.timer.Meet(e)
		}
	}
	if author != e.Node || arrival != nil && copies(arrival) {
		return s.Violation("A13", e, "%s repeats a %s that isn't due: it repeats each message once, 1s after it saw it, and only while it is active", m.Name(e.Node), e.Type).Given("adversary")
	}
	return nil
}
