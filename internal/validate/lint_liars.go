package validate

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// maxLintedSeeds bounds the seeds of a sweep that lintIdleLiars tries.
const maxLintedSeeds = 100

// lintIdleLiars warns about liars that behave like honest nodes, because they know no fact to
// lie about. That may depend on the seed, so it looks for the first such seed: the scenario's
// own, or one of its sweep.
func lintIdleLiars(b *build.Builder, r *schema.Report) {
	s := *b.Scenario
	if len(s.Adversaries) == 0 || len(s.Knowledge.Facts) == 0 || !b.Meets() {
		return
	}
	seeds := []sim.Seed{s.Seed}
	if s.Sweep != nil {
		for i := range min(s.Sweep.Seeds.Count(), maxLintedSeeds) {
			seeds = append(seeds, s.Sweep.Seeds.At(i))
		}
	}
	for _, s.Seed = range seeds {
		idle := (&build.Builder{Scenario: &s, Mesh: b.Mesh.WithAdversariesOf(s.Seed)}).IdleLiars()
		for i, nodes := range idle {
			if len(nodes) > 0 {
				r.Warn(schema.ElementPath("adversary", i)+".nodes", s.Adversaries[i].Nodes, "with seed %d, %s", s.Seed, describeIdle(s.Adversaries[i].Behaviour, b.Mesh.IDsOf(nodes)))
			}
		}
		if slices.ContainsFunc(idle, func(nodes []sim.NodeID) bool { return len(nodes) > 0 }) {
			return
		}
	}
}

// describeIdle names the liars without a fact, and says how to give them one.
func describeIdle(kind schema.AdversaryKind, ids []string) string {
	const shown = 10
	who, verb := strings.Join(ids[:min(len(ids), shown)], ", "), "have"
	if len(ids) > shown {
		who += fmt.Sprintf(" and %d more", len(ids)-shown)
	} else if len(ids) == 1 {
		verb = "has"
	}
	facts, cure := "facts that they know", `add "adversaries" to the known_by of a fact`
	switch k := kind.(type) {
	case schema.Lie:
		if k.Domain != "" {
			cure += " in the domain " + schema.Quote(k.Domain)
		}
	case schema.SybilAttack:
		facts, cure = "facts that no honest node knows", `add a fact with known_by = "adversaries"`
	}
	return fmt.Sprintf("%s %s nothing to lie about: such adversaries lie only about %s; %s", who, verb, facts, cure)
}
