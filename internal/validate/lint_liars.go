package validate

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

func liesAboutFacts(a *schema.Adversary) bool {
	switch a.Behaviour.(type) {
	case schema.Lie, schema.Equivocate:
		return true
	}
	return false
}

// missingForLies names everything that a liar needs and the scenario lacks, so that one edit can
// add it all. It returns "" if nothing is missing.
func missingForLies(s *schema.Scenario) string {
	anchored := len(s.Trust.Anchors) > 0 || slices.ContainsFunc(s.Nodes, func(n schema.Node) bool { return len(n.Anchors) > 0 })
	var missing []string
	if !build.Handshaking(s) && !anchored {
		missing = append(missing, `handshakes (handshake.auto = "all")`)
	}
	if len(s.Knowledge.Facts) == 0 {
		missing = append(missing, `a fact (knowledge.facts = [{ id = "f1", known_by = "*" }])`)
	}
	if !mayStateFacts(s) {
		missing = append(missing, `traffic that states facts ({ kind = "facts", to = "each", interval = "5s" })`)
	}
	if len(missing) == 0 {
		return ""
	}
	return "can't deceive any node; add " + strings.Join(missing, " and ") + `. "meshsim scenario new --example trust" prints a complete scenario`
}

// mayStateFacts reports whether traffic, an action, a Sybil attack or custom code can bring up a fact.
func mayStateFacts(s *schema.Scenario) bool {
	if build.HasPrograms(s) || build.Describe(s).ChangesProtocols() {
		return true
	}
	for _, a := range s.Actions {
		switch a.Kind.(type) {
		case schema.Claim, schema.Submit:
			return true
		}
	}
	for _, a := range s.Adversaries {
		if _, is := a.Behaviour.(schema.SybilAttack); is {
			return true
		}
	}
	return schema.HasTraffic[schema.Facts](s) || schema.HasTraffic[schema.Claims](s)
}

// lintSilentLiars warns about liars that never get an opportunity to lie.
func lintSilentLiars(s *schema.Scenario, r *schema.Report) {
	missing := missingForLies(s)
	for i := range s.Adversaries {
		if missing != "" && liesAboutFacts(&s.Adversaries[i]) {
			r.Lint("idle", schema.ElementPath("adversary", i), nil, "%s", missing)
		}
	}
}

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
				r.Lint("idle_with_seed", schema.ElementPath("adversary", i)+".nodes", s.Adversaries[i].Nodes, "with seed %d, %s", s.Seed, describeIdle(s.Adversaries[i].Behaviour, b.Mesh.IDsOf(nodes)))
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
