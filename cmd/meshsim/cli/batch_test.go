package cli

import (
	"encoding/json"
	"encoding/xml"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// several makes a folder with a scenario for each exit status the current one.
func several(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.MkdirAll("all/deeper", 0o777))
	write(t, "all/a-good.toml", quiet)
	write(t, "all/b-sad.toml", failing)
	write(t, "all/c-wrong.toml", strings.Replace(quiet, "1s", "1", 1))
	write(t, "all/d-vacuous.toml", vacuous)
	write(t, "all/e-sad-too.toml", failing)
	write(t, "all/old-3.fail.toml", failing)
	write(t, "all/notes.txt", "not a scenario")
	write(t, "all/deeper/f.toml", failing)
}

// fileAndWord returns the first two columns of a table, one line each.
func fileAndWord(table string) string {
	var short strings.Builder
	for line := range strings.Lines(table) {
		isRow := strings.HasPrefix(line, "  ") && !strings.HasPrefix(line, "   ") // notes are indented further
		if words := strings.Fields(strings.Replace(line, "bad input", "bad-input", 1)); len(words) > 1 && isRow {
			short.WriteString(words[0] + " " + words[1] + "\n")
		}
	}
	return short.String()
}

func TestManyScenarios(t *testing.T) {
	testsize.FullOnly(t)
	several(t)
	const order = "bad-input all/c-wrong.toml\nfailed all/b-sad.toml\nfailed all/e-sad-too.toml\nvacuous all/d-vacuous.toml\npassed all/a-good.toml\n"
	for _, c := range []struct {
		line   string
		status int
		table  string
	}{
		{"run all", 2, order},
		{"run all --workers 1", 2, order},
		{"run all/ all/a-good.toml ./all/a-good.toml", 2, order},
		{"run all/*.toml", 2, "bad-input all/c-wrong.toml\nfailed all/b-sad.toml\nfailed all/e-sad-too.toml\nfailed all/old-3.fail.toml\nvacuous all/d-vacuous.toml\npassed all/a-good.toml\n"},
		{"run all/[bd]-*", 1, "failed all/b-sad.toml\nvacuous all/d-vacuous.toml\n"},
		{"run all/d-vacuous.toml detour --workers 1", 4, "vacuous all/d-vacuous.toml\npassed detour\n"},
		{"run all/a-good.toml detour", 0, "passed all/a-good.toml\npassed detour\n"},
		{"run all/a-good.toml detour --set allow_warnings=[]", 4, "vacuous all/a-good.toml\npassed detour\n"},
		{"scenario validate all", 2, "bad-input all/c-wrong.toml\nok all/a-good.toml\nok all/b-sad.toml\nok all/d-vacuous.toml\nok all/e-sad-too.toml\n"},
		{"run nothing*", 2, ""},
		{"run all --trace t.jsonl", 2, ""},
		{"run all --workers -1", 2, ""},
	} {
		t.Run(c.line, func(t *testing.T) {
			got := meshsim(append(strings.Fields(c.line), "--out", "left")[:len(strings.Fields(c.line))+2*min(1, strings.Count(c.line[:4], "run"))]...)
			assert.Equal(t, c.status, got.status, got.stderr)
			assert.Equal(t, c.table, fileAndWord(got.stdout), got.stdout)
			complaints := renamingNote.ReplaceAllString(got.stderr, "") // either sad run may have had the usual name before
			assert.Equal(t, c.status == 2, complaints != "")
		})
	}
	assert.FileExists(t, "left/sad-3.fail.toml")
	others, err := filepath.Glob("left/sad-3-*.fail.toml")
	require.NoError(t, err)
	assert.NotEmpty(t, others, "the same name and seed in another file")
}

func TestManyScenariosAsJSON(t *testing.T) {
	several(t)
	got := document(t, meshsim("run", "all", "--json").stdout)
	assert.Equal(t, false, got["ok"])
	runs := got["runs"].([]any)
	require.Len(t, runs, 5)
	wrong, sad, good := runs[0].(map[string]any), runs[1].(map[string]any), runs[4].(map[string]any)
	assert.Equal(t, "all/c-wrong.toml", wrong["file"])
	assert.Equal(t, false, wrong["ok"])
	assert.Equal(t, "duration", wrong["errors"].([]any)[0].(map[string]any)["key"])
	assert.Equal(t, "failed", sad["verdict"])
	failure := sad["failures"].([]any)[0].(map[string]any)
	assert.Equal(t, 21., failure["line"])
	assert.Equal(t, "expect[0].at_end", failure["key"])

	alone := document(t, meshsim("run", "all/a-good.toml", "--json").stdout)
	assert.NotContains(t, alone, "file", "one scenario keeps its form")
	assert.Equal(t, alone["digest"], good["digest"])
	assert.Equal(t, alone["reproduce"], good["reproduce"])
	for key := range alone {
		assert.Contains(t, good, key)
	}

	valid := document(t, meshsim("scenario", "validate", "all/a-good.toml", "all/c-wrong.toml", "--json").stdout)
	assert.Equal(t, map[string]any{"file": "all/a-good.toml", "ok": true, "errors": []any{}, "warnings": []any{}}, valid["runs"].([]any)[1])
	assert.Len(t, valid["runs"].([]any)[0].(map[string]any)["errors"], 1)
}

func TestCheckManyScenarios(t *testing.T) {
	testsize.FullOnly(t)
	several(t)
	got := process(t, nil, "check", "all/a-good.toml", "all/b-sad.toml", "--json", "--junit", "r.xml")
	assert.Equal(t, 0, got.status, "whatever the verdicts: %s", got.stderr)
	for _, run := range document(t, got.stdout)["runs"].([]any) {
		assert.Len(t, run.(map[string]any)["runs"], 1+len(runVariants))
	}
	assert.Equal(t, 2, strings.Count(read(t, "r.xml"), `name="deterministic"`))
}

func TestJUnit(t *testing.T) {
	testsize.FullOnly(t)
	several(t)
	write(t, "all/b-sad.toml", strings.Replace(failing, "nothing is lost", `<b>&amp; \"all\"</b>`, 1))
	require.Equal(t, 2, meshsim("run", "all", "--junit", "report.xml").status)
	var report junitReport
	require.NoError(t, xml.Unmarshal([]byte(read(t, "report.xml")), &report))
	assert.Equal(t, [3]int{8, 3, 1}, [3]int{report.Tests, report.Failures, report.Errors}, "invariants are a test case of each run")
	require.Len(t, report.Suites, 5)
	assert.Equal(t, 2, report.Suites[0].Cases[0].Line)
	assert.Contains(t, report.Suites[0].Cases[0].Error.Message, "all/c-wrong.toml:2: duration = \"1\": has no unit")
	sad := report.Suites[1].Cases[0]
	assert.Equal(t, `<b>&amp; "all"</b>`, sad.Name)
	assert.Equal(t, "all.b-sad", sad.ClassName)
	assert.Equal(t, 21, sad.Line)
	assert.Equal(t, "vacuous", report.Suites[3].Cases[0].Failure.Type)

	require.Equal(t, 1, meshsim("run", "all/b-sad.toml", "--junit", "one.xml").status)
	require.NoError(t, xml.Unmarshal([]byte(read(t, "one.xml")), &report))
	assert.Equal(t, 1, report.Failures)
}

func TestAnnotations(t *testing.T) {
	testsize.FullOnly(t)
	several(t)
	root, err := os.Getwd()
	require.NoError(t, err)
	t.Setenv("GITHUB_WORKSPACE", filepath.Dir(root))
	at := filepath.Base(root) + "/all/"
	got := meshsim("run", "all", "--annotate", "--code-quality", "quality.json")
	assert.Contains(t, got.stderr, "::error file="+at+"c-wrong.toml,line=2,title=meshsim%3A bad input::duration = \"1\": has no unit")
	assert.Contains(t, got.stderr, "::error file="+at+"b-sad.toml,line=21,title=meshsim%3A failed::expect[0].at_end = ")
	assert.NotContains(t, got.stderr, "a-good.toml")
	var issues []issue
	require.NoError(t, json.Unmarshal([]byte(read(t, "quality.json")), &issues))
	require.Len(t, issues, 4)
	assert.Equal(t, at+"b-sad.toml", issues[1].Location.Path)
	assert.Equal(t, 21, issues[1].Location.Lines.Begin)

	for line, problems := range map[string]int{
		"run all/b-sad.toml":                 1,
		"run all/b-sad.toml --seeds 1..5":    1, // once for the line, not for each seed
		"run all/c-wrong.toml":               1,
		"scenario validate all/c-wrong.toml": 1,
		"run all/a-good.toml":                0,
	} {
		got := meshsim(append(strings.Fields(line), "--annotate")...)
		assert.Equal(t, problems, strings.Count(got.stderr, "::error file="), "%s: %s", line, got.stderr)
	}
}

func TestNoFileHoldsForManyRuns(t *testing.T) {
	scenario(t, "a.toml", failing)
	write(t, "b.toml", blackholed)
	for _, args := range [][]string{{"."}, {"a.toml", "--seeds", "1..2"}} {
		got := meshsim(append([]string{"run", "--no-file"}, args...)...)
		assert.Equal(t, 1, got.status, got.stderr)
		assert.NotContains(t, got.stdout, "left")
		assert.NoFileExists(t, "steady-1.fail.toml")
		assert.NoFileExists(t, "sad-1.fail.toml")
	}
}

func TestTableSaysWhy(t *testing.T) {
	scenario(t, "bad.toml", strings.Replace(steady, "duration =", "# duration =", 1))
	write(t, "silent.toml", steady+"[[expect]]\nat_end = \"node('n1').traffic.lost == 0\"\n")
	got := meshsim("run", ".")
	assert.Regexp(t, `bad.toml +duration: is missing`, got.stdout)
	assert.Regexp(t, `silent.toml .*no message was expected`, got.stdout)
}

func TestVerdictOfManyRunsAgreesWithTheStatus(t *testing.T) {
	scenario(t, "v.toml", vacuous)
	for _, verb := range []string{"run", "sweep"} {
		got := meshsim(verb, "v.toml", "--seeds", "1..2")
		assert.Equal(t, 4, got.status, got.stderr)
		assert.Contains(t, got.stdout, ": vacuous  (", verb)
	}
	a := &app{}
	a.setStatus(exitInterrupted)
	assert.Equal(t, "interrupted", a.verdictOfAll())
}
