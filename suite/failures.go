package suite

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/topology"
	"meshsim/sweep"
)

// judgeEachFailure gives each finished run its verdict. As with many seeds, a fault or adversary needs to act in only one.
func (r *Report) judgeEachFailure() {
	for _, one := range r.Finished {
		run.ExcuseMisses(one.Result)
		one.Verdict = run.VerdictOfChecks(one.Result)
		if r.options.Strict {
			one.Verdict = one.Result.Verdict
		}
	}
}

// singleVerdicts says, by name, whether a failure has passed with every seed so far.
type singleVerdicts map[string]bool

func (v singleVerdicts) add(one *Run) {
	passedSoFar, isKnown := v[one.Failure.Name]
	v[one.Failure.Name] = (passedSoFar || !isKnown) && !one.MissesCheck()
}

// passBoth reports whether a failure is a pair whose members pass alone.
func (v singleVerdicts) passBoth(f topology.Failure) bool {
	return f.Kind == topology.PairFailure && v[f.Pair[0]] && v[f.Pair[1]]
}

// sortFailures puts the worst run first.
func sortFailures(runs []*Run) {
	alone := singleVerdicts{}
	for _, one := range runs {
		alone.add(one)
	}
	for _, one := range runs {
		one.MembersPassAlone = alone.passBoth(one.Failure)
	}
	slices.SortStableFunc(runs, compareFailures)
}

// compareFailures is negative if a is the worse run. Among runs with the same verdict, the pairs whose members pass alone lead,
// since nothing else reveals them. The pairs with a member that fails alone say the least, and come last.
func compareFailures(a, b *Run) int {
	novelty := func(one *Run) int {
		switch {
		case one.Failure.Kind != topology.PairFailure || !one.MissesCheck():
			return 0
		case one.MembersPassAlone:
			return 1
		}
		return -1
	}
	severity := func(one *Run) int { return tally.Severity(run.VerdictOfChecks(one.Result)) }
	return cmp.Or(severity(b)-severity(a), novelty(b)-novelty(a), sweep.CompareDamage(b.FailureRun, a.FailureRun))
}

// firstOfEachFailure keeps one run of each failure.
func firstOfEachFailure(runs []*Run) []*Run {
	seen := map[string]bool{}
	return where(runs, func(r *Run) bool {
		isFirst := !seen[r.Failure.Name]
		seen[r.Failure.Name] = true
		return isFirst
	})
}

// sumUpFailures makes a test case of each failure. The worst speaks for the scenario.
func (r *Report) sumUpFailures() {
	notPassed := len(r.FailuresWhere(func(one *Run) bool { return one.Verdict != scenarios.Passed }))
	for _, one := range r.ByFailure {
		own := judgeRun(one.Scenario, one.Result, one.Result.Untested)
		c := r.caseOfFailure(one, own)
		r.Cases = append(r.Cases, c)
		if one != r.Worst {
			continue
		}
		r.first = c
		r.Notes = append(r.Scope.Notes(), sharedNotes(one)...)
		if one.Verdict != scenarios.Passed {
			r.Summary = "worst if " + one.Clause() + ": " + own.Summary
			for _, problem := range own.Failures {
				problem.Message += ", if " + one.Clause()
				r.Failures = append(r.Failures, problem)
			}
		}
	}
	slices.SortFunc(r.Cases, func(a, b *Case) int { return strings.Compare(a.Name, b.Name) })
	if notPassed > 0 {
		r.Summary = fmt.Sprintf("%d of %s did not pass; %s", notPassed, human.Plural(int64(len(r.ByFailure)), "failure", "failures"), r.Summary)
	}
	if len(r.Idle) > 0 && r.Verdict != scenarios.Failed {
		r.Verdict = scenarios.Vacuous
		r.addUntested(r.Scenario, r.Idle)
		r.Summary = cmp.Or(r.Summary, r.Idle[0].String())
	}
}

// caseOfFailure sums up the cases that a run would have on its own.
func (r *Report) caseOfFailure(one *Run, own Judgement) *Case {
	c := &Case{Name: one.Clause(), Verdict: one.Result.Verdict}
	c.File, c.Line = r.Scenario.NewReport().Place("each_failure.at")
	switch {
	case one.Verdict != scenarios.Passed:
		var lines []string
		for _, check := range own.Cases {
			lines = append(lines, check.Text)
		}
		c.Message = own.Summary
		c.Text = human.Join("\n", append(lines, one.damage(), "to repeat it: "+one.Result.Reproduce)...)
	case one.Result.Verdict != scenarios.Passed:
		c.Skipped = true
		c.Message = one.Result.Untested[0].What
	}
	return c
}

// Clause names the failure of a run, as in "node hq fails".
func (r *Run) Clause() string { return string(r.Failure.Kind) + " " + r.Failure.Name + " fails" }

// damage describes the final routes of a run, or returns "" if they all work.
func (r *Run) damage() string {
	const maxNodes = 5
	routes := r.Result.FinalRoutes
	var parts []string
	if len(routes.CutOff) > 0 {
		parts = append(parts, "it cuts off "+human.List(routes.CutOff, maxNodes))
	}
	if routes.TooLong > 0 {
		parts = append(parts, fmt.Sprintf("the route from %s to %s needs %d hops", routes.Longest[0], routes.Longest[1], routes.NeededHops))
	}
	if routes.Broken > 0 {
		parts = append(parts, "no route leads "+routes.WhyBroken)
	}
	return strings.Join(parts, "; ")
}

// FailuresWhere returns the runs of ByFailure that match.
func (r *Report) FailuresWhere(match func(*Run) bool) []*Run { return where(r.ByFailure, match) }

// HasAllFinalStates reports whether every run has reached its end, which FailFast or an interrupt can prevent.
func (r *Report) HasAllFinalStates() bool {
	return r.Missing() == 0 && !slices.ContainsFunc(r.Finished, func(one *Run) bool { return !one.Result.ReachedEnd })
}

// LongestOutages returns, for each failure that interrupted traffic or routes, the run that did so for longest. The longest come first.
func (r *Report) LongestOutages() []*Run {
	type bounds struct{ least, most time.Duration }
	of := map[*Run]bounds{}
	for _, one := range r.Finished {
		least, most := one.Interruption()
		of[one] = bounds{least, most}
	}
	all := where(r.Finished, func(one *Run) bool { return of[one] != bounds{} })
	slices.SortStableFunc(all, func(a, b *Run) int {
		return cmp.Or(cmp.Compare(of[b].least, of[a].least), cmp.Compare(of[b].most, of[a].most))
	})
	return firstOfEachFailure(all)
}

// LongestRoute returns the run that needs the most hops, or nil if no run tells.
func (r *Report) LongestRoute() (longest *Run) {
	most := 0
	for _, one := range r.Finished {
		if hops := one.Result.FinalRoutes.NeededHops; hops > most {
			most = hops
			longest = one
		}
	}
	return longest
}
