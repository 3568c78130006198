package tally

import (
	"meshsim/clock"
	"meshsim/scenarios/run"
	"meshsim/verdict/check"
	"meshsim/verdict/expect"
	"meshsim/verdict/failure"
)

// ChecksOf returns the checks of a run. It isn't a method of the result, so that the list stays out of the public API.
func ChecksOf(r *run.Result) check.List {
	all := check.NewList(clock.Time(r.SimNS), r.Program, r.Stuck, r.Invariants, r.Expectations, r.Failures)
	for i, c := range all {
		if c.Invariant != nil && r.CrashBehind(*c.Invariant) != nil { // its message tells different bugs apart
			all[i].Kind = failure.Crash
			all[i].Detail = r.HostFailure.Cause
		}
	}
	return all
}

// ExpectationIdentity identifies a failed expectation of a run, with the main reason for the losses that it reads.
func ExpectationIdentity(r *run.Result, e expect.Result) failure.Identity {
	return failure.Identity{Kind: failure.Expectation, Name: e.Name, Expr: e.Expr, Cause: run.MainLoss(r, e.Expr)}
}
