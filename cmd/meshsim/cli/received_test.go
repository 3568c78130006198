//go:build unix

package cli

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// startsProgram leaves the file STARTED if its program starts. The run then fails.
const startsProgram = `version = 5
name = "starts"
duration = "2s"
topology = { kind = "line", nodes = 2 }
node_defaults = { exec = ["sh", "-c", ": >STARTED"] }
`

// commandLinesWithFile returns command lines for each command that takes a file, in which
// FILE stands for that file. Flags that a usage line requires need a value in the replacer.
func commandLinesWithFile(t *testing.T) []string {
	lines := []string{"topology FILE --by-trust", "run FILE --seeds 1..2", "run FILE FILE2", "export FILE --to csv",
		"fuzz FILE --faults --keep-nodes --runs 1 --attempts 1", "explain FILE --event 1"}
	takesFile := regexp.MustCompile(`\[?\b(SCENARIO|FILE|TRACE|SECOND|DIR)\b\S*`)
	values := strings.NewReplacer("TIME", "1s", "KEY=VALUE", "link.loss=1%", "[NODE]", "n0")
	bounds := map[string]string{"runs": "1", "attempts": "1"}
	visit((&app{}).root(), func(c *cobra.Command) {
		if !takesFile.MatchString(c.Use) || c.Name() == "new" { // new only writes
			return
		}
		line := strings.TrimPrefix(c.Parent().CommandPath()+" ", "meshsim ") + values.Replace(takesFile.ReplaceAllString(c.Use, "FILE"))
		require.NotRegexp(t, `[A-Z]`, strings.ReplaceAll(line, "FILE", ""), "this test needs a value for an argument")
		for flag, value := range bounds {
			if c.Flags().Lookup(flag) != nil {
				line += " --" + flag + " " + value
			}
		}
		lines = append(lines, line)
	})
	return lines
}

func TestReceivedFileStartsNoProgram(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "node.toml", startsProgram)
	names := []string{"x.fail.toml", "Y.FAIL.toml", "x.mtrace", "x.jsonl.zst", "x.csv"}
	for _, name := range names {
		write(t, name, startsProgram)
	}
	write(t, "includes.toml", `include = ["x.fail.toml"]`)
	require.NoError(t, os.Mkdir("inbox", 0o777))
	require.NoError(t, os.Symlink("../x.mtrace", "inbox/link.toml"))
	names = append(names, "includes.toml", "inbox/link.toml", "inbox", "x.*")

	starts := func(line, name string) bool {
		meshsim(strings.Fields(strings.NewReplacer("FILE2", "x.mtrace", "FILE", name).Replace(line))...)
		return os.Remove("STARTED") == nil || os.Remove("inbox/STARTED") == nil
	}
	started := 0
	for _, line := range commandLinesWithFile(t) {
		for _, name := range names {
			assert.False(t, starts(line, name), "%s with %s", line, name)
		}
		if starts(line, "node.toml") {
			started++
		}
	}
	assert.GreaterOrEqual(t, started, 14, "a plain scenario starts its program")

	got := meshsim("explain", "x.fail.toml")
	assert.Equal(t, exitBadInput, got.status)
	assert.Contains(t, got.stderr, "--allow-exec")
	write(t, "net.csv", read(t, "x.fail.toml"))
	assert.Contains(t, meshsim("run", "net.csv").stderr, "network file starts programs only with --allow-exec")
	assert.True(t, starts("run FILE --allow-exec --out again", "x.mtrace"))
	assert.False(t, starts("shrink FILE", "again/starts-1.fail.toml"), "consent is not saved")
	assert.True(t, starts("shrink FILE --allow-exec --exec-dir . --attempts 1", "again/starts-1.fail.toml"))
}

func TestSweepOfARecordReadsOnlyTheUsersFiles(t *testing.T) {
	scenario(t, "x.fail.toml", `version = 5
duration = "1s"
topology = { kind = "line", nodes = 2 }
sweep = { seeds = "1..2", vary = { "link.latency" = [{ empirical = "mine.csv" }] } }
`)
	write(t, "mine.csv", "latency\n5ms\n")
	got := meshsim("sweep", "x.fail.toml")
	assert.Equal(t, exitBadInput, got.status)
	assert.Contains(t, got.stderr, "is not embedded")
	got = meshsim("sweep", "x.fail.toml", "--vary", `link.latency={empirical="mine.csv"}`)
	assert.Equal(t, exitPassed, got.status, got.stderr)
}

func TestInterruptWhileLoading(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `include = ["pipe"]`)
	require.NoError(t, syscall.Mkfifo("pipe", 0o666))
	for _, line := range []string{"explain s.toml", "replay s.toml", "check s.toml", "run .", "scenario validate ."} {
		cmd := exec.Command(program(), strings.Fields(line)...)
		require.NoError(t, cmd.Start())
		pipe, err := os.OpenFile("pipe", os.O_WRONLY, 0) // returns once the command is loading
		require.NoError(t, err)
		require.NoError(t, cmd.Process.Signal(os.Interrupt))
		assert.Equal(t, exitInterrupted, exitStatus(t, cmd.Wait()), line)
		require.NoError(t, pipe.Close())
	}
}
