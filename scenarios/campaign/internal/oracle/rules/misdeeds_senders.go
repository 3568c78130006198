package rules

import (
	"slices"
	"sort"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios/campaign/internal/oracle/machine"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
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
	timer machine.Timer
}

// floods checks the schedule of a flooder.
func (m *misdeedsModel) floods(e *trace.Event, a *schema.Adversary, b schema.Flood) *finding {
	from := e.T
	if e.Kind != trace.NodeUp && !isJunk(e) {
		return nil
	}
	s := m.nodes.At(e.Node, struct{}{})
	if e.Kind != trace.NodeUp {
		if !s.junk.Pending() || e.Destination != sim.Everyone || e.Size != 200 {
			return s.Violation("A12", e, "%s sends junk that isn't one of its scheduled broadcasts of 200 bytes", m.Name(e.Node)).Given("adversary.rate")
		}
		if f := s.junk.Meet(e); f != nil {
			return f
		}
		from++
	}
	period, messages := b.Rate.Gap()
	begin := clock.Time(a.Begins())
	if a.Every > 0 && from > begin {
		begin = from.Add(-(from.Sub(begin) % a.Every))
	}
	nth := func(n int) clock.Time { return begin + clock.Time(sim.ScaleHalfUp(uint64(n), period, messages)) }
	most := int(sim.ScaleHalfUp(uint64(max(from-begin, 0)), messages, period)) + 1
	due := nth(sort.Search(most, func(n int) bool { return nth(n) >= from }))
	if a.Ends() != 0 && due.Sub(begin) >= a.Ends()-a.Begins() {
		if due = begin.Add(a.Every); a.Every == 0 {
			return nil
		}
	}
	s.Expect(&s.junk, machine.Deadline{Rule: "A12", Action: "broadcast junk", Settings: "adversary.rate", Earliest: due, Latest: due})
	return nil
}

func isJunk(e *trace.Event) bool {
	return e.Kind == trace.EnvelopeSent && e.Type == mesh.TypeFlood && e.Flow == trace.Flow{}
}

// replays checks that a replayer repeats each message that it sees once, a second later.
func (m *misdeedsModel) replays(e *trace.Event, a *schema.Adversary) *finding {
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
	arrives := e.Cause > 0 && m.Events[e.Cause-1].Kind == trace.EnvelopeTransmitted && e.Reason != trace.RateLimited && e.Reason != trace.NodeIsDown &&
		(e.Reason != trace.Duplicate || !m.Scenario.Routing.Stores()) // a store hides duplicates from its node
	if !arrives || !misbehaves(a, e.T) || e.Destination == e.Node || author == e.Node || s.repeated[id] || len(s.captured) == 1024 {
		return nil
	}
	if put(&s.repeated, id, true); len(s.repeated) > 4096 { // it may forget ids from here on
		m.Abandon(e.Node)
		return nil
	}
	c, due := &capture{seen: e}, e.T.Add(time.Second)
	deadline := machine.Deadline{Rule: "A13", Action: "repeat a message that it saw", Settings: "adversary", Earliest: due, Latest: due}
	if !misbehaves(a, due) {
		deadline.Then = func() *finding { return nil }
	}
	s.Expect(&c.timer, deadline)
	s.captured = append(s.captured, c)
	return nil
}

// repeats checks a message that a replayer sends, which may also be one of its own.
func (m *misdeedsModel) repeats(e *trace.Event, s *adversaryState, a *schema.Adversary, author sim.NodeID) *finding {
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
		if c.timer.Due() && misbehaves(a, e.T) && copies(c.seen) && (arrival != nil || author != e.Node) {
			return c.timer.Meet(e)
		}
	}
	if author != e.Node || arrival != nil && copies(arrival) {
		return s.Violation("A13", e, "%s repeats a %s that isn't due: it repeats each message once, 1s after it saw it, and only while it is active", m.Name(e.Node), e.Type).Given("adversary")
	}
	return nil
}
