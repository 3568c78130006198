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
	case !p.own && en.isIncluded && p.has(entry):
		return &en.tally
	}
	return nil
}

// nextAged is like Metrics.nextAged, but skips the entries that are not in the part.
func (p *TrafficPart) nextAged(from int32, before clock.Time) int32 {
	m := p.metrics
	for i := m.nextAged(max(from, p.entry), before); i >= 0; i = m.nextAged(i+1, before) {
		if p.tallyOf(i) != nil {
			return i
		}
		if p.entry >= 0 {
			break
		}
	}
	return -1
}

// aged yields the part's tallies of aged entries, each with its entry. All open work of the others is undecided and in time.
func (p *TrafficPart) aged(yield func(*entry, *tally) bool) {
	m := p.metrics
	if t := p.total(); t.moving.total+t.held.total+t.asking.total == 0 {
		return
	}
	for i := p.nextAged(0, m.now+1); i >= 0; i = p.nextAged(i+1, m.now+1) {
		if !yield(&m.entries[i], p.tallyOf(i)) {
			return
		}
	}
}

// Fill updates a summary; times only if latency is true. Of a window it has the numbers
// that WindowKeys names. It reports false for a window that began before the run, unless
// the run has ended.
func (p *TrafficPart) Fill(s *trace.ClassSummary, latency bool) bool {
	m := p.metrics
	m.catchUp()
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
	m := p.metrics
	total := p.total()
	sum := total.counts
	sum.requests.Undecided = total.asking.total
	s.NotYetDue = 0
	for en, t := range p.aged {
		if t.asking.total > 0 {
			sum.requests.Undecided -= t.asking.before(m.requestCutoff(en)).n
		}
		switch due := m.now - clock.Time(en.Deadline); {
		case en.Deadline == 0:
		case en.Request != "":
			sum.requests.NotYetDue += t.asking.since(due) - t.asking.since(max(due, m.requestCutoff(en)))
		default:
			sum.late += t.openBefore(due)
			s.NotYetDue += m.notYetDue(en, t, due, nil)
		}
	}
	s.Sent, s.Expected, s.Delivered, s.Lost = sum.sent, sum.expected, sum.delivered, sum.lost
	s.InFlight, s.Undecided, s.Waiting = sum.inFlight, p.undecidedSince(0), sum.waiting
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
	w.advance(m.now)
	s.Sent, s.Expected, s.Delivered, s.Lost = w.sum.sent, w.sum.expected, w.sum.delivered, w.sum.lost
	s.InFlight = s.Expected - s.Delivered - s.Lost
	s.Undecided = p.undecidedSince(w.start(m.now))
	s.Unsent, s.Due = w.sum.unsent, w.sum.expected+w.sum.excused
	w.nextLate = p.nextLate()
	s.FillRatios()
}

// nextLate returns when a message of the part's window may next become overdue or miss a limit, or clock.Never.
func (p *TrafficPart) nextLate() clock.Time {
	m, next := p.metrics, clock.Never
	if p.sum.moving.total == 0 {
		return next
	}
	for _, limit := range p.window.limits {
		next = min(next, p.sum.moving.nextOlderThan(limit, m.now))
	}
	for i := p.nextAged(0, next); i >= 0; i = p.nextAged(i+1, next) {
		cutoff := m.messageCutoff(&m.entries[i], p.window)
		next = min(next, p.tallies[i].moving.nextOlderThan(m.now.Sub(cutoff), m.now))
	}
	return next
}

// undecidedSince returns the number of undecided deliveries that were submitted at t or later.
func (p *TrafficPart) undecidedSince(t clock.Time) int64 {
	n := p.total().moving.since(t)
	for en, tally := range p.aged {
		if recent := tally.moving.since(t); recent > 0 {
			n -= recent - tally.moving.since(max(t, p.metrics.messageCutoff(en, p.window)))
		}
	}
	return n
}

// fillTimes updates latencies and round trips. Overdue work is censored.
func (p *TrafficPart) fillTimes(s *trace.ClassSummary) {
	m := p.metrics
	messages, requests := m.overdueMessages[:0], m.overdueRequests[:0]
	for en, t := range p.aged {
		if t.inFlight > 0 {
			messages = append(messages, overdueList{&t.moving, m.messageCutoff(en, p.window)}, overdueList{&t.held, clock.Never})
		}
		if t.asking.total > 0 {
			requests = append(requests, overdueList{&t.asking, m.requestCutoff(en)})
		}
	}
	m.overdueMessages, m.overdueRequests = messages, requests
	total := p.total()
	overdue := messages.censored(m.now, total.moving.union(&total.held))
	if p.window != nil {
		s.LatencyNS = p.window.latency(overdue)
		return
	}
	s.LatencyNS = summarize(cmp.Or(p.latency, total.latency), overdue)
	s.Requests.RoundTripNS = summarize(cmp.Or(p.roundTrip, total.roundTrip), requests.censored(m.now, &total.asking))
}

// InTime returns how many messages arrived within a time given to Follow, and of how many
// that is known or in doubt; see NotYetDue.
func (p *TrafficPart) InTime(longest time.Duration) (n, of int64) {
	m := p.metrics
	m.catchUp()
	since := m.now - clock.Time(longest)
	if w := p.window; w != nil {
		w.advance(m.now)
		of = w.sum.expected - p.undecidedSince(max(since, w.start(m.now)))
		if longest >= w.length { // a message leaves the window before it is due, and must not escape
			of += p.sum.openBefore(since)
		}
		return w.sum.inTime[slices.Index(w.limits, longest)], of
	}
	total := p.total()
	return total.inTime[slices.Index(m.limits, longest)], total.expected - p.undecidedSince(since)
}

// NotYetDue returns how many of the messages in InTime's denominator may still arrive in time.
func (p *TrafficPart) NotYetDue(longest time.Duration) (n int64) {
	m := p.metrics
	m.catchUp()
	since := m.now - clock.Time(longest)
	if p.window != nil {
		since = max(since, p.window.start(m.now))
	}
	for en, t := range p.aged {
		n += m.notYetDue(en, t, since, p.window)
	}
	return n
}

// Stalled returns how many of the messages that NotYetDue counts suggest an outage: they have waited for
// over half of the time, and no later message of their entry has arrived. It is 0 without a window.
func (p *TrafficPart) Stalled(longest time.Duration) (n int64) {
	if p.window == nil {
		return 0
	}
	m := p.metrics
	m.catchUp()
	for en, t := range p.aged {
		submittedSince := func(at clock.Time) int64 { return m.notYetDue(en, t, max(at, p.window.start(m.now)), p.window) }
		n += max(0, submittedSince(max(m.now.Add(-longest), t.lastServed))-submittedSince(m.now.Add(-longest/2)))
	}
	return n
}
