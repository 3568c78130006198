package cli

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

func TestCommandsShowUnsentMessages(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "30s"
topology = { kind = "line", nodes = 3 }
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "100ms" }]
fault = [{ kind = "crash", nodes = "n0", at = "5.05s" }]
expect = [{ at_end = "traffic.delivery_ratio >= 0.9" }, { at_end = "traffic.availability >= 0.5" }]
`)
	assert.Contains(t, meshsim("run", "s.toml").stdout, "250 messages were not sent")
	assert.Contains(t, meshsim("run", "s.toml", "--no-rerun").stdout,
		"250 messages unsent (sender down or paused); availability 51 of 301 (16.94 %)")
	assert.Contains(t, meshsim("explain", "s.toml").stdout, "250 × due while n0 was down")

	meshsim("report", "s.toml", "-o", "s.html")
	page, err := os.ReadFile("s.html")
	require.NoError(t, err)
	for _, want := range []string{"of 301 messages delivered, 100 fewer than required", "<b>250</b> unsent", "would fail if unsent messages"} {
		assert.Contains(t, string(page), want)
	}
}

func TestRadioRatiosAreNotPercentages(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "1m"
topology = { kind = "line", nodes = 2 }
radio = { preset = "long_fast" }
traffic = [{ from = "n0", to = "n1", interval = "10s" }]
`)
	for _, metric := range []string{"duty.max", "busy.mean", "worst_hour_duty", "collision_ratio"} {
		o := meshsim("run", "s.toml", "--set", `expect=[{at_end="radio.`+metric+` < 10"}]`)
		assert.Contains(t, o.stderr, "always true, because a ratio is at most 1", metric)
	}
}

func TestExceptionFoundAtTheEndIsNoEarlyEnd(t *testing.T) {
	testsize.FullOnly(t)
	asyncioScenario(t, "task = loop.create_task(bad())")
	o := meshsim("run", "s.toml", "--no-rerun", "--set", `expect=[{at_end="links.bytes == 0"}]`)
	assert.Contains(t, o.stdout, "ZeroDivisionError")
	assert.NotContains(t, o.stdout, "ended early")
}
