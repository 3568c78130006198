package trace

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
	c, overdue := &m.changes, m.hasOverdueWork()
	if overdue || c.overdue {
		c.ticks++
	}
	c.overdue = overdue
	return c.edits + c.ticks
}

func (m *Metrics) hasOverdueWork() bool {
	for i := range m.entries {
		en := &m.entries[i]
		var due clock.Time
		if en.Deadline != 0 {
			due = m.now - clock.Time(en.Deadline)
		}
		if en.moving.total > 0 && en.moving.since(max(due, m.messageCutoff(en, nil))) < en.moving.total ||
			en.asking.total > 0 && en.asking.since(max(due, m.requestCutoff(en))) < en.asking.total {
			return true
		}
	}
	return false
}

// Version is like Metrics.TrafficVersion, as of its latest call, but ignores the messages of other parts.
func (p *TrafficPart) Version() uint64 {
	c := &p.metrics.changes
	if p.own {
		return p.edits + c.ticks
	}
	return c.edits + c.ticks
}
