package effective

import (
	"slices"
	"strings"

	"meshsim/scenarios/schema"
	"meshsim/verdict/exprsyntax"
	"meshsim/verdict/outage"
)

// OutageUses returns the uses of traffic.outage_ns in a scenario's expectations. Only at_end can read it.
func OutageUses(s *schema.Scenario) (uses []exprsyntax.Use) {
	for i := range s.Expects {
		if text := s.Expects[i].AtEnd; text != "" {
			uses = append(uses, outage.UsesIn(text)...)
		}
	}
	return uses
}

// ChecksCuts reports whether an expectation reads a metric of traffic for which cut_off accepts the lack of a path.
func ChecksCuts(s *schema.Scenario) bool {
	isWorstPair := func(use exprsyntax.Use) bool { return strings.HasSuffix(use.Name, ".worst_pair_ratio") }
	return OutageUses(s) != nil || slices.ContainsFunc(s.Expects, func(x schema.Expect) bool {
		return slices.ContainsFunc(exprsyntax.UsesIn(x.AtEnd), isWorstPair)
	})
}

// MayCountCuts reports whether the lack of a path may count against one of a scenario's expectations.
func MayCountCuts(s *schema.Scenario) bool {
	return ChecksCuts(s) && !slices.Contains(s.AllowWarnings, outage.CutOff)
}
