package suite

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/scenarios/program"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/trace"
	"meshsim/verdict/check"
	"meshsim/verdict/failure"
)

// Judgement says how one run went, or all runs of a scenario.
type Judgement struct {
	Verdict     string // of a run, it may be better than its result's, since other runs can exercise what it left out
	Interrupted bool
	Summary     string        // for people, in one line; "" if there is nothing to say
	Cases       []*Case       // for CI reports
	Failures    schema.Errors // where the scenario says what was not met
	Notes       []string      // why a pass may prove less than it seems to
	Took        time.Duration

	first *Case // the case that a diagnosis explains, or nil
}

// Case is an expectation, or something else that a scenario is tested for.
type Case struct {
	Name string
	File string
	Line int

	Verdict string
	Skipped bool   // the verdict doesn't count, for the reason in Message
	Message string // in one line; "" for a pass
	Text    string // with the details
}

// judgeRun judges a result. untested has the reasons that count against it.
func judgeRun(s *schema.Scenario, r *scenarios.Result, untested []run.Untested) Judgement {
	j := Judgement{Verdict: run.VerdictWith(run.VerdictOfChecks(r), untested), Interrupted: r.Interrupted, Took: time.Duration(r.WallNS)}
	if j.Verdict == scenarios.Passed && !r.Interrupted {
		j.Notes = notesOf(s, r)
	} else if note := tally.DescribeUntimed(s); note != "" {
		j.Notes = []string{note}
	}
	j.addChecks(s, r)
	j.addUntested(s, untested)
	switch kind := tally.ChecksOf(r).First().Kind; {
	case r.Interrupted:
		j.Summary = "interrupted"
		j.skipUndecided()
	case kind == failure.Program:
		j.Summary = ProgramFailure(r)
	case kind == failure.Crash:
		j.Summary = trace.Brief(r.Failure())
	case r.Verdict == scenarios.Failed:
		j.Summary = r.Failure()
	case j.Verdict == scenarios.Vacuous:
		j.Summary = tally.GapOf(r).String()
	}
	return j
}

// addChecks adds the first test cases: one for each expectation, and those of the invariants.
func (j *Judgement) addChecks(s *schema.Scenario, r *scenarios.Result) {
	report := s.NewReport()
	for i, e := range r.Expectations {
		what := fmt.Sprintf("found %s at %v", e.Value, time.Duration(e.FoundAt()))
		if e.Verdict == scenarios.Vacuous {
			what = human.Join("; ", cmp.Or(e.Value, "never evaluated"), e.Note)
		}
		j.addCase(report, e.Name, schema.ElementPath("expect", i)+"."+e.Form, e.Expr, e.Verdict, what)
	}
	j.first = invariantCase(r)
	j.Cases = append(j.Cases, j.first)
	if first := tally.ChecksOf(r).First(); first.Kind == failure.Expectation {
		j.first = j.Cases[first.Index]
	}
	for _, i := range r.Invariants {
		if i.Verdict == scenarios.Vacuous {
			j.addCase(report, "invariant "+i.Name, keyOfInvariant(i.Name), nil, i.Verdict, i.Detail)
		}
	}
	j.Failures = report.Problems
}

// keyOfInvariant returns the key of the scenario to which reports attach a vacuous invariant.
func keyOfInvariant(name string) string {
	if name == check.ServersStart {
		return "node_defaults.command"
	}
	return "history"
}

// addCase adds the test case for a key of the scenario. Unless it passed, what describes the
// problem, which is also added to the report.
func (j *Judgement) addCase(report *schema.Report, name, key string, value any, verdict, what string) {
	c := &Case{Name: name, Verdict: verdict}
	c.File, c.Line = report.Place(key)
	if verdict != scenarios.Passed {
		p := diagnostic.Diagnostic{File: c.File, Line: c.Line, Key: key, Value: schema.RenderValue(value), Message: verdict + ": " + what}
		report.Put(p)
		c.Message = what
		c.Text = p.String()
	}
	j.Cases = append(j.Cases, c)
}

// addUntested adds a vacuous test case for each entry that was not tested.
func (j *Judgement) addUntested(s *schema.Scenario, untested []run.Untested) {
	report := s.NewReport()
	for _, u := range untested {
		j.addCase(report, u.Key+" acts", u.Key, nil, scenarios.Vacuous, u.String())
	}
	j.Failures = append(j.Failures, report.Problems...)
}

// skipUndecided skips the cases of an interrupted run that have not failed yet.
func (j *Judgement) skipUndecided() {
	for _, c := range j.Cases {
		if c.Verdict != scenarios.Failed {
			c.Skipped = true
			c.Message = "the run was interrupted"
		}
	}
}

// invariantCase is the test case for all that must hold in every run.
func invariantCase(r *scenarios.Result) *Case {
	var broken []string
	for _, k := range tally.ChecksOf(r) {
		switch i := k.Invariant; {
		case k.Kind == failure.Program:
			broken = append(broken, ProgramFailure(r))
		case k.Kind == failure.Stuck:
			broken = append(broken, "stuck: "+k.Detail)
		case k.Failed() && i != nil:
			broken = append(broken, fmt.Sprintf("%s: %s (at %v, %s)", i.Name, i.Detail, k.At, ViolatingEvent(i.FirstSeq)))
			broken = append(broken, i.History.Lines()...)
		}
	}
	const name = "invariants"
	if len(broken) == 0 {
		return &Case{Name: name, Verdict: scenarios.Passed}
	}
	return &Case{Name: name, Verdict: scenarios.Failed, Message: trace.Brief(broken[0]), Text: strings.Join(broken, "\n")}
}

// ProgramFailure says which program ended a run, and why.
func ProgramFailure(r *scenarios.Result) string {
	return "the program of " + program.Readable(r.Program)
}

// ViolatingEvent names the event that violated an invariant. A check at the end of a run has none.
func ViolatingEvent(seq uint64) string {
	if seq == 0 {
		return "end of the run"
	}
	return fmt.Sprintf("event #%d", seq)
}
