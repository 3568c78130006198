package observe

import (
	"cmp"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/metricdef"
)

// Part selects messages. Each field narrows the selection; a part has at most one of
// Class, Flow and Node.
type Part struct {
	Class string // traffic class
	Flow  string // name of a traffic entry
	Node  sim.NodeID
	Last  time.Duration // submitted during this time before now; 0: at any time

	Honest    bool // only deliveries from one honest node to another
	Connected bool // without the unicast messages for which Metrics.CutOff is true
}

// AllTraffic selects all messages that count.
var AllTraffic = Part{Node: sim.NoNode}

// TrafficPart has the numbers of a Part while the run goes on.
type TrafficPart struct {
	metrics   *Metrics
	entry     int32 // −1: any
	class     int32 // 0: any
	honest    bool
	connected bool
	ofNode    bool
	window    *window // nil: the whole run

	// A part that is not made of whole entries has tallies of its own, by entry.
	own                bool
	tallies            []*tally
	sum                *tally // of those tallies, once the metrics have totals
	latency, roundTrip *Histogram
	edits              uint64 // of those tallies
	reviews            reviews
}

// Follow counts the messages of a part from now on, and which of them were delivered
// within each of the given times. It must be called before the first event.
func (m *Metrics) Follow(of Part, limits ...time.Duration) *TrafficPart {
	p := &TrafficPart{metrics: m, entry: -1, honest: of.Honest && m.dishonest != nil, connected: of.Connected && m.cfg.CutOff != nil}
	if of.Flow != "" {
		p.entry = m.entryOf(trace.Flow{Name: of.Flow})
	}
	if at, known := slices.BinarySearch(m.names, of.Class); known {
		p.class = int32(at + 1)
	}
	if of.Last > 0 {
		p.window = &window{length: of.Last, limits: limits, sum: cohort{inTime: make([]int64, len(limits))}}
	}
	p.ofNode = of.Node != sim.NoNode
	selectsMessages := p.honest || p.connected || p.ofNode
	p.own = selectsMessages || p.window != nil
	if p.own {
		p.latency, p.roundTrip = new(Histogram), new(Histogram)
		p.sum = m.newTally(nil, nil)
		p.sum.isSum = true
		m.ownParts = append(m.ownParts, p)
		if m.parts == nil {
			m.parts = make(map[sim.NodeID][]*TrafficPart)
		}
		m.parts[of.Node] = append(m.parts[of.Node], p)
	}
	for _, longest := range limits {
		if !slices.Contains(m.limits, longest) {
			m.limits = append(m.limits, longest)
			m.everyTally(func(t *tally) { t.inTime = append(t.inTime, 0) })
		}
	}
	return p
}

// has reports whether the part includes messages of an entry.
func (p *TrafficPart) has(entry int32) bool {
	return (p.entry < 0 || p.entry == entry) && p.metrics.entries[entry].in(p.class)
}

// ownTally returns the part's tally of an entry, and creates it if needed.
func (p *TrafficPart) ownTally(entry int32) *tally {
	for int(entry) >= len(p.tallies) {
		p.tallies = append(p.tallies, nil)
	}
	if p.tallies[entry] == nil {
		p.tallies[entry] = p.metrics.newTally(p.latency, p.roundTrip)
		p.tallies[entry].sums = []*tally{p.sum}
		if p.window != nil {
			p.window.entries++
		}
	}
	return p.tallies[entry]
}

// total returns the sum of the part's tallies.
func (p *TrafficPart) total() *tally {
	totals := p.metrics.totals
	switch {
	case p.own:
		return p.sum
	case p.entry >= 0:
		return cmp.Or(p.tallyOf(p.entry), totals.none)
	}
	return totals.byClass[p.class]
}

// tallyOf returns the part's tally of an entry, or nil if it has none.
func (p *TrafficPart) tallyOf(entry int32) *tally {
	switch en := &p.metrics.entries[entry]; {
	case p.own && int(entry) < len(p.tallies):
		return p.tallies[entry]
	case !p.own && en.sums != nil && p.has(entry):
		return &en.tally
	}
	return nil
}

// Fill updates a summary; times only if latency is true. Of a window it has the numbers
// that WindowKeys names. It reports false for a window that began before the run, unless
// the run has ended.
func (p *TrafficPart) Fill(s *trace.ClassSummary, latency bool) bool {
	m := p.metrics
	p.catchUp()
	if p.window == nil {
		p.fillCounts(s)
	} else {
		p.fillWindow(s)
	}
	if latency {
		p.fillTimes(s)
	}
	return p.window == nil || m.ended || m.now >= clock.Time(p.window.length)
}

func (p *TrafficPart) fillCounts(s *trace.ClassSummary) {
	total := p.total()
	sum := total.counts
	sum.late += total.aged.late
	sum.requests.Undecided = total.asking.total - total.asking.overdue
	sum.requests.NotYetDue += total.aged.requestsNotYetDue
	s.NotYetDue = total.aged.notYetDue
	s.Sent, s.Expected, s.Delivered, s.Lost = sum.sent, sum.expected, sum.delivered, sum.lost
	s.InFlight, s.Waiting = sum.inFlight, sum.waiting
	s.Undecided = total.undecidedSince(0)
	s.Duplicates, s.LostBy, s.Late, s.LastDeliveryNS = sum.duplicates, sum.lostBy, sum.late, int64(sum.lastDelivery)
	s.Unsent, s.Due = sum.unsent, sum.expected+sum.excused
	s.Redelivered = sum.redelivered
	s.OutOfHops = p.outOfHops(s, sum.outOfHops+sum.outOfHopsAtEnd)
	s.Hops = trace.HopSummary{Mean: trace.Ratio(sum.hops, sum.delivered), Max: sum.maxHops}
	s.Omitted = metricdef.Omitted{
		Late: sum.omittedLate, Unanswered: sum.omittedUnanswered, TimedOut: sum.omittedTimedOut,
		Carried: sum.carried, IgnoredAtLimit: sum.ignoredAtLimit, EndedAtLimit: sum.endedAtLimit,
	}
	sum.requests.Unanswered = sum.requests.Sent - sum.requests.Answered - sum.requests.Undecided
	sum.requests.RoundTripNS = s.Requests.RoundTripNS
	s.Requests = sum.requests
	s.FillRatios()
}

// Measured reports whether some, and whether all, of the part's window lies between the warm-up
// and the drain. Both are true for a part without a window.
func (p *TrafficPart) Measured() (some, all bool) {
	if p.window == nil {
		return true, true
	}
	m := p.metrics
	start := max(p.window.start(m.now), 0)
	return start <= m.cfg.To && m.now >= m.cfg.From, m.within(start) && m.within(m.now)
}

func (p *TrafficPart) fillWindow(s *trace.ClassSummary) {
	m, w := p.metrics, p.window
	s.Sent, s.Expected, s.Delivered, s.Lost = w.sum.sent, w.sum.expected, w.sum.delivered, w.sum.lost
	s.InFlight = s.Expected - s.Delivered - s.Lost
	s.Undecided = p.sum.undecidedSince(w.start(m.now))
	s.Unsent, s.Due = w.sum.unsent, w.sum.expected+w.sum.excused
	w.nextLate = p.nextLate()
	s.FillRatios()
}

// nextLate returns when a message of the part's window may next become overdue or miss a limit, or clock.Never.
func (p *TrafficPart) nextLate() clock.Time {
	next := p.reviews.due.earliest()
	for _, limit := range p.window.limits {
		next = min(next, p.sum.moving.nextOlderThan(limit, p.metrics.now))
	}
	return next
}

// fillTimes updates latencies and round trips. Overdue work is censored.
func (p *TrafficPart) fillTimes(s *trace.ClassSummary) {
	m := p.metrics
	total := p.total()
	overdue := total.moving.union(&total.held).censored(m.now)
	if p.window != nil {
		s.LatencyNS = p.window.latency(overdue)
		return
	}
	s.LatencyNS = summarize(cmp.Or(p.latency, total.latency), overdue)
	s.Requests.RoundTripNS = summarize(cmp.Or(p.roundTrip, total.roundTrip), total.asking.censored(m.now))
}

// InTime returns how many messages arrived within a time given to Follow, and of how many
// that is known or in doubt; see NotYetDue.
func (p *TrafficPart) InTime(longest time.Duration) (n, of int64) {
	m := p.metrics
	p.catchUp()
	since := m.now - clock.Time(longest)
	if w := p.window; w != nil {
		of = w.sum.expected - p.sum.undecidedSince(max(since, w.start(m.now)))
		if longest >= w.length { // a message leaves the window before it is due, and must not escape
			of += p.sum.openBefore(since)
		}
		return w.sum.inTime[slices.Index(w.limits, longest)], of
	}
	total := p.total()
	return total.inTime[slices.Index(m.limits, longest)], total.expected - total.undecidedSince(since)
}

// NotYetDue returns how many of the messages in InTime's denominator may still arrive in time.
func (p *TrafficPart) NotYetDue(longest time.Duration) int64 {
	m := p.metrics
	p.catchUp()
	since := m.now - clock.Time(longest)
	if p.window != nil {
		since = max(since, p.window.start(m.now))
	}
	return p.total().overdueSince(since)
}

// Stalled returns how many of the messages that NotYetDue counts suggest an outage: they have waited for
// over half of the time, and no later message of their entry has arrived. It is 0 without a window.
func (p *TrafficPart) Stalled(longest time.Duration) (n int64) {
	if p.window == nil {
		return 0
	}
	m := p.metrics
	p.catchUp()
	start := p.window.start(m.now)
	due, halfway := max(start, m.now.Add(-longest)), max(start, m.now.Add(-longest/2))
	waiting := func(t *tally, since clock.Time) int64 { return max(0, t.overdueSince(since)-t.overdueSince(halfway)) }
	if n = waiting(p.sum, due); n == 0 {
		return 0
	}
	for i := range p.reviews.overtaken.members() {
		t := p.tallies[i]
		n -= waiting(t, due) - waiting(t, max(due, t.lastServed))
	}
	return n
}
