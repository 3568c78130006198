package observe

import (
	"cmp"
	"math"
	"math/bits"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// A run that ends, or is read in the middle, always has messages under way. Those that a
// healthy network would not have delivered yet either are undecided, and left out of ratios.
// All others are overdue, and count as not delivered. docs/spec/verdicts.md states the rule.

// unloadedDelay returns how long an envelope can take if it never waits.
func (e *pathDelay) unloadedDelay() time.Duration {
	if hi, lo := bits.Mul64(uint64(e.longestHop), uint64(e.longestPath+1)); hi > 0 || lo > math.MaxInt64/4 {
		return math.MaxInt64 / 4 // leaves room for two round trips
	}
	return time.Duration(e.longestPath) * e.longestHop
}

// unloadedTime returns how long an entry's messages need for a number of one-way trips. It includes
// the round trip that opens a session while a message that waited for one may be under way.
func (m *Metrics) unloadedTime(en *entry, w *window, trips time.Duration) time.Duration {
	direct := trips * m.delayOf(en, w).unloadedDelay()
	withOpening := direct + 2*m.opening.unloadedDelay()
	if en.lastOpening >= 0 && m.now.Sub(en.lastOpening) <= withOpening {
		return withOpening
	}
	return direct
}

// graceTimes returns the age up to which open work is undecided however much there is of it,
// and the longest time that finished work took.
func (m *Metrics) graceTimes(unloaded time.Duration, finished *Histogram) (grace, slowest time.Duration) {
	grace, slowest = max(unloaded, time.Duration(finished.min)), time.Duration(finished.max)
	if m.cfg.Stores != nil { // that one message waited an hour for a contact does not excuse the next
		grace, slowest = unloaded, min(slowest, unloaded)
	}
	switch {
	case !m.ended:
	case finished.count == 0: // nothing shows that this work ever finishes
		grace = -1
	default:
		grace = min(grace, slowest)
	}
	return grace, slowest
}

// cutoff returns the time since which the open work of a list is undecided. Beyond the grace
// time, work that is younger than the slowest finished case is undecided too, but only if it
// is at most 1 % of all work. Otherwise a growing backlog would excuse itself, since its
// slowest case is always nearly as old as its oldest.
func (m *Metrics) cutoff(open *ageList, unloaded time.Duration, finished *Histogram, all int64) clock.Time {
	grace, slowest := m.graceTimes(unloaded, finished)
	young, old := m.now-clock.Time(grace), m.now-clock.Time(slowest)
	if finished.count > 0 && old < young && open.since(old)-open.since(young) <= toleratedSlow(all) {
		return old
	}
	return young
}

// toleratedSlow returns 1 % of all work, rounded up.
func toleratedSlow(all int64) int64 { return (all + 99) / 100 }

// messageCutoff returns the time since which the moving messages of an entry are undecided.
// A window always judges its older half. Unless it is calm, the rule of 1 % applies to the rest.
func (m *Metrics) messageCutoff(en *entry, w *window) clock.Time {
	unloaded := m.unloadedTime(en, w, 1)
	if w == nil {
		return m.cutoff(&en.moving, unloaded, en.latency, en.expected)
	}
	grace, slowest := m.graceTimes(unloaded, en.latency)
	if en.latency.count > 0 {
		grace = max(grace, min(slowest, w.length/2))
	}
	lenient := m.now - clock.Time(grace)
	if m.isCalm(en, w) {
		return lenient
	}
	return max(lenient, m.cutoff(&en.moving, unloaded, en.latency, w.perEntry()))
}

// requestCutoff returns the time since which the open requests of an entry are undecided.
func (m *Metrics) requestCutoff(en *entry) clock.Time {
	if en.held {
		return clock.Never
	}
	return m.cutoff(&en.asking, m.unloadedTime(en, nil, 2), en.roundTrip, en.requests.Sent)
}

// minQueueingTime is the least time for which an overdue message may merely be waiting in a queue.
const minQueueingTime = 100 * time.Millisecond

// queueingTimes returns the age up to which a message of an entry may merely be queued, and the wait that this allows for.
func (m *Metrics) queueingTimes(en *entry, w *window) (age, wait time.Duration) {
	grace, _ := m.graceTimes(m.unloadedTime(en, w, 1), en.latency)
	wait = max(minQueueingTime, m.delayOf(en, w).longestHop)
	if w != nil {
		return min(grace+wait, w.length/2), wait
	}
	return grace + wait, wait
}

// BrieflyOverdue returns how many overdue deliveries a short wait in a queue could explain, and the longest
// such wait. Slow deliveries don't extend it, because a growing backlog would then excuse itself.
func (p *TrafficPart) BrieflyOverdue() (n int64, longest time.Duration) {
	m := p.metrics
	p.catchUp()
	for en, t := range p.overdueTallies {
		age, wait := m.queueingTimes(en, p.window)
		if brief := t.moving.overdueSince(m.now - clock.Time(age)); brief > 0 {
			n, longest = n+brief, max(longest, wait)
		}
	}
	return n, longest
}

// openMessage is a message with deliveries in flight.
type openMessage struct {
	of   owner
	sent clock.Time
	n    int64
	at   trace.Place
}

// openMessages returns the messages in flight, oldest first. places has the places of
// envelopes by their place in the ledger; the default is OnLink.
func (m *Metrics) openMessages(places map[int32]trace.Place) []openMessage {
	var all []openMessage
	for i := range m.ledger.table.records {
		r := &m.ledger.table.records[i]
		if r.open == 0 || r.contributes <= 0 {
			continue
		}
		x := m.messageOf(r)
		if n := x.honestContributes; n > 0 {
			all = append(all, openMessage{owner{r.entry, x.origin, true, x.cutOff}, x.sent, int64(n), places[r.place]})
		}
		if n := r.contributes - x.honestContributes; n > 0 {
			all = append(all, openMessage{owner{r.entry, x.origin, false, false}, x.sent, int64(n), places[r.place]})
		}
	}
	for i := range m.sessions.held {
		if h := &m.sessions.held[i]; h.present && h.measured {
			all = append(all, openMessage{h.owner, h.sent, 1, trace.InSession})
		}
	}
	slices.SortFunc(all, func(a, b openMessage) int { return cmp.Compare(a.sent, b.sent) })
	return all
}

// track makes the lists of open work follow the run from now on. Most runs are read only at
// their end, and never pay for that.
func (m *Metrics) track() {
	if !m.tracking && !m.ended {
		m.tracking = true
		m.listOpenWork(nil)
	}
}

// listOpenWork builds the lists of open work anew.
func (m *Metrics) listOpenWork(places map[int32]trace.Place) {
	if m.totals == nil {
		m.sumUp()
	}
	m.everyTally(func(t *tally) {
		t.clearWork()
		t.waiting = trace.WaitingSummary{}
	})
	for i := range m.entries {
		m.entries[i].inSessions, m.entries[i].held = ageList{}, false
		m.listRequests(&m.entries[i].asked)
		m.markEdited(int32(i))
	}
	for _, x := range m.openMessages(places) {
		en := &m.entries[x.of.entry]
		if en.held = en.held || x.at.IsHeld(); x.at == trace.InSession {
			en.inSessions.add(x.sent, 1)
		}
		m.each(x.of, func(t *tally, _ *window) {
			if m.ended {
				*t.waiting.CounterAt(x.at) += x.n
			}
			if x.at.IsHeld() {
				t.addWork(heldWork, x.sent, x.n)
			} else {
				t.addWork(movingWork, x.sent, x.n)
			}
		})
	}
}

// End tells the metrics that the run ends at time now, and where the messages under way are.
// copies calls its argument for every open copy. End must be the last call before a summary.
func (m *Metrics) End(now clock.Time, copies func(func(trace.EnvelopeID, sim.NodeID, trace.Place))) {
	m.now, m.ended, m.tracking = now, true, false
	places := make(map[int32]trace.Place)
	lastID, lastAt := trace.EnvelopeID{}, trace.InSession
	copies(func(id trace.EnvelopeID, _ sim.NodeID, at trace.Place) {
		if id == lastID && at == lastAt { // the copies of a flood come in rows
			return
		}
		lastID, lastAt = id, at
		if at == trace.AtNode && m.cfg.Stores != nil {
			at = trace.InStore
		}
		place := m.ledger.table.place(&id, uint32(id.Hash()))
		if first, some := places[place]; !some || at < first {
			places[place] = at
		}
	})
	m.listOpenWork(places)
	m.countOverdueOutOfHops(places)
}
