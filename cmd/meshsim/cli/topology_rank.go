package cli

import (
	"errors"
	"fmt"

	"meshsim/cmd/meshsim/cli/internal/graphview"
	"meshsim/netmodel/graph"
	"meshsim/scenarios"
)

const maxSuggestions = 100 // bounds --suggest

// findWeakPoints computes what --rank and --suggest ask for, in the graph that --cut leaves.
func (f *topologyFlags) findWeakPoints(v *graphview.View, mesh *scenarios.Mesh, left *graph.Graph) (err error) {
	flag := "--rank"
	if f.rank {
		v.Failures, err = mesh.RankFailures(left, f.all)
	}
	if err == nil && f.suggest > 0 {
		flag = "--suggest"
		v.Suggestions, err = mesh.SuggestLinks(left, f.suggest, f.all)
		v.NoLinkHelps = len(v.Suggestions) < f.suggest
	}
	if errors.As(err, new(*graph.CostError)) {
		return fmt.Errorf("%s %w; use --all to run it anyway", flag, err)
	}
	return flagProblems(flag, err)
}
