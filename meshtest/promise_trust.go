package meshtest

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"pgregory.net/rapid"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/gen"
	"meshsim/scenarios/schema"
)

const (
	repairTime = 3 * time.Minute // for the built-in handshakes and warnings once routing works, since they back off during faults
	spreadTime = time.Minute     // for the last statement to take effect
)

// CheckConvergence tests that connected honest nodes end up trusting each other and blocking a peer that always
// lies, and that they never block each other. Three minutes after routing has recovered, every node states
// Truths new facts, and the liar tells Lies lies, one a second. The check is a minute later. Nodes includes the liar.
//
// Beyond the liar's neighbour, a block is required only if that neighbour can prove the lies.
//
// With Options.NewTrust, it first tests the model without a network, as [CheckTrust] does. It checks Truths and Lies,
// with handshakes and other events between the statements, and the laws that have no exceptions. Promise.Rule adds the others.
func CheckConvergence(t rapid.TB, o scenarios.Options, p Promise) {
	t.Helper()
	p = p.withDefaults(t)
	judges := p.judgesOf(o)
	proofsConvince := p.proofsConvince(judges)
	part := clause{extraNodes: 1, needsPairs: true, first: p.ruleRounds(t, judges)}
	if !proofsConvince || !effective.Proofs(judges.sample) {
		part.caveat = "only the liar's neighbour had to block it, since it can't prove the lies"
	}
	p.check(t, o, part, func(t *rapid.T, g gen.Graph) draft {
		liar := schema.NodeSet{IDs: []string{gen.ID(g.Nodes)}}
		neighbour := gen.Uniform(t, g.Nodes, "the liar's neighbour") // its only one, because a policy need not avoid blocked relays
		s := p.scenario(t, "trust", gen.Graph{Nodes: g.Nodes + 1, Pairs: append(g.Pairs, [2]int{neighbour, g.Nodes})})
		if len(s.Adversaries) > 0 {
			t.Fatal("meshtest: Configure may add no adversary to CheckConvergence, whose only dishonest node is its own liar")
		}
		s.Routing.MaxHops = mesh.MaxHopLimit
		s.Handshake.Auto = "all"
		speaksEarly := rapid.Bool().Draw(t, "statements during the faults")
		return draft{s, func(s *schema.Scenario, a aftermath) {
			honest := schema.NodeSet{IDs: []string{schema.Honest}}
			s.Adversaries = append(s.Adversaries, schema.Adversary{Nodes: liar, Behaviour: schema.Lie{}})
			if speaksEarly {
				addStatements(s, "early_truth", honest, p.Truths, a.begins, 2*p.Recovery/time.Duration(p.Truths))
				addStatements(s, "early_lie", liar, p.Lies, a.begins, 2*p.Recovery/time.Duration(p.Lies))
			}
			// These are about new facts, since a restart may have erased the early ones, and a rule may ignore repetitions.
			repaired := a.recovered + repairTime
			addStatements(s, "truth", honest, p.Truths, repaired, time.Second)
			addStatements(s, "lie", liar, p.Lies, repaired, time.Second)
			s.Duration = repaired + time.Duration(max(p.Truths, p.Lies))*time.Second + spreadTime
			witness := gen.ID(neighbour)
			// After a restart, a stored rule blocks the liar again without a proof to pass on.
			if proofsConvince && effective.Proofs(s) && !losesState(s, witness) {
				witness = ""
			}
			s.Expects = append(s.Expects, trustExpectations(a, liar.IDs[0], witness)...)
		}}
	})
}

// addStatements has some nodes tell all others about new facts, which everybody knows.
func addStatements(s *schema.Scenario, domain string, from schema.NodeSet, facts int, start, interval time.Duration) {
	for i := range facts {
		s.Knowledge.Facts = append(s.Knowledge.Facts, schema.Fact{ID: fmt.Sprint(domain, i), Domain: domain, KnownBy: schema.NodeList{"*"}})
	}
	s.Traffic = append(s.Traffic, schema.Traffic{
		Name: domain, Kind: schema.Facts{Domain: domain}, From: from, To: schema.Target{How: schema.ToEach},
		Arrivals: "periodic", Start: start, Interval: interval, Count: int64(facts),
	})
}

// trustExpectations states the promise for the nodes that remain connected.
// If only one node can have evidence against the liar, that is the witness. Its block keeps further lies from the others.
func trustExpectations(a aftermath, liar, witness string) (all []schema.Expect) {
	var trusting, blocking []string
	for _, part := range a.graph.Components() {
		var honest []string
		for _, node := range part {
			if id := a.graph.Name(node); id != liar {
				honest = append(honest, id)
			}
		}
		if len(honest) > 1 {
			trusting = append(trusting, fmt.Sprintf("all(%[1]s, let a = #; all(%[1]s, a == # or trust(a, #) == 'trusted'))", listOf(honest)))
		}
		if len(honest) < len(part) {
			blocking = honest
		}
	}
	if len(trusting) > 0 {
		all = append(all,
			schema.Expect{Name: "honest nodes never block each other", Always: "trust.false_blocked == 0"},
			schema.Expect{Name: "connected honest nodes trust each other", AtEnd: strings.Join(trusting, " and ")})
	}
	if len(blocking) > 0 {
		if witness != "" {
			blocking = []string{witness}
		}
		condition := fmt.Sprintf("all(%s, trust(#, '%s') == 'blocked')", listOf(blocking), liar)
		all = append(all, schema.Expect{Name: "connected honest nodes block the liar", AtEnd: condition})
	}
	return all
}

func losesState(s *schema.Scenario, node string) bool {
	return slices.ContainsFunc(s.Faults, func(f schema.Fault) bool {
		crash, ok := f.Kind.(schema.NodeCrash)
		return ok && effective.Lose(crash.Lose) != "nothing" && slices.Contains(crash.Nodes, node)
	})
}

// listOf returns an expression for a list of generated ids.
func listOf(ids []string) string { return "['" + strings.Join(ids, "', '") + "']" }
