package scenarios_test

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/library"
	"meshsim/scenarios/load"
	"meshsim/sim"
	"meshsim/tests/refpage"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

var update = flag.Bool("update", false, "write anew the files that tests compare with")

const golden = "testdata/golden.txt"

const goldenHeader = `# What every built-in scenario comes to: name, digest, number of events.
# A changed line means that the same scenario and seed no longer give the same run,
# for everyone who compares with an older result. Where that is meant,
#   go test ./scenarios -run Golden -update
# writes this file, and the commit message gives the reason for each changed line.
`

// Built-ins pass, and give the same run on every machine and from version to
// version.
func TestGolden(t *testing.T) {
	t.Parallel()
	if !testsize.Full && !*update {
		checkShortGoldenRuns(t)
		return
	}
	var got strings.Builder
	got.WriteString(goldenHeader)
	for _, entry := range load.Library() {
		result := scenariotest.Run(t, scenariotest.Load(t, entry.Name), scenarios.Options{})
		require.Equal(t, scenarios.Passed, result.Verdict, entry.Name)
		fmt.Fprintf(&got, "%-18s %s %8d\n", entry.Name, result.Digest, result.Events)
	}
	requireGolden(t, golden, got.String())
}

// checkShortGoldenRuns compares the digests of the built-ins with few events, which are most of them.
func checkShortGoldenRuns(t *testing.T) {
	const maxEvents = 20_000
	for _, run := range readGoldenRuns(t) {
		if run.events <= maxEvents {
			require.Equal(t, run.digest, scenariotest.Run(t, scenariotest.Load(t, run.name), scenarios.Options{}).Digest, run.name)
		}
	}
}

// goldenRun is one line of the golden file.
type goldenRun struct {
	name, digest string
	events       int
}

func readGoldenRuns(t *testing.T) []goldenRun {
	text, err := os.ReadFile(golden)
	require.NoError(t, err)
	var runs []goldenRun
	for line := range strings.Lines(strings.TrimPrefix(string(text), goldenHeader)) {
		var run goldenRun
		_, err := fmt.Sscan(line, &run.name, &run.digest, &run.events)
		require.NoError(t, err)
		runs = append(runs, run)
	}
	return runs
}

// Users copy the listed built-ins, so none may depend on a lucky seed. Those with many events run only at night.
func TestListedScenariosPassMostSeeds(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const (
		seeds       = 12
		maxFailures = 1
		maxEvents   = 15_000
	)
	for _, run := range readGoldenRuns(t) {
		if library.GroupOf(run.name) == "" {
			continue
		}
		t.Run(run.name, func(t *testing.T) {
			if run.events > maxEvents {
				testsize.ExtraExample(t)
			}
			t.Parallel()
			var failed []sim.Seed
			for seed := sim.Seed(1); seed <= seeds; seed++ {
				s := scenariotest.Load(t, run.name, scenarios.WithSeed(seed))
				if scenariotest.Run(t, s, scenarios.Options{}).Verdict != scenarios.Passed {
					failed = append(failed, seed)
				}
			}
			require.LessOrEqual(t, len(failed), maxFailures, "seeds that did not pass: %v", failed)
		})
	}
}

// requireGolden compares a text with the file that holds it, or writes the file.
func requireGolden(t *testing.T, file, got string) {
	t.Helper()
	if *update {
		require.NoError(t, os.WriteFile(file, []byte(got), 0o666))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, string(want), got)
}

const (
	regressions       = "library/regress"
	regressionsGolden = "testdata/regress.txt"
)

const regressionsHeader = `# What every scenario of library/regress comes to: name, verdict, digest, number of
# events. Write it anew with
#   go test ./scenarios -run Regressions -update
# A changed line is a past failure that is back, or one that the commit message explains.
`

// What failed once does not fail again. How a scenario gets there is in
// library/README.md.
func TestRegressions(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob(regressions + "/*.toml")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	var got strings.Builder
	got.WriteString(regressionsHeader)
	for _, file := range files {
		s := scenariotest.Load(t, file)
		require.Equal(t, strings.TrimSuffix(filepath.Base(file), ".toml"), s.Name, file)
		require.Len(t, s.Comment, 3, "%s: what happens, what must hold, how it failed", file)
		require.Nil(t, s.Record, "%s: a record is of the run that failed", file)
		result := scenariotest.Run(t, s, scenarios.Options{})
		require.NotEqual(t, scenarios.Failed, result.Verdict, file)
		fmt.Fprintf(&got, "%-18s %-8s %s %8d\n", s.Name, result.Verdict, result.Digest, result.Events)
	}
	requireGolden(t, regressionsGolden, got.String())
}

// The reference page is what the tables of the language say. Write it anew with
//
//	go test ./scenarios -run ReferencePage -update
func TestReferencePageIsTheTables(t *testing.T) {
	t.Parallel()
	const page = "REFERENCE.md"
	requireGolden(t, page, refpage.Text())
}
