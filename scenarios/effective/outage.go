package effective

import (
	"slices"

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

// MayCountCuts reports whether time without a path may be an outage for one of a scenario's expectations.
func MayCountCuts(s *schema.Scenario) bool {
	return OutageUses(s) != nil && !slices.Contains(s.AllowWarnings, outage.CutOff)
}
