package cli

import (
	"errors"
	"path/filepath"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/suite"
)

// report sets the exit status of a command with one scenario, and prints the summary or the JSON document.
// If something can't be written, the summary is still printed, but an error document replaces the JSON.
func (j *runJob) report(r *suite.Report) error {
	if !r.HasVerdict {
		return r.Err
	}
	o := j.outcome(r)
	j.setStatus(o.status)
	j.outcomes = []*fileOutcome{o}
	if r.Form == suite.ManySeeds {
		j.outcomes = j.outcomesBySeed(r, o)
	}
	if r.Form != suite.ManySeeds || j.status == exitPassed {
		j.judgeWarnings(j.outcomes[0])
	}
	j.judgeSkipped()

	err := errors.Join(r.Err, r.SaveErr)
	if r.Form != suite.ManySeeds { // its summary shows neither the missing runs nor the cause
		j.reportedInterrupt = r.Interrupted
		if !j.interrupted() {
			err = errors.Join(err, r.SearchErr)
		}
	}
	switch {
	case isClosedPipe(err), j.json && err != nil:
		return err
	case r.Form == suite.Single:
		return j.reportSingle(r, o, err)
	case j.json:
		return j.printJSON(j.wholeDocument(o))
	case r.Form == suite.ManySeeds:
		return errors.Join(err, j.printSpread(r))
	}
	return errors.Join(err, j.printFailures(o))
}

// reportSingle ends report for a single run. It returns err, joined with its own.
func (j *runJob) reportSingle(r *suite.Report, o *fileOutcome, err error) error {
	if j.json {
		err = j.printJSON(j.wholeDocument(o))
	} else {
		err = errors.Join(err, j.printSingle(r))
	}
	if err == nil {
		j.suggestOtherOutputs(r.Runs[0].Result)
	}
	return err
}

// wholeDocument returns the JSON document of a command with one scenario.
func (a *app) wholeDocument(o *fileOutcome) any {
	isOK := a.status == exitPassed
	switch d := a.judgedDocument(o).(type) {
	case *scenarios.Result:
		if !a.verbose {
			d.Metrics.OmitDetails()
		}
		return struct {
			*scenarios.Result
			Diagnosis   *diagnosisDocument `json:"diagnosis,omitempty"`
			FailureFile string             `json:"failure_file,omitempty"`
		}{d, newDiagnosisDocument(o.diagnosis), o.failureFile}
	case seedsDocument:
		d.OK = isOK
		d.FailureFile = o.failureFile
		return d
	case failuresDocument:
		d.OK = isOK
		d.Diagnosis = newDiagnosisDocument(o.diagnosis)
		d.FailureFile = o.failureFile
		return d
	}
	panic("a run has no other document")
}

// openSummary is the summary of a single run, of which the verdict has been printed.
type openSummary struct {
	*printer
	printLegend func()
}

func (j *runJob) openSummary(r *suite.Report) *openSummary {
	result := r.Runs[0].Result
	p := j.printer()
	p.scenario, p.arrived, p.nodes = r.Scenario, j.arrived, j.nodes
	if j.flags.trace.toStdout() {
		p.Printer = *j.errPrinter()
	}
	p.brief = !j.verbose && onlyExpectationsFailed(result)
	printLegend := p.startLegend(r.Scenario)
	p.opening(result, j.quiet, j.verbose)
	return &openSummary{p, printLegend}
}

// printSingle prints the summary of a single run, or its rest if the search for a cause has come between.
func (j *runJob) printSingle(r *suite.Report) error {
	if j.opened == nil {
		j.opened = j.openSummary(r)
	}
	p, result, d := j.opened, r.Runs[0].Result, diagnosisOf(r)
	if !j.quiet {
		p.details(result, d, j.verbose)
	}
	p.printLegend()
	switch {
	case j.quiet:
		p.Rows("left", r.File)
	case r.Verdict == scenarios.Failed && !r.Interrupted:
		p.nextSteps(r.File, noteOnName(r), j.nextStepsFor(j.name, r.Scenario, r.File, d.MayHaveFix()))
	}
	return p.Err
}

// diagnosisOf returns the zero diagnosis if there was no search.
func diagnosisOf(r *suite.Report) campaign.Diagnosis {
	if r.Diagnosis == nil {
		return campaign.Diagnosis{}
	}
	return *r.Diagnosis
}

// suggestOtherOutputs names the right command if a flag did not write the file that the user probably expected.
func (j *runJob) suggestOtherOutputs(r *scenarios.Result) {
	name := nameToRepeat(j.name)
	if path := j.flags.trace.path; ending(path) == ".pcap" {
		j.stderrLine("warning: %s holds JSON Lines; for a packet capture, use: %s --out capture.pcapng",
			path, j.commandOf("export", name, r.Seed))
	}
	inCI := j.flags.reportFlags != reportFlags{} // CI jobs pass --html in case the run fails
	if j.flags.html && j.status == exitPassed && !inCI {
		j.stderrLine("note: --html reports only failures; for a report of this run, use: %s", j.commandOf("report", name, r.Seed))
	}
}

// noteOnName is renamedNote for the file of the worst run.
func noteOnName(r *suite.Report) string {
	return renamedNote(usualName(r.Worst.Scenario, ".fail.toml"), r.File)
}

// usualName returns the name of a scenario's failure file, unless an earlier failure has taken it.
func usualName(s *schema.Scenario, ending string) string {
	return run.FileStem(s.Name, s.Seed) + ending
}

// renamedNote says why a failure file doesn't have its usual name. It returns "" if it does.
func renamedNote(usual, path string) string {
	if filepath.Base(path) == usual {
		return ""
	}
	return " (" + usual + " holds an earlier failure)"
}
