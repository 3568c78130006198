package meshtest

import (
	"flag"
	"fmt"
	"os"
	"testing"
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
	return func() bool { return hasPassed(deadline) }
}

func hasPassed(deadline time.Time) bool { return !deadline.IsZero() && time.Now().After(deadline) }

// withStop returns options whose runs also end when stop says so.
func withStop(o scenarios.Options, stop func() bool) scenarios.Options {
	own := o.Stop
	o.Stop = func() bool { return stop() || own != nil && own() }
	return o
}

// wantedChecks returns the number of examples that rapid draws, or 0 if that is unknown.
func wantedChecks() int {
	checks := flag.Lookup("rapid.checks")
	if checks == nil { // the test has replaced flag.CommandLine
		return 0
	}
	wanted := checks.Value.(flag.Getter).Get().(int)
	if testing.Short() {
		wanted /= 5
	}
	return wanted
}

// checkExtent fails a search that ran nothing, and warns if the deadline ended it early.
// The warning ends with what else is worth knowing.
func checkExtent(t rapid.TB, passed, wanted int, omission string) {
	t.Helper()
	if passed == 0 {
		t.Fatal("the search ran no example; raise -timeout, or -rapid.checks, which -short divides by 5")
	}
	if passed < wanted { // t.Log would need -v
		fmt.Fprintf(os.Stderr, "meshtest: warning: %s: -timeout cut the search short after %d of %d examples%s\n",
			t.Name(), passed, wanted, omission)
	}
}
