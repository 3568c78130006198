package explain

import (
	"sync/atomic"
	"time"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// stopRule reports whether a run that has reached a time has shown enough.
type stopRule func(now clock.Time) bool

// after stops a run once all events at t have happened.
func after(t clock.Time) stopRule { return func(now clock.Time) bool { return now > t } }

// runUntil runs the scenario until a rule stops it, which it checks about once per virtual second.
// A run that o.Stop interrupts is an error.
func runUntil(s *schema.Scenario, o scenarios.Options, isEnough stopRule) (*scenarios.Result, error) {
	var reached atomic.Bool // hosts poll Stop concurrently
	advance, stop := o.Progress, o.Stop
	isInterrupted := func() bool { return stop != nil && stop() }
	o.Stop = func() bool { return reached.Load() || isInterrupted() }
	o.Progress = func(now, end time.Duration) {
		if advance != nil {
			advance(now, end)
		}
		reached.Store(isEnough(clock.Time(now)))
	}
	r, err := run.Checked(s, o)
	if isInterrupted() {
		return nil, rerun.ErrInterrupted
	}
	return r, err
}

// runUntilFailed is runUntil, but also stops once the expectation with a name has failed.
func runUntilFailed(s *schema.Scenario, o scenarios.Options, name string, isEnough stopRule) (*scenarios.Result, error) {
	hasFailed := false
	o.OnFailed = func(e *trace.Event) { hasFailed = hasFailed || e.Name == name }
	return runUntil(s, o, func(now clock.Time) bool { return hasFailed || isEnough(now) })
}
