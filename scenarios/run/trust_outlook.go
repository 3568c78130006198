package run

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/scenarios/expect"
)

// reportTrustOutlook tells the readers of trust.converged what would still grow, or what can't be foreseen.
func (r *execution) reportTrustOutlook(res *Result) {
	if !slices.ContainsFunc(res.Expectations, readsConvergence) {
		return
	}
	outlook := r.world.Metrics().Peers().Outlook(r.world.Now())
	res.TrustOutlook = outlook
	if res.Metrics.Trust.Converged && outlook.Doubt != "" {
		res.warn("unforeseen_trust", "trust counts as converged, but meshsim can't foresee further changes from "+outlook.Doubt+
			"; compare trust.levels.trusted and trust.levels.blocked with those of a longer run")
	}
	if !outlook.Grows {
		return
	}
	growth := fmt.Sprintf("%s %s %s, so a longer duration may help",
		r.Mesh.Nodes[outlook.Node].ID, outlook.Step, r.Mesh.Nodes[outlook.Peer].ID)
	annotate := func(x *expect.Result) {
		if x.Verdict != Passed && readsConvergence(*x) {
			x.Note = strings.TrimPrefix(x.Note+"; "+growth, "; ")
		}
	}
	for i := range res.Expectations {
		annotate(&res.Expectations[i])
	}
	for i := range res.Failures {
		annotate(&res.Failures[i].Result)
	}
}

func readsConvergence(x expect.Result) bool {
	names := expect.NamesIn(x.Expr)
	return slices.Contains(names, "trust.converged") || slices.Contains(names, "trust.converged_at_ns")
}
