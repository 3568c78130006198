package assemble

import (
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// IdleLiars returns, for each [[adversary]] entry, the nodes that know none of the facts that
// they would lie about.
func (b *Builder) IdleLiars() [][]sim.NodeID {
	b.readAdversaries()
	b.readFacts()
	idle := make([][]sim.NodeID, len(b.Scenario.Adversaries))
	for i, a := range b.Scenario.Adversaries {
		var facts []int
		switch k := a.Behaviour.(type) {
		case schema.Lie:
			facts = b.Scenario.Knowledge.About(k.Domain)
		case schema.Equivocate:
			facts = b.Scenario.Knowledge.About("")
		case schema.SybilAttack:
			facts = b.unverifiableFacts()
		default:
			continue
		}
		idle[i] = slices.DeleteFunc(b.Adversaries(i), func(n sim.NodeID) bool { return b.knowsAny(n, facts) })
	}
	allIdle := slices.Concat(idle...)
	if slices.ContainsFunc(b.colluders(), func(n sim.NodeID) bool { return !slices.Contains(allIdle, n) }) {
		for i := range idle { // one accomplice has a lie for all of them to back
			idle[i] = slices.DeleteFunc(idle[i], b.colludes)
		}
	}
	return idle
}
