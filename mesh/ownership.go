package mesh

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// The simulator reuses its envelopes and lists, so users' code gets copies. See "Ownership" in docs/spec/nodes.md.

// WithCopy calls use with a copy of the envelope, which it may keep. Edits made during the call are
// applied to e, unless they only reorder the hops.
func (e *Envelope) WithCopy(ring *Keyring, use func(*Envelope)) {
	ring.checkPayload(e)
	given := NewEnvelope()
	given.Become(e)
	use(given)
	hops, pathBuf := e.Hops, e.pathBuf
	if !sameNodes(hops, given.Hops) {
		hops = slices.Clone(given.Hops)
	}
	*e = *given
	e.Hops, e.pathBuf = hops, pathBuf
}

func sameNodes(a, b []sim.NodeID) bool {
	return slices.Equal(a, b) || slices.Equal(sortedNodes(a), sortedNodes(b))
}

func sortedNodes(nodes []sim.NodeID) []sim.NodeID {
	nodes = slices.Clone(nodes)
	slices.Sort(nodes)
	return nodes
}

// Clone returns a copy that shares only the envelope with in.
func (in *Input) Clone() *Input {
	c := *in
	if in.Command != nil {
		c.Command = new(*in.Command)
		c.Command.Facts = slices.Clone(in.Command.Facts)
	}
	return &c
}

// Transit is Router.Relay for a custom policy, which needs an outbox because Next may send. Unlike Step, it
// doesn't call Hear. It is not a method, so that the types that embed a Router don't inherit it.
func Transit(r *Router, now clock.Time, in *Input, out *Outbox) {
	r.protocols.ctx.Now, r.protocols.ctx.out = now, out
	r.arrive(now, in, out)
}

// WatchFacts has a router call f with each event that its protocols tell, whichever outbox a wrapper gives it.
// It is for the world, not for nodes.
func WatchFacts(r *Router, f func(*trace.Event)) { r.onFact = f }

// askPolicy calls a method of the policy with an envelope.
func (r *Router) askPolicy(e *Envelope, method func(*Envelope)) {
	if !r.customPolicy {
		method(e)
		return
	}
	p := r.protocols
	caller := p.ctx.protocol
	if p.customFirst { // the timers that it sets are its own, whichever protocol is sending
		p.ctx.protocol = 0
	}
	e.WithCopy(r.keyring, method)
	p.ctx.protocol = caller
}

// next returns the policy's choice in a list that the router may change. buf is scratch space, which a
// custom policy doesn't get: what it sends from Next would use the same memory.
func (r *Router) next(v View, e *Envelope, from sim.NodeID, buf []sim.NodeID) (to []sim.NodeID) {
	if !r.customPolicy {
		return r.policy.Next(v, e, from, buf)
	}
	r.askPolicy(e, func(e *Envelope) { to = r.policy.Next(v, e, from, r.newList()) })
	return append(append(r.newList(), buf...), to...)
}

// newList returns an empty list with room for all neighbours. It allocates several at once, and never reuses one.
func (r *Router) newList() []sim.NodeID {
	n := len(r.neighbours)
	if len(r.spareLists) < n {
		r.spareLists = make([]sim.NodeID, max(n, 128))
	}
	list := r.spareLists[:0:n]
	r.spareLists = r.spareLists[n:]
	return list
}

func (p *ProtocolRouter) isCustom(i int) bool {
	return i >= len(p.all)-p.customLast || i == 0 && p.customFirst
}

// inputFor returns the input to give to protocol i.
func (p *ProtocolRouter) inputFor(i int, in *Input) *Input {
	if p.isCustom(i) {
		return in.Clone()
	}
	return in
}

// take passes a message to protocol i.
func (p *ProtocolRouter) take(i int, c *Context, m *Envelope, from sim.NodeID) (reason trace.Reason) {
	if !p.isCustom(i) {
		return p.all[i].Take(c, m, from)
	}
	m.WithCopy(c.router.keyring, func(m *Envelope) { reason = p.all[i].Take(c, m, from) })
	return reason
}
