package observe

import (
	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// maxOpenRequests bounds the requests that are remembered without an answer. Beyond it,
// the oldest of an entry is given up, and a later answer to it does not count.
const maxOpenRequests = 1 << 20

// requestKey identifies a request, and its answer, which has the same flow and number.
type requestKey struct {
	flow   trace.Flow
	origin sim.NodeID // of the request
	n      int64
}

// openRequests has the requests without an answer, listed by traffic entry in the order
// in which they were due.
type openRequests struct {
	places map[requestKey]int32 // index in all
	all    []openRequest
	free   []int32 // unused indexes in all
}

type openRequest struct {
	key        requestKey
	owner      owner
	sent       clock.Time
	lost       bool // the request or its answer was lost, so that it is not merely slow
	timedOut   bool
	prev, next int32 // in the list of the entry; −1 at its ends
}

// requestList is the part of an entry's state that is about requests.
type requestList struct {
	oldest int32 // in openRequests.all; −1: none
	cursor int32 // at or before the latest insertion; −1: the front
	due    int32 // the first one whose deadline has not passed; −1: none
}

// ask records a request that was submitted within the window.
func (m *Metrics) ask(of owner, e *trace.Event, sent clock.Time) {
	r, list := &m.requests, &m.entries[of.entry].asked
	if r.places == nil {
		r.places = make(map[requestKey]int32)
	}
	m.expireRequests(of.entry, e.T)
	if len(r.places) == maxOpenRequests && list.oldest >= 0 {
		m.closeRequest(list, list.oldest)
	}
	at := int32(len(r.all))
	if last := len(r.free) - 1; last >= 0 {
		at, r.free = r.free[last], r.free[:last]
	} else {
		r.all = append(r.all, openRequest{})
	}
	key := requestKey{e.Flow, of.origin, e.N}
	r.places[key], r.all[at] = at, openRequest{key: key, owner: of, sent: sent}
	r.insert(list, at)
	if deadline := m.entries[of.entry].Deadline; deadline != 0 && e.T.Sub(sent) > deadline { // it expired at a paused sender
		r.all[at].timedOut = true
		m.each(of, func(t *tally, _ *window) { t.requests.TimedOut++ })
	} else if list.due < 0 || sent < r.all[list.due].sent {
		list.due = at
	}
	m.each(of, func(t *tally, _ *window) { t.requests.Sent++ })
	m.trackRequest(&r.all[at], +1)
}

// insert links a request into a list. Those of a resumed sender belong in the middle, but close to
// each other, so the search starts at the previous insertion.
func (r *openRequests) insert(list *requestList, at int32) {
	q, prev := &r.all[at], list.cursor
	for prev >= 0 && r.all[prev].sent > q.sent {
		prev = r.all[prev].prev
	}
	link := &list.oldest
	if prev >= 0 {
		link = &r.all[prev].next
	}
	for *link >= 0 && r.all[*link].sent <= q.sent {
		prev, link = *link, &r.all[*link].next
	}
	q.prev, q.next = prev, *link
	*link, list.cursor = at, at
	if q.next >= 0 {
		r.all[q.next].prev = at
	}
}

// trackRequest adds a request to the lists of open work, or removes it. A lost request is in none of them,
// but it has yet to miss its deadline.
func (m *Metrics) trackRequest(q *openRequest, n int64) {
	if q.lost && !q.timedOut && m.entries[q.owner.entry].Deadline != 0 {
		m.each(q.owner, func(t *tally, _ *window) { t.requests.NotYetDue += n })
	}
	if m.tracking && !q.lost {
		m.each(q.owner, func(t *tally, _ *window) { t.addWork(askingWork, q.sent, n) })
	}
}

// listRequests adds the open requests of an entry to the lists of open work.
func (m *Metrics) listRequests(list *requestList) {
	for at := list.oldest; at >= 0; at = m.requests.all[at].next {
		if q := &m.requests.all[at]; !q.lost {
			m.each(q.owner, func(t *tally, _ *window) { t.addWork(askingWork, q.sent, 1) })
		}
	}
}

// requestOf returns the request that a message between two nodes is or answers. It returns the
// zero key for other messages.
func (m *Metrics) requestOf(entry int32, e *trace.Event, from, to sim.NodeID) requestKey {
	switch en := &m.entries[entry]; {
	case en.Request == "":
	case e.Type == en.Request:
		return requestKey{e.Flow, from, e.N}
	case e.Type == en.Answer:
		return requestKey{e.Flow, to, e.N}
	}
	return requestKey{}
}

// setRequestLost records that a request or its answer was lost, or is under way again.
func (m *Metrics) setRequestLost(key requestKey, lost bool) {
	if at, open := m.requests.places[key]; open {
		q := &m.requests.all[at]
		m.trackRequest(q, -1)
		q.lost = lost
		m.trackRequest(q, +1)
	}
}

// answered records the arrival of an answer at a node. Only the first one counts, which
// matters for a request to all nodes.
func (m *Metrics) answered(entry int32, e *trace.Event) {
	at, open := m.requests.places[requestKey{e.Flow, e.Node, e.N}]
	if !open {
		return
	}
	m.lastOutcome = max(m.lastOutcome, e.T)
	m.expireRequests(entry, e.T)
	q := &m.requests.all[at]
	m.each(q.owner, func(t *tally, _ *window) {
		t.requests.Answered++
		if t.roundTrip != nil {
			t.roundTrip.Add(int64(e.T.Sub(q.sent)))
		}
	})
	m.closeRequest(&m.entries[entry].asked, at)
}

// onDrainEnvelope follows a copy of an unmeasured envelope. If that was submitted during the
// drain, it may still be the answer to a measured request.
func (m *Metrics) onDrainEnvelope(e *trace.Event, r *record) {
	if e.T <= m.cfg.To || !isApplication(e) {
		return
	}
	entry := m.entryOf(e.Flow)
	switch {
	case e.Type != m.entries[entry].Answer:
	case e.Kind == trace.EnvelopeDelivered:
		m.answered(entry, e)
	case r.open == 0 || e.Kind == trace.EnvelopeTransmitted:
		m.setRequestLost(m.requestOf(entry, e, e.Origin, e.Destination), r.open == 0)
	}
}

// closeRequest removes a request from its list.
func (m *Metrics) closeRequest(list *requestList, at int32) {
	r := &m.requests
	q := &r.all[at]
	m.trackRequest(q, -1)
	if q.prev >= 0 {
		r.all[q.prev].next = q.next
	} else {
		list.oldest = q.next
	}
	if q.next >= 0 {
		r.all[q.next].prev = q.prev
	}
	if list.cursor == at {
		list.cursor = q.prev
	}
	if list.due == at {
		list.due = q.next
	}
	delete(r.places, q.key)
	r.free = append(r.free, at)
}

// nextTimeout returns when the next request of an entry will have missed its deadline, or clock.Never.
func (m *Metrics) nextTimeout(en *entry) clock.Time {
	if en.asked.due < 0 || en.Deadline == 0 {
		return clock.Never
	}
	return m.requests.all[en.asked.due].sent.Add(en.Deadline + 1)
}

// expireRequests counts the requests of an entry whose deadline passed before now.
func (m *Metrics) expireRequests(entry int32, now clock.Time) {
	en := &m.entries[entry]
	if en.Deadline == 0 {
		return
	}
	for list := &en.asked; list.due >= 0; {
		q := &m.requests.all[list.due]
		if now.Sub(q.sent) <= en.Deadline {
			return
		}
		list.due = q.next
		m.trackRequest(q, -1)
		q.timedOut = true
		m.trackRequest(q, +1)
		m.each(q.owner, func(t *tally, _ *window) { t.requests.TimedOut++ })
	}
}
