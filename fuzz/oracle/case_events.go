package oracle

import (
	"iter"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/trace"
)

// index returns the index of the case's events.
func (c *Case) index() *record.Index {
	if r := c.record; r != nil && len(c.Events) == len(r.Events) && (len(c.Events) == 0 || &c.Events[0] == &r.Events[0]) {
		return &r.Index
	}
	return record.IndexOf(c.Events) // the caller has replaced the events
}

// events iterates over the events of the given kinds.
func (c *Case) events(of []trace.Kind) iter.Seq[*trace.Event] {
	return func(yield func(*trace.Event) bool) {
		for i := range c.index().About(record.Kinds(of...)) {
			if !yield(&c.Events[i]) {
				return
			}
		}
	}
}

// end returns the last instant of the run, which may be incomplete.
func (c *Case) end() clock.Time {
	return min(clock.Time(c.record.Scenario.Duration), clock.Time(c.Result.SimNS))
}
