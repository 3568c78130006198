package meshtest

import (
	"time"

	"pgregory.net/rapid"

	"meshsim/scenarios"
)

const shrinkingStopped = "shrinking stopped early because of the test's -timeout\n"

// deadlineOf returns when the next step should end, or zero if the test has no deadline. It leaves a third of
// the remaining time for later steps and tests.
func deadlineOf(t rapid.TB) time.Time {
	if timed, ok := t.(interface{ Deadline() (time.Time, bool) }); ok {
		if end, ok := timed.Deadline(); ok {
			return end.Add(-time.Until(end) / 3)
		}
	}
	return time.Time{}
}

// stopBeforeTimeout returns a function that reports whether deadlineOf, as of now, has passed.
func stopBeforeTimeout(t rapid.TB) func() bool {
	deadline := deadlineOf(t)
	return func() bool { return !deadline.IsZero() && time.Now().After(deadline) }
}

// withStop returns options whose runs also end when stop says so.
func withStop(o scenarios.Options, stop func() bool) scenarios.Options {
	own := o.Stop
	o.Stop = func() bool { return stop() || own != nil && own() }
	return o
}
