package features_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

func verdictOfFile(t *testing.T, file string, settings ...string) string {
	t.Helper()
	return scenariotest.Run(t, scenariotest.Load(t, file, scenarios.WithSet(settings...)), scenarios.Options{}).Verdict
}

func TestConsentIsRevokedWhileTheNodeIsDown(t *testing.T) {
	t.Parallel()
	for _, lose := range []string{"nothing", "state"} {
		during := sets("action[0].at=10.5s", "fault[0].lose="+lose)
		assert.Equal(t, scenarios.Passed, verdictOfFile(t, "testdata/defaults/revoked.toml", during...), lose)
	}
}

func TestFairQueueReplacesOnlyASendersOwnStaleClaims(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, c := range []struct{ sender, at, want string }{
		{"n2", "30m", "claims.pending == 65 and claims.received == 65"},
		{"n1", "30m", "claims.pending == 64 and claim('n1/n0/1', 'n0') == 'dropped'"},
		{"n1", "2m", "claims.pending == 64 and claims.received == 64 and claims.lost == 1"},
	} {
		assert.Equal(t, scenarios.Passed, verdictOfFile(t, "testdata/defaults/clog.toml", `knowledge.facts[2].known_by=["n1","n2"]`,
			"action[0].node="+c.sender, "action[0].at="+c.at, "duration="+c.at+"30s", "expect[0].at_end="+c.want), c)
	}
	assert.Equal(t, scenarios.Passed, verdictOfFile(t, "../testdata/rare/two-senders.toml"), "a second sender exceeds its reserve")
}

func TestAdmittedClaimIsNeverLost(t *testing.T) {
	t.Parallel()
	assert.Equal(t, scenarios.Passed, verdictOfFile(t, "testdata/defaults/clog.toml", "duration=3m", "action[0].at=2m",
		`expect=[{always="claims.lost == 0"}]`))
}

func TestHeartbeatDefaultsDependOnEachOther(t *testing.T) {
	t.Parallel()
	timers := func(s *schema.Scenario) string {
		full := s.WithDefaults()
		return effective.Session(full).Heartbeat.String() + " " + effective.Session(full).HeartbeatTimeout.String()
	}
	for given, want := range map[string]string{
		``:                          "10s 40s",
		`heartbeat = "2s"`:          "2s 8s",
		`heartbeat = "250ms"`:       "250ms 1s",
		`heartbeat_timeout = "1s"`:  "250ms 1s",
		`heartbeat_timeout = "24h"`: "1h0m0s 24h0m0s",

		`heartbeat = "10s", heartbeat_timeout = "1m"`: "10s 1m0s",
	} {
		text := []byte(acquainted + "session = {" + given + "}")
		s, err := load.Bytes(text, "x.toml")
		require.NoError(t, err)
		assert.Equal(t, want, timers(s), given)
		assert.Equal(t, want, timers(scenariotest.Reread(t, s)), "written out: %s", given)
		copied, err := load.With(s, scenarios.WithSet("seed=2"))
		require.NoError(t, err)
		assert.Equal(t, want, timers(copied), "copied: %s", given)
	}
	assert.Equal(t, "1s 4s", timers(&schema.Scenario{Session: schema.Session{Heartbeat: time.Second}}))
}

func TestProbesDoNotPostponeTimeOuts(t *testing.T) {
	t.Parallel()
	assert.Equal(t, scenarios.Passed, verdictOfFile(t, "testdata/defaults/unsent.toml", "session.fast_retransmit=false",
		`fault=[{kind="isolate",nodes="n1",at="34.9s",until="35.1s"}]`))
}

func TestProbesAndChecksumsFitTheSchemas(t *testing.T) {
	t.Parallel()
	envelope := envelopeSchema(t)
	for name, typ := range map[string]string{"stall": "RTT_HEARTBEAT", "mtu": "SYNC_GRAPH_REQUEST"} {
		s := scenariotest.Load(t, "testdata/defaults/"+name+".toml", scenarios.WithSet("duration=55s"))
		assert.NotZero(t, readEnvelopes(t, envelope, s)[typ], name)
	}
}
