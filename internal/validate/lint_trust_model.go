package validate

import (
	"slices"

	"meshsim/internal/effective"
	"meshsim/internal/output/human"
	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// lintTrustModel warns about settings that defeat the scenario's trust rule.
func lintTrustModel(b *build.Builder, r *schema.Report) {
	t := &b.Scenario.Trust
	if t.Model == "beta" {
		// The count of false statements approaches 1/forgetting.
		if beta := effective.Beta(b.Scenario); int64(beta.Tolerance)*int64(beta.Forgetting) >= int64(sim.One) {
			r.Warn("trust.model", t.Model, "never blocks a peer for its statements alone, because tolerance (%d) × forgetting (%v) "+
				"is at least 1; lower one of them", beta.Tolerance, schema.FormatRatio(beta.Forgetting))
		}
		lintTolerance(b.Scenario, r)
	}
	if t.Votes != "disjoint" {
		return
	}
	if t.Warnings == "relay" {
		r.Warn("trust.warnings", t.Warnings, `lets Sybils get around trust.votes = "disjoint", because honest nodes repeat `+
			`their warnings over other paths; use %q`, schema.DefaultWarnings(b.Scenario.Version))
	}
	lintDisjointPaths(b, r)
}

// lintTolerance warns if beta takes every liar for a mistaken node. It counts each fact once.
func lintTolerance(s *schema.Scenario, r *schema.Report) {
	hasLiar := slices.ContainsFunc(s.Adversaries, func(a schema.Adversary) bool { _, lies := a.Behaviour.(schema.Lie); return lies })
	facts, tolerance := len(s.Knowledge.Facts), effective.Beta(s).Tolerance
	if hasLiar && s.Trust.Strikes == 0 && facts <= tolerance {
		r.Warn("trust.model", s.Trust.Model, "can't block a liar for its statements, because that takes lies about more than "+
			"trust.tolerance (%d) facts, and the scenario has %d; add facts, or set trust.strikes", tolerance, facts)
	}
}

// lintDisjointPaths warns about honest nodes that can't reach a quorum: each neighbour or anchor brings at most one vote.
func lintDisjointPaths(b *build.Builder, r *schema.Report) {
	s, m := b.Scenario, b.Mesh
	if len(s.Knowledge.Facts) == 0 || isIntended(s, "claims.pending") {
		return
	}
	sources := make([][]sim.NodeID, len(m.Nodes))
	copy(sources, build.Anchors(s, m))
	for i := range m.Links {
		l := &m.Links[i]
		if int64(len(sources[l.To])) < s.Trust.Quorum && !slices.Contains(sources[l.To], l.From) {
			sources[l.To] = append(sources[l.To], l.From)
		}
	}
	short := slices.DeleteFunc(m.Named([]string{"honest"}), func(n sim.NodeID) bool { return int64(len(sources[n])) >= s.Trust.Quorum })
	if len(short) > 0 {
		r.Warn("trust.votes", s.Trust.Votes, "puts the quorum of %d out of reach for %s with fewer neighbours and anchors, such as %s %s",
			s.Trust.Quorum, human.PlainPlural(len(short), "node", "nodes"), m.Nodes[short[0]].ID, intendedHint("claims.pending"))
	}
}
