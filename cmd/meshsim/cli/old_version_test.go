package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

const oldLine = `version = 2
name = "old"
duration = "5s"
topology = { kind = "line", nodes = 2 }
routing.strategy = "link_state"
traffic = [{ from = "n0", to = "n1", rate = "2/s", start = "1s" }]
`

func TestOldFileGetsANoteButNoWarning(t *testing.T) {
	scenario(t, "old.toml", oldLine+`expect = [{ at_end = "traffic.lost == 0" }]`)
	got := meshsim("run", "old.toml", "--deny-warnings")
	assert.Equal(t, exitPassed, got.status, got.stderr)
	assert.Contains(t, got.stderr, `runs as if it had version = 5, routing.advertise_interval = "5s", routing.dead_interval = "4s"`)

	resolved := meshsim("scenario", "resolve", "old.toml").stdout
	assert.Contains(t, resolved, "version = 5\n")
	assert.Contains(t, resolved, `dead_interval = "4s"`)
}

// These commands write the scenario as version 5 and read it back, some in another process.
func TestOldFileWithAMisreadExpressionWorksInEveryCommand(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "old.toml", oldLine+`expect = [{ at_end = "traffic.delivered >= '95%'" }]`)
	assert.Equal(t, exitVacuous, meshsim("run", "old.toml").status)
	assert.Equal(t, exitVacuous, meshsim("fuzz", "old.toml", "--runs", "1").status)
	got := process(t, nil, "check", "old.toml")
	assert.Equal(t, exitPassed, got.status, got.stderr)

	require.Equal(t, exitFailed, meshsim("run", "old.toml", "--set", "link.loss=100%", "--set", "routing.strategy=flood").status)
	assert.Equal(t, exitPassed, meshsim("replay", "old-1.fail.toml").status)
	got = meshsim("shrink", "old-1.fail.toml")
	assert.NotContains(t, got.stderr, "error")
	assert.FileExists(t, "old-1.min.fail.toml")
}

func TestResolvedOldFailureFileClaimsNoRecordedRun(t *testing.T) {
	scenario(t, "old.fail.toml", oldLine+`record = { engine = 17, digest = "0123456789abcdef0123456789abcdef" }`)
	got := meshsim("scenario", "resolve", "old.fail.toml")
	assert.NotContains(t, got.stderr, "runs as if")
	write(t, "new.fail.toml", got.stdout)
	assert.Contains(t, meshsim("replay", "new.fail.toml").stderr, "describes no run")
}

func TestSweepKeepsRunsWithARemovedKeyApart(t *testing.T) {
	scenario(t, "old.toml", oldLine+`expect = [{ at_end = "traffic.lost == 0" }]`)
	sweep := []string{"sweep", "old.toml", "--seeds", "1..2", "--deny-warnings"}
	assert.Equal(t, exitVacuous, meshsim(append(sweep, "--set", "routing.damping=false")...).status)
	assert.Equal(t, exitPassed, meshsim(sweep...).status)
}

// The failure file has the old dead interval written out, so it no longer follows the hellos.
func TestFailureFileOfAnOldFileGetsAFixForBothTimers(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "old.toml", `version = 1
name = "old"
duration = "40s"
topology = { kind = "ring", nodes = 4 }
routing = { strategy = "link_state", hello_interval = "5s" }
fault = [{ kind = "crash", nodes = "n1", at = "10s" }]
expect = [{ settles = "route('n0', 'n2').up and route('n2', 'n0').up", by = "15s" }]
links = [{ between = ["n0", "n3"], latency = "9ms" }]`)
	require.Equal(t, exitFailed, meshsim("run", "old.toml", "--no-rerun").status)
	got := meshsim("blame", "old-1.fail.toml").stdout
	assert.Regexp(t, `--set routing.dead_interval=\S+ --set routing.hello_interval=`, got)
}
