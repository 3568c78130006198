package selfcheck

import (
	"time"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/trace"
)

// clockRounding is how far the rounding of drifts can move a clock.
const clockRounding = 4 * time.Nanosecond

// clocks compares the timestamp of each new envelope with the scenario's offsets and drifts.
func clocks(c *inspection) string {
	r := c.record
	for i := range r.Index.About(record.Kinds(trace.EnvelopeSent)) {
		e := &r.Events[i]
		now := r.Clock(e.Node, e)
		if want := errorAt(now.Own, e.T) + errorAt(now.Skew, e.T); (e.Skew - want).Abs() > clockRounding {
			return c.Report(record.Violation("N18", e, "%s's clock is %v ahead; expected: %v", r.Name(e.Node), e.Skew, want).
				Given("node_defaults.clock_offset node_defaults.clock_drift_ppm").Since(now.Skew.Since))
		}
	}
	return ""
}

// errorAt returns the size of a clock's error at time t. It doesn't use clock.Clock, which it checks.
func errorAt(c record.ClockError, t clock.Time) time.Duration {
	if c.Since != nil {
		t -= c.Since.T
	}
	return c.Offset + time.Duration(float64(t)*float64(c.Drift)/1e9)
}
