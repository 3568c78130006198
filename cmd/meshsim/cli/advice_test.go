//go:build unix

package cli

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A flag in a message must belong to the command that printed it, or to one that the line names before it.
func TestAdviceNamesOnlyFlagsOfItsCommand(t *testing.T) {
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
