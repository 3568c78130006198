package rerun

import (
	"errors"
	"reflect"

	"meshsim/scenarios"
	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
)

// Repeated is the outcome of a second run in the same process.
type Repeated struct {
	Digest string // "" if the run crashed
	Cause  string // why it probably differs from the first run; "" if it doesn't differ
}

// RepeatHosts runs a scenario with hosts again in this process, and compares it with the first
// run. New processes can't reveal package-level state, because they all start with the same
// values. It returns nil if the scenario has no hosts.
func RepeatHosts(s *scenarios.Scenario, o scenarios.Options, first *scenarios.Result) (*Repeated, error) {
	if !build.HasHosts((*schema.Scenario)(s)) {
		return nil, nil
	}
	r, err := runToEnd(s, o)
	if crash, ok := errors.AsType[*scenarios.Crash](err); ok {
		return &Repeated{Cause: "only the second run in this process crashed: " + crash.Error() + "; " + build.SharedStateHint}, nil
	}
	if err != nil {
		return nil, err
	}
	if r.Digest != first.Digest || !reflect.DeepEqual(r.Metrics.Programs, first.Metrics.Programs) { // reports are not in the digest
		return &Repeated{r.Digest, "a second run in the same process differs; " + build.SharedStateHint}, nil
	}
	return &Repeated{Digest: r.Digest}, nil
}
