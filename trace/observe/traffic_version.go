package observe

import (
	"time"

	"meshsim/clock"
)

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
	for i := range m.aged {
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

// NextTrafficChange returns when time alone may next change a count of the traffic outside windows, or clock.Never:
// work becomes overdue, or misses a deadline or a limit given to Follow. Call TrafficVersion first.
func (m *Metrics) NextTrafficChange() clock.Time {
	next := clock.Never
	for _, limit := range m.limits {
		next = min(next, m.totals.byClass[0].moving.nextOlderThan(limit, m.now))
	}
	for i := m.nextAged(0, next); i >= 0; i = m.nextAged(i+1, next) {
		en := &m.entries[i]
		if en.moving.total > 0 {
			next = min(next, m.nextMessageChange(en))
		}
		if en.asking.total > 0 {
			next = min(next, m.nextOverdue(en, &en.asking, 2, en.roundTrip, en.requests.Sent))
		}
		next = min(next, m.nextTimeout(en))
	}
	return next
}

func (m *Metrics) nextMessageChange(en *entry) clock.Time {
	next := m.nextOverdue(en, &en.moving, 1, en.latency, en.expected)
	queuedAge, _ := m.queueingTimes(en, nil)
	next = min(next, en.moving.nextOlderThan(queuedAge, m.now))
	if deadline := en.messageDeadline(); deadline != 0 {
		next = min(next, en.moving.nextOlderThan(deadline, m.now))
	}
	return next
}

// nextOverdue returns when open work may next cross one of the two ages between which cutoff chooses.
func (m *Metrics) nextOverdue(en *entry, open *ageList, trips time.Duration, finished *Histogram, all int64) clock.Time {
	unloaded := m.unloadedTime(en, nil, trips)
	grace, slowest := m.graceTimes(unloaded, finished)
	next := open.nextOlderThan(max(grace, slowest), m.now)
	if slowest > grace && open.total > toleratedSlow(all) {
		next = min(next, open.nextOlderThan(grace, m.now))
	}
	if unloaded > trips*en.unloadedDelay() { // the time for opening a session runs out
		next = min(next, en.lastOpening.Add(unloaded+1))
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
