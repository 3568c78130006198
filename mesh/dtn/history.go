package dtn

import "meshsim/trace"

// history remembers the ids that were last added to it, and their order.
type history struct {
	limit  int
	latest map[trace.EnvelopeID]uint64 // position of each id's latest addition, from 1
	queue  []trace.EnvelopeID          // the remembered additions, oldest first
	added  uint64                      // number of additions so far
}

func newHistory(limit int) history {
	return history{limit: limit, latest: map[trace.EnvelopeID]uint64{}}
}

func (h *history) add(id trace.EnvelopeID) {
	h.added++
	h.latest[id], h.queue = h.added, append(h.queue, id)
	if len(h.queue) > h.limit {
		h.forgetUpTo(h.added - uint64(h.limit))
	}
}

// addedAfter reports whether the id was added after the first n additions.
func (h *history) addedAfter(n uint64, id trace.EnvelopeID) bool {
	return h.added > n && h.latest[id] > n
}

func (h *history) has(id trace.EnvelopeID) bool { return h.addedAfter(0, id) }

// forgetUpTo forgets the first n additions.
func (h *history) forgetUpTo(n uint64) {
	for position := h.added - uint64(len(h.queue)) + 1; position <= n; position++ {
		if id := h.queue[0]; h.latest[id] == position {
			delete(h.latest, id)
		}
		h.queue = h.queue[1:]
	}
}
