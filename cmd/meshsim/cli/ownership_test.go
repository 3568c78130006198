package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// unnamedFiles writes scenarios that all have the default name, and fail alike.
func unnamedFiles(t *testing.T, rest string, names ...string) {
	t.Helper()
	t.Chdir(t.TempDir())
	for i, name := range names {
		write(t, name+".toml", `duration = "`+string(rune('2'+i))+`s"
topology = { kind = "line", nodes = 2 }
sweep.seeds = "1..1"
expect = [{ at_end = "route('n0', 'n1').up" }]
`+rest)
	}
}

const crashOfN1 = `fault = [{ kind = "crash", nodes = ["n1"], at = "1s" }]`

func matching(t *testing.T, pattern string) []string {
	t.Helper()
	paths, err := filepath.Glob(pattern)
	require.NoError(t, err)
	return paths
}

func TestASweepRefusesTheDefaultFolderOfOtherFiles(t *testing.T) {
	testsize.FullOnly(t)
	unnamedFiles(t, "", "north", "south", "b", "c")
	outputOf(t, exitPassed, "sweep north.toml")
	before := read(t, "scenario-sweep/report.html")
	for _, got := range []outcome{meshsim("sweep", "south.toml"), meshsimReading(read(t, "south.toml"), "sweep", "-")} {
		assert.Equal(t, exitBadInput, got.status)
		assert.Contains(t, got.stderr, "scenario-sweep: holds the results of north.toml")
	}
	assert.Equal(t, before, read(t, "scenario-sweep/report.html"))

	outputOf(t, exitPassed, "sweep north.toml b.toml c.toml")
	assert.Contains(t, meshsim("sweep", "north.toml", "b.toml", "south.toml").stderr, "north-vs-2-others-sweep: holds the results of c.toml")
}

func TestASweepKnowsItsFileByAnyPath(t *testing.T) {
	unnamedFiles(t, "", "north", "south")
	absolute, err := filepath.Abs("north.toml")
	require.NoError(t, err)
	require.NoError(t, os.Symlink("north.toml", "link.toml"))
	outputOf(t, exitPassed, "sweep link.toml")
	write(t, "north.toml", read(t, "south.toml"))
	assert.Equal(t, exitPassed, meshsim("sweep", absolute).status)
	assert.NotContains(t, read(t, "scenario-sweep/plan.json"), filepath.Dir(absolute))
	assert.Len(t, matching(t, "*-sweep*"), 1)

	outputOf(t, exitPassed, "sweep north.toml --out elsewhere")
	assert.NotContains(t, read(t, "elsewhere/plan.json"), "north.toml")
}

func TestASweepKeepsResultsWhoseOwnerIsUnknown(t *testing.T) {
	testsize.FullOnly(t)
	for name, disown := range map[string]func(){
		"moved": func() { require.NoError(t, os.Rename("north.toml", filepath.Join(t.TempDir(), "north.toml"))) },
		"older release": func() {
			const plan = "scenario-sweep/plan.json"
			write(t, plan, regexp.MustCompile(`,\s*"files": \[[^]]*]`).ReplaceAllString(read(t, plan), ""))
		},
	} {
		unnamedFiles(t, "", "north", "south")
		write(t, "renamed.toml", read(t, "north.toml"))
		outputOf(t, exitPassed, "sweep north.toml")
		disown()
		assert.Contains(t, outputOf(t, exitPassed, "sweep renamed.toml"), "1 of 1 reused", name)
		assert.Empty(t, matching(t, "scenario-sweep-*"), name)

		before := read(t, "scenario-sweep/report.html")
		require.NoError(t, os.Rename("renamed.toml", "north.toml"))
		disown()
		got := meshsim("sweep", "south.toml")
		assert.Equal(t, exitPassed, got.status, name)
		kept := matching(t, "scenario-sweep-*")
		require.Len(t, kept, 1, name)
		assert.Contains(t, got.stderr, "is now "+kept[0])
		assert.Equal(t, before, read(t, kept[0]+"/report.html"))
		assert.NotEqual(t, before, read(t, "scenario-sweep/report.html"))
		outputOf(t, exitPassed, "sweep merge "+kept[0]+" --out merged")
	}
}

func TestEachFileKeepsItsPages(t *testing.T) {
	testsize.FullOnly(t)
	unnamedFiles(t, `each_failure.at = "1s"`, "north", "south")
	for _, files := range []string{"north.toml", "south.toml", "north.toml south.toml"} {
		outputOf(t, exitFailed, "run --html --no-rerun --no-file "+files)
		assert.Contains(t, read(t, "scenario-failures.html"), "run "+strings.Fields(files)[0])
	}
	pages := matching(t, "scenario-*-failures.html")
	require.Len(t, pages, 1)
	assert.Contains(t, read(t, pages[0]), "run south.toml")

	unnamedFiles(t, crashOfN1, "north", "south")
	for _, file := range []string{"north.toml", "south.toml", "./south.toml"} {
		assert.Equal(t, "scenario-1.html\n", meshsim("report", file).stdout)
	}
	pages = matching(t, "scenario-1-*.html")
	require.Len(t, pages, 1)
	assert.Contains(t, read(t, pages[0]), "run north.toml")
}

func TestTheFirstArgumentKeepsAPagesNameEvenIfItPasses(t *testing.T) {
	unnamedFiles(t, `each_failure.at = "1s"`, "north", "south")
	write(t, "north.toml", strings.Replace(read(t, "north.toml"), "route('n0', 'n1').up", "true", 1))
	got := outputOf(t, exitFailed, "run --html --no-rerun --no-file north.toml south.toml")
	assert.Regexp(t, `passed +north.toml`, got)
	assert.Contains(t, read(t, "scenario-failures.html"), "run north.toml")
}

func TestAFailureFileWithAHashKeepsItsName(t *testing.T) {
	unnamedFiles(t, crashOfN1, "north", "south")
	outputOf(t, exitFailed, "run north.toml south.toml --no-rerun")
	files := matching(t, "*.fail.toml")
	hashed := matching(t, "scenario-1-*.fail.toml")
	require.Len(t, hashed, 1)
	other := read(t, "scenario-1.fail.toml")

	outputOf(t, exitFailed, "run --no-rerun "+hashed[0])
	assert.Equal(t, files, matching(t, "*.fail.toml"))
	assert.Equal(t, other, read(t, "scenario-1.fail.toml"))

	page := meshsim("report", hashed[0], "--out", "-").stdout
	assert.Contains(t, page, "explain "+hashed[0])
	assert.NotContains(t, page, "scenario-1.fail.toml")
}

func TestAReplacedFailureLeavesNoStaleReport(t *testing.T) {
	testsize.FullOnly(t)
	unnamedFiles(t, crashOfN1, "north")
	outputOf(t, exitFailed, "run north.toml --no-rerun --html")
	assert.Equal(t, "scenario-1.html\n", meshsim("report", "scenario-1.fail.toml").stdout)
	outputOf(t, exitFailed, "run north.toml --no-rerun --set duration=9s")
	assert.Equal(t, []string{"scenario-1.fail.toml"}, matching(t, "scenario-*"))
}
