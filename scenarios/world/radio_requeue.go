package world

import (
	"time"

	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// A node may change its mind about a relay when it receives the envelope again. The duplicate is
// dropped first, so a relay of it is an envelope_forwarded with injected and copies = 1. A
// postponement has no event.

// queued implements NodeEnv.Queued. A node that has forgotten an id may have queued it twice; the
// later frame counts.
func (t *transceiver) queued(id trace.EnvelopeID) (mesh.Queued, bool) {
	for o := t.byID[id]; o != nil; o = o.sameID {
		if !o.committed {
			return mesh.Queued{Hops: len(o.envelope.Hops), Air: o.air}, true
		}
	}
	return mesh.Queued{}, false
}

// relayAgain performs a node's RelayAgain.
func (w *World) relayAgain(t *transceiver, a *mesh.Act) {
	e := a.Envelope
	w.cancel(t, e.ID)
	w.fill(e)
	w.event.Copies, w.event.Injected = 1, true
	cause := w.emitEnvelope(trace.EnvelopeForwarded, t.node, w.in.From, w.current.cause)
	e.Hint = w.event.Hint
	// With the message's own key, the frame would draw the same back-off and losses as an earlier relay.
	key := sim.Key{Source: e.Key.Source ^ uint64(w.engine.Now()), N: e.Key.N}
	w.offer(w.newOutgoing(t, e, key, nil, a.Air, cause))
}

// postpone performs a node's Postpone. t may be nil.
func (w *World) postpone(t *transceiver, id trace.EnvelopeID, delay time.Duration) {
	if t == nil {
		return
	}
	for o := t.byID[id]; o != nil; o = o.sameID {
		if !o.committed && !o.postponed {
			w.engine.Cancel(o.pending)
			w.dequeue(o)
			o.postponed, o.senses = true, 0
			w.rest(o, delay)
		}
	}
}
