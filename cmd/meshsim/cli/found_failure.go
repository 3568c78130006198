package cli

import (
	"slices"
	"strings"
	"time"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/trace"
	"meshsim/verdict/expect"
	"meshsim/verdict/failure"
)

// foundFailure is a failed check that fuzz or blame has found, with all that run would say about it.
type foundFailure struct {
	diagnosis
	scenario *schema.Scenario
	result   *scenarios.Result // without any other failure
	faults   []string          // the generated faults that it needs, unless the repair lists them
}

// rerunFailure repeats a failure to find its values and its cause. It returns nil unless an expectation or an
// invariant failed, if stop ends the rerun, or if that can't show it, for example because its programs may not be started.
func rerunFailure(s *schema.Scenario, id failure.Identity, stop func() bool) *foundFailure {
	isCheck := id.Kind == failure.Expectation || id.Kind == failure.Invariant
	if s == nil || !isCheck || stop() {
		return nil
	}
	o := scenarios.Options{Stop: stop, OnNote: func(string) {}} // the search has printed the notes
	r, err := run.Run(s, o)
	if err != nil || r.Interrupted {
		return nil
	}
	isWanted := func(kind failure.Kind, name string) bool { return kind == id.Kind && name == id.Name }
	r.Failures = slices.DeleteFunc(r.Failures, func(f expect.Failure) bool { return !isWanted(failure.Expectation, f.Name) })
	r.Invariants = slices.DeleteFunc(r.Invariants, func(i trace.Invariant) bool { return !isWanted(failure.Invariant, i.Name) })
	first := tally.ChecksOf(r).First()
	if !first.Failed() || first.Kind != id.Kind {
		return nil
	}
	found := &foundFailure{scenario: s, result: r}
	found.FailureReport, err = explain.TraceFailure(s, r, o, false)
	if err != nil { // the values are still worth showing
		found.FailureReport = explain.FirstFailure(r)
	}
	return found
}

// rerunFailures calls rerunFailure for each failure of a campaign, if the terminal or a JUnit report will show the result.
// The search may have used up --time, so the reruns get as much again.
func (a *app) rerunFailures(r *campaign.Report, f fuzzFlags) map[*campaign.Failure]*foundFailure {
	if (a.quiet || a.json) && f.reports.junit == "" {
		return nil
	}
	started := time.Now()
	stop := func() bool { return a.interrupted() || f.time > 0 && time.Since(started) > f.time }
	all := map[*campaign.Failure]*foundFailure{}
	for i := range r.Signatures {
		failed := &r.Signatures[i]
		s := failed.FirstScenario()
		found := rerunFailure(s, failed.Identity(), stop)
		if found == nil {
			continue
		}
		found.repair = failed.Repair
		found.further = "to search further, shrink the failure file"
		if failed.Repair == nil {
			found.faults = failed.Faults
		}
		all[failed] = found
	}
	return all
}

// foundFailure prints what was found, the cause and the fix, as run does.
func (p *printer) foundFailure(f *foundFailure, verbose bool) {
	failed := tally.ChecksOf(f.result).First()
	screen := &printer{Printer: p.Printer, scenario: f.scenario, brief: !verbose && failed.Kind == failure.Expectation}
	screen.Printed = 0 // each failure has the room of one report
	screen.Rows(scenarios.Failed, checkLines(f.result, failed, verbose)...)
	screen.failureAnalysis(f.result, f.diagnosis)
	if len(f.faults) > 0 {
		screen.Rows("after", campaign.ListFaults(f.faults))
	}
	p.Err = screen.Err
}

// rows returns the rows of a failure and their legend, for a JUnit report.
func (f *foundFailure) rows() string {
	var text strings.Builder
	p := &printer{Printer: console.Printer{W: &text}}
	printLegend := p.startLegend(f.scenario)
	p.foundFailure(f, false)
	printLegend()
	return strings.TrimSuffix(text.String(), "\n")
}
