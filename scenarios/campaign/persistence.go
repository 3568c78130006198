package campaign

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/internal/core/metricdef"
	"meshsim/scenarios"
	"meshsim/scenarios/expect"
	"meshsim/scenarios/internal/control"
	"meshsim/scenarios/schema"
)

// describeRecovery reruns a scenario whose expectation fails at the end, with three times its quiet time. It
// says whether the failure persists, or returns "" if that doesn't apply or isn't known.
func describeRecovery(s *scenarios.Scenario, t *target) string {
	quiet := (*schema.Scenario)(s).QuietTime()
	if t.form != expect.AtEnd || len(s.Faults) == 0 || quiet <= 0 {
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
	measuresFaults := s.Measure.Warmup < s.Duration-quiet
	switch i := slices.IndexFunc(r.Expectations, t.isExpectation); {
	case i >= 0 && measuresFaults && slices.ContainsFunc(expect.NamesIn(r.Expectations[i].Expr), isRatioOfWholeRun):
		return "It persists " + times + ", but a ratio over the whole run includes the losses during faults."
	case i >= 0:
		return "It persists " + times + "."
	case r.Verdict == scenarios.Passed:
		return "It passes " + times + ". Either recovery is only slow, which may still be a bug, or the longer run dilutes a ratio."
	}
	return ""
}

// isRatioOfWholeRun reports whether a name is a ratio of traffic without a window.
func isRatioOfWholeRun(name string) bool {
	return strings.HasPrefix(strings.TrimPrefix(name, "node()."), "traffic.") && metricdef.OfName(name).Range == metricdef.Fraction
}
