package meshtest

import (
	"cmp"
	"slices"
	"time"

	"pgregory.net/rapid"
)

// round is one search by rapid.
type round struct {
	oneIn int // it runs one in so many of the examples that -rapid.checks asks for, and at least one

	// try runs an example, and fails attempt if that fails. It returns false if the deadline interrupted it.
	try func(attempt *rapid.T) (isComplete bool)

	conclude func() // judges the examples together, if any has passed; may be nil

	wanted, passed int // new examples
	hasFailed      bool
}

// runRounds ends the test if an example fails. It starts no example after the deadline, unless that is zero.
// Each round gets an equal share of the time that is left. Those that need more continue after the others.
func runRounds(t rapid.TB, deadline time.Time, rounds []*round) (passed, wanted int) {
	t.Helper()
	calls := 0
	rapid.Check(quietTest{t}, func(*rapid.T) { calls++ }) // rapid first replays its saved failures, and doesn't say so
	checks := cmp.Or(wantedChecks(), calls)
	for _, r := range rounds {
		r.wanted = min(checks, 1+(checks-1)/r.oneIn)
	}
	open := slices.Clone(rounds)
	for range rounds {
		for i, r := range open {
			end := deadline
			if !deadline.IsZero() {
				end = time.Now().Add(time.Until(deadline) / time.Duration(len(open)-i))
			}
			if !hasPassed(end) {
				r.run(t, calls-checks, end)
			}
		}
		open = slices.DeleteFunc(open, func(r *round) bool { return r.passed >= r.wanted })
	}
	for _, r := range rounds {
		passed += r.passed
		wanted += r.wanted
		if r.conclude != nil && r.passed > 0 {
			r.conclude()
		}
	}
	return passed, wanted
}

// run lets rapid look for a failing example and shrink it.
func (r *round) run(t rapid.TB, replays int, end time.Time) {
	t.Helper()
	calls := 0
	alreadyPassed := replays + r.passed // -rapid.seed would repeat these
	rapid.Check(quietTest{t}, func(attempt *rapid.T) {
		calls++
		isReplay := calls <= replays
		isNeeded := isReplay || calls > alreadyPassed && r.passed < r.wanted
		if !r.hasFailed && (!isNeeded || hasPassed(end)) {
			return
		}
		defer func() { r.hasFailed = r.hasFailed || attempt.Failed() }()
		if r.try(attempt) && !isReplay {
			r.passed++
		}
	})
}

// quietTest hides the test's deadline from rapid, which would spend all the time on one round.
// It also drops rapid's count of passes, which includes the examples that a round has skipped.
type quietTest struct{ rapid.TB }

func (t quietTest) Logf(format string, args ...any) {
	t.Helper()
	if t.Failed() || isFlagOn("rapid.v") || isFlagOn("rapid.failfile") {
		t.TB.Logf(format, args...)
	}
}
