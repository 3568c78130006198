package trace

import (
	"fmt"
	"sort"

	"meshsim/clock"
	"meshsim/sim"
)

const (
	maxHistory = 1 << 20 // events, of 56 bytes each
	maxCauses  = 100     // longest reported chain of causes
)

// history keeps the latest common events of two runs, to explain the causes of their
// first difference.
type history struct {
	limit int         // number of events
	ring  []pastEvent // ascending by seq, beginning at next
	next  int         // index of the oldest event once the ring is full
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
	p := pastEvent{e.Seq, e.Cause, e.T, e.ID, e.Node, e.Peer, e.Kind}
	if len(h.ring) < h.limit {
		h.ring = append(h.ring, p)
		return
	}
	h.ring[h.next] = p
	h.next = (h.next + 1) % h.limit
}

// find returns the event with a number, if it is still kept.
func (h *history) find(seq uint64) (pastEvent, bool) {
	at := func(i int) pastEvent { return h.ring[(h.next+i)%len(h.ring)] }
	i := sort.Search(len(h.ring), func(i int) bool { return at(i).seq >= seq })
	if i == len(h.ring) || at(i).seq != seq {
		return pastEvent{}, false
	}
	return at(i), true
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
