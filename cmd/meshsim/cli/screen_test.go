package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

const lateCrash = `version = 5
duration = "110s"
topology = { kind = "line", nodes = 2 }
fault = [{ kind = "crash", nodes = "n1", at = "108.382109841s" }]
expect = [{ always = "node('n1').up" }]
`

func TestScreenShowsASuggestionAlone(t *testing.T) {
	scenario(t, "s.toml", lateCrash)
	for _, typo := range []string{"--sed=3", "-seed=3", "--set=link.los=1%"} {
		assert.Regexp(t, `\(did you mean "\S+"\?\)\n$`, meshsim("run", "s.toml", typo).stderr)
		assert.Contains(t, meshsim("run", "-v", "s.toml", typo).stderr, "; allowed: ")
		assert.Contains(t, meshsim("run", "--json", "s.toml", typo).stdout, "; allowed: ")
	}
	write(t, "other.toml", lateCrash)
	assert.Contains(t, meshsim("run", "s.toml", "other.toml", "--set=link.los=1%").stderr, "(did you mean \"loss\"?)\n")
	for _, unlikeAny := range []string{"--zzzz", "--set=link.zzzz=1"} {
		assert.Contains(t, meshsim("run", "s.toml", unlikeAny).stderr, "; allowed: ")
	}
}

func TestScreenListsAssumptionsOnlyForImport(t *testing.T) {
	assert.NotContains(t, meshsim("help", "version").stdout, "layout=matrix")
	assert.Contains(t, meshsim("help", "scenario", "import").stdout, "layout=matrix")
}

func TestScreenRoundsTheTimeOfAFailure(t *testing.T) {
	scenario(t, "s.toml", lateCrash)
	assert.Contains(t, meshsim("run", "s.toml", "--no-rerun").stdout, "= false at 1m48.4s")
	assert.Contains(t, meshsim("run", "s.toml", "--no-rerun", "--json").stdout, "108382109841")
}

func TestScreenCountsThePassesOfASweep(t *testing.T) {
	scenario(t, "s.toml", lateCrash)
	got := meshsim("sweep", "s.toml", "--runs", "3", "--vary", "fault[0].nodes=n0,n1")
	assert.Regexp(t, `n1 +3 +0 of 3\b.*\n +n0 +3 +3 of 3\b`, got.stdout, got.stderr)
}
