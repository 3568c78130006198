package cli

import (
	"fmt"

	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

const changedRun = "changed_run"

// warnOfChangedRun warns if r is not the run of a failure file. If the engine has changed,
// it does so even under -q, because a pass would otherwise look like a fix, and returns the warning.
func (a *app) warnOfChangedRun(s *schema.Scenario, r *scenarios.Result, failFast bool) (warning string) {
	record := s.Record
	if record == nil {
		return ""
	}
	differs := record.Digest != "" && isNewRun(s, r.Digest, r.Verdict)
	overridden := a.refuseOverrides("") != nil
	endsElsewhere := r.Interrupted || record.FailFast != failFast && r.Verdict == scenarios.Failed
	switch {
	case !differs, overridden, endsElsewhere:
	case record.Engine == scenarios.Engine, record.Digest == r.Digest:
		a.noteChangedCode(s)
	default:
		warning = fmt.Sprintf("this run differs from the recorded one: %s %v",
			s.Origin().Name, rerun.EngineError{Recorded: record.Engine})
		a.printEvenIfQuiet(commandWarning(s, changedRun, warning))
	}
	return warning
}

// checkRecordedRun is warnOfChangedRun for commands whose own runs can't tell. It repeats the run of a failure file
// from another engine.
func (a *app) checkRecordedRun(s *schema.Scenario) (warning string) {
	if s == nil || s.Record == nil || a.refuseOverrides("") != nil {
		return ""
	}
	if s.Record.Engine == scenarios.Engine || s.Record.Digest == "" {
		return ""
	}
	r, err := run.Run(s, scenarios.Options{FailFast: s.Record.FailFast, Stop: a.interrupted, OnNote: func(_, _ string) {}})
	if err != nil || r.Digest == s.Record.Digest { // the command's own runs report an error
		return ""
	}
	return a.warnOfChangedRun(s, r, s.Record.FailFast)
}
