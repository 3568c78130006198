package assemble

import (
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// Deceptions returns how many deceptive messages a node has sent because of an [[adversary]] entry.
func (b *Builder) Deceptions(entry int, node sim.NodeID) int64 {
	sent := b.deceptions[node]
	switch b.Scenario.Adversaries[entry].Behaviour.(type) {
	case schema.Lie, schema.Equivocate:
		return sent.Lies
	case schema.Slander:
		return sent.Warnings
	case schema.IntroduceLiars:
		return sent.Introductions
	case schema.SybilAttack:
		if b.Mesh.Nodes[node].Host != "" { // a further id also multiplies its node's other behaviours
			return sent.Lies + sent.Warnings + sent.Introductions
		}
		return sent.Lies
	}
	return 0
}

// HasForged reports whether a node has replayed a message or advertised false routes because of an [[adversary]] entry.
// Both put the other nodes to a test, even if no harm follows.
func (b *Builder) HasForged(entry int, node sim.NodeID) bool {
	switch b.Scenario.Adversaries[entry].Behaviour.(type) {
	case schema.Replay:
		return b.deceptions[node].Replays > 0
	case schema.Sinkhole:
		return b.deceptions[node].Forgeries > 0
	}
	return false
}

// LiesHeldBack reports whether an adversary has queued lies for its pacer, but sent none.
func (b *Builder) LiesHeldBack(node sim.NodeID) bool {
	return b.deceptions[node].QueuedLies > 0 && b.deceptions[node].Lies == 0
}

// IsReplaced reports whether custom code has replaced a built-in node, and so its behaviours too.
func (b *Builder) IsReplaced(node sim.NodeID) bool {
	return b.custom[node].whole != nil && b.custom[node].inside == nil
}
