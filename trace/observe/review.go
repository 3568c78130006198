package observe

import (
	"slices"
	"time"

	"meshsim/clock"
)

// A review decides which open work of one tally is overdue or late, and updates the sums that include the tally.
// Its result holds until the entry is edited, or until a case reaches an age that matters. A reading reviews only
// the tallies for which that has happened, so its cost doesn't depend on how many entries have overdue work.

// reviews is the schedule for the tallies of a part, by entry.
type reviews struct {
	due       minTree    // when each tally needs its next review
	overdue   indexSet   // the tallies with overdue or late work
	overtaken indexSet   // those of them in a window whose open work is older than a message that has arrived
	at        clock.Time // of the latest reading
	basis     reviewBasis
}

// reviewBasis is what the reviews of a part assume about all its entries.
type reviewBasis struct {
	opening   time.Duration
	climate   climate // only in a window
	tolerated int64   // likewise
}

// reviewEntries brings the tallies of whole entries up to date, and with them the totals.
func (m *Metrics) reviewEntries() {
	m.track()
	entries := m.totals.entries
	m.scheduleEdited()
	for i := range entries.reviews.due.before(m.now + 1) {
		m.expireRequests(i, m.now)
	}
	m.scheduleEdited()
	entries.review()
}

// scheduleEdited makes all tallies of the edited entries due. The cutoff of a part's tally depends on the whole entry.
func (m *Metrics) scheduleEdited() {
	t := m.totals
	for _, i := range t.edited {
		m.entries[i].isEdited = false
		t.entries.schedule(i)
		for _, p := range m.ownParts {
			p.schedule(i)
		}
	}
	t.edited = t.edited[:0]
}

func (p *TrafficPart) schedule(entry int32) {
	if p.tallyOf(entry) != nil {
		p.reviews.due.set(int(entry), 0)
	}
}

// catchUp prepares the part for being read at the time of the latest Advance.
func (p *TrafficPart) catchUp() {
	p.metrics.catchUp()
	if p.own {
		p.review()
	}
}

// review reviews the tallies that are due.
func (p *TrafficPart) review() {
	m, r := p.metrics, &p.reviews
	basis := reviewBasis{opening: m.opening.unloadedDelay()}
	if w := p.window; w != nil {
		w.advance(m.now)
		basis.climate, basis.tolerated = m.climate(w), toleratedSlow(w.perEntry())
	}
	wentBack := m.now < r.at // explanations read the metrics of the far future between two events
	r.at = m.now
	if basis != r.basis || wentBack {
		r.basis = basis
		for i := range int32(len(m.entries)) {
			p.schedule(i)
		}
	}
	for i := range r.due.before(m.now + 1) {
		p.reviewTally(i)
	}
}

func (p *TrafficPart) reviewTally(entry int32) {
	m, w := p.metrics, p.window
	en, t := &m.entries[entry], p.tallyOf(entry)
	if t.moving.total > 0 {
		t.moveCutoff(movingWork, m.messageCutoff(en, w))
	}
	if t.asking.total > 0 && w == nil {
		t.moveCutoff(askingWork, m.requestCutoff(en))
	}

	var aged agedCounts
	switch due := m.now - clock.Time(en.Deadline); {
	case en.Deadline == 0 || w != nil:
	case en.Request != "":
		aged.requestsNotYetDue = t.asking.overdueSince(due)
	default:
		aged.late, aged.notYetDue = t.openBefore(due), t.overdueSince(due)
	}
	if !p.own {
		aged.inSessions = en.inSessions.before(t.cutoffs[movingWork]).n
	}
	t.setAged(aged)

	overdue := t.moving.overdue+t.held.total+t.asking.overdue+aged.late > 0
	p.reviews.overdue.set(entry, overdue)
	p.reviews.overtaken.set(entry, overdue && t.openBefore(t.lastServed) > 0)
	p.reviews.due.set(int(entry), p.nextReview(en, t))
}

// nextReview returns when time alone may next change a count of a tally, or clock.Never.
func (p *TrafficPart) nextReview(en *entry, t *tally) clock.Time {
	m, w := p.metrics, p.window
	next := clock.Never
	switch {
	case m.ended:
		return next
	case w != nil && t.moving.total > 0:
		return m.nextWindowChange(en, t, w)
	case w != nil:
		return next
	}
	if t.moving.total > 0 {
		next = m.nextMessageChange(en)
	}
	if t.asking.total > 0 {
		next = min(next, m.nextOverdue(en, nil, &en.asking, 2, en.roundTrip, en.requests.Sent))
	}
	return min(next, m.nextTimeout(en))
}

func (m *Metrics) nextMessageChange(en *entry) clock.Time {
	next := m.nextOverdue(en, nil, &en.moving, 1, en.latency, en.expected)
	queuedAge, _ := m.queueingTimes(en, nil)
	next = min(next, en.moving.nextOlderThan(queuedAge, m.now))
	if deadline := en.messageDeadline(); deadline != 0 {
		next = min(next, en.moving.nextOlderThan(deadline, m.now))
	}
	return next
}

// nextWindowChange returns when a message of a window's tally next crosses its cutoff, or messageCutoff may choose another.
func (m *Metrics) nextWindowChange(en *entry, t *tally, w *window) clock.Time {
	next := min(t.moving.nextOlderThan(m.now.Sub(t.cutoffs[movingWork]), m.now), m.openingEnds(en, w, 1))
	grace, slowest := m.graceTimes(m.unloadedTime(en, w, 1), en.latency)
	switch climate := m.climate(w); {
	case slowest <= grace || climate == calm:
		return next
	case m.isCalm(en, w): // until the entry's oldest message reaches the older half
		return min(next, en.moving.oldest().Add(w.length/2+1))
	}
	return min(next, m.nextOverdue(en, w, &en.moving, 1, en.latency, w.perEntry()))
}

// nextOverdue returns when open work may next cross one of the two ages between which cutoff chooses.
func (m *Metrics) nextOverdue(en *entry, w *window, open *ageList, trips time.Duration, finished *Histogram, all int64) clock.Time {
	grace, slowest := m.graceTimes(m.unloadedTime(en, w, trips), finished)
	next := open.nextOlderThan(max(grace, slowest), m.now)
	if slowest > grace && open.total > toleratedSlow(all) {
		next = min(next, open.nextOlderThan(grace, m.now))
	}
	return min(next, m.openingEnds(en, w, trips))
}

// openingEnds returns when unloadedTime stops allowing for the opening of a session, or clock.Never.
func (m *Metrics) openingEnds(en *entry, w *window, trips time.Duration) clock.Time {
	if unloaded := m.unloadedTime(en, w, trips); unloaded > trips*m.delayOf(en, w).unloadedDelay() {
		return en.lastOpening.Add(unloaded + 1)
	}
	return clock.Never
}

// overdueTallies yields at least those of the part's tallies that have overdue or late work, each with its entry.
func (p *TrafficPart) overdueTallies(yield func(*entry, *tally) bool) {
	m, reviewer := p.metrics, p
	if !p.own {
		reviewer = m.totals.entries
	}
	candidates := reviewer.reviews.overdue.members()
	if p.entry >= 0 {
		candidates = slices.Values([]int32{p.entry})
	}
	for i := range candidates {
		if t := p.tallyOf(i); t != nil && !yield(&m.entries[i], t) {
			return
		}
	}
}
