//go:build full

package rules

import (
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
)

// Both nodes are skewed and paused before their first heartbeat.
const skewedAndPausedSession = `version = 5
duration = "4s"
topology = { kind = "full", nodes = 2 }
node_defaults.clock_drift_ppm = 50000
session = { enabled = true, heartbeat = "500ms" }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "100ms", count = 1 }]
fault = [
  { kind = "clock_skew", nodes = ["n0", "n1"], offset = "-100ms", at = "200ms", until = "300ms" },
  { kind = "pause", nodes = ["n0", "n1"], at = "400ms", until = "900ms" },
]`

// The nodes run with one heartbeat interval, and the model is told another.
func TestWrongSessionTimersOfSkewedAndPausedNodes(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(skewedAndPausedSession), "clocks.toml")
	require.NoError(t, err)
	r := replayOf(t, s).Run
	found := func() bool {
		r.Reindex()
		return segments(newReplay(r)) != nil || queues(newReplay(r)) != nil
	}
	require.False(t, found())
	ran := r.Scenario
	for _, setting := range []string{"session.heartbeat=490ms", "session.heartbeat=510ms"} {
		r.Scenario, err = load.With(ran, scenarios.WithSet(setting))
		require.NoError(t, err)
		require.True(t, found(), setting)
	}
}
