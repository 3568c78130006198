package features_test

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

var update = flag.Bool("update", false, "rewrite the stored digests")

// These digests protect the rules that no oracle checks (docs/spec/fuzzing.md).
func TestStoredDigests(t *testing.T) {
	t.Parallel()
	checkDigests(t, "../testdata/rare")
	checkDigests(t, "testdata/defaults")
}

// Trust must converge on each medium, although none of these files sets a timer.
func TestStoredDigestsOfEachMedium(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	checkDigests(t, "testdata/pacing")
}

// checkDigests checks that each scenario in a folder passes, with the digest in the folder's digests.txt.
func checkDigests(t *testing.T, folder string) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(folder, "*.toml"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	var got strings.Builder
	for _, file := range files {
		r := scenariotest.Run(t, scenariotest.Load(t, file), scenarios.Options{})
		assert.Equal(t, scenarios.Passed, run.VerdictOfChecks(r), file)
		fmt.Fprintln(&got, r.Digest, filepath.Base(file))
	}
	stored := filepath.Join(folder, "digests.txt")
	if *update {
		require.NoError(t, os.WriteFile(stored, []byte(got.String()), 0o666))
	}
	want, err := os.ReadFile(stored)
	require.NoError(t, err)
	assert.Equal(t, string(want), got.String(), stored)
}
