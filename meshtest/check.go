package meshtest

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"pgregory.net/rapid"

	"meshsim/internal/output/outfile"
	"meshsim/internal/output/termtext"
	"meshsim/internal/results/tally"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// attempts bounds the runs that are spent on making a failed scenario small.
const attempts = 300

// unmet is the signature of a result that a property refuses.
const unmet campaign.Signature = "property"

// Check draws scenarios with rapid and runs each with the options. A run must keep all
// invariants and meet the scenario's expectations; holds, unless it is nil, says what else
// is wrong with its result. The test also fails if a run leaves a check unknown, or if every run
// leaves one unexercised.
//
// The smallest failing scenario is written to testdata/NAME OF THE TEST, and the log says
// why it fails. With the flag -rapid.checks=N, N scenarios are drawn instead of 100.
//
// "meshsim keep" turns that file into a regression test, NAME.kept.toml. Check runs those in the folder
// first, with the options and holds but without draw. Calls that differ in these need separate subtests.
func Check(t rapid.TB, o scenarios.Options, draw func(*rapid.T) *scenarios.Scenario, holds func(*scenarios.Result) error) {
	t.Helper()
	isolated, skip := isolateHosts(t, o)
	if skip {
		return
	}
	defer fixMapOrder(fixMapOrder(false))
	c := check{options: o.With(scenarios.Code{}), holds: holds} // the code goes with the scenario
	c.runKept(t, isolated)
	folder := folderOf(t)
	var smallest *scenarios.Scenario // the last that failed, since rapid tries only smaller draws
	defer func() {
		if smallest != nil {
			t.Log(termtext.Escape(c.report(smallest, folder)))
		}
	}()
	var verdicts tally.Tally
	var unknown *scenarios.Scenario // of verdicts.Example
	failedBefore := t.Failed()
	rapid.Check(t, func(attempt *rapid.T) {
		if smallest != nil && t.Failed() && !failedBefore {
			return // rapid repeats the failure only to log its draws, which would bury the report
		}
		s := withIsolatedCode(draw(attempt), o, isolated)
		r, signature, why := c.run(s, false)
		if signature != "" {
			smallest = s
			attempt.Fatal(termtext.Escape(trace.Brief(why)))
		}
		before := verdicts.Example
		if verdicts.Add(r.Seed, r.Verdict, tally.GapOf(r)); verdicts.Unknown > 0 && verdicts.Example != before {
			unknown = s
		}
	})
	if t.Failed() {
		return
	}
	if text := termtext.Escape(verdicts.Describe()); verdicts.Verdict() == scenarios.Vacuous {
		t.Errorf("%s", text)
	} else if text != "" {
		t.Log(text)
	}
	if unknown != nil {
		t.Log(termtext.Escape(c.saveUnknown(unknown, folder, verdicts.Example.Gap)))
	}
}

// saveUnknown writes a scenario that leaves a check unknown, and returns a line for the log.
func (c *check) saveUnknown(s *scenarios.Scenario, folder string, gap tally.Gap) string {
	path, err := c.save(s, folder, "A scenario that leaves a check unknown: ", gap.String())
	if err != nil {
		return "can't write the scenario: " + err.Error()
	}
	return "wrote " + path
}

// withCode returns the scenario with the code among the options added to its own.
func withCode(s *scenarios.Scenario, o scenarios.Options) *scenarios.Scenario {
	return s.WithNodes(o.With(o.Code().Over(s.Code())))
}

// withIsolatedCode is withCode with the isolated options, unless the scenario has code that a new process
// would lack.
func withIsolatedCode(s *scenarios.Scenario, o, isolated scenarios.Options) *scenarios.Scenario {
	if s.Code().IsZero() {
		return withCode(s, isolated)
	}
	return withCode(s, o)
}

type check struct {
	options scenarios.Options
	holds   func(*scenarios.Result) error
}

// run runs a scenario, and returns how it failed, if it did, and why.
func (c *check) run(s *scenarios.Scenario, faultless bool) (r *scenarios.Result, how campaign.Signature, why string) {
	o := c.options
	o.WithoutFaults = o.WithoutFaults || faultless
	r, err := s.Run(o)
	switch how = campaign.SignatureOf(r, err); {
	case err != nil && how == "":
		return r, "does not run", "does not run: " + err.Error()
	case err != nil:
		return r, how, err.Error()
	case how != "":
		return r, how, r.Failure()
	case c.holds != nil:
		if err := c.holds(r); err != nil {
			return r, unmet, string(unmet) + ": " + err.Error()
		}
	}
	return r, "", ""
}

// report makes a failed scenario small, writes it to a folder, and says why it fails.
func (c *check) report(s *scenarios.Scenario, folder string) string {
	var text strings.Builder
	if again, err := twice(s, c.options); err == nil && !again.Same {
		return "the nodes are not deterministic, so the failure can't be shrunk or explained: " + difference(s, again)
	}
	shrunk, err := campaign.Shrinker{Attempts: attempts, Options: c.options, Failing: func(s *scenarios.Scenario, faultless bool) campaign.Signature {
		_, how, _ := c.run(s, faultless)
		return how
	}}.Shrink(s)
	var repair *campaign.Repair
	if err == nil {
		s, repair = shrunk.Scenario, shrunk.Repair
	}
	r, _, why := c.run(s, false)
	fmt.Fprint(&text, termtext.Sprintf("the shrunk scenario fails: %s\n", why))
	writeCause(&text, repair)
	hint := ""
	if path, err := c.save(s, folder, "The smallest failing scenario found: ", why); err != nil {
		fmt.Fprintf(&text, "can't write the failure file: %v\n", err)
	} else {
		fmt.Fprintf(&text, "wrote %s\n", path)
		hint = keepHint
	}
	c.explain(&text, s, r)
	return text.String() + hint
}

// writeCause writes the result of the search for a repair, if there was a search.
func writeCause(text *strings.Builder, repair *campaign.Repair) {
	if repair != nil {
		fmt.Fprint(text, termtext.Sprintf("cause: %s\n", repair.String()))
	}
}

// explain writes why a scenario failed. r is nil if its run gave no result, as after a panic.
func (c *check) explain(text *strings.Builder, s *scenarios.Scenario, r *scenarios.Result) {
	if r != nil {
		explainFailure(text, s, c.options)
		return
	}
	var crash *scenarios.Crash
	if _, err := s.Run(c.options); errors.As(err, &crash) {
		fmt.Fprintf(text, "stack trace:\n%s\n", callsInTheNode(crash))
	}
}

// explainFailure writes why a scenario fails, unless its run passes.
func explainFailure(text *strings.Builder, s *scenarios.Scenario, o scenarios.Options) {
	p, err := rerun.OfScenario(s, o)
	if err == nil {
		var x *rerun.Explanation
		if x, err = rerun.ExplainFailure(p); err == nil {
			explain(text, x)
		}
	}
	if err != nil && !errors.Is(err, rerun.ErrNothingFailed) {
		fmt.Fprintf(text, "can't explain the failure: %v\n", err)
	}
}

// callsInTheNode returns the stack of a crash from the panic outwards, up to the world that
// called the node.
func callsInTheNode(crash *scenarios.Crash) string {
	stack := string(crash.Stack)
	stack = stack[strings.Index(stack, "\npanic(")+1:]
	calls, _, _ := strings.Cut(stack, "\nmeshsim/scenarios/world.")
	return calls
}

// save writes a scenario that does not pass into a folder.
func (c *check) save(s *scenarios.Scenario, folder, title, why string) (path string, err error) {
	whole, err := s.SelfContained()
	if err != nil {
		return "", err
	}
	whole.Comment = []string{title + trace.Brief(why)}
	whole.Record = run.RunForRecord((*schema.Scenario)(s), why, c.options)
	if err := os.MkdirAll(folder, 0o777); err != nil {
		return "", err
	}
	path = filepath.Join(folder, scenarios.FileName(s.Name)+".fail.toml")
	return path, outfile.WriteRegular(path, whole.TOML())
}

// explain writes an explanation as `explain` does.
func explain(text *strings.Builder, x *rerun.Explanation) {
	fmt.Fprint(text, termtext.Sprintf("%s\n", x.Question))
	for _, line := range slices.Concat(x.Answer, x.Related) {
		fmt.Fprint(text, termtext.Sprintf("  %s\n", line))
	}
	for _, chain := range x.Accounts {
		fmt.Fprint(text, termtext.Sprintf("%s:\n", chain.Title))
		for _, step := range chain.Steps {
			fmt.Fprint(text, termtext.Sprintf("  %14v  %s\n", step.T, step.Text))
		}
	}
}
