package validate

import (
	"slices"

	"meshsim/internal/text/human"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trust"
)

// lintTrustModel warns about settings that defeat the scenario's trust rule.
func lintTrustModel(b *assemble.Builder, r *schema.Report) {
	t := &b.Scenario.Trust
	if t.Model == "beta" {
		// The count of false statements approaches 1/forgetting.
		if beta := effective.Beta(b.Scenario); int64(beta.Tolerance)*int64(beta.Forgetting) >= int64(sim.One) {
			r.Lint("never_blocks", "trust.model", t.Model, "never blocks a peer for its statements alone, because tolerance (%d) × forgetting (%v) "+
				"is at least 1; lower one of them", beta.Tolerance, schema.FormatRatio(beta.Forgetting))
		}
		lintBetaFacts(b.Scenario, r)
	}
	if t.Votes != "disjoint" {
		return
	}
	if t.Warnings == "relay" {
		r.Lint("admits_sybils", "trust.warnings", t.Warnings, `lets Sybils get around trust.votes = "disjoint", because honest nodes repeat `+
			`their warnings over other paths; use "proof"`)
	}
	lintDisjointPaths(b, r)
}

// lintBetaFacts warns if the scenario has too few facts for beta, which counts each of them once.
func lintBetaFacts(s *schema.Scenario, r *schema.Report) {
	facts, beta := len(s.Knowledge.Facts), effective.Beta(s)
	if facts > 0 && !betaReaches(s, trust.Verified, trust.Trusted) {
		r.Lint("out_of_reach", "trust.threshold", beta.Threshold, "is out of reach, even for a peer that states every fact correctly (the scenario has %d); "+
			"lower it or trust.forgetting, or add facts", facts)
	}
	switch {
	case !hasAdversary[schema.Lie](s) || s.Trust.Strikes > 0:
	case facts <= beta.Tolerance:
		r.Lint("too_few_facts", "trust.model", s.Trust.Model, "can't block a liar for its statements, because that takes lies about more than "+
			"trust.tolerance (%d) facts, and the scenario has %d; add facts, or set trust.strikes", beta.Tolerance, facts)
	case !betaReaches(s, trust.Conflict, trust.Blocked):
		r.Lint("too_lenient", "trust.model", s.Trust.Model, "can't block a liar for its statements, even if it lies about all %d facts; "+
			"lower trust.tolerance or trust.forgetting, raise trust.threshold, or set trust.strikes", facts)
	}
}

// betaReaches reports whether a new peer reaches a level if every fact gives the same evidence about it.
func betaReaches(s *schema.Scenario, evidence trust.Event, level trust.Level) bool {
	beta := effective.Beta(s)
	for range s.Knowledge.Facts {
		if beta.Judge(trust.Evidence{Level: trust.Probing, Authenticated: true, Kind: evidence}) == level {
			return true
		}
	}
	return false
}

// lintDisjointPaths warns about honest nodes that can't reach a quorum: each neighbour or anchor brings at most one vote.
func lintDisjointPaths(b *assemble.Builder, r *schema.Report) {
	s, m := b.Scenario, b.Mesh
	if len(s.Knowledge.Facts) == 0 || isIntended(s, "claims.pending") {
		return
	}
	sources := make([][]sim.NodeID, len(m.Nodes))
	copy(sources, assemble.Anchors(s, m))
	for i := range m.Links {
		l := &m.Links[i]
		if int64(len(sources[l.To])) < s.Trust.Quorum && !slices.Contains(sources[l.To], l.From) {
			sources[l.To] = append(sources[l.To], l.From)
		}
	}
	short := slices.DeleteFunc(m.Named([]string{"honest"}), func(n sim.NodeID) bool { return int64(len(sources[n])) >= s.Trust.Quorum })
	if len(short) > 0 {
		r.Lint("out_of_reach", "trust.votes", s.Trust.Votes, "puts the quorum of %d out of reach for %s with fewer neighbours and anchors, such as %s %s",
			s.Trust.Quorum, human.PlainPlural(len(short), "node", "nodes"), m.Nodes[short[0]].ID, intendedHint("claims.pending"))
	}
}
