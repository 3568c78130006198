package validate

import (
	"slices"

	"meshsim/mesh"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trust"
)

// trustLevels are the metrics on which an expectation shows that a lack of trust is intended.
var trustLevels = []string{"trust.levels", "trust.trusted_ratio"}

// lintTrust warns about facts and claims that can have no effect.
func lintTrust(b *assemble.Builder, r *schema.Report) {
	s := b.Scenario
	b.LintKnowledge(r)
	for i := range s.Traffic {
		path := schema.ElementPath("traffic", i)
		group, metric := []string{"claims.pending"}, "claims.pending" // any metric of the group silences the warning
		switch s.Traffic[i].Kind.(type) {
		case schema.Facts:
			group, metric = trustLevels, "trust.levels.trusted"
		case schema.Claims:
		default:
			continue
		}
		if !assemble.Handshaking(s) && !b.Anchored() && !intendsAny(s, group) {
			r.Lint("no_handshakes", path, nil, "can't convince any node, because the scenario has no handshakes or anchors %s", intendedHint(metric))
		}
	}
	lintTrustModel(b, r)
	lintProofs(b, r)
	closureIsBound := !assemble.Describe(s).ChangesTrust // a model in Go may trust without a proof
	if !lintQuorum(b, r) && closureIsBound && (assemble.Handshaking(s) || b.Anchored()) {
		lintUnreachableTrust(b, r)
	}
}

// lintQuorum warns if no fact is known to enough nodes to be confirmed by a quorum, not
// counting the one that proposes it. It reports whether it warned.
func lintQuorum(b *assemble.Builder, r *schema.Report) bool {
	s := b.Scenario
	if s.Trust.Verify != "quorum" || !schema.HasTraffic[schema.Facts](s) || intendsAny(s, trustLevels) {
		return false
	}
	most := 0
	for i := range s.Knowledge.Facts {
		var agree [mesh.Mistaken + 1]int
		for _, belief := range b.Beliefs(&s.Knowledge.Facts[i]) {
			agree[belief]++
		}
		most = max(most, agree[mesh.Right]-1, agree[mesh.Mistaken]-1)
	}
	if int64(most) >= s.Trust.Quorum {
		return false
	}
	r.Lint("out_of_reach", "trust.quorum", s.Trust.Quorum, "can never be reached: apart from its proposer, each fact is known to at most %d of the nodes %s",
		most, intendedHint("trust.levels.trusted"))
	return true
}

// lintUnreachableTrust warns about facts that are proposed to nodes that can never trust
// the proposer. It does nothing with adversaries, since those may convince nodes that no
// honest node could.
func lintUnreachableTrust(b *assemble.Builder, r *schema.Report) {
	s, n := b.Scenario, len(b.Mesh.Nodes)
	work := len(s.Knowledge.Facts)
	if s.Trust.Introductions != "none" {
		work += n
	}
	isPredictable := len(s.Adversaries) == 0 && n*n*work <= assemble.ClosureWork
	if !schema.HasTraffic[schema.Facts](s) || !isPredictable || intendsAny(s, trustLevels) {
		return
	}
	p := b.Premises()
	closure := trust.ComputeClosure(p)
	for i := range s.Traffic {
		if facts, is := s.Traffic[i].Kind.(schema.Facts); is {
			warnUnreachableTrust(b, r, i, p, closure, s.Knowledge.About(facts.Domain))
		}
	}
}

// warnUnreachableTrust warns about the pairs of an entry, except sources that know no
// fact to propose.
func warnUnreachableTrust(b *assemble.Builder, r *schema.Report, i int, p *trust.ClosureInput, closure *trust.Closure, facts []int) {
	var pairs [][2]sim.NodeID
	for _, x := range b.Proposals(i, facts) {
		knows := func(f int) bool {
			return slices.Contains(p.Facts[f].Right, x.From) || slices.Contains(p.Facts[f].Wrong, x.From)
		}
		if slices.ContainsFunc(facts, knows) {
			pairs = append(pairs, [2]sim.NodeID{x.To, x.From})
		}
	}
	h := trust.CountUnreachable(closure, pairs)
	if h.Node == sim.NoNode {
		return
	}
	why := "which never complete a handshake"
	if h.Unproven > 0 {
		why = "where the destination can't verify any of the source's facts"
	}
	never := h.Unproven + h.Strangers
	r.Lint("never_convinces", schema.ElementPath("traffic", i), nil, "can never convince the destination for %d of the %d ordered pairs (%.3g %%) whose source knows a fact, such as %s → %s, %s %s",
		never, h.Pairs, 100*float64(never)/float64(h.Pairs), b.Mesh.Nodes[h.Peer].ID, b.Mesh.Nodes[h.Node].ID,
		why, intendedHint("trust.levels.trusted"))
}
