package campaign

import (
	"slices"

	"meshsim/scenarios/schema"
)

// WithoutSince says why a diagnosis could not use the earlier copy of a scenario.
func WithoutSince(why error) string { return "--since was not used, because " + why.Error() }

// WithSameFailure returns the run of an earlier copy that matches s. If the copy has [each_failure], that is the one
// with the failure of s.
func WithSameFailure(old, s *schema.Scenario) *schema.Scenario {
	i := slices.IndexFunc(s.Faults, func(f schema.Fault) bool { return f.Name == schema.FailureFault })
	if old.EachFailure == nil {
		return old
	}
	if i < 0 {
		plain := *old
		plain.EachFailure = nil
		return &plain
	}
	return old.WithFailure(s.Faults[i].Kind)
}
