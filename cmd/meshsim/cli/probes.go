package cli

import (
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

// checkProbes adds to a result whether its route checks have changed the run.
func checkProbes(s *scenarios.Scenario, o scenarios.Options, r *scenarios.Result) run.Disturbance {
	return run.CheckProbes((*schema.Scenario)(s), o, r)
}
