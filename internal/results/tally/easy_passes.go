package tally

import (
	"fmt"

	"meshsim/internal/output/human"
	"meshsim/scenarios"
	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
)

// IdealRouting is the note for a scenario that HasIdealRouting.
const IdealRouting = "shortest_path (idealised: built-in nodes know the whole topology)"

// HasIdealRouting reports whether built-in nodes may get their routes without learning them. s may be nil.
func HasIdealRouting(s *scenarios.Scenario) bool {
	if s == nil || s.Routing.Strategy != "shortest_path" || build.Describe((*schema.Scenario)(s)).ChangesRoutes {
		return false
	}
	programByDefault := len(s.NodeDefaults.Exec) > 0 && s.NodeDefaults.Mode != "app"
	for _, n := range s.Nodes {
		hasNoProgram, hasApp := n.Exec != nil && len(n.Exec) == 0, n.Mode != nil && *n.Mode == "app"
		if hasNoProgram || hasApp {
			return true
		}
	}
	return !programByDefault
}

// CutOffPairs returns the most pairs that a passing routing.converged has excused in a run.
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
	return fmt.Sprintf("%s still cut off, which routing.converged accepts", human.Plural(int64(pairs), "ordered pair is", "ordered pairs are"))
}
