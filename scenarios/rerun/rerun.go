package rerun

import (
	"meshsim/internal/usercode"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

// ErrInterrupted is returned when Options.Stop ended a run before there was an answer.
var ErrInterrupted = run.ErrInterrupted

// RunToEnd runs the scenario to its end; an interrupted run is an error.
func RunToEnd(s *schema.Scenario, o scenarios.Options) (*scenarios.Result, error) {
	r, err := run.Checked(s, o)
	if err == nil && r.Interrupted {
		return nil, ErrInterrupted
	}
	return r, err
}

func init() { usercode.MarkBuiltIn(new(unannounced), new(lossyComparer)) }
