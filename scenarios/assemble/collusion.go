package assemble

import (
	"slices"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// colluders returns the liars that back each other, ascending.
func (b *Builder) colluders() []sim.NodeID {
	if b.coalition == nil {
		b.coalition = []sim.NodeID{}
		for i, a := range b.Scenario.Adversaries {
			if lie, _ := a.Behaviour.(schema.Lie); lie.Collude {
				b.coalition = append(b.coalition, b.Adversaries(i)...)
			}
		}
		slices.Sort(b.coalition)
	}
	return b.coalition
}

// colluding makes a liar back its accomplices, if its entry says so.
func (b *Builder) colluding(r *mesh.Router, when mesh.Span, lie schema.Lie) *mesh.Router {
	if !lie.Collude {
		return r
	}
	return mesh.Collude(r, when, b.colluders())
}

// colludes reports whether a node backs other liars.
func (b *Builder) colludes(node sim.NodeID) bool { return slices.Contains(b.colluders(), node) }

// sybil makes a node a Sybil. Sybils back each other at all times: a poll may be
// open when they start or stop lying, and they would then contradict each other.
func (b *Builder) sybil(r *mesh.Router, when mesh.Span) mesh.Node {
	node := mesh.NewSybil(r, when, b.marked(b.unverifiableFacts()), b.Scenario.Knowledge.About(""))
	isSybil := func(a *schema.Adversary) bool { _, is := a.Behaviour.(schema.SybilAttack); return is }
	var sybils []sim.NodeID
	for id, entries := range b.behaviour {
		if slices.ContainsFunc(entries, isSybil) {
			sybils = append(sybils, sim.NodeID(id))
		}
	}
	mesh.Collude(r, mesh.Span{From: -clock.Never, To: clock.Never}, sybils)
	return node
}
