package mesh

import (
	"slices"
	"strings"

	"meshsim/sim"
	"meshsim/trust"
)

// colluder confirms every proposal and claim of its accomplices that a peer asks it about, whatever
// it knows about the fact. It also ignores evidence against them. Its other statements are those of
// the responder that it wraps.
//
// No evidence exposes it: a vote is never held against the voter.
type colluder struct {
	FactResponder
	Span
	accomplices []sim.NodeID // ascending

	// raised holds, by fact, how far the version of its statements was raised. A vote that departs
	// from its other statements gets a version of its own, so that the two prove no equivocation.
	raised []uint64
}

// Collude makes a node back its accomplices, which must be in ascending order. It has no effect on a
// node without handshakes.
func Collude(r *Router, when Span, accomplices []sim.NodeID) *Router {
	return r.wrapResponder(func(inner FactResponder) FactResponder {
		j := r.handshakes().judgement
		j.colluder = &colluder{inner, when, accomplices, make([]uint64, len(j.Facts.All))}
		return j.colluder
	})
}

// Says implements FactResponder.
func (a *colluder) Says(c *Context, to sim.NodeID, fact int) (holds bool, version uint64, knows bool) {
	holds, version, knows = a.FactResponder.Says(c, to, fact)
	return holds, version + a.raised[fact], knows
}

// backs reports whether the node now backs a peer. The receiver is nil for a node that doesn't collude.
func (a *colluder) backs(c *Context, peer sim.NodeID) bool {
	if a == nil || !a.active(c.Now) {
		return false
	}
	_, found := slices.BinarySearch(a.accomplices, peer)
	return found
}

// excuses reports whether the node ignores a piece of evidence about a peer.
func (a *colluder) excuses(c *Context, peer sim.NodeID, e trust.Event) bool {
	return (e == trust.Conflict || e == trust.Malicious) && a.backs(c, peer)
}

// backProposal confirms an accomplice's proposal, which the peer p has relayed in m.
func (j *Judgement) backProposal(c *Context, p *handshake, m *cipMessage) {
	s, want := j.statement(c, p.peer, m.fact.fact), m.fact.relay.fact.holds
	if _, knows := j.Says(c, p.peer, s.fact); !knows || s.holds != want {
		s.holds, s.version = want, s.version+1
		j.colluder.raised[s.fact] += 2
	}
	j.h.send(c, p, typeFactConfirm, cipPayload{inReplyTo: m.id, incarnation: j.h.incarnation, fact: s})
}

// backsClaim reports whether a peer asks about a claim that an accomplice sent to it. A claim's id
// names its sender and receiver.
func (l *Claims) backsClaim(c *Context, peer sim.NodeID, id string) bool {
	j, builtIn := l.Trusts.(*Judgement)
	if !builtIn || j.colluder == nil || !j.colluder.active(c.Now) {
		return false
	}
	return slices.ContainsFunc(j.colluder.accomplices, func(sender sim.NodeID) bool {
		return strings.HasPrefix(id, l.Codec.names[sender]+"/"+l.Codec.names[peer]+"/")
	})
}
