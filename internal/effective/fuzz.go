package effective

import "meshsim/scenarios/schema"

// SamplesOracles returns the value of fuzz.sample_oracles.
func SamplesOracles(s *schema.Scenario) bool {
	var key *bool
	if s.Fuzz != nil {
		key = s.Fuzz.SampleOracles
	}
	return enabledSince(s, 4, key)
}

// SamplesAllSearches reports whether fuzz.sample_oracles also covers generated adversaries, and users' trust
// models and checks.
func SamplesAllSearches(s *schema.Scenario) bool { return s.Version >= 5 }
