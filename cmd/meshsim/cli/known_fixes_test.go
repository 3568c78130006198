package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/topology"
	"meshsim/tests/testsize"
)

// TestKeptTestsPassAfterTheRealFix checks that shrinking preserves what a fix needs, without being told the fix.
// The first line of each file names it. The files were written before any was shrunk: don't adapt them to the shrinker.
func TestKeptTestsPassAfterTheRealFix(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	files, err := filepath.Glob("testdata/known-fixes/*.toml")
	require.NoError(t, err)
	require.Len(t, files, 20)

	var unrepaired, large []string
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".toml")
		t.Run(name, func(t *testing.T) {
			testsize.OneIn(t, 3)
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			firstLine, _, _ := strings.Cut(string(text), "\n")
			fix := strings.TrimPrefix(firstLine, "# fix: ")
			dir := t.TempDir()
			status := func(args ...string) int { return meshsim(append(args, "--out", dir)...).status }
			require.Equal(t, exitPassed, status("run", file, "--set", fix), "the original with its fix")

			shrunk := meshsim("shrink", file, "--workers", "1", "--out", dir)
			require.Equal(t, exitPassed, status("keep", filepath.Join(dir, name+"-1.min.fail.toml")), shrunk.stderr)
			kept := filepath.Join(dir, name+"-1.kept.toml")
			small, err := load.File(os.DirFS(dir), filepath.Base(kept))
			require.NoError(t, err)
			result, err := run.Run(small, scenarios.Options{}) // the command would search for the cause again
			require.NoError(t, err)
			require.Equal(t, scenarios.Failed, result.Verdict, "the kept test without the fix")
			mesh, err := topology.New(small)
			require.NoError(t, err)
			if len(mesh.Nodes) > 6 {
				large = append(large, name)
			}
			if status("run", kept, "--set", fix) != exitPassed {
				unrepaired = append(unrepaired, name)
				t.Logf("%s does not repair the kept test:\n%s", fix, shrunk.stdout)
			}
		})
	}
	assert.LessOrEqual(t, len(unrepaired), testsize.Pick(1, 2), "not repaired: %v", unrepaired)
	// One needs a route beyond the hop limit, and the other a crowd to carry the copies.
	assert.Subset(t, []string{"routing-valley", "stores-copies"}, large, "more than six nodes")
}
