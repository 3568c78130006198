package explain

import (
	"sync/atomic"
	"time"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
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
