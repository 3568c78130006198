package delivery

import (
	"meshsim/sim"
	"meshsim/trace"
)

// Holdings follows which messages are in which stores. The zero value is ready for use.
type Holdings struct{ held map[holding]bool }

type holding struct {
	id   trace.EnvelopeID
	node sim.NodeID
}

// Apply follows an event, and returns the change in the number of messages in its node's store.
func (h *Holdings) Apply(e *trace.Event) int64 {
	switch key := (holding{e.ID, e.Node}); {
	case e.LeavesStore():
		if h.held[key] {
			delete(h.held, key)
			return -1
		}
	case e.Kind == trace.StorePut && !h.held[key]:
		if h.held == nil {
			h.held = map[holding]bool{}
		}
		h.held[key] = true
		return 1
	}
	return 0
}

// Has reports whether the store of an event's node holds the event's message.
func (h *Holdings) Has(e *trace.Event) bool { return h.held[holding{e.ID, e.Node}] }

// Len returns the number of messages in all stores.
func (h *Holdings) Len() int { return len(h.held) }
