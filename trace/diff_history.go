package trace

import (
	"cmp"
	"fmt"
	"sort"

	"meshsim/clock"
	"meshsim/sim"
)

const (
	maxHistory = 1 << 20 // events, of 56 bytes each
	pageEvents = 1 << 10 // allocated at once
	maxCauses  = 100     // longest reported chain of causes
)

// history keeps the latest common events of two runs, to explain the causes of their
// first difference. It is a ring of pages, because a growing slice would leave four times its size as garbage.
type history struct {
	limit int // number of events to keep
	added int // number of events so far
	pages []*[pageEvents]pastEvent
}

// pastEvent is the kept part of an event.
type pastEvent struct {
	seq, cause uint64
	t          clock.Time
	id         EnvelopeID
	node, peer sim.NodeID
	kind       Kind
}

func newHistory() history { return history{limit: maxHistory} }

func (h *history) add(e *Event) {
	if h.added < h.limit && h.added%pageEvents == 0 {
		h.pages = append(h.pages, new([pageEvents]pastEvent))
	}
	*h.slot(h.added) = pastEvent{e.Seq, e.Cause, e.T, e.ID, e.Node, e.Peer, e.Kind}
	h.added++
}

// slot returns the place of the nth event that was added, counting from 0.
func (h *history) slot(n int) *pastEvent {
	n %= h.limit
	return &h.pages[n/pageEvents][n%pageEvents]
}

// find returns the event with a number, if it is still kept.
func (h *history) find(seq uint64) (pastEvent, bool) {
	oldest := max(0, h.added-h.limit)
	i, found := sort.Find(h.added-oldest, func(i int) int { return cmp.Compare(seq, h.slot(oldest+i).seq) })
	if !found {
		return pastEvent{}, false
	}
	return *h.slot(oldest + i), true
}

// causes describes the chain of causes from seq back, the nearest first, as far as it
// is kept.
func (h *history) causes(seq uint64, names nameTable) []string {
	chain := []string{}
	for seq != 0 {
		p, found := h.find(seq)
		if !found {
			return append(chain, fmt.Sprintf("seq %d: not among the events compared", seq))
		}
		if len(chain) == maxCauses {
			return append(chain, fmt.Sprintf("seq %d and earlier events", seq))
		}
		chain = append(chain, p.text(names))
		if p.cause >= seq {
			return append(chain, fmt.Sprintf("seq %d: not before its effect", p.cause))
		}
		seq = p.cause
	}
	return chain
}

func (p pastEvent) text(names nameTable) string {
	text := fmt.Sprintf("seq %d at %v: %v", p.seq, p.t, p.kind)
	if p.node != sim.NoNode {
		text += " at " + names.of(p.node)
	}
	if p.peer != sim.NoNode {
		text += ", peer " + names.of(p.peer)
	}
	if p.kind.OfEnvelope() {
		text += ", envelope " + p.id.String()
	}
	return text
}
