package mesh

import "meshsim/sim"

// liar asserts the opposite of what it knows about some facts. It raises the version of
// its statements when it begins and when it stops, so that it seems to have changed its
// mind and is not caught equivocating.
//
// It is exposed by peers that know such a fact at first hand: they see a conflict.
type liar struct {
	Span
	inner FactResponder
	lies  []bool // by fact
}

// Says implements FactResponder.
func (l *liar) Says(c *Context, to sim.NodeID, fact int) (holds bool, version uint64, knows bool) {
	holds, version, knows = l.inner.Says(c, to, fact)
	if !l.lies[fact] {
		return holds, version, knows
	}
	version += l.switches(c.Now)
	return holds != l.active(c.Now), version, knows
}

// Vouches implements FactResponder. For the facts that it lies about, the liar rates
// any source high.
func (l *liar) Vouches(c *Context, fact int, tier Tier) Tier {
	if l.lies[fact] && l.active(c.Now) {
		return TierHigh
	}
	return l.inner.Vouches(c, fact, tier)
}

// equivocator tells some peers one thing and others the opposite, in the same version.
//
// It is exposed when peers compare: two contradictory messages with its signature prove
// malice.
type equivocator struct {
	Span
	inner  FactResponder
	chance sim.Stream
}

// Says implements FactResponder. Which peers are lied to is drawn for each peer and
// fact.
func (q *equivocator) Says(c *Context, to sim.NodeID, fact int) (holds bool, version uint64, knows bool) {
	holds, version, knows = q.inner.Says(c, to, fact)
	flips := q.active(c.Now) && q.chance.Draw(sim.Key{Source: sim.Hash(c.router.NodeKey(to)), N: uint64(fact)}, 0)&1 == 1
	return holds != flips, version, knows
}

// Vouches implements FactResponder.
func (q *equivocator) Vouches(c *Context, fact int, tier Tier) Tier {
	return q.inner.Vouches(c, fact, tier)
}

// NewLiar makes a node lie about the marked facts.
func NewLiar(r *Router, when Span, lies []bool) *Router {
	return r.wrapResponder(func(inner FactResponder) FactResponder { return &liar{when, inner, lies} })
}

// NewEquivocator makes a node contradict itself from one peer to the next.
func NewEquivocator(r *Router, when Span, chance sim.Stream) *Router {
	return r.wrapResponder(func(inner FactResponder) FactResponder { return &equivocator{when, inner, chance} })
}

// wrapResponder replaces the FactResponder of a node, if the node shakes hands.
func (r *Router) wrapResponder(wrap func(FactResponder) FactResponder) *Router {
	if h := r.handshakes(); h != nil {
		h.judgement.Tongue = wrap(h.judgement.Tongue)
	}
	return r
}
