package meshtest

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"pgregory.net/rapid"

	"meshsim/internal/output/termtext"
	"meshsim/internal/results/tally"
	"meshsim/scenarios"
)

// keepHint ends the report of a new failure.
const keepHint = "to make the failure file a regression test, pass it to meshsim keep\n"

// folderOf returns the folder of a test's failure files and regression tests.
func folderOf(t rapid.TB) string { return filepath.Join("testdata", filepath.FromSlash(t.Name())) }

// runKept runs the test's kept failures with the code among the options, and ends the test unless all pass.
// It only mentions other failure files, because those may fail with correct code.
func (c *check) runKept(t rapid.TB, code scenarios.Options) {
	t.Helper()
	entries, err := os.ReadDir(folderOf(t))
	if errors.Is(err, fs.ErrPermission) { // otherwise there is no such folder, or the test's name is not a valid path
		t.Fatal(termtext.Escape("can't look for kept failures: " + err.Error()))
	}
	var skipped []string
	for _, e := range entries {
		switch path := filepath.Join(folderOf(t), e.Name()); {
		case strings.HasSuffix(path, ".fail.toml"):
			skipped = append(skipped, path)
		case strings.HasSuffix(path, ".kept.toml"):
			if problem := c.keptProblem(path, code); problem != "" {
				t.Fatal(termtext.Escape("the regression test " + path + " " + problem))
			}
		}
	}
	if len(skipped) > 0 {
		t.Log(termtext.Sprintf("skipped %s; meshsim keep turns a failure file into a regression test", strings.Join(skipped, ", ")))
	}
}

// keptProblem says why a kept failure does not pass, or returns "".
func (c *check) keptProblem(path string, code scenarios.Options) string {
	s, err := scenarios.Load(nil, path, scenarios.WithNodes(code), scenarios.WithExec(code.Exec.Allow, code.Exec.Dir))
	if err != nil {
		return "can't be read: " + err.Error()
	}
	r, how, why := c.run(s, false)
	switch {
	case how != "":
		var text strings.Builder
		s.Record = nil // it describes the run before the code changed
		c.explain(&text, s, r)
		return "fails: " + why + "\n" + text.String()
	case r.Verdict == scenarios.Vacuous:
		return "is vacuous: " + tally.GapOf(r).String()
	}
	return ""
}
