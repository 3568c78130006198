package campaign

import (
	"cmp"
	"errors"
	"slices"

	"meshsim/explain"
	"meshsim/explain/render"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/verdict/advice"
)

// The user is waiting for a verdict, so a diagnosis searches only briefly for a repair; a Blamer goes on.
const (
	diagnosisEvents          = 3_000_000
	diagnosisRuns            = 70
	diagnosisRunsOfProcesses = 6 // programs and hosts take long to start

	// See diagnosisBudget.
	fullSizeRuns       = 10
	maxDiagnosisEvents = 18_000_000
)

// Depth says what a diagnosis looks for.
type Depth int

// The depths of a diagnosis.
const (
	CauseAndRepair Depth = iota
	CauseOnly            // the caller has already searched for a repair
	WholeAccount         // only Cause, with all that "meshsim explain" says; the result may be nil
)

// DiagnoseOptions are the options of Diagnose.
type DiagnoseOptions struct {
	Run       scenarios.Options // for the reruns
	Depth     Depth
	Progress  func(int) // gets the number of repairs that were tried; may be nil
	AllFaults bool      // the cause also names the faults that the failure doesn't need
	Since     *Earlier  // may be nil
	Workers   int       // for the reruns; 0 means 1, and custom code always gets 1
}

// Diagnosis is what reruns reveal about the first failure of a run.
type Diagnosis struct {
	*explain.FailureReport // nil if nothing failed

	Advice advice.Rows // all that follows the findings; only the depth CauseAndRepair has it

	Repair *Repair  // nil unless an expectation failed, or an earlier copy has given the answer
	Attack string   // the generated attack that the run's failure file records, or ""
	Hints  []string // likewise

	SinceUnused string // why DiagnoseOptions.Since gave no answer
}

// Diagnose reruns a failed scenario to find the cause. If the reruns end with an error, the diagnosis still has the failure.
func Diagnose(s *schema.Scenario, r *scenarios.Result, o DiagnoseOptions) (Diagnosis, error) {
	switch o.Depth {
	case CauseOnly:
		report, err := explain.TraceFailure(s, r, o.Run, nil)
		return Diagnosis{FailureReport: cmp.Or(report, explain.FirstFailure(r))}, err
	case WholeAccount:
		return wholeAccount(s, o.Run)
	}
	first := explain.FirstFailure(r)
	if first == nil {
		return Diagnosis{}, nil
	}
	d, err := findCauseAndRepair(s, r, o)
	if o.Run.Stop != nil && o.Run.Stop() {
		interrupted := advice.Row{Kind: advice.Rerun, Text: "interrupted before the cause was found; --no-rerun skips this search"}
		return Diagnosis{FailureReport: first, Advice: advice.Rows{interrupted}}, run.ErrInterrupted
	}
	if err != nil { // the run has failed all the same, so the error takes the place of the cause
		first.Cause = &explain.Explanation{Answer: []string{"the reruns ended early: " + err.Error()}}
		d.FailureReport = first
	}
	d.advise(s, r, afterRun, nil)
	return d, err
}

func findCauseAndRepair(s *schema.Scenario, r *scenarios.Result, how DiagnoseOptions) (d Diagnosis, err error) {
	o := how.Run
	o.Trace, o.Sinks, o.FailFast = nil, nil, false
	o.OnNote = func(_, _ string) {} // the first run has printed them
	if s.Record != nil && s.Record.Digest == r.Digest {
		d.Attack, d.Hints = s.Record.Attack, s.Record.Hints
	}
	search := Repairer{Attempts: diagnosisRuns, Events: diagnosisBudget(r), Options: o, Progress: how.Progress}
	if assemble.HasPrograms(s) || assemble.HasHosts(s) {
		search.Attempts = diagnosisRunsOfProcesses
	}
	if !runsUserCode(assemble.WithCode(s, new(o))) {
		search.Workers = how.Workers
	}
	if r.Answers() == nil || s.Origin().MayExec() { // recorded responses fit only the original run
		id := tally.ChecksOf(r).First().Identity()
		d.Repair, d.SinceUnused = search.repairSince(how.Since, s, id, (&target{expectation: id}).outcomeOf(r))
		if d.Repair == nil {
			d.Repair = search.Repair(s, r)
		}
	}
	switch {
	case o.Stop != nil && o.Stop():
		err = run.ErrInterrupted
	case d.Repair == nil, len(s.Faults) > 0 && !d.isRepaired() && !d.Repair.Done: // only a rerun can clear the faults
		d.FailureReport, err = explain.AnalyzeFailure(s, r, o)
	default:
		isUnneeded := func(fault string) bool { return !how.AllFaults && slices.Contains(d.Repair.unneededFaults, fault) }
		d.FailureReport, err = explain.TraceFailure(s, r, o, isUnneeded)
	}
	return d, err
}

// diagnosisBudget adds enough events for a large scenario to make a few runs.
func diagnosisBudget(r *scenarios.Result) int64 {
	return min(diagnosisEvents+fullSizeRuns*int64(r.Events), maxDiagnosisEvents)
}

func wholeAccount(s *schema.Scenario, o scenarios.Options) (Diagnosis, error) {
	recorded, err := explain.OfScenario(s, o)
	if err != nil {
		return Diagnosis{}, err
	}
	account, err := explain.ExplainFailure(recorded)
	if errors.Is(err, explain.ErrNothingFailed) {
		return Diagnosis{}, nil
	}
	if err != nil {
		return Diagnosis{}, err
	}
	return Diagnosis{FailureReport: &explain.FailureReport{Cause: account}}, explain.AddContext(recorded, account)
}

// Findings returns the hints of a campaign, and the events that led to the failure.
func (d Diagnosis) Findings(limits render.SummaryLimits) (lines []string) {
	for _, hint := range d.Hints {
		lines = append(lines, "hint from fuzz: "+hint)
	}
	if d.FailureReport != nil && d.Cause != nil {
		lines = append(lines, render.SummaryLines(d.Cause, limits)...)
	}
	return lines
}

// AnswerToSince returns the advice if there was an earlier copy to compare with. d may be nil.
func (d *Diagnosis) AnswerToSince() advice.Rows {
	if d != nil && (d.SinceUnused != "" || d.isRepaired() && d.Repair.Since) {
		return d.Advice
	}
	return nil
}

// KnownRepair returns the advice if an earlier copy or a failure file has given the repair.
func (d Diagnosis) KnownRepair() advice.Rows {
	if d.isRepaired() && (d.Repair.Original != "" || d.Repair.Since) {
		return d.Advice
	}
	return nil
}

// isRepaired reports whether the search has found a change that makes the run pass.
func (d Diagnosis) isRepaired() bool { return d.Repair != nil && len(d.Repair.Causes) > 0 }

// MayHaveFix reports whether a longer search may find a repair or a fix that this one missed.
func (d Diagnosis) MayHaveFix() bool {
	if d.isRepaired() {
		return d.Repair.FixCut && d.Repair.Causes[0].Kind != "code"
	}
	return d.Repair != nil && !d.Repair.Done
}

// RecordsRepair reports whether a scenario, which may be nil, is a failure file with a repair.
func RecordsRepair(s *schema.Scenario) bool {
	return s != nil && s.Record != nil && s.Record.Repair != nil
}

// RecordedAdvice describes the repair that a failure file records, or returns nil unless that still applies.
// It omits the faults that fuzz generated, since shrinking may have changed or removed them.
func RecordedAdvice(s *schema.Scenario, o scenarios.Options) advice.Rows {
	if !RecordsRepair(s) {
		return nil
	}
	o.OnNote = func(_, _ string) {}
	r, err := run.Run(s, o)
	if err != nil || r.Verdict != scenarios.Failed {
		return nil
	}
	const confirmations = 4 // of the fix and its triggers, whereas a search is not wanted
	var a adviser
	if repair := (Repairer{Attempts: confirmations, Options: o}).Repair(s, r); repair != nil && repair.Original != "" {
		a.repair(repair, true)
	}
	return a.rows
}
