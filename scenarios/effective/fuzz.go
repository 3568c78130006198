package effective

import "meshsim/scenarios/schema"

// SamplesOracles returns the value of fuzz.sample_oracles.
func SamplesOracles(s *schema.Scenario) bool {
	var key *bool
	if s.Fuzz != nil {
		key = s.Fuzz.SampleOracles
	}
	return isOn(key)
}
