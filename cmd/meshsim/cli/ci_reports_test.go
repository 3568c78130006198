package cli

import (
	"encoding/json"
	"encoding/xml"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/cmd/meshsim/cli/internal/cireport"
	"meshsim/tests/testsize"
)

var allReports = []string{"--junit", "r.xml", "--code-quality", "q.json", "--annotate"}

// junitReport and issue hold the fields of the reports that CI systems read.
type junitReport struct {
	junitCounts
	Suites []struct {
		junitCounts
		Cases []cireport.Case `xml:"testcase"`
	} `xml:"testsuite"`
}

type junitCounts struct {
	Name     string `xml:"name,attr"`
	Tests    int    `xml:"tests,attr"`
	Failures int    `xml:"failures,attr"`
	Errors   int    `xml:"errors,attr"`
}

type issue struct {
	Description, Fingerprint, Severity string
	Check                              string `json:"check_name"`
	Location                           struct {
		Path  string
		Lines struct{ Begin int }
	}
}

func readJUnit(t *testing.T) (report junitReport) {
	t.Helper()
	require.NoError(t, xml.Unmarshal([]byte(read(t, "r.xml")), &report))
	return report
}

// assertReportsAgree checks that each report is green exactly if the exit status is 0.
func assertReportsAgree(t *testing.T, status int, got outcome) {
	t.Helper()
	require.Equal(t, status, got.status, got.stderr)
	report := readJUnit(t)
	var issues []issue
	require.NoError(t, json.Unmarshal([]byte(read(t, "q.json")), &issues))
	red := status != exitPassed
	assert.Equal(t, red, report.Failures+report.Errors > 0, read(t, "r.xml"))
	assert.Equal(t, red, len(issues) > 0, "code quality")
	assert.Equal(t, red, strings.Contains(got.stderr, "::error file="), "annotations")
}

func TestReportsAgreeWithTheExitStatus(t *testing.T) {
	testsize.FullOnly(t)
	for line, status := range map[string]int{
		"run all/a-good.toml":                                          exitPassed,
		"run all/a-good.toml detour":                                   exitPassed,
		"run all/a-good.toml --seeds 1..2":                             exitPassed,
		"scenario validate all/b-sad.toml":                             exitPassed,
		"run all/b-sad.toml --no-rerun":                                exitFailed,
		"run all/b-sad.toml --seeds 1..2":                              exitFailed,
		"run dies.toml --no-rerun":                                     exitFailed,
		"run all/d-vacuous.toml":                                       exitVacuous,
		"run all/a-good.toml --set allow_warnings=[]":                  exitVacuous,
		"run all/a-good.toml detour --set allow_warnings=[]":           exitVacuous,
		"run all/a-good.toml --seeds 1..2 --set allow_warnings=[]":     exitVacuous,
		"run all/c-wrong.toml":                                         exitBadInput,
		"run all/c-wrong.toml --seeds 1..2":                            exitBadInput,
		"run all/a-good.toml --seeds 2..x":                             exitBadInput,
		"run all/a-good.toml --trace all/notes.txt/t":                  exitBadInput,
		"run all/b-sad.toml --out all/notes.txt/x":                     exitBadInput,
		"run all/b-sad.toml detour -o all/notes.txt/x":                 exitBadInput,
		"run all/a-good.toml --no-such-flag":                           exitBadInput,
		"run all/a-good.toml --workers many":                           exitBadInput,
		"run nothing*":                                                 exitBadInput,
		"run":                                                          exitBadInput,
		"fuzz all/a-good.toml --runs 1":                                exitPassed,
		"fuzz all/b-sad.toml --runs 1 --attempts 1":                    exitFailed,
		"fuzz all/d-vacuous.toml --runs 1 --faults":                    exitVacuous,
		"fuzz all/c-wrong.toml":                                        exitBadInput,
		"fuzz --faults":                                                exitBadInput,
		"fuzz all/b-sad.toml --runs 1 --attempts 1 -o all/notes.txt/x": exitBadInput,
		"check all/c-wrong.toml":                                       exitBadInput,
		"scenario validate all/c-wrong.toml":                           exitBadInput,
		"scenario validate all/a-good.toml missing.toml":               exitBadInput,
	} {
		t.Run(line, func(t *testing.T) {
			several(t)
			write(t, "dies.toml", quiet+"[node_defaults]\nexec = [\"false\"]\n")
			assertReportsAgree(t, status, meshsim(append(strings.Fields(line), allReports...)...))
		})
	}
	t.Run("panic", func(t *testing.T) {
		t.Chdir(t.TempDir())
		assertReportsAgree(t, exitInternal, ownWith(lost{crash: true}, append([]string{"run", "detour"}, allReports...)...))
	})
	t.Run("not deterministic", func(t *testing.T) {
		scenario(t, "s.toml", quiet+"[node_defaults]\nexec = [\"sh\", \"node.sh\"]\n")
		write(t, "node.sh", `while read -r q; do echo "{\"report\":{\"pid\":$$}}"; done`)
		assertReportsAgree(t, exitNotDeterministic, process(t, nil, append([]string{"check", "s.toml"}, allReports...)...))
	})
}

func TestReportThatCannotBeWrittenShowsInTheOther(t *testing.T) {
	scenario(t, "s.toml", quiet)
	assert.Equal(t, exitBadInput, meshsim("run", "s.toml", "--junit", "r.xml", "--code-quality", "s.toml/q.json").status)
	assert.Equal(t, 1, readJUnit(t).Errors)
	assert.Equal(t, exitBadInput, meshsim("run", "s.toml", "--junit", "s.toml/r.xml", "--code-quality", "q.json").status)
	assert.Contains(t, read(t, "q.json"), "bad input")
}

func TestReportsOfInterruptedRuns(t *testing.T) {
	testsize.FullOnly(t)
	for _, line := range []string{"run a.toml", "run a.toml b.toml --workers 1", "run a.toml --seeds 1..3", "fuzz a.toml"} {
		t.Run(line, func(t *testing.T) {
			scenario(t, "a.toml", endless+"[[node]]\nid = \"n0\"\nexec = [\"sh\", \"node.sh\"]\nmode = \"app\"\n")
			write(t, "b.toml", quiet)
			write(t, "node.sh", `: >begun; while read -r q; do echo '{}'; done`)
			write(t, "r.xml", "<testsuites/>")
			var stderr strings.Builder
			cmd := exec.Command(program(), append(strings.Fields(line), allReports...)...)
			cmd.Stderr = &stderr
			require.NoError(t, cmd.Start())
			t.Cleanup(func() { _ = cmd.Process.Kill() })
			waitFor(t, cmd, func() bool { return exists("begun") })
			assert.NoFileExists(t, "r.xml", "a kill must not leave the old report")
			require.NoError(t, cmd.Process.Signal(syscall.SIGTERM))
			status := exitStatus(t, cmd.Wait())
			assertReportsAgree(t, exitInterrupted, outcome{status: status, stderr: stderr.String()})
			for _, suite := range readJUnit(t).Suites {
				assert.Equal(t, 1, suite.Errors, suite.Name)
				for _, c := range suite.Cases {
					assert.True(t, c.Skipped != nil || c.Error != nil || c.Failure != nil, "%s passed", c.Name)
				}
			}
		})
	}
}

func TestFuzzReportsACasePerSignature(t *testing.T) {
	scenario(t, "sad.toml", failing)
	got := meshsim("fuzz", "sad.toml", "--seed", "4", "--runs", "2", "--attempts", "1", "--junit", "r.xml", "--json")
	require.Equal(t, exitFailed, got.status, got.stderr)
	found := document(t, got.stdout)["signatures"].([]any)[0].(map[string]any)
	cases := readJUnit(t).Suites[0].Cases
	require.Len(t, cases, 1)
	assert.Equal(t, found["signature"], cases[0].Name)
	assert.Equal(t, "sad.toml", cases[0].File)
	assert.Contains(t, cases[0].Failure.Text, "\nseeds: 4 5\nfailure file: "+found["file"].(string))
}

func TestJUnitNamesAndPlaces(t *testing.T) {
	root := t.TempDir()
	t.Setenv("GITHUB_WORKSPACE", root)
	require.NoError(t, os.Mkdir(root+"/wan", 0o777))
	t.Chdir(root + "/wan")
	const expect = "[[expect]]\nname = \"same\"\nat_end = \"traffic.sent == 0\"\n"
	write(t, "common.toml", "\n\n"+expect)
	write(t, "v1.2.toml", "include = [\"common.toml\"]\n"+quiet+expect)
	got := meshsim("run", "v1.2.toml", "--junit", "r.xml")
	cases := readJUnit(t).Suites[0].Cases
	require.Len(t, cases, 3, got.stderr)
	for i, want := range []cireport.Case{
		{Name: "same", File: "wan/v1.2.toml", Line: 16}, {Name: "same (2)", File: "wan/common.toml", Line: 5}, {Name: "invariants", File: "wan/v1.2.toml"},
	} {
		want.ClassName, want.Time = "wan.v1_2", cases[i].Time
		if i == 0 {
			want.Output = `note: fault "f1" had no effect` + "\n"
		}
		assert.Equal(t, want, cases[i])
	}
}
