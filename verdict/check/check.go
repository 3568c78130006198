// Package check lists the checks of a run in order of importance. Commands, reports and searches all
// read this list, so that they agree on what failed. tally.ChecksOf returns the list of a result.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package check

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"meshsim/clock"
	"meshsim/trace"
	"meshsim/verdict/expect"
	"meshsim/verdict/failure"
)

// ServersStart names the invariant that each server and upgrade has run.
const ServersStart = "servers_start"

// Check is an expectation, an invariant, or a failure that ended the run.
type Check struct {
	Kind    failure.Kind
	Name    string // of an expectation or invariant
	Verdict string
	At      clock.Time
	Detail  string // the value or error that was found

	Invariant   *trace.Invariant // for the kinds Invariant and Crash
	Expectation *expect.Failure  // for the kind Expectation; it has only a Result unless it failed
	Index       int              // of an expectation in the scenario
}

// Failed reports whether the check failed.
func (c Check) Failed() bool { return c.Verdict == expect.Failed }

// Fatal reports whether the check is a failure that would be a bug in any scenario.
func (c Check) Fatal() bool { return c.Failed() && c.Kind != failure.Expectation }

// Identity identifies a failed check across runs.
func (c Check) Identity() failure.Identity {
	switch c.Kind {
	case failure.Program:
		return failure.OfProgram(c.Detail)
	case failure.Crash:
		return failure.OfCrash(c.Detail)
	case failure.Expectation:
		return failure.Identity{Kind: c.Kind, Name: c.Name, Expr: c.Expectation.Expr}
	}
	return failure.Identity{Kind: c.Kind, Name: c.Name}
}

// Description returns the text that failure files store, so its format must not change.
func (c Check) Description() string {
	switch c.Kind {
	case failure.Invariant:
		return "invariant " + c.Name + ": " + c.Detail
	case failure.Expectation:
		return fmt.Sprintf("%s (%s: %s) at %v", c.Name, c.Expectation.Form, c.Expectation.Expr, c.At)
	}
	return c.Detail
}

// List has the failed checks, then the vacuous ones, then the rest. A failed program comes first, because the
// rest of the run is missing. Invariants follow, then expectations in the order of their failure. A stuck run
// precedes the expectations that failed at its end, because those were evaluated too early.
type List []Check

var rank = map[string]int{expect.Failed: -2, expect.Vacuous: -1}

// NewList returns the checks of a run, given the fields of its result.
func NewList(end clock.Time, program, stuck string, invariants []trace.Invariant, results []expect.Result, failures []expect.Failure) List {
	all := make(List, 0, len(invariants)+len(results))
	if program != "" {
		all = append(all, Check{Kind: failure.Program, Verdict: expect.Failed, At: end, Detail: program})
	}
	for k := range invariants {
		i := &invariants[k]
		all = append(all, Check{
			Kind: failure.Invariant, Name: i.Name, Verdict: i.Verdict, At: clock.Time(i.AtNS), Detail: i.Detail, Invariant: i,
		})
	}
	expected := expectations(results, failures)
	if stuck != "" {
		earlier := 0
		for earlier < len(expected) && expected[earlier].At < end {
			earlier++
		}
		expected = slices.Insert(expected, earlier, Check{Kind: failure.Stuck, Verdict: expect.Failed, At: end, Detail: stuck})
	}
	all = append(all, expected...)
	slices.SortStableFunc(all, func(a, b Check) int { return cmp.Compare(rank[a.Verdict], rank[b.Verdict]) })
	return all
}

// expectations returns the failures with their final results, and then all other expectations.
func expectations(results []expect.Result, failures []expect.Failure) (failed List) {
	var rest List
	for i, e := range results {
		rest = append(rest, ofExpectation(expect.Failure{Result: e, At: clock.Time(e.AtNS)}, i))
	}
	for _, f := range failures {
		i := slices.IndexFunc(rest, func(c Check) bool {
			e := c.Expectation
			sameText := e.Name == f.Name && e.Form == f.Form && e.Expr == f.Expr
			return c.Failed() && sameText && e.AtNS == f.AtNS // two may differ only in their deadlines
		})
		if i < 0 { // the caller built or edited the result
			f.Verdict = expect.Failed
			failed = append(failed, ofExpectation(f, len(results)))
			continue
		}
		f.Result = rest[i].Expectation.Result
		failed = append(failed, ofExpectation(f, rest[i].Index))
		rest = slices.Delete(rest, i, i+1)
	}
	return append(failed, rest...)
}

func ofExpectation(f expect.Failure, index int) Check {
	return Check{Kind: failure.Expectation, Name: f.Name, Verdict: f.Verdict, At: f.At, Detail: f.Value, Expectation: &f, Index: index}
}

// First returns the failure that commands lead with. It is zero if nothing failed.
func (l List) First() Check {
	if len(l) == 0 || !l[0].Failed() {
		return Check{}
	}
	return l[0]
}

// FailedExpectation returns the first failed expectation that has a name or an expression.
func (l List) FailedExpectation(name string) (Check, error) {
	var others []string
	for _, c := range l {
		if !c.Failed() || c.Kind != failure.Expectation {
			continue
		}
		if c.Name == name || c.Expectation.Expr == name {
			return c, nil
		}
		others = append(others, strconv.Quote(c.Name))
	}
	return Check{}, fmt.Errorf("no expectation named %q failed; failed expectations: %s", name, cmp.Or(strings.Join(others, ", "), "none"))
}
