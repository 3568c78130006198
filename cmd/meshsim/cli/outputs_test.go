package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

const readsNetwork = "version = 5\ninclude = [\"part.toml\"]\n[topology]\nkind = \"file\"\npath = \"runs.csv\"\n"

func TestEveryOutputFlag(t *testing.T) {
	testsize.FullOnly(t)
	formats := map[string]string{"export": " --to csv", "topology": " --format dot"}
	var lines []string
	visit((&app{}).root(), func(c *cobra.Command) {
		c.Flags().VisitAll(func(f *pflag.Flag) {
			if namesOutput(f) && commandName(c) != "scenario import" { // see TestNameOfNewScenario
				lines = append(lines, commandName(c)+" s.toml"+formats[commandName(c)]+" --"+f.Name+" ")
			}
		})
	})
	require.Contains(t, lines, "run s.toml --trace ")
	files := map[string]string{
		"s.toml": readsNetwork, "part.toml": "duration = \"1s\"\n", "runs.csv": "from,to\na,b\n",
		"other.toml": "\ufeff# not an input\n" + quiet, "victim": "keep",
	}
	for _, line := range append(lines, "sweep s.toml --seeds 1..2 --out ") {
		t.Run(line, func(t *testing.T) {
			t.Chdir(t.TempDir())
			for name, text := range files {
				write(t, name, text)
			}
			require.NoError(t, os.Symlink("runs.csv", "soft"))
			require.NoError(t, os.Link("runs.csv", "hard"))
			require.NoError(t, os.Symlink("victim", ".meshsim-out.lock"))
			refused := []string{"s.toml", "part.toml", "./runs.csv", "soft", "hard", "other.toml"}
			if strings.HasPrefix(line, "sweep ") {
				refused = []string{"."}
			}
			for _, out := range refused {
				got := meshsim(strings.Fields(line + out)...)
				assert.Equal(t, exitBadInput, got.status, out)
				assert.Contains(t, got.stderr+got.stdout, "refusing to overwrite", out)
			}
			assert.Equal(t, exitBadInput, meshsim(strings.Fields(line+"runs.csv --no-such-flag")...).status)
			for _, out := range []string{"out", "out", "new/folder/out"} {
				got := process(t, nil, strings.Fields(line+out)...) // check needs a real program
				assert.Equal(t, exitPassed, got.status, got.stderr)
				assert.True(t, exists(out), out)
			}
			for name, text := range files {
				assert.Equal(t, text, read(t, name), name)
			}
		})
	}
}

func TestFailureFileIsNotReplacedByItsOwnRun(t *testing.T) {
	scenario(t, "s.toml", failing)
	require.NoError(t, os.Symlink(os.DevNull, "sad-3.fail.toml"))
	require.Equal(t, exitFailed, meshsim("run", "s.toml", "-q").status)
	original := read(t, "sad-3.fail.toml")
	require.NotEmpty(t, original, "the link is replaced, not followed")
	for i, set := range []string{"duration=2s", "duration=3s"} {
		assert.Equal(t, exitFailed, meshsim("run", "sad-3.fail.toml", "--set", set, "-q").status)
		assert.Equal(t, original, read(t, "sad-3.fail.toml"))
		saved, err := filepath.Glob("*.fail.toml")
		require.NoError(t, err)
		assert.Len(t, saved, i+1, "only a different run gets a file of its own")
	}
}

func TestTwoOutputsNeedTwoFiles(t *testing.T) {
	scenario(t, "s.toml", quiet)
	require.NoError(t, os.Symlink(".", "here"))
	write(t, "old", "keep")
	absolute, err := filepath.Abs("old")
	require.NoError(t, err)
	for _, c := range []struct {
		trace, junit string
		status       int
	}{
		{"a", "a", exitBadInput},
		{"old", absolute, exitBadInput},
		{"new/b", "here/new/./b", exitBadInput},
		{"c", "c.partial", exitPassed},
		{"one/d", "two/d", exitPassed},
		{os.DevNull, os.DevNull, exitPassed},
	} {
		got := meshsim("run", "s.toml", "--trace", c.trace, "--junit", c.junit)
		assert.Equal(t, c.status, got.status, c)
		assert.Equal(t, c.status == exitBadInput, strings.Contains(got.stderr, "would overwrite each other"), got.stderr)
	}
	assert.Equal(t, "keep", read(t, "old"))
}
