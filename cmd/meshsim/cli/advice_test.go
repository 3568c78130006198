//go:build unix

package cli

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// A flag in a message must belong to the command that printed it, or to one that the line names before it.
func TestAdviceNamesOnlyFlagsOfItsCommand(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", movableMast)
	write(t, "sites.csv", "name,x,y\n=1+2,20,0\nfar,500,0\n")
	write(t, "program.fail.toml", startsProgram)
	write(t, "links.txt", "from,to,latency\na,b,1\n")
	lines := []string{"sweep s.toml --runs 1 --sites mast=sites.csv --out a", "sweep merge a --out b", "export s.toml --to csv"}
	for _, line := range append(commandLinesWithFile(t), "demo FILE") {
		for _, file := range []string{"program.fail.toml", "sites.csv", "links.txt"} {
			lines = append(lines, strings.NewReplacer("FILE2", file, "FILE", file).Replace(line))
		}
	}
	root, word, checked := (&app{}).root(), regexp.MustCompile(`[\w-]+`), 0
	hasFlag := func(words []string, flag string) bool {
		cmd, _, err := root.Find(words)
		return err == nil && cmd.Flag(flag) != nil
	}
	for _, line := range lines {
		got := meshsim(strings.Fields(line)...)
		for message := range strings.Lines(got.stderr + got.stdout) {
			words := word.FindAllString(message, -1)
			for i := range words {
				flag, isFlag := strings.CutPrefix(words[i], "--")
				if !isFlag || flag == "" {
					continue
				}
				known := hasFlag(strings.Fields(line), flag)
				for j := 1; j < i; j++ {
					named := words[j-1] == "meshsim" || words[j] == "scenario"
					known = known || named && hasFlag(words[j:i], flag)
				}
				assert.True(t, known, "%s advises --%s: %s", line, flag, message)
				checked++
			}
		}
	}
	require.Greater(t, checked, 20)
}

func TestProgramsStartOnlyWithTheFlag(t *testing.T) {
	scenario(t, "s.toml", startsProgram)
	meshsim("run", "s.toml", "--trace", "t.jsonl")
	t.Setenv("MESHSIM_ALLOW_EXEC", "true")
	for _, command := range []string{"report", "replay", "export --to csv", "topology --by-trust", "demo"} {
		require.NoError(t, os.Remove("STARTED"))
		args := strings.Fields(command + " starts-1.fail.toml")
		meshsim(args...)
		require.NoFileExists(t, "STARTED", command)
		meshsim(append(args, "--allow-exec")...)
		require.FileExists(t, "STARTED", command)
	}
	assert.Equal(t, exitPassed, meshsim("replay", "t.jsonl").status)
	assert.Equal(t, exitBadInput, meshsim("replay", "t.jsonl", "--allow-exec").status)
}

const wantsSpeed = `version = 5
duration = "3s"
traffic = [{ rate = "5/s", stop = "2s" }]
expect = [{ at_end = "traffic.latency_ns.max < '100ms'" }]
`

func TestSuggestedCommandKeepsAssumptions(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", wantsSpeed+`topology = { kind = "file", path = "net.csv" }`)
	write(t, "net.csv", "source,target,latency\na,b,1\n")
	require.Equal(t, exitPassed, meshsim("run", "s.toml").status)
	got := meshsim("sweep", "s.toml", "--assume", "latency=s", "--runs", "1")
	command := regexp.MustCompile(`To see why: meshsim (.*)`).FindStringSubmatch(got.stdout)
	require.NotNil(t, command, got.stdout)
	assert.Equal(t, exitFailed, meshsim(strings.Fields(command[1])...).status)
}

func TestNoSuggestedCommandReadsStdin(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	for _, line := range []string{"sweep - --runs 1", "run - --no-file", "run - --runs 2 --no-file", "demo -", "report - --out page.html"} {
		got := meshsimReading(failing, strings.Fields(line)...)
		require.NotEqual(t, exitBadInput, got.status, got.stderr)
		assert.NotRegexp(t, `meshsim \w+ - `, got.stdout, line)
	}
	page, err := os.ReadFile("page.html")
	require.NoError(t, err)
	assert.Empty(t, regexp.MustCompile(`meshsim \w+ -[ <].*`).FindString(string(page)))
}

func TestUndoReadsNoFileForAReceivedScenario(t *testing.T) {
	testsize.FullOnly(t)
	const text = wantsSpeed + "topology = { kind = 'line', nodes = 2 }\nlink.latency = { empirical = { file = 'local.csv' } }"
	scenario(t, "local.csv", "latency\n1ms\n")
	for name, reads := range map[string]bool{"own.toml": true, "received.fail.toml": false} {
		write(t, name, text)
		got := meshsim("blame", name, "--set", "link.latency=500ms")
		require.NotEqual(t, exitBadInput, got.status, got.stderr)
		assert.Equal(t, reads, strings.Contains(got.stdout, "local.csv"), got.stdout)
	}
}

func TestReplayNotesACorrectedVerdict(t *testing.T) {
	scenario(t, "s.toml", failing)
	meshsim("run", "s.toml", "--no-rerun")
	const file, note = "sad-3.fail.toml", "the recorded failure doesn't occur"
	got := meshsim("replay", file)
	assert.NotContains(t, got.stdout+got.stderr, note)
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	write(t, file, strings.ReplaceAll(string(text), "== 1.0", "<= 1.0"))
	got = meshsim("replay", file)
	assert.Contains(t, got.stdout+got.stderr, note)
}
