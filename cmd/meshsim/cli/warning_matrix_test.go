package cli

import (
	"cmp"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/text/warnname"
	"meshsim/scenarios"
	"meshsim/tests/testsize"
)

// warningRow provokes one warning.
type warningRow struct {
	name     string // of the warning, or its start up to a colon
	scenario string
	files    map[string]string // beside the scenario
	code     scenarios.Options
	fuzz     string // replaces the arguments of fuzz, which by default name the file
	status   int    // of the commands that judge a run, without --deny-warnings
}

func (r warningRow) family() string {
	family, _, _ := strings.Cut(r.name, ":")
	return family
}

// matrixCommand is a column of the matrix. OUT in its line stands for a new folder.
type matrixCommand struct {
	name, line string
	hasJUnit   bool
}

const matrixFile = "f/s.toml"

var matrixCommands = []matrixCommand{
	{"run FILE", "run " + matrixFile + " --no-rerun --no-file", true},
	{"run FOLDER", "run f --no-file", true},
	{"run --runs", "run " + matrixFile + " --runs 2 --no-file", true},
	{"sweep", "sweep " + matrixFile + " --runs 1 --out OUT-part", false},
	{"sweep merge", "sweep merge text-part --out OUT-merged", false},
	{"fuzz", "fuzz --runs 1 --attempts 1 --out OUT", true},
	{"check", "check " + matrixFile, true},
	{"validate", "scenario validate " + matrixFile, true},
}

// matrixExceptions lists the warnings that only some commands can have. Any other warning must be in every
// command that runs the scenario, and a lint must be in validate too.
var matrixExceptions = []struct {
	rows, only []string
	reason     string
}{
	{
		[]string{"lowered_adversaries"}, []string{"fuzz"},
		"only campaigns generate adversaries",
	},
	{
		[]string{lintOfFaultModel}, []string{"fuzz", "validate"},
		"it is about generated faults, and the other commands ignore [fuzz]",
	},
	{
		[]string{lintOfOnePoint}, []string{"sweep", "sweep merge", "validate"},
		"the other commands never use the points of a sweep",
	},
	{slowRows, []string{"run FILE"}, "each run takes up to a second; other rows cover the same code paths in the commands"},
}

// slowRows need a million route probes, or 100,000 messages in flight. The test checks only their text and JUnit report.
var slowRows = []string{"heavy_probes", "local_state", "unchecked_payloads"}

// familiesOfCommands need a binary that `meshsim go` has built, which takes too long here. Each has a test in tests/commands.
var familiesOfCommands = map[string]string{
	"exec":     "TestNoFalsePass",
	"restarts": "TestNoFalsePass",
}

// onlyAllowed are the families that no warning has. Allowing one accepts what would otherwise keep a check from passing.
var onlyAllowed = []string{
	"cut_off", "down_nodes", "idle", "impossible_fault", "loop", "no_latency", "redelivered", "stale_report", "stalled",
	"shared_goroutines", "unjudged_recovery", "unsent", "unsent_claims", "unsent_lies", "untimed_failover",
}

// commands returns the commands that must report the row's warning.
func (r warningRow) commands() []matrixCommand {
	isLint := r.family() == "scenario" || r.family() == "file"
	return slices.DeleteFunc(slices.Clone(matrixCommands), func(c matrixCommand) bool {
		for _, e := range matrixExceptions {
			if slices.Contains(e.rows, r.name) {
				return !slices.Contains(e.only, c.name)
			}
		}
		return c.name == "validate" && !isLint
	})
}

func TestWarningMatrixCoversEveryFamily(t *testing.T) {
	covered := slices.AppendSeq(slices.Clone(onlyAllowed), maps.Keys(familiesOfCommands))
	var names []string
	for _, row := range warningRows() {
		assert.NotContains(t, names, row.name, "two rows have one name")
		assert.NotEmpty(t, row.commands(), row.name)
		names, covered = append(names, row.name), append(covered, row.family())
	}
	slices.Sort(covered)
	assert.ElementsMatch(t, slices.Collect(maps.Keys(warnname.Families)), slices.Compact(covered), "each family needs a row in warningRows")
	for _, e := range matrixExceptions {
		assert.Subset(t, names, e.rows, e.reason)
		for _, name := range e.only {
			assert.True(t, slices.ContainsFunc(matrixCommands, func(c matrixCommand) bool { return c.name == name }), name)
		}
	}

	files, err := filepath.Glob("../../../tests/commands/*_test.go")
	require.NoError(t, err)
	for family, test := range familiesOfCommands {
		hasTest := func(file string) bool { return strings.Contains(read(t, file), "func "+test+"(") }
		assert.True(t, slices.ContainsFunc(files, hasTest), "%s lacks its test, %s", family, test)
	}
}

func TestWarningMatrix(t *testing.T) {
	// The warnings of check come from its run in this process. Its four other processes would take most of the time.
	variants := runVariants
	runVariants = nil
	t.Cleanup(func() { runVariants = variants })

	for _, row := range warningRows() {
		t.Run(row.name, func(t *testing.T) {
			isSlow := slices.Contains(slowRows, row.name)
			if isSlow {
				testsize.FullOnly(t)
			}
			t.Chdir(t.TempDir())
			require.NoError(t, os.Mkdir("f", 0o777))
			write(t, matrixFile, row.scenario)
			for name, text := range row.files {
				write(t, filepath.Join("f", name), text)
			}
			for i, command := range row.commands() {
				t.Run(command.name, func(t *testing.T) {
					if i > 0 {
						testsize.FullOnly(t)
					}
					row.checkText(t, command)
					if testsize.Full && !isSlow {
						row.checkJSONAndDenial(t, command)
					}
				})
			}
		})
	}
}

// A mistake in custom code that makes the result unreliable is more than a warning, so allow_warnings can't excuse it.
func TestUnreliableCodePreventsAPass(t *testing.T) {
	for _, row := range unreliableCodeRows() {
		t.Run(row.name, func(t *testing.T) {
			scenario(t, "s.toml", "allow_warnings = ['"+row.name+"']\n"+row.scenario)
			got := withCode(row.code, "run", "s.toml")
			assert.Equal(t, exitVacuous, got.status, got.unwrapped())
			assert.Contains(t, got.stdout, row.name)
		})
	}
}

// call runs a command on the row's scenario. It writes any results to the folder out.
func (r warningRow) call(c matrixCommand, out, flags string) outcome {
	line := strings.Replace(c.line, "OUT", out, 1)
	switch c.name {
	case "fuzz":
		line += " " + cmp.Or(r.fuzz, matrixFile)
	case "sweep merge":
		if _, err := os.Stat("text-part"); err != nil { // -run has skipped the sweep
			withCode(r.code, "sweep", matrixFile, "--runs=1", "--out=text-part")
		}
	}
	return withCode(r.code, strings.Fields(line+" "+flags)...)
}

// statusOf returns the exit status of a command without --deny-warnings.
func (r warningRow) statusOf(c matrixCommand) int {
	if c.name == "check" || c.name == "validate" {
		return exitPassed
	}
	return r.status
}

// nameBetween matches the row's name after an opening mark, and before a colon or the closing mark.
func (r warningRow) nameBetween(opening, closing string) string {
	return regexp.QuoteMeta(opening+r.name) + "(:|" + regexp.QuoteMeta(closing) + ")"
}

func (r warningRow) checkText(t *testing.T, c matrixCommand) {
	flags := ""
	if c.hasJUnit {
		flags = "--junit " + filepath.Join(t.TempDir(), "r.xml")
	}
	got := r.call(c, "text", flags)
	assert.Equal(t, r.statusOf(c), got.status, got.unwrapped())
	assert.Regexp(t, r.nameBetween("[", "]"), got.unwrapped(), "text")
	if c.hasJUnit {
		assert.Regexp(t, r.nameBetween("[", "]"), read(t, strings.TrimPrefix(flags, "--junit ")), "JUnit")
	}
}

func (r warningRow) checkJSONAndDenial(t *testing.T, c matrixCommand) {
	got := r.call(c, "json", "--json --deny-warnings")
	if isOfInput := strings.HasPrefix(r.name, "scenario") || strings.HasPrefix(r.name, "file"); c.name == "sweep" && !isOfInput {
		// A sweep makes no run until the warnings about its inputs are accepted.
		if lints := regexp.MustCompile(`"scenario:[^"]*"`).FindAllString(got.stderr, -1); lints != nil {
			got = r.call(c, "json", "--json --deny-warnings --set allow_warnings=["+strings.Join(lints, ",")+"]")
		}
	}
	listed, err := json.Marshal(allWarningsIn(document(t, got.stdout)))
	require.NoError(t, err)
	assert.Regexp(t, r.nameBetween(`"`, `"`), string(listed), "all_warnings")
	assert.Equal(t, cmp.Or(r.statusOf(c), exitVacuous), got.status, "--deny-warnings: %s", got.stderr)
	if r.statusOf(c) == exitPassed {
		assert.Regexp(t, "--deny-warnings rejects .*"+r.nameBetween(`"`, `"`), got.stderr, "denial")
	}
}

// allWarningsIn collects the values of the key all_warnings at any depth of a JSON document.
func allWarningsIn(value any) (lists []any) {
	switch v := value.(type) {
	case map[string]any:
		if list, ok := v["all_warnings"]; ok {
			return []any{list}
		}
		return allWarningsIn(slices.Collect(maps.Values(v)))
	case []any:
		for _, item := range v {
			lists = append(lists, allWarningsIn(item)...)
		}
	}
	return lists
}
