package assemble

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace/observe"
)

// harmOf returns what a behaviour does to packets.
func harmOf(kind schema.AdversaryKind) observe.HarmKind {
	switch kind.(type) {
	case schema.Replay:
		return observe.HarmReplay
	case schema.Flood:
		return observe.HarmJunk
	case schema.Blackhole, schema.Grayhole, schema.Sinkhole:
		return observe.HarmDrop
	case schema.Tamper:
		return observe.HarmAlter
	case schema.Delay:
		return observe.HarmDelay
	}
	return observe.NoHarm
}

// liesAboutFacts reports whether a behaviour changes what the node says about facts.
func liesAboutFacts(kind schema.AdversaryKind) bool {
	switch kind.(type) {
	case schema.Lie, schema.Equivocate, schema.SybilAttack:
		return true
	}
	return false
}

// compareLayers orders the behaviours of a node for mesh.Combine, whatever the order of their
// entries. A packet may be dropped, otherwise altered, and otherwise delayed.
func compareLayers(a, b *schema.Adversary) int {
	return cmp.Or(cmp.Compare(harmOf(a.Behaviour), harmOf(b.Behaviour)), cmp.Compare(schema.KindName(a.Behaviour), schema.KindName(b.Behaviour)))
}

// lyingEntry returns the entry that makes a node lie about facts, or nil. There is at most one.
func (b *Builder) lyingEntry(node sim.NodeID) *schema.Adversary {
	entries := b.behaviour[node]
	if i := slices.IndexFunc(entries, func(a *schema.Adversary) bool { return liesAboutFacts(a.Behaviour) }); i >= 0 {
		return entries[i]
	}
	return nil
}

// AnswersForLies reports whether a node's false claims count for an entry. If the node has
// several entries, they count only for the one that makes it lie.
func (b *Builder) AnswersForLies(entry int, node sim.NodeID) bool {
	return len(b.behaviour[node]) == 1 || liesAboutFacts(b.Scenario.Adversaries[entry].Behaviour)
}

// Contradiction returns why a node can't be in both entries, or "" if it can.
func Contradiction(a, b *schema.Adversary) string {
	if compareLayers(a, b) > 0 {
		a, b = b, a
	}
	first, second := schema.KindName(a.Behaviour), schema.KindName(b.Behaviour)
	dropsAll := a.Behaviour == schema.Blackhole{} || a.Behaviour == schema.Sinkhole{}
	switch {
	case first == second:
		return fmt.Sprintf("a node can have the behaviour %s only once; use every to repeat it", first)
	case harmOf(a.Behaviour) == observe.HarmDrop && harmOf(b.Behaviour) == observe.HarmDrop:
		return fmt.Sprintf("%s and %s both decide which packets the node drops; keep one of them", first, second)
	case liesAboutFacts(a.Behaviour) && liesAboutFacts(b.Behaviour):
		return fmt.Sprintf("%s and %s both decide what the node says about facts; keep one of them", first, second)
	case dropsAll && ForwardsBadly(b.Behaviour) && covers(a, b):
		return fmt.Sprintf("%s leaves no packet for %s; use grayhole, or give them different times", first, second)
	}
	return ""
}

// covers reports whether a is certainly active whenever b is.
func covers(a, b *schema.Adversary) bool {
	outer, inner := activeSpan(a), activeSpan(b)
	if a.Ends() == 0 && a.Begins() == 0 {
		return true
	}
	sameRhythm := a.Ends() == 0 || outer.Every == inner.Every || inner.Every == 0
	return a.ActsInTrueTime() == b.ActsInTrueTime() && sameRhythm && outer.From <= inner.From && inner.To <= outer.To
}
