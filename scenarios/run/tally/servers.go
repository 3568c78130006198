package tally

import (
	"slices"

	"meshsim/scenarios/run"
	"meshsim/trace"
	"meshsim/verdict/check"
)

// LacksServer reports whether a server or upgrade never ran or exited at every start.
func LacksServer(r *run.Result) bool {
	isUnmet := func(i trace.Invariant) bool { return i.Name == check.ServersStart && i.Verdict != run.Passed }
	return slices.ContainsFunc(r.Invariants, isUnmet)
}
