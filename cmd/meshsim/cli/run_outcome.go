package cli

import (
	"errors"
	"slices"

	"meshsim/cmd/meshsim/cli/internal/cireport"
	"meshsim/explain/weakdisk"
	"meshsim/scenarios"
	"meshsim/suite"
)

// newOutcome converts a judgement for the reports that all commands share.
func newOutcome(file string, j suite.Judgement) *fileOutcome {
	o := &fileOutcome{
		file: file, status: verdictStatus(j.Verdict, j.Interrupted), note: j.Summary, failures: j.Failures, notes: j.Notes, took: j.Took,
	}
	for _, c := range j.Cases {
		converted := cireport.Case{Name: c.Name, File: c.File, Line: c.Line}
		if c.Skipped {
			converted.Skipped = &cireport.Skip{Message: c.Message}
		} else if c.Verdict != scenarios.Passed {
			converted.Failure = &cireport.Problem{Type: c.Verdict, Message: c.Message, Text: c.Text}
		}
		o.cases = append(o.cases, converted)
	}
	return o
}

// outcome returns the outcome of a scenario with a verdict.
func (j *runJob) outcome(r *suite.Report) *fileOutcome {
	o := newOutcome(j.name, r.Judgement)
	o.diagnosis = r.Diagnosis
	o.failureFile = r.File
	if r.File != "" {
		o.addSaved(r.File, r.Worst.Scenario)
	}
	switch r.Form {
	case suite.Single:
		o.document = r.Runs[0].Result
		o.warnings = slices.Clone(r.Runs[0].Result.AllWarnings)
	case suite.ManySeeds:
		o.document = j.seedsDocument(r)
		o.warnings.addCounted(r.Warnings)
	case suite.EachFailure:
		o.document = newFailuresDocument(r)
		o.warnings.addCounted(r.Warnings)
		o.eachFailure = &failureRuns{r, j.flags.out}
	}
	o.warnings = append(o.warnings, j.own...)
	return o
}

// row returns the outcome for a table of several scenarios.
func (j *runJob) row(r *suite.Report) *fileOutcome {
	if errors.Is(r.Err, errNotStarted) {
		return &fileOutcome{file: j.name, status: exitInterrupted, note: r.Err.Error()}
	}
	if !r.HasVerdict {
		o := &fileOutcome{file: j.name, failureFile: r.File}
		j.fail(o, r.Err)
		return o
	}
	o := j.outcome(r)
	if result, ok := o.document.(*scenarios.Result); ok && !j.verbose {
		result.Metrics.OmitDetails()
	}
	if r.Worst != nil && r.Worst.Result.SafeOnExt4 {
		o.note += "; " + weakdisk.Label
	}
	if r.File != "" {
		o.note += "; wrote " + r.File + noteOnName(r)
	}
	if err := errors.Join(r.Err, r.SaveErr); err != nil {
		j.fail(o, err)
		o.document = nil // it would hide the error
	}
	return o
}
