//go:build full

package rules

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
)

// Every node drifts, is skewed and is paused. n3 is gone from the start, so the poll about n0's statement
// never ends.
const skewedAndPaused = `version = 5
duration = "4s"
topology = { kind = "full", nodes = 5 }
node_defaults.clock_drift_ppm = 50000
handshake.auto = "all"
trust = { anchors = ["n2", "n3"], quorum = 2, verify_timeout = "500ms", decay = "2500ms" }
knowledge.facts = [{ id = "f1", known_by = ["n0", "n4"] }]
traffic = [{ kind = "facts", from = "n0", to = "n1", start = "200ms", arrivals = "periodic", rate = "1/s", count = 1 }]
action = [{ at = "200ms", node = "n0", kind = "claim", peer = "n1", fact = "f1" }]
adversary = [{ nodes = ["n4"], behaviour = "flood", rate = "2/s", start = "1s" }]
fault = [
  { kind = "crash", nodes = ["n3"], at = "0s" },
  { kind = "clock_skew", nodes = ["n0", "n1", "n2", "n4"], offset = "-100ms", at = "300ms", until = "400ms" },
  { kind = "pause", nodes = ["n0", "n1", "n2", "n4"], at = "600ms", until = "900ms" },
]`

// The nodes run with one setting, and the rule is told another.
func TestWrongTimersOfSkewedAndPausedNodes(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(skewedAndPaused), "clocks.toml")
	require.NoError(t, err)
	r := replayOf(t, s).Run
	for _, c := range [][2]string{
		{"polls", "trust.verify_timeout=490ms"}, {"polls", "trust.verify_timeout=510ms"},
		{"rounds", "trust.verify_timeout=490ms"}, {"rounds", "trust.verify_timeout=510ms"},
		{"decay", "trust.decay=1500ms"}, {"decay", "trust.decay=2600ms"},
		{"misdeeds", "adversary[0].rate=3/s"},
		{"encoding", "node_defaults.clock_drift_ppm=0"},
	} {
		rule, ran := All[slices.IndexFunc(All, func(rule Rule) bool { return rule.Name == c[0] })], r.Scenario
		r.Reindex()
		require.Nil(t, rule.Check(r), c)
		r.Scenario, err = load.With(ran, scenarios.WithSet(c[1]))
		require.NoError(t, err)
		r.Reindex()
		require.NotNil(t, rule.Check(r), c)
		r.Scenario = ran
	}
}

// n2 is gone from the start, so the handshakes with it are retried. Without pacing, the timers alone decide when.
const retriesWhileSkewedAndPaused = `version = 5
duration = "4s"
topology = { kind = "full", nodes = 3 }
node_defaults.clock_drift_ppm = 50000
handshake = { auto = "all", retry = "200ms", tries = 2, backoff = "500ms", jitter = "0%" }
trust.pacing = false
fault = [
  { kind = "crash", nodes = ["n2"], at = "0s" },
  { kind = "clock_skew", nodes = ["n0", "n1"], offset = "-100ms", at = "300ms", until = "400ms" },
  { kind = "pause", nodes = ["n0", "n1"], at = "500ms", until = "900ms" },
]`

func TestWrongHandshakeTimersOfSkewedAndPausedNodes(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(retriesWhileSkewedAndPaused), "retries.toml")
	require.NoError(t, err)
	r := replayOf(t, s).Run
	rule, ran := All[slices.IndexFunc(All, func(rule Rule) bool { return rule.Name == "handshakes" })], r.Scenario
	require.Nil(t, rule.Check(r))
	for _, wrong := range []string{"handshake.retry=190ms", "handshake.retry=210ms", "handshake.backoff=490ms", "handshake.backoff=510ms"} {
		r.Scenario, err = load.With(ran, scenarios.WithSet(wrong))
		require.NoError(t, err)
		r.Reindex()
		require.NotNil(t, rule.Check(r), wrong)
	}
}
