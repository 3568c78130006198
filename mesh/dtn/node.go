package dtn

import (
	"slices"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/trace"
	"meshsim/trust"
)

// node moves the messages that its router forwards into the store. It lies outside any adversary
// behaviour, so a blackhole asks for messages and stores none, and a tamperer stores altered ones.
type node struct {
	inner   mesh.Node
	carrier *Carrier

	latestSize int64 // of the latest message for the store
}

// Wrap returns the node to run in place of inner, which is the router or an adversary around it.
func (k *Carrier) Wrap(inner mesh.Node, router *mesh.Router) mesh.Node {
	k.router = router
	return &node{inner: inner, carrier: k}
}

// Unwrap implements mesh.Wrapper.
func (n *node) Unwrap() mesh.Node { return n.inner }

// Step implements mesh.Node.
func (n *node) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	k, e := n.carrier, in.Envelope
	if k.out, k.now = out, now; k.config.Now != nil {
		k.now = k.config.Now()
	}
	wasFull := n.full()
	k.rerouted = false
	k.expire(now) // at every step, because the clock may have jumped
	message := in.Kind == mesh.Arrive && !e.Control
	first := len(out.Acts)
	if why := k.turnsAway(now, in); why != trace.NoReason {
		out.Drop(e, why)
	} else {
		n.inner.Step(now, in, out)
	}
	if message && slices.ContainsFunc(out.Acts[first:], func(a mesh.Act) bool {
		return a.Envelope == e && (a.Kind == mesh.ActDeliver || a.Reason.ByHandler())
	}) {
		k.finished.add(e.ID)
	}
	c := k.router.ContextOf(k, now, out)
	for _, send := range k.takeSendsToSelf(first) {
		n.latestSize = send.Envelope.Size
		k.put(c, &send)
	}
	if message {
		if !k.knows(e.ID) {
			k.losses++
		}
		k.strategy.arrived(c, e.ID, in.From)
	}
	k.sendAll(c)
	k.wakeForExpiry(c)
	k.rerouted = k.rerouted || n.full() != wasFull
}

// turnsAway returns why an arriving message must not reach the router, which would deliver it. A message
// can outlive its lifetime on a link, or while its receiver is paused.
func (k *Carrier) turnsAway(now clock.Time, in *mesh.Input) trace.Reason {
	switch e := in.Envelope; {
	case in.Kind != mesh.Arrive || e.Control || k.router.Blocked(in.From) || k.router.Blocked(e.Origin):
	case k.knows(e.ID):
		return trace.Duplicate
	case (e.Destination == k.config.Self || e.Broadcast()) && k.store.expired(now, e):
		return trace.Expired
	}
	return trace.NoReason
}

// takeSendsToSelf removes the sends that Next asked for from the acts from first on, and returns them.
func (k *Carrier) takeSendsToSelf(first int) []mesh.Act {
	k.sends = k.sends[:0]
	for i := first; i < len(k.out.Acts); i++ {
		if a := &k.out.Acts[i]; a.Kind == mesh.ActSend && len(a.To) == 1 && a.To[0] == k.config.Self {
			k.sends = append(k.sends, *a)
			k.out.Acts = slices.Delete(k.out.Acts, i, i+1)
			i--
		}
	}
	return k.sends
}

// EachStored calls f for each stored message, oldest first, with the mark of its store_put event.
func (n *node) EachStored(f func(*mesh.Envelope, *trust.Mark)) {
	for it := n.carrier.store.oldest; it != nil; it = it.newer {
		f(&it.envelope, &it.put)
	}
}

// ClearStore empties the store of a node that is down. The caller records the drops.
func (n *node) ClearStore() {
	for s := &n.carrier.store; s.oldest != nil; {
		s.remove(s.oldest)
	}
}
