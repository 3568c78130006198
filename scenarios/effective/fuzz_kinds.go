package effective

import (
	"slices"

	"meshsim/scenarios/schema"
)

// NamedFaultKinds returns the kinds and groups of generated faults that the user asked for by name.
// The requested ones replace those of the scenario.
func NamedFaultKinds(s *schema.Scenario, requested []string) []string {
	if len(requested) == 0 && s.Fuzz != nil {
		requested = s.Fuzz.Kinds
	}
	return slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(requested))), func(kind string) bool { return kind == "default" })
}
