package campaign

import (
	"fmt"
	"slices"
	"time"

	"meshsim/internal/core/outage"
	"meshsim/scenarios"
	"meshsim/scenarios/expect"
	"meshsim/scenarios/internal/control"
	"meshsim/scenarios/schema"
)

// describeRecovery reruns a scenario whose expectation fails at the end, with three times its quiet time. It
// says whether the failure persists, or returns "" if that doesn't apply or isn't known.
func describeRecovery(s *scenarios.Scenario, t *target) string {
	quiet := (*schema.Scenario)(s).QuietTime()
	if t.form != expect.AtEnd || len(s.Faults) == 0 || quiet <= 0 || outage.UsesIn(t.expectation.Expr) != nil { // more time shortens no outage
		return ""
	}
	longer := s.Clone()
	longer.Duration += 2 * quiet
	if (*schema.Scenario)(longer).QuietTime() != 3*quiet { // a fault recurs
		return ""
	}
	r, err := longer.Run(scenarios.Options{Stop: t.stop, OutcomeOnly: true})
	if err != nil || r.Interrupted || !control.KeepsPast(s, longer.Duration, t.stop) {
		return ""
	}
	times := fmt.Sprintf("with %v instead of %v after the last fault", (3 * quiet).Round(time.Millisecond), quiet.Round(time.Millisecond))
	switch {
	case r.Verdict == scenarios.Passed:
		return "It passes " + times + ". Either recovery is only slow, which may still be a bug, or the longer run dilutes a ratio."
	case !slices.ContainsFunc(r.Expectations, t.isExpectation):
		return ""
	}
	// One early loss stays in a counter or a ratio, however well the mesh recovers.
	added := longer.Clone()
	added.Measure.Warmup = s.Duration
	r, err = added.Run(scenarios.Options{Stop: t.stop, OutcomeOnly: true})
	switch {
	case err != nil || r.Interrupted:
		return ""
	case slices.ContainsFunc(r.Expectations, t.isExpectation):
		return "It persists " + times + "."
	case r.Verdict == scenarios.Passed && r.Metrics.Traffic.Sent > 0:
		return "It passes " + times + " if only the added time is measured. Recovery may only be slow, which may still be a bug."
	}
	return "It also fails " + times + ", but the added time doesn't show whether the mesh recovers."
}
