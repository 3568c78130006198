package campaign

import (
	"meshsim/scenarios/schema"
	"meshsim/verdict/failure"
)

// Failing returns Shrinker.Failing for a failure with this signature: nil if the run
// alone shows it, otherwise a function that asks its oracle. stop is polled, also
// during runs.
func Failing(signature Signature, stop func() bool) func(*schema.Scenario, bool) Signature {
	recorded := failure.Read(string(signature), nil)
	oracles := oraclesFor(recorded.Identity, allOracles)
	if oracles == nil {
		return nil
	}
	return func(s *schema.Scenario, faultless bool) Signature {
		if f := examined(s, oracles, stop, faultless); !recorded.Is(f.ID, f.Detail) {
			return "" // another failure does not count
		}
		return signature
	}
}
