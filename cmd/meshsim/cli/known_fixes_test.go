package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/testkit/testsize"
)

// TestKeptTestsPassAfterTheRealFix checks that shrinking preserves what a fix needs, without being told the fix.
// The first line of each file names it. The files were written before any was shrunk: don't adapt them to the shrinker.
func TestKeptTestsPassAfterTheRealFix(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	files, err := filepath.Glob("testdata/known-fixes/*.toml")
	require.NoError(t, err)
	require.Len(t, files, 20)

	var unrepaired []string
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".toml")
		t.Run(name, func(t *testing.T) {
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
			require.Equal(t, exitFailed, status("run", kept), "the kept test without the fix")
			if status("run", kept, "--set", fix) != exitPassed {
				unrepaired = append(unrepaired, name)
				t.Logf("%s does not repair the kept test:\n%s", fix, shrunk.stdout)
			}
		})
	}
	assert.LessOrEqual(t, len(unrepaired), 2, "not repaired: %v", unrepaired)
}
