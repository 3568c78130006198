package cli

import (
	"fmt"
	"slices"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/topology"
	"meshsim/suite"
	"meshsim/verdict/outage"
)

// Without -v, the summary of all failures names only this many in each row, so that it fits one screen.
const (
	maxNamedFailures = 5
	maxNamedChecks   = 3
	longestOutages   = 5
)

// failureRuns is the report on a scenario with [each_failure], with the folder for its page.
type failureRuns struct {
	*suite.Report
	out string
}

// printFailures prints the summary of a scenario with [each_failure], and then the diagnosis of its worst failure.
func (a *app) printFailures(one *fileOutcome) error {
	q := one.eachFailure
	d := diagnosisOf(q.Report)
	p := a.printer()
	p.scenario = q.Scenario
	p.Line("%s: %s  (%s)", q.Scenario.Name, p.headline(a.verdictOfAll()), q.describe())
	if a.quiet {
		for _, r := range q.ByFailure {
			if r.Verdict != scenarios.Passed {
				p.Row(r.Result.Verdict, "%s", r.Failure.Name)
			}
		}
		p.untested(q.Idle)
		p.Rows("left", q.File)
		return p.Err
	}
	printLegend := p.startLegend(q.Scenario)
	p.failuresSummary(q, a.verbose)
	isAnnouncedLint := func(w tally.Warning) bool {
		_, isAnnounced := a.announced[w.Kind]
		return isAnnounced && w.Runs == len(q.Finished)
	}
	a.summarizeWarnings(p, slices.DeleteFunc(slices.Clone(q.Warnings), isAnnouncedLint))
	worst := q.Worst
	if worst == nil || worst.Verdict == scenarios.Passed {
		printLegend()
		return p.Err
	}
	p.Line("")
	p.Line("The worst run is that in which %s (seed %d, digest %s):", worst.Clause(), worst.Result.Seed, worst.Result.Digest)
	p.scenario, p.Printed = worst.Scenario, 0
	p.terse, p.brief = !a.verbose, !a.verbose && onlyExpectationsFailed(worst.Result)
	p.firstFailure(worst.Result, a.verbose)
	p.diagnosis(worst.Result, d)
	rest := *worst.Result
	rest.Untested = slices.DeleteFunc(slices.Clone(rest.Untested), func(u run.Untested) bool { // the summary has these
		return slices.ContainsFunc(q.Idle, func(idle run.Untested) bool { return idle.Name == u.Name })
	})
	p.otherChecks(&rest, a.verbose)
	printLegend()
	if q.File == "" {
		p.Line("")
		p.Line("To repeat only this run:")
		p.Line("  %s", worst.Result.Reproduce)
		return p.Err
	}
	steps := a.nextStepsFor(one.file, worst.Scenario, q.File, d.MayHaveFix())
	p.nextSteps(q.File, noteOnName(q.Report), steps)
	return p.Err
}

// failuresSummary prints the rows below the headline.
func (p *printer) failuresSummary(q *failureRuns, verbose bool) {
	named := maxNamedFailures
	if verbose {
		named = len(q.ByFailure)
	}
	if pairs := q.FailuresWhere(func(r *suite.Run) bool { return r.MembersPassAlone && r.MissesCheck() }); len(pairs) > 0 {
		p.Row("pairs", "both members pass alone, but not together, in %s", listFailures(pairs, named, nil))
	}
	p.unmetChecks(q, named, verbose)
	p.untested(q.Idle)
	p.damage(q, named)
	p.outagesOf(q, max(named, longestOutages))
	p.Rows("hops", q.describeHops())
	p.Rows("note", q.Notes...)
}

// describe says what was tested, for the headline.
func (q *failureRuns) describe() string {
	counts := map[topology.FailureKind]int64{}
	for _, r := range q.ByFailure {
		counts[r.Failure.Kind]++
	}
	var parts []string
	for _, kind := range []topology.FailureKind{topology.LinkFailure, topology.NodeFailure, topology.GroupFailure} {
		if counts[kind] > 0 {
			parts = append(parts, console.Plural(counts[kind], string(kind)))
		}
	}
	how := "alone"
	if pairs := counts[topology.PairFailure]; pairs > 0 {
		how = "alone and in " + console.Plural(pairs, "pair")
	}
	text := fmt.Sprintf("%s, each failing %s at %v", human.And(parts), how, q.Scenario.EachFailure.At)
	if until := q.Scenario.EachFailure.Until; until != 0 {
		text += fmt.Sprintf(" until %v", until)
	}
	if q.Seeds.Count() == 1 {
		text += fmt.Sprintf("; seed %d", q.Seeds.First)
	} else {
		text += fmt.Sprintf("; seeds %v", q.Seeds)
	}
	if q.Missing() > 0 {
		text += "; " + console.Plural(int64(q.Missing()), "run") + " missing"
	}
	if len(q.Scenario.Expects) == 0 {
		text += "; " + suite.OnlyInvariants
	}
	return text
}

// listFailures counts some failures, and names the first of them. detail may be nil.
func listFailures(runs []*suite.Run, named int, detail func(*suite.Run) string) string {
	var names []string
	for _, r := range runs {
		name := r.Failure.Name
		if detail != nil {
			name += " (" + detail(r) + ")"
		}
		names = append(names, name)
	}
	return console.Plural(int64(len(runs)), "failure") + ": " + human.List(names, named)
}

// unmetChecks prints each check with the failures that broke it or left it vacuous.
func (p *printer) unmetChecks(q *failureRuns, named int, verbose bool) {
	type group struct{ verdict, check string }
	var groups []group
	members := map[group][]*suite.Run{}
	for _, r := range q.ByFailure {
		for _, check := range r.Unmet() {
			g := group{run.VerdictOfChecks(r.Result), check}
			if members[g] == nil {
				groups = append(groups, g)
			}
			members[g] = append(members[g], r)
		}
	}
	shown := groups
	if !verbose {
		shown = groups[:min(len(groups), maxNamedChecks)]
	}
	for _, g := range shown {
		p.Row(g.verdict, "%s, after %s", g.check, listFailures(members[g], named, nil))
	}
	if more := len(groups) - len(shown); more > 0 {
		p.Row("", "and %s; -v shows them", console.Plural(int64(more), "more check"))
	}
	if len(groups) == 0 && q.Missing() == 0 {
		for _, e := range q.Worst.Result.Expectations {
			p.Row(scenarios.Passed, "%s", e.Name)
		}
	}
	idle := q.FailuresWhere(func(r *suite.Run) bool { return len(r.Result.Untested) > 0 && !r.MissesCheck() })
	if len(idle) > 0 && len(q.Idle) == 0 {
		p.Row("idle", "%s in the runs of %s", idle[0].Result.Untested[0].What, listFailures(idle, named, nil))
	}
}

// damage prints the failures that left nodes without a path, or without a route.
func (p *printer) damage(q *failureRuns, named int) {
	cuts := q.FailuresWhere(func(r *suite.Run) bool { return len(r.Result.FinalRoutes.CutOff) > 0 })
	size := func(r *suite.Run) string {
		if nodes := r.Result.FinalRoutes.CutOff; len(nodes) == 1 {
			return nodes[0]
		}
		return console.Plural(int64(len(r.Result.FinalRoutes.CutOff)), "node")
	}
	if len(cuts) > 0 {
		p.Row("cut off", "nodes have no path after %s", listFailures(cuts, named, size))
	} else if q.HasAllFinalStates() && len(q.Scope.Omitted) > 0 {
		p.Row("cut off", "no tested failure leaves a node without a path")
	} else if q.HasAllFinalStates() {
		p.Row("cut off", "no failure leaves a node without a path")
	}
	broken := q.FailuresWhere(func(r *suite.Run) bool { return r.Result.FinalRoutes.Broken > 0 })
	if len(broken) > 0 {
		when := "the end"
		if q.Scenario.EachFailure.Until != 0 {
			when = "the repair"
		}
		p.Row("no route", "routes are still broken at %s after %s", when, listFailures(broken, named, nil))
	}
}

// outagesOf prints the longest outages between nodes that still had a path.
func (p *printer) outagesOf(q *failureRuns, count int) {
	var lines []string
	longest := q.LongestOutages()
	for _, r := range longest[:min(len(longest), count)] {
		lines = append(lines, describeBounds(r)+" if "+r.Clause())
	}
	p.Rows("outages", lines...)
}

// describeOutage is describeBounds, unless an outage never ends.
func describeOutage(r *suite.Run) string {
	if r.HasEndlessOutage() {
		return "never ends"
	}
	return describeBounds(r)
}

// describeBounds returns the bounds on a run's longest outage while a path existed, or "" if it had none.
func describeBounds(r *suite.Run) string {
	switch least, most := r.Interruption(); {
	case least == 0 && most == 0:
		return ""
	case most == 0:
		return fmt.Sprintf("at least %v", outage.Round(least))
	case least == most:
		return outage.Round(least).String()
	default:
		return fmt.Sprintf("%v to %v", outage.Round(least), outage.Round(most))
	}
}

// describeHops says which hop limit the worst failure needs, or returns "" if that is unknown.
func (q *failureRuns) describeHops() string {
	r := q.LongestRoute()
	if r == nil {
		return ""
	}
	routes := r.Result.FinalRoutes
	text := fmt.Sprintf("%d needed, from %s to %s if %s", routes.NeededHops, routes.Longest[0], routes.Longest[1], r.Clause())
	hasBrokenRoutes := slices.ContainsFunc(q.Finished, func(r *suite.Run) bool { return r.Result.FinalRoutes.Broken > 0 })
	if hasBrokenRoutes || !q.HasAllFinalStates() {
		text = "at least " + text
	}
	if short := q.FailuresWhere(func(r *suite.Run) bool { return r.Result.FinalRoutes.TooLong > 0 }); len(short) > 0 {
		return text + "; the hop limit is too low after " + console.Plural(int64(len(short)), "failure")
	}
	return text + fmt.Sprintf("; routing.max_hops is %d", effective.MaxHops(q.Scenario))
}
