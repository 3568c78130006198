package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

// runFiles runs several scenarios once each.
func (a *app) runFiles(files []string, f runFlags) error {
	if f.trace.path != "" {
		return errors.New("--trace takes one scenario, as a trace holds one run")
	}
	saver := &failureSaver{folder: f.out, taken: map[string]bool{}}
	return a.runBatch(&batch{verb: "run", good: scenarios.Passed, batchFlags: f.batchFlags, do: func(ctx context.Context, file string) *fileOutcome {
		o := &fileOutcome{file: file}
		if err := a.runFile(ctx, o, f, saver); err != nil {
			a.fail(o, err)
		}
		return o
	}}, files)
}

// runFile runs the scenario of an outcome, and fills that.
func (a *app) runFile(ctx context.Context, o *fileOutcome, f runFlags, saver *failureSaver) error {
	s, err := a.load(o.file)
	if err != nil {
		return err
	}
	r, err := s.Run(scenarios.Options{FailFast: f.failFast, Stop: func() bool { return ctx.Err() != nil }})
	if err != nil {
		return err
	}
	o.judge(s, r, f.strict)
	left := ""
	if r.Verdict == scenarios.Failed && !r.Interrupted && !f.noFile {
		if left, err = saver.save(s, r, o.file); err != nil {
			return err
		}
		o.note += "; left " + left
	}
	r.Reproduce = a.commandLine(&runRequest{runFlags: f, name: o.file}, r, left)
	if !a.verbose {
		r.Metrics.Links.By = nil
	}
	o.document = r
	return nil
}

// judge says how a run went, and where the scenario says what was not met.
func (o *fileOutcome) judge(s *scenarios.Scenario, r *scenarios.Result, strict bool) {
	o.status = verdictStatus(r, strict)
	o.took = time.Duration(r.WallNS)
	report := (*schema.Scenario)(s).NewReport()
	for i, e := range r.Expectations {
		c := junitCase{Name: e.Name}
		key := schema.ElementPath("expect", i) + "." + e.Form
		what := fmt.Sprintf("found %s at %v", e.Value, time.Duration(e.AtNS))
		if e.Verdict == scenarios.Vacuous {
			if what = cmp.Or(e.Value, "never evaluated"); e.Note != "" {
				what += "; " + e.Note
			}
		}
		at := len(report.Problems)
		report.Add(key, e.Expr, "%s: %s", e.Verdict, what)
		if len(report.Problems) == at { // there are too many to keep them all
			break
		}
		p := report.Problems[at]
		c.Line = p.Line
		if e.Verdict == scenarios.Passed {
			report.Problems = report.Problems[:at]
		} else {
			c.Failure = &junitProblem{e.Verdict, what, p.String()}
		}
		o.cases = append(o.cases, c)
	}
	o.failures = report.Problems
	o.cases = append(o.cases, invariantCase(r))
	switch {
	case r.Interrupted:
		o.note = "interrupted"
	case r.Verdict == scenarios.Failed:
		o.note = r.Failure()
	case len(o.failures) > 0:
		o.note = o.failures[0].Message
	case o.status == exitVacuous:
		o.note = "a fault changed nothing"
	}
}

// verdictStatus returns the exit status for a result.
func verdictStatus(r *scenarios.Result, strict bool) int {
	switch {
	case r.Interrupted:
		return exitInterrupted
	case r.Verdict == scenarios.Failed:
		return exitFailed
	case r.Verdict == scenarios.Vacuous:
		return exitVacuous
	}
	if strict && slices.ContainsFunc(r.Faults, func(f run.FaultResult) bool { return f.Vacuous }) {
		return exitVacuous
	}
	return exitPassed
}

// invariantCase is the test case for all that must hold in every run.
func invariantCase(r *scenarios.Result) junitCase {
	c := junitCase{Name: "invariants"}
	var broken []string
	for _, i := range r.Invariants {
		if i.Verdict == scenarios.Failed {
			broken = append(broken, fmt.Sprintf("%s: %s (at %v, event #%d)", i.Name, i.Detail, time.Duration(i.AtNS), i.FirstSeq))
		}
	}
	if r.Stuck != "" {
		broken = append(broken, "stuck: "+r.Stuck)
	}
	if len(broken) > 0 {
		c.Failure = &junitProblem{scenarios.Failed, broken[0], strings.Join(broken, "\n")}
	}
	return c
}

// failureSaver writes the files of failed runs to one folder. Scenarios of different
// files may have the same name and seed: the later ones are saved under the names of
// their files.
type failureSaver struct {
	sync.Mutex
	folder string
	taken  map[string]bool // by name and seed
}

func (f *failureSaver) save(s *scenarios.Scenario, r *scenarios.Result, file string) (path string, err error) {
	f.Lock()
	defer f.Unlock()
	name := func() string { return fmt.Sprintf("%s-%d", scenarios.FileName(s.Name), s.Seed) }
	if f.taken[name()] {
		base := strings.TrimSuffix(filepath.Base(file), ".toml")
		s = s.Clone()
		s.Name = base
		for i := 2; f.taken[name()]; i++ {
			s.Name = fmt.Sprintf("%s-%d", base, i)
		}
	}
	f.taken[name()] = true
	return saveFailure(s, r, f.folder)
}
