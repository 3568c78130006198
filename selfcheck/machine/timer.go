package machine

import (
	"cmp"
	"fmt"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/trace"
)

// Deadline is a step that a node must take within an interval, which includes both ends.
type Deadline struct {
	Rule             string
	Action           string // completes "n0 does not …"
	Earliest, Latest clock.Time
	Settings         string // the scenario keys that determine the interval
	Adjusted         bool   // the interval already allows for the node's drift and pauses

	// Then is for steps that leave no event, such as an expiry. It runs after Latest, in place of
	// the finding that the step is missing.
	Then func() *record.Finding
}

// Timer holds at most one deadline. The zero value holds none.
type Timer struct{ p *pending }

type pending struct {
	Deadline
	state           *State
	since           *trace.Event
	number          int
	resets, crashes int // of the state and its node, when the deadline was set
	done            bool
}

// Expect sets a timer, replacing its deadline. A crash of the node or a reset of s cancels it.
//
// Unless the deadline is Adjusted or due at once, the node sets its own timer in the current step: Expect
// measures the delay on the node's clock, and extends the interval to the end of a pause.
func (s *State) Expect(t *Timer, d Deadline) {
	m := s.machine
	t.Cancel()
	m.set++
	if !d.Adjusted && d.Latest > m.now {
		c := m.run.Clock(s.node, m.current)
		d.Earliest = c.After(m.now, max(0, d.Earliest.Sub(m.now)))
		d.Latest = m.run.Unpaused(s.node, c.After(m.now, d.Latest.Sub(m.now)))
	}
	t.p = &pending{Deadline: d, state: s, since: m.current, number: m.set, resets: s.resets, crashes: m.crashes[s.node]}
	m.deadlines.Push(t.p)
}

// Cancel removes the deadline, if there is one.
func (t *Timer) Cancel() {
	if t.p != nil {
		t.p.done, t.p = true, nil
	}
}

// Pending reports whether the timer has a deadline.
func (t *Timer) Pending() bool { return t.p != nil && t.p.live() }

// Due reports whether the timer has a deadline whose interval has begun.
func (t *Timer) Due() bool {
	return t.Pending() && t.p.state.machine.now >= t.p.Earliest
}

// Meet records that e is the expected step, and returns a finding if it is early. The timer must be
// pending.
func (t *Timer) Meet(e *trace.Event) *record.Finding {
	if p := t.p; !t.Due() {
		return p.finding(e, "%s must %s %s, but does so at %v", p.state.machine.run.Name(p.state.node), p.Action, p.window(), e.T)
	}
	t.Cancel()
	return nil
}

func (p *pending) live() bool {
	return !p.done && p.resets == p.state.resets && p.crashes == p.state.machine.crashes[p.state.node]
}

func (p *pending) finding(e *trace.Event, format string, args ...any) *record.Finding {
	return p.state.Violation(p.Rule, e, format, args...).Given(p.Settings).Since(p.since)
}

func (p *pending) window() string {
	switch {
	case p.Earliest == p.Latest:
		return fmt.Sprintf("at %v", p.Latest)
	case p.Latest == clock.Never:
		return fmt.Sprintf("at %v or later", p.Earliest)
	case p.Earliest <= p.since.T:
		return fmt.Sprintf("by %v", p.Latest)
	}
	return fmt.Sprintf("between %v and %v", p.Earliest, p.Latest)
}

// Before puts the earliest deadline first.
func (p *pending) Before(q *pending) bool {
	return cmp.Or(cmp.Compare(p.Latest, q.Latest), p.number-q.number) < 0
}
