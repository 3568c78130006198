package tally

import (
	"slices"

	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/trace"
)

// IdealRouting is the note for a run with IdealRouters.
const IdealRouting = "shortest_path (idealised: built-in nodes know the whole topology)"

// UncheckedLoops is the note for a run in which SkipsLoops is true.
const UncheckedLoops = "custom, and not checked for loops (see docs/code/test-a-routing-protocol.md)"

// SkipsLoops reports whether a run had custom routing, but no check for loops.
func SkipsLoops(r *scenarios.Result) bool {
	return r.CustomRouting && !slices.ContainsFunc(r.Invariants, func(i trace.Invariant) bool { return i.Name == "loop_free" })
}

// CutOffPairs returns the most pairs that a passing check of connected nodes has excused in a run.
func CutOffPairs(r *scenarios.Result) (most int) {
	for _, x := range r.Expectations {
		most = max(most, x.CutOffPairs)
	}
	return most
}

// DescribeCutOff is the note about such pairs, or "" if there are none.
func DescribeCutOff(pairs int) string {
	if pairs == 0 {
		return ""
	}
	return human.Plural(int64(pairs), "ordered pair is", "ordered pairs are") +
		" still cut off, which routing.converged accepts, as worst_pair_ratio does under cut_off or may_cut_off"
}
