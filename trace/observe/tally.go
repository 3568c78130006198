package observe

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/metricdef"
)

// tally counts the messages of one traffic entry: all of them, or those that a TrafficPart
// selects.
type tally struct {
	counts
	latency, roundTrip *Histogram // shared by the tallies of a part; nil in their sum
	inTime             []int64    // deliveries within each of Metrics.limits
	lastServed         clock.Time // in a window: the latest time at which a message was submitted that has arrived

	// Open work by time of submission; see Metrics.track.
	moving, held, asking ageList
	cutoffs              [workKinds]clock.Time // work that began earlier is counted as overdue

	aged  agedCounts // as of the latest review
	sums  []*tally   // the sums that include this tally
	isSum bool
}

// newTally returns a tally for a part or a total.
func (m *Metrics) newTally(latency, roundTrip *Histogram) *tally {
	t := &tally{latency: latency, roundTrip: roundTrip, inTime: make([]int64, len(m.limits))}
	m.partTallies = append(m.partTallies, t)
	return t
}

// counts is the part of a tally that can be added up. At any time, expected = delivered +
// lost + inFlight.
type counts struct {
	sent, expected, delivered, duplicates, inFlight, lost int64

	// The lost and the overdue deliveries that traffic.out_of_hops adds to lostBy[HopLimit].
	outOfHops, outOfHopsAtEnd int64

	// See metricdef.Omitted.
	ignoredAtLimit, endedAtLimit                    int64
	omittedLate, omittedUnanswered, omittedTimedOut int64

	redelivered   int64
	unsent        int64
	excused       int64 // deliveries that are due, but not expected
	late          int64 // without open messages
	hops, maxHops int64
	carried       metricdef.Carried
	lastDelivery  clock.Time
	lostBy        trace.Losses
	requests      trace.RequestSummary // Sent, Answered, TimedOut, and the lost ones of NotYetDue
	waiting       trace.WaitingSummary // set by Metrics.End
}

// add adds the counts of other messages.
func (c *counts) add(o *counts) {
	c.sent += o.sent
	c.expected += o.expected
	c.delivered += o.delivered
	c.duplicates += o.duplicates
	c.redelivered += o.redelivered
	c.outOfHops += o.outOfHops
	c.outOfHopsAtEnd += o.outOfHopsAtEnd
	c.ignoredAtLimit += o.ignoredAtLimit
	c.endedAtLimit += o.endedAtLimit
	c.omittedLate += o.omittedLate
	c.omittedUnanswered += o.omittedUnanswered
	c.omittedTimedOut += o.omittedTimedOut
	c.inFlight += o.inFlight
	c.lost += o.lost
	c.unsent += o.unsent
	c.excused += o.excused
	c.late += o.late
	c.hops += o.hops
	c.maxHops = max(c.maxHops, o.maxHops)
	c.carried.Missing += o.carried.Missing
	c.carried.Delivered += o.carried.Delivered
	c.carried.WithoutHops += o.carried.WithoutHops
	c.lastDelivery = max(c.lastDelivery, o.lastDelivery)
	if o.lost != 0 {
		for cause, n := range o.lostBy {
			c.lostBy[cause] += n
		}
	}
	c.requests.Sent += o.requests.Sent
	c.requests.Answered += o.requests.Answered
	c.requests.TimedOut += o.requests.TimedOut
	c.requests.NotYetDue += o.requests.NotYetDue
	c.waiting.Links += o.waiting.Links
	c.waiting.Queues += o.waiting.Queues
	c.waiting.Nodes += o.waiting.Nodes
	c.waiting.Sessions += o.waiting.Sessions
}

// owner determines the tallies that a delivery belongs to.
type owner struct {
	entry  int32 // index in Metrics.entries
	origin sim.NodeID
	honest bool // there are adversaries, and neither the origin nor the receiver is one
	cutOff bool // an honest unicast message whose every path crosses an adversary
}

// ownerOf returns the owner of a delivery. For a broadcast as a whole, the origin decides.
func (m *Metrics) ownerOf(entry int32, origin, receiver sim.NodeID) owner {
	return owner{entry: entry, origin: origin, honest: m.dishonest != nil && !m.isDishonest(origin) && !m.isDishonest(receiver)}
}

// CutOff reports whether two honest nodes are connected only through adversaries. It is false
// for the destination sim.Everyone.
func (m *Metrics) CutOff(origin, destination sim.NodeID) bool {
	return m.cfg.CutOff != nil && destination >= 0 && !m.isDishonest(origin) && !m.isDishonest(destination) && m.cfg.CutOff(origin, destination)
}

func (m *Metrics) isDishonest(node sim.NodeID) bool {
	return uint(node) < uint(len(m.dishonest)) && m.dishonest[node]
}

// each calls count with every tally that a delivery belongs to, and with the window of the
// tally's part, or nil.
func (m *Metrics) each(of owner, count func(*tally, *window)) {
	m.changes.edits++
	count(&m.entries[of.entry].tally, nil)
	if m.totals != nil {
		m.updateTotals(of.entry, count)
	}
	if m.parts != nil {
		m.eachPart(of, count)
	}
}

func (m *Metrics) eachPart(of owner, count func(*tally, *window)) {
	for _, origin := range [...]sim.NodeID{sim.NoNode, of.origin} {
		for _, p := range m.parts[origin] {
			if p.has(of.entry) && (of.honest || !p.honest) && !(of.cutOff && p.connected) {
				p.edits++
				count(p.ownTally(of.entry), p.window)
				if m.totals != nil {
					count(p.sum, nil)
				}
			}
		}
	}
}

// everyTally calls f with every tally.
func (m *Metrics) everyTally(f func(*tally)) {
	for i := range m.entries {
		f(&m.entries[i].tally)
	}
	for _, t := range m.partTallies {
		f(t)
	}
}

// expect counts messages that were submitted at a time, and deliveries that are expected.
func (m *Metrics) expect(of owner, at clock.Time, messages, deliveries int64) {
	m.lastOutcome = max(m.lastOutcome, at)
	m.each(of, func(t *tally, w *window) {
		t.sent += messages
		t.expected += deliveries
		if w != nil {
			w.expect(at, messages, deliveries)
		}
	})
}

// submit counts a message with the deliveries that it should lead to.
func (m *Metrics) submit(of owner, e *trace.Event, due clock.Time, deliveries int64) {
	m.expect(of, due, 1, deliveries)
	if en := &m.entries[of.entry]; en.Request != "" && e.Type == en.Request {
		m.ask(of, e, due)
	}
}

// LastOutcome returns when a measured message was last sent, delivered, answered, lost or found unsent.
func (m *Metrics) LastOutcome() clock.Time { return m.lastOutcome }

// arrive counts a first arrival.
func (m *Metrics) arrive(of owner, e *trace.Event, hops int64) {
	m.lastOutcome = max(m.lastOutcome, e.T)
	en := &m.entries[of.entry]
	deadline := en.messageDeadline()
	m.each(of, func(t *tally, w *window) {
		t.delivered++
		t.hops += hops
		t.maxHops = max(t.maxHops, hops)
		t.lastDelivery = e.T
		if t.latency != nil {
			t.latency.Add(int64(e.Latency))
		}
		countInTime(t.inTime, m.limits, e.Latency)
		if deadline != 0 && e.Latency > deadline {
			t.late++
		}
		if w != nil {
			w.deliver(e.T, e.Latency)
			t.lastServed = max(t.lastServed, e.T.Add(-e.Latency))
		}
	})
	if en.Answer != "" && e.Type == en.Answer {
		m.answered(of.entry, e)
	}
}

// countInTime counts a delivery for each limit that it kept.
func countInTime(counts []int64, limits []time.Duration, latency time.Duration) {
	for i := range counts {
		if latency <= limits[i] {
			counts[i]++
		}
	}
}

// open changes the number of deliveries in flight of a message that was submitted at a time.
func (m *Metrics) open(of owner, sent clock.Time, n int64) {
	m.each(of, func(t *tally, _ *window) {
		t.inFlight += n
		if m.tracking {
			t.addWork(movingWork, sent, n)
		}
	})
}

// lose changes the number of lost deliveries of a message. A negative n takes a loss back.
func (m *Metrics) lose(of owner, sent, now clock.Time, n int64, why trace.LossCause) {
	m.lastOutcome = max(m.lastOutcome, now)
	hasDeadline := m.entries[of.entry].messageDeadline() != 0
	m.each(of, func(t *tally, w *window) {
		t.lost += n
		t.lostBy[why] += n
		if hasDeadline {
			t.late += n
		}
		if w != nil {
			w.lose(sent, now, n)
		}
	})
}
