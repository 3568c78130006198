package meshtest

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"pgregory.net/rapid"

	"meshsim/internal/text/shell"
	"meshsim/internal/text/termtext"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
)

// keepHint ends the report of a new failure.
func keepHint(s *schema.Scenario, path string) string {
	if programs, _ := assemble.Programs(s); len(programs) > 0 {
		return "to make it a regression test, copy its programs beside it, and run: meshsim keep --allow-exec " + shell.Quote(path) + "\n"
	}
	return "to make it a regression test: meshsim keep " + shell.Quote(path) + "\n"
}

// portable escapes the characters that Windows and artifact uploads refuse in a path.
var portable = strings.NewReplacer(`"`, "%22", "*", "%2A", ":", "%3A", "<", "%3C", ">", "%3E", "?", "%3F", "|", "%7C")

// folderOf returns the folder of a test's failure files and regression tests.
func folderOf(t rapid.TB) string { return filepath.Join("testdata", portable.Replace(t.Name())) }

// runKept runs the test's kept failures with the code among the options, and ends the test unless all pass.
// It only mentions other failure files, because those may fail with correct code.
func (c *check) runKept(t rapid.TB, code scenarios.Options) {
	t.Helper()
	c.runKeptIn(t, folderOf(t), code)
	if unescaped := filepath.Join("testdata", t.Name()); unescaped != folderOf(t) { // where older versions wrote
		c.runKeptIn(t, unescaped, code)
	}
}

func (c *check) runKeptIn(t rapid.TB, folder string, code scenarios.Options) {
	t.Helper()
	entries, err := os.ReadDir(folder)
	if errors.Is(err, fs.ErrPermission) { // otherwise there is no such folder, or the test's name is not a valid path
		t.Fatal(termtext.Escape("can't look for kept failures: " + err.Error()))
	}
	var skipped []string
	for _, e := range entries {
		switch path := filepath.Join(folder, e.Name()); {
		case strings.HasSuffix(path, ".fail.toml"):
			skipped = append(skipped, path)
		case strings.HasSuffix(path, ".kept.toml"):
			if problem := c.keptProblem(t, path, code); problem != "" {
				t.Fatal(termtext.Escape("the regression test " + path + " " + problem))
			}
			c.kept++
		}
	}
	if len(skipped) > 0 {
		t.Log(termtext.Sprintf("skipped %s; meshsim keep turns a failure file into a regression test", strings.Join(skipped, ", ")))
	}
}

// keptProblem says why a kept failure does not pass, or returns "".
func (c *check) keptProblem(t rapid.TB, path string, code scenarios.Options) string {
	s, err := load.File(nil, path, scenarios.WithNodes(code), schema.WithExec(code.Exec.Allow, code.Exec.Dir))
	if err != nil {
		return "can't be read: " + err.Error()
	}
	runs, err := validate.AllRuns(s)
	if err != nil {
		return "can't be read: " + err.Error()
	}
	for _, one := range runs {
		if problem := c.problemOfRun(t, one, path); problem != "" {
			return problem
		}
	}
	return ""
}

func (c *check) problemOfRun(t rapid.TB, s *schema.Scenario, path string) string {
	tried := c.runFor(t, s)
	if c.usedT {
		return "fails: " + tried.why
	}
	checkProbes(t, s, c.options, tried.result)
	switch {
	case tried.signature != "":
		var text strings.Builder
		s.Record = nil // it describes the run before the code changed
		tried.explain(&text, path, c.options)
		return "fails: " + tried.why + "\n" + text.String()
	case tried.result.Verdict == scenarios.Vacuous:
		return "is vacuous: " + tally.GapOf(tried.result).String()
	}
	return ""
}
