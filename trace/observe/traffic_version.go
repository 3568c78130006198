package observe

import "meshsim/clock"

// trafficChanges counts what changes the numbers of the traffic.
type trafficChanges struct {
	edits   uint64 // of any tally
	ticks   uint64 // readings at which the age of open work mattered, or had mattered at the previous one
	overdue bool   // it did at the latest reading
}

// TrafficVersion returns a number that rises whenever a summary of the traffic, or of a part that is
// not a window, may have changed before the end of the run. Time alone changes them only while
// some work is overdue or late. Call Advance first.
func (m *Metrics) TrafficVersion() uint64 {
	m.catchUp()
	c, overdue := &m.changes, !m.totals.entries.reviews.overdue.isEmpty()
	if overdue || c.overdue {
		c.ticks++
	}
	c.overdue = overdue
	return c.edits + c.ticks
}

// NextTrafficChange returns when time alone may next change a count of the traffic outside windows, or clock.Never:
// work becomes overdue, or misses a deadline or a limit given to Follow. Call TrafficVersion first.
func (m *Metrics) NextTrafficChange() clock.Time {
	next := m.totals.entries.reviews.due.earliest()
	for _, limit := range m.limits {
		next = min(next, m.totals.byClass[0].moving.nextOlderThan(limit, m.now))
	}
	return next
}

// Version is like Metrics.TrafficVersion, as of its latest call, but ignores the messages of other parts.
func (p *TrafficPart) Version() uint64 {
	c := &p.metrics.changes
	if p.own {
		return p.edits + c.ticks
	}
	return c.edits + c.ticks
}
