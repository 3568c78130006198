package validate

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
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
	if !assemble.Handshaking(s) && !anchored {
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
	hasCustomCode := assemble.HasPrograms(s) || assemble.Describe(s).ChangesProtocols()
	acts := hasAction[schema.Claim](s) || hasAction[schema.Submit](s) || hasAdversary[schema.SybilAttack](s)
	hasTraffic := schema.HasTraffic[schema.Facts](s) || schema.HasTraffic[schema.Claims](s)
	return hasCustomCode || acts || hasTraffic
}

// WhyIdle explains why an [[adversary]] entry can't act in a scenario, and how to change that. It returns "" if it knows no reason.
func WhyIdle(s *schema.Scenario, m *topology.Mesh, entry int) string {
	b := &assemble.Builder{Scenario: s, Mesh: m}
	a, nodes := &s.Adversaries[entry], b.Adversaries(entry)
	_, replays := a.Behaviour.(schema.Replay)
	switch missing := missingForLies(s); {
	case len(nodes) == 0:
		return "it has no nodes; select some"
	case liesAboutFacts(a) && missing != "":
		return "it " + missing
	case replays && !assemble.Handshaking(s) && !s.Session.Enabled:
		return "it has nothing to replay; add handshakes or sessions"
	case assemble.ForwardsBadly(a.Behaviour) && !hasRelay(m, nodes):
		return "none of its nodes has two neighbours, so they never forward a message; choose a relay"
	}
	if idle := b.IdleLiars()[entry]; len(idle) > 0 {
		return describeIdle(a.Behaviour, m.IDsOf(idle))
	}
	return ""
}

// hasRelay reports whether one of the nodes has two neighbours. A node with a single one sends nothing back to it.
func hasRelay(m *topology.Mesh, nodes []sim.NodeID) bool {
	neighbours := make([]int, len(m.Nodes))
	for _, pair := range m.Pairs() {
		neighbours[pair.From]++
		neighbours[pair.To]++
	}
	return slices.ContainsFunc(nodes, func(n sim.NodeID) bool { return neighbours[n] > 1 })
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
