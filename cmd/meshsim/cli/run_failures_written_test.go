package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/tests/testsize"
)

// splitLine fails only because of its one failure.
const splitLine = `duration = "12s"
topology = { kind = "line", nodes = 4 }
routing = { strategy = "link_state", dead_interval = "3s" }
each_failure = { at = "5s", nodes = "n1" }
fault = [{ kind = "pause", nodes = "n3", at = "2s", until = "3s" }]
expect = [{ name = "reach", at_end = "routing.reachability == 1" }]
`

// recoveringRing recovers from each failure, unless that comes too late.
const recoveringRing = `duration = "12s"
topology = { kind = "ring", nodes = 4 }
routing = { strategy = "link_state", dead_interval = "3s" }
expect = [{ name = "reach", at_end = "routing.reachability == 1" }]
`

func TestOverridesDoNotSeeTheFailure(t *testing.T) {
	scenario(t, "s.toml", splitLine)
	for _, command := range []string{"sweep --runs 1 --out a --vary fault=[]", "sweep --runs 1 --out b --vary fault[*].at=2500ms"} {
		got := meshsim(append(strings.Fields(command), "s.toml")...)
		assert.Equal(t, exitFailed, got.status, "%s: %s", command, got.stderr)
	}
	got := meshsim("fork", "s.toml", "--at", "4s", "--set", "each_failure.at=6s")
	assert.Contains(t, got.stdout, "different from 5s", got.stderr)

	s, err := scenarios.Load(nil, "s.toml")
	require.NoError(t, err)
	s, err = s.With(scenarios.WithSet("fault=[]"))
	require.NoError(t, err)
	r, err := s.Run(scenarios.Options{})
	require.NoError(t, err)
	assert.Equal(t, scenarios.Failed, r.Verdict)
}

func TestSinceNamesTheKeysOfEachFailure(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "old.toml", recoveringRing+`each_failure.at = "3s"`)
	write(t, "new.toml", recoveringRing+`each_failure.at = "11s"`)
	const one = " --set each_failure.nodes=n1"
	for _, command := range []string{"run", "run" + one, "run --seeds 2..3", "blame" + one} {
		got := meshsim(append(strings.Fields(command), "new.toml", "--since", "old.toml")...)
		assert.Contains(t, got.stdout, `new.toml:5: each_failure.at is now "11s", and was "3s"`, command)
		assert.Contains(t, got.stdout, "--set each_failure.at=3s", command)
	}
	assert.Equal(t, exitPassed, meshsim("run", "new.toml", "--set", "each_failure.at=3s").status)

	write(t, "intact.toml", recoveringRing)
	assert.Contains(t, meshsim("run", "new.toml", "--since", "intact.toml").stdout, "without the new each_failure")
}

func TestRepairsAreOverridesOfTheWrittenScenario(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", splitLine)
	for command, status := range map[string]int{"blame s.toml": exitPassed, "fuzz s.toml --runs 1": exitFailed} {
		got := outputOf(t, status, command)
		assert.Contains(t, got, `it passes without fault "failure"`, command)
		assert.NotContains(t, got, "--set", "no override can remove the failure")
	}

	scenario(t, "s.toml", recoveringRing+`each_failure = { at = "3s", nodes = "n0" }
fault = [{ kind = "partition", groups = [["n1"], ["n2"]], at = "4s" }, { kind = "pause", nodes = "n3", at = "1s", until = "2s" }]`)
	const others = `fault=[{at="1s", kind="pause", name="f2", nodes="n3", until="2s"}]`
	assert.Contains(t, outputOf(t, exitPassed, "blame s.toml"), "--set '"+others+"'")
	assert.True(t, passesWithOverrides([]string{others}, "s.toml"))
}
