package trace

import (
	"slices"
	"strconv"
	"time"

	"meshsim/clock"
	"meshsim/sim"
)

// TrafficEntry is a traffic entry whose messages count.
type TrafficEntry struct {
	Name string

	// Rows is the number of rows of its flow file; 0: it has none. If several files have a
	// row, it counts for the last of them, since a Flow does not tell them apart.
	Rows int

	Deadline        time.Duration // for the delivery of a message, or the answer to a request; 0: none
	Request, Answer string        // message types; "": it sends no requests
}

// tally counts the messages of a traffic entry, or those that a node sent.
type tally struct {
	counts
	latency, roundTrip Histogram
	limits             []limit // for TrafficPart.InTime
}

// counts is the part of a tally that can be added up. At any time, expected = delivered +
// lost + inFlight, unless a broadcast reached nodes that were down when it was sent.
type counts struct {
	sent, expected, delivered, duplicates, inFlight, lost int64

	late          int64
	hops, maxHops int64
	lastDelivery  clock.Time
	lostBy        Losses
	requests      RequestSummary // only what is counted

	// Only known once the run has ended; see Metrics.End.
	undecided int64
	overdue   int64 // part of late: still under way
	waiting   WaitingSummary
}

// add adds the counts of other messages.
func (c *counts) add(o *counts) {
	c.sent += o.sent
	c.expected += o.expected
	c.delivered += o.delivered
	c.duplicates += o.duplicates
	c.inFlight += o.inFlight
	c.lost += o.lost
	c.late += o.late
	c.hops += o.hops
	c.maxHops = max(c.maxHops, o.maxHops)
	c.lastDelivery = max(c.lastDelivery, o.lastDelivery)
	if o.lost != 0 {
		for cause, n := range o.lostBy {
			c.lostBy[cause] += n
		}
	}
	c.requests.Sent += o.requests.Sent
	c.requests.Answered += o.requests.Answered
	c.requests.Undecided += o.requests.Undecided
	c.requests.TimedOut += o.requests.TimedOut
	c.undecided += o.undecided
	c.waiting.Links += o.waiting.Links
	c.waiting.Queues += o.waiting.Queues
	c.waiting.Nodes += o.waiting.Nodes
	c.waiting.Sessions += o.waiting.Sessions
}

// limit counts deliveries that took no longer than a time.
type limit struct {
	longest time.Duration
	inTime  int64
	open    int64 // undecided messages that may still be in time, at the end of the run
}

// entry is what is known about a traffic entry.
type entry struct {
	tally
	TrafficEntry

	class int32      // 1 + index in Metrics.names; 0: it has none
	began clock.Time // when its first message was submitted
	asked requestList
}

// owner says which tallies a message belongs to.
type owner struct {
	entry  int32 // index in Metrics.entries
	origin sim.NodeID
}

// entryOf returns the index of the entry that a flow belongs to, and creates it if
// needed. Consecutive messages often have the same flow, and rows the same file.
func (m *Metrics) entryOf(f Flow) int32 {
	if f.IsRow && m.rowEntry >= 0 {
		return m.rowEntry
	}
	if f == m.lastFlow {
		return m.lastEntry
	}
	at, known := m.entryAt[f]
	if !known {
		at = m.newEntry(f)
	}
	m.lastFlow, m.lastEntry = f, at
	return at
}

// newEntry returns the index of the entry for a flow that has not occurred yet. Rows that
// belong to no entry of the configuration share one without a name, per class.
func (m *Metrics) newEntry(f Flow) int32 {
	class, named, files := m.classOf[f], f, 0
	if f.IsRow {
		named.Name = "of class " + strconv.Itoa(int(class))
		row, _ := strconv.Atoi(f.Name)
		for i := range m.entries {
			if m.entries[i].Rows > 0 {
				files++
			}
			if row < m.entries[i].Rows {
				named = Flow{Name: m.entries[i].Name}
			}
		}
	}
	at, known := m.entryAt[named]
	if !known {
		e := TrafficEntry{Name: named.Name}
		if f.IsRow {
			e.Name = ""
		}
		at = m.addEntry(e)
		m.entries[at].class, m.entryAt[named] = class, at
	}
	if f.IsRow && (files == 1 || files == 0 && len(m.classOf) == 0) {
		m.rowEntry = at
	}
	m.entryAt[f] = at
	return at
}

func (m *Metrics) addEntry(e TrafficEntry) int32 {
	m.entries = append(m.entries, entry{tally: tally{limits: slices.Clone(m.limits)}, TrafficEntry: e, asked: requestList{oldest: -1, newest: -1, due: -1}})
	return int32(len(m.entries) - 1)
}

// each calls count with the tallies that a message belongs to. The numbers of classes and
// of all messages are added up when somebody wants to know them.
func (m *Metrics) each(of owner, count func(*tally)) {
	count(&m.entries[of.entry].tally)
	if m.byOrigin != nil {
		if t := m.byOrigin[of.origin]; t != nil {
			count(t)
		}
	}
}

// in reports whether an entry belongs to a class; all belong to class 0.
func (e *entry) in(class int32) bool { return class == 0 || e.class == class }

// countsOf returns the counts of a class, or of all messages if it is 0.
func (m *Metrics) countsOf(class int32) counts {
	var sum counts
	for i := range m.entries {
		if e := &m.entries[i]; e.sent > 0 && e.in(class) {
			sum.add(&e.counts)
		}
	}
	return sum
}

// times returns the summary of all times of a class, or of all entries if it is 0.
func (m *Metrics) times(class int32, of func(*tally) *Histogram) LatencySummary {
	var one *Histogram
	several := false
	for i := range m.entries {
		e := &m.entries[i]
		h := of(&e.tally)
		if h.count == 0 || !e.in(class) {
			continue
		}
		switch {
		case one == nil:
			one = h
			continue
		case !several:
			several = true
			m.merged.reset()
			m.merged.merge(one)
		}
		m.merged.merge(h)
	}
	switch {
	case several:
		return m.merged.Summary()
	case one != nil:
		return one.Summary()
	}
	return LatencySummary{}
}

func latencyOf(t *tally) *Histogram   { return &t.latency }
func roundTripOf(t *tally) *Histogram { return &t.roundTrip }

// submit counts a message, with the deliveries that it should lead to.
func (m *Metrics) submit(of owner, e *Event, expected int64) {
	if en := &m.entries[of.entry]; en.sent == 0 {
		en.began = e.T
	}
	m.each(of, func(t *tally) {
		t.sent++
		t.expected += expected
	})
	for _, w := range m.windows {
		w.submit(of, e.T, expected)
	}
	if en := &m.entries[of.entry]; en.Request != "" && e.Type == en.Request {
		m.ask(of, e)
	}
}

// arrive counts a first arrival.
func (m *Metrics) arrive(of owner, e *Event, hops int64) {
	en := &m.entries[of.entry]
	late := en.Deadline != 0 && en.Request == "" && e.Latency > en.Deadline
	m.each(of, func(t *tally) {
		t.deliver(e, hops)
		if late {
			t.late++
		}
	})
	for _, w := range m.windows {
		w.deliver(of, e.T.Add(-e.Latency), e.Latency)
	}
	if en.Answer != "" && e.Type == en.Answer {
		m.answered(of.entry, e)
	}
}

// change updates what a message that was submitted at a time contributes to those in
// flight and to those lost.
func (m *Metrics) change(of owner, sent clock.Time, inFlight, lost int64, why LossCause) {
	en := &m.entries[of.entry]
	if lost == 0 && m.byOrigin == nil { // as for most messages
		en.inFlight += inFlight
	} else {
		m.each(of, func(t *tally) {
			t.inFlight += inFlight
			t.lost += lost
			t.lostBy[why] += lost
			if en.Deadline != 0 && en.Request == "" {
				t.late += lost
			}
		})
	}
	for _, w := range m.windows {
		w.change(of, sent, inFlight, lost)
	}
}

// deliver counts a first arrival.
func (t *tally) deliver(e *Event, hops int64) {
	t.delivered++
	t.hops += hops
	t.maxHops = max(t.maxHops, hops)
	t.lastDelivery = e.T
	t.latency.Add(int64(e.Latency))
	for i := range t.limits {
		if l := &t.limits[i]; e.Latency <= l.longest {
			l.inTime++
		}
	}
}

// settle updates what a message contributes to those in flight and to those lost. While
// no copy of it is open, what is missing counts as lost.
func (m *Metrics) settle(e *Event, r *record) {
	now, why := r.missing, noCause
	if r.open == 0 && r.missing > 0 {
		now, why = -r.missing, r.cause(e)
	}
	was, before := r.contributes, r.lostBy
	if now == was && why == before {
		return
	}
	r.contributes, r.lostBy = now, why
	of, sent := owner{r.entry, e.Origin}, clock.Time(0)
	if m.windows != nil { // nobody else needs it
		sent = m.ledger.table.pastAt(r.place).sent
	}
	if was < 0 {
		m.change(of, sent, 0, int64(was), before)
	}
	if now < 0 {
		m.change(of, sent, 0, int64(-now), why)
	}
	if more := max(now, 0) - max(was, 0); more != 0 {
		m.change(of, sent, int64(more), 0, noCause)
	}
}

// cause returns why the deliveries that are missing after the last event are lost.
func (r *record) cause(e *Event) LossCause {
	switch {
	case r.dropped != NoReason:
		return LossCause(r.dropped)
	case e.Destination == sim.Everyone:
		return Unreached
	}
	return LossCause(Duplicate)
}

// noteDrop remembers why a copy of a message was dropped. Duplicates are no loss. Neither
// are the dead ends of a flood, if there is another reason.
func (r *record) noteDrop(why Reason) {
	if why != Duplicate && (why != NoRoute || r.dropped == NoReason) {
		r.dropped = why
	}
}

func (t *counts) fill(c ClassSummary) ClassSummary {
	c.Sent, c.Expected, c.Delivered = t.sent, t.expected, t.delivered
	c.DeliveryRatio = ratio(t.delivered, t.expected-t.undecided)
	c.Duplicates, c.InFlight, c.Undecided, c.Waiting = t.duplicates, t.inFlight, t.undecided, t.waiting
	c.Lost, c.Loss, c.LostBy, c.Late = t.lost, ratio(t.lost, t.delivered+t.lost), t.lostBy, t.late
	c.LastDeliveryNS = int64(t.lastDelivery)
	c.Hops = HopSummary{Mean: ratio(t.hops, t.delivered), Max: t.maxHops}
	times := c.Requests.RoundTripNS
	c.Requests = t.requests
	c.Requests.Unanswered = t.requests.Sent - t.requests.Answered - t.requests.Undecided
	c.Requests.RoundTripNS = times
	return c
}

func (t *tally) fillLatency(c ClassSummary) ClassSummary {
	c.LatencyNS, c.Requests.RoundTripNS = t.latency.Summary(), t.roundTrip.Summary()
	return c
}

// Place is where a copy or message under way is.
type Place uint8

const (
	OnLink    Place = iota // sent, and not there yet
	InQueue                // waiting for a link
	AtNode                 // kept by a node, or waiting until its pause ends
	InSession              // in a transport session, waiting or not acknowledged
)

// End decides about the messages that are still under way, for a run that ends at time
// now: where they are, and which have been under way for no longer than the slowest
// message of their entry that was delivered. copies calls its argument for every open
// copy. End must be the last call before a summary.
func (m *Metrics) End(now clock.Time, copies func(func(EnvelopeID, sim.NodeID, Place))) {
	m.now, m.ended = now, true
	m.everyTally((*tally).reopen)
	type where struct {
		origin sim.NodeID
		at     Place
	}
	found := make(map[int32]where) // by place of the envelope in the ledger's table
	known := &m.ledger.table
	lastID, lastAt := EnvelopeID{}, InSession
	copies(func(id EnvelopeID, origin sim.NodeID, at Place) {
		if id == lastID && at == lastAt { // the copies of a flood come in rows
			return
		}
		lastID, lastAt = id, at
		place := known.place(&id, uint32(id.Hash()))
		if first, some := found[place]; !some || at < first.at {
			found[place] = where{origin, at}
		}
	})
	for i := range known.records {
		if r := &known.records[i]; r.open > 0 && r.contributes > 0 {
			w := found[r.place]
			m.wait(owner{r.entry, w.origin}, int64(r.contributes), now.Sub(known.pastAt(r.place).sent), w.at)
		}
	}
	for i := range m.sessions.held {
		if h := &m.sessions.held[i]; h.present && h.measured {
			m.wait(owner{h.entry, h.origin}, 1, now.Sub(h.sent), InSession)
		}
	}
	m.endRequests(now)
}

// wait counts deliveries that are due when the run ends.
func (m *Metrics) wait(of owner, n int64, age time.Duration, at Place) {
	en := &m.entries[of.entry]
	undecided := en.latency.count > 0 && int64(age) <= en.latency.max
	late := en.Deadline != 0 && en.Request == "" && age > en.Deadline
	m.each(of, func(t *tally) {
		if late {
			t.late += n
			t.overdue += n
		}
		if undecided {
			t.undecided += n
		}
		for i := range t.limits {
			if l := &t.limits[i]; undecided && age <= l.longest {
				l.open += n
			}
		}
		switch at {
		case OnLink:
			t.waiting.Links += n
		case InQueue:
			t.waiting.Queues += n
		case AtNode:
			t.waiting.Nodes += n
		case InSession:
			t.waiting.Sessions += n
		}
	})
}

// reopen forgets what End found out.
func (t *tally) reopen() {
	t.late -= t.overdue
	t.overdue, t.undecided, t.requests.Undecided, t.waiting = 0, 0, 0, WaitingSummary{}
	for i := range t.limits {
		t.limits[i].open = 0
	}
}

// everyTally calls f with every tally.
func (m *Metrics) everyTally(f func(*tally)) {
	for i := range m.entries {
		f(&m.entries[i].tally)
	}
	for _, t := range m.byOrigin {
		if t != nil {
			f(t)
		}
	}
}
