package assemble

import (
	"slices"

	"meshsim/clock"
	"meshsim/internal/protocol/msgtype"
	"meshsim/mesh"
	"meshsim/scenarios/schema"
	"meshsim/trace/observe"
)

// delayToFirstLie moves the start of each exposable liar to the earliest time at which it can
// lie: a fact that it knows and lies about must have come up.
func (b *Builder) delayToFirstLie(liars []observe.Liar) []observe.Liar {
	raised := b.factsRaised()
	for i, l := range liars {
		if !l.Exposable {
			continue
		}
		lie, _ := b.lyingEntry(l.Node).Behaviour.(schema.Lie) // an equivocator lies about any domain
		first := clock.Never
		for _, fact := range b.Scenario.Knowledge.About(lie.Domain) {
			if b.facts.All[fact].Known[l.Node] != mesh.Ignorant {
				first = min(first, raised[fact])
			}
		}
		if b.colludes(l.Node) { // it may repeat an accomplice's lie about any fact
			first = slices.Min(raised)
		}
		liars[i].Start = max(l.Start, first)
	}
	return liars
}

// mayRaiseAnyFact reports whether Sybils or custom nodes can state any fact at any time.
func (b *Builder) mayRaiseAnyFact() bool {
	hasSybils := slices.ContainsFunc(b.Scenario.Adversaries, func(a schema.Adversary) bool { _, is := a.Behaviour.(schema.SybilAttack); return is })
	return hasSybils || b.Programs != nil || b.Options.Code().facts().ChangesProtocols()
}

// factsRaised returns for each fact the earliest time at which a node may propose or claim
// it, or clock.Never.
func (b *Builder) factsRaised() []clock.Time {
	s := b.Scenario
	if b.mayRaiseAnyFact() {
		return make([]clock.Time, len(b.facts.All))
	}
	raised := slices.Repeat([]clock.Time{clock.Never}, len(b.facts.All))
	raise := func(facts []int, at schema.Duration) {
		for _, fact := range facts {
			raised[fact] = min(raised[fact], clock.Time(at))
		}
	}
	for _, t := range s.Traffic {
		switch k := t.Kind.(type) {
		case schema.Facts:
			raise(s.Knowledge.About(k.Domain), t.Start)
		case schema.Claims:
			raise(s.Knowledge.About(k.Domain), t.Start)
		}
	}
	for _, a := range s.Actions {
		switch k := a.Kind.(type) {
		case schema.Claim:
			raise(s.Knowledge.Places(func(f *schema.Fact) bool { return f.ID == k.Fact }), a.At)
		case schema.Submit:
			if msgtype.Reserved(k.Type) {
				raise(s.Knowledge.About(""), a.At)
			}
		}
	}
	return raised
}
