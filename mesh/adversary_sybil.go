package mesh

import (
	"meshsim/clock"
	"meshsim/sim"
)

// Sybil is one of several identities of the same adversary. Each wins trust as an
// honest node would: it shakes hands with everyone and proposes the facts that it
// knows. When the attack begins, all of them assert the same untruth about something
// that no honest node knows.
//
// No evidence exposes it: no honest node knows better.
type Sybil struct {
	adversary
	facts    []int                   // that it knows
	proposed map[sim.NodeID]struct{} // peers that were sent the facts
}

// NewSybil makes a node one of the identities of an adversary.
func NewSybil(r *Router, when Span, lies []bool, facts []int) *Sybil {
	return &Sybil{newAdversary(NewLiar(r, when, lies), when), facts, make(map[sim.NodeID]struct{})}
}

// Step implements Node.
func (a *Sybil) Step(now clock.Time, in *Input, out *Outbox) {
	if a.ownsTimer(in) {
		a.proposeFacts(now, out)
		out.Wake(recommendInterval, a.tag)
		return
	}
	a.inner.Step(now, in, out)
	if in.Kind == Start {
		for _, p := range byRank(a.ranking, a.registry.List(), func(p Peer) sim.NodeID { return p.ID }) {
			a.command(now, &Command{Kind: WantHandshake, Peer: p.ID}, out)
		}
		out.Wake(recommendInterval, a.tag)
	}
}

// proposeFacts proposes the facts to peers that were authenticated since the last call.
func (a *Sybil) proposeFacts(now clock.Time, out *Outbox) {
	for _, m := range a.rankedMeetings() {
		if _, told := a.proposed[m.Peer]; told || !m.Authenticated {
			continue
		}
		a.proposed[m.Peer] = struct{}{}
		for i := range a.facts {
			a.command(now, &Command{Kind: Propose, Peer: m.Peer, Facts: a.facts, N: uint64(i)}, out)
		}
	}
}

func (a *Sybil) command(now clock.Time, c *Command, out *Outbox) {
	a.Router.Step(now, &Input{Kind: Do, From: sim.NoNode, Command: c}, out)
}
