package cli

import (
	"strings"
	"time"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/verdict/failure"
)

// foundFailure is a failed check that fuzz or blame has found, with all that run would say about it.
type foundFailure struct {
	diagnosis
	scenario *schema.Scenario
	result   *scenarios.Result // without any other failure
	faults   []string          // the generated faults that it needs, unless the repair lists them
}

// asFound returns nil for a failure that could not be reproduced.
func asFound(r *campaign.Reproduced) *foundFailure {
	if r == nil {
		return nil
	}
	return &foundFailure{diagnosis: diagnosis{Diagnosis: r.Diagnosis}, scenario: r.Scenario, result: r.Result}
}

// rerunFailures reproduces each failure of a campaign, if the terminal or a JUnit report will show the result.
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
		found := asFound(failed.Reproduce(stop))
		if found == nil {
			continue
		}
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
