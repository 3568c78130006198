package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/hosting/weakdisk"
	"meshsim/scenarios"
	"meshsim/scenarios/expect"
	nodeprogram "meshsim/scenarios/program"
	"meshsim/scenarios/run"
)

// checkResult is the verdict of an expectation, an invariant or a program, with its description.
type checkResult struct {
	verdict string
	lines   []string
}

// checks prints the verdicts of a run: failures, then vacuous expectations, then the rest.
func (p *printer) checks(r *scenarios.Result) {
	var passed int64
	for i, c := range checkResults(r) {
		if p.brief && c.verdict == scenarios.Passed {
			passed++
			continue
		}
		p.Rows(c.verdict, c.lines...)
		if i == 0 && r.SafeOnExt4 {
			p.Rows("disk", weakdisk.Mark)
		}
		if i == 0 && c.verdict == scenarios.Failed && p.analyse != nil && p.Err == nil {
			p.failureAnalysis(p.analyse())
		}
	}
	p.Rows(scenarios.Passed, pluralUnlessZero("%s", passed, "other expectation"))
	held := 0
	for _, i := range r.Invariants {
		if i.Verdict == scenarios.Passed {
			held++
		}
	}
	p.Row("invariants", "%d of %d held", held, len(r.Invariants))
	if len(r.Expectations) == 0 {
		p.Row("note", "the scenario has no [[expect]], so only invariants were checked")
	} else if r.Interrupted || r.Program != "" && !r.ReachedEnd || r.HostFailure != nil || r.Stuck != "" {
		p.Row("note", "the run ended early, so these verdicts cover only the first %v", console.Short(r.SimNS))
	}
}

func programFailure(r *scenarios.Result) string {
	return "the program of " + nodeprogram.Readable(r.Program)
}

// checkResults returns the checks to print. The first is the failure that rerun.FirstFailure
// reports, so that its analysis can follow it.
func checkResults(r *scenarios.Result) (all []checkResult) {
	if r.Program != "" {
		all = append(all, checkResult{scenarios.Failed, strings.Split(programFailure(r), "\n")})
	}
	for _, i := range r.Invariants {
		if crash := r.CrashBehind(i); crash != nil {
			all = append(all, checkResult{i.Verdict, hostFailureLines(crash)})
		} else if i.Verdict == scenarios.Vacuous {
			all = append(all, checkResult{i.Verdict, []string{"invariant " + i.Name, i.Detail}})
		} else if i.Verdict != scenarios.Passed {
			all = append(all, checkResult{i.Verdict, append([]string{
				fmt.Sprintf("invariant %s, violated at %v (%s)", i.Name, time.Duration(i.AtNS), violatingEvent(i.FirstSeq)), i.Detail,
			}, i.History.Lines()...)})
		}
	}
	position := func(e expect.Result) int {
		return slices.IndexFunc(r.Failures, func(f expect.Failure) bool { return f.Name == e.Name && f.Expr == e.Expr })
	}
	for _, e := range slices.SortedStableFunc(slices.Values(r.Expectations), func(a, b expect.Result) int { return cmp.Compare(position(a), position(b)) }) {
		all = append(all, checkResult{e.Verdict, expectationLines(&e)})
	}
	if r.Stuck != "" {
		all = append(all, checkResult{scenarios.Failed, []string{"the run is stuck: " + r.Stuck}})
	}
	rank := map[string]int{scenarios.Failed: -2, scenarios.Vacuous: -1}
	slices.SortStableFunc(all, func(a, b checkResult) int { return cmp.Compare(rank[a.verdict], rank[b.verdict]) })
	return all
}

// maxHostCalls is the number of stack frames that the summary prints for a host's failure.
const maxHostCalls = 8

// hostFailureLines describes the failure of a host program, with the top of its stack.
func hostFailureLines(crash *scenarios.Crash) []string {
	lines := []string{fmt.Sprintf("the host program of %s, at %v (invariant %s)", crash.Node, crash.At, run.HostInvariant)}
	lines = append(lines, strings.Split(crash.Cause, "\n")...)
	var calls []string
	for _, call := range crash.OwnCalls() {
		calls = append(calls, "in "+call)
	}
	return append(lines, console.Abridged(calls, maxHostCalls)...)
}

// expectationLines describes an expectation and, unless it passed, the values that it found.
func expectationLines(e *expect.Result) []string {
	if e.Verdict == scenarios.Passed {
		return []string{e.Name, e.Note}
	}
	expected, found := "", e.Value
	if e.Name != e.Expr {
		expected = e.Form + ": " + e.Expr
	}
	if e.Evaluations > 0 {
		found = fmt.Sprintf("found %s at %v", e.Value, time.Duration(e.AtNS))
	}
	if e.Evaluations > 1 {
		found += ", after " + console.Plural(e.Evaluations, "evaluation")
	}
	return []string{e.Name, expected, joinParts("; ", found, e.Note)}
}

// violatingEvent names the event that violated an invariant. A check at the end of a run has none.
func violatingEvent(seq uint64) string {
	if seq == 0 {
		return "end of the run"
	}
	return fmt.Sprintf("event #%d", seq)
}
