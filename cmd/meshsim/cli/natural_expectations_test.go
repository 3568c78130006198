package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

const ringWithOrders = `version = 5
duration = "60s"
topology = { kind = "ring", nodes = 5 }
routing.strategy = "link_state"
traffic = [{ from = "n0", to = "n2", rate = "5/s" }]
`

// saidAbout returns the output of a command for ringWithOrders and more keys, without line breaks.
func saidAbout(keys, command string) string {
	out := meshsimReading(ringWithOrders+keys, strings.Fields(command)...)
	return strings.Join(strings.Fields(out.stdout+out.stderr), " ")
}

func TestSlowFailoverIsNoSilentPass(t *testing.T) {
	const crash = `fault = [{ name = "crash", kind = "crash", nodes = "n1", at = "10s", until = "40s" }]` + "\n"
	for _, form := range []string{"settles", "within"} {
		keys := crash + `expect = [{ ` + form + ` = "route('n0', 'n2').up", after = "crash", limit = "2s" }]`
		assert.Regexp(t, `passed despite an outage of \d\.\d+s`, saidAbout(keys, "run - --no-file"))
		inTime := saidAbout(keys, "run - --no-file --set expect[0].limit=15s")
		assert.Contains(t, inTime, "already true when the fault ended, but false for")
		assert.NotContains(t, inTime, "despite")
		neverFailsOver := saidAbout(keys, "run - --no-file --set fault[0].until=15s --set fault[0].lose=state")
		assert.Contains(t, neverFailsOver, "false for 5s during the fault")
	}
	assert.Contains(t, saidAbout(crash+`expect = [{ settles = "route('n0', 'n2').up", by = "25s" }]`, "run - --no-file"), "(at 1")
}

func TestWindowsInTheDrain(t *testing.T) {
	for expectation, want := range map[string]string{
		`at_end = "last('2s').traffic.delivered == 0"`:        "vacuous",
		`at_end = "last('9s').traffic.delivered > 100"`:       "failed",
		`stays = "last('2s').traffic.sent > 0", from = "58s"`: "vacuous",
		`stays = "last('4s').traffic.sent > 3"`:               "passed",
	} {
		text := ringWithOrders + "expect = [{ " + expectation + " }]"
		assert.Equal(t, want, recipeVerdict(t, text, "--set", "measure.drain=5s"), expectation)
	}
}

func TestDiffPassesTheRemovalOfAnUndetectedAdversary(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("ring.toml", []byte(ringWithOrders), 0o666))
	meshsim("sweep", "ring.toml", "--runs", "6", "--out", "healthy")
	meshsim("sweep", "ring.toml", "--runs", "6", "--out", "attacked", "--set", `adversary=[{nodes="n1",behaviour="blackhole",at="30s"}]`)
	assert.Equal(t, exitFailed, meshsim("diff", "healthy", "attacked").status)
	undone := meshsim("diff", "attacked", "healthy")
	assert.Equal(t, exitPassed, undone.status, undone.stdout)
}

func TestJudgeRefusesMistakes(t *testing.T) {
	assert.Contains(t, meshsim("fuzz", "turncoat", "--judge", "recovery").stderr, "--judge needs --faults")
	assert.Contains(t, meshsim("fuzz", "turncoat", "--faults", "--judge", "recover").stderr, `"recovery"`)
}
