package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

func setSearchDelay(t *testing.T, delay time.Duration) {
	usual := searchDelay
	t.Cleanup(func() { searchDelay = usual })
	searchDelay = delay
}

func TestFuzzShowsProgressUntilItsReport(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", failing)
	t.Setenv("TERM", "xterm")
	setSearchDelay(t, 0)
	const progress = "fuzz  confirming the failure, "
	fuzz := []string{"fuzz", "s.toml", "--runs", "1", "--attempts", "10"}

	shown := meshsimOnTerminal(t, 80, fuzz...)
	assert.Regexp(t, progress+`\d runs?`, shown)
	assert.Contains(t, shown, "\r\x1b[Kfuzz: ", "the line is erased")
	for _, flag := range []string{"-q", "--json"} {
		assert.NotContains(t, meshsimOnTerminal(t, 80, append(fuzz, flag)...), progress)
	}
}

func TestLogsGetOneLineForEachStage(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", failing)
	for command, stages := range map[string][]string{
		"fuzz --runs 1": {
			"fuzz  confirming the failure", "fuzz  finding the cause and a fix", "fuzz  shrinking", "fuzz  checking the result",
		},
		"shrink": {"shrinking sad  looking for the cause", "shrinking sad  trying smaller scenarios"},
		"blame":  {"blaming sad  finding the causes"},
	} {
		args := append(strings.Fields(command), "s.toml", "--attempts", "10")
		setSearchDelay(t, time.Hour)
		quick := meshsim(args...).stderr
		setSearchDelay(t, 0)
		assert.Equal(t, quick+strings.Join(stages, "\n")+"\n", meshsim(args...).stderr)
		assert.Empty(t, meshsim(append(args, "-q")...).stderr)
		assert.Empty(t, meshsim(append(args, "--json")...).stderr)
	}
}
