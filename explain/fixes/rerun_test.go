package fixes

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

func TestAChangeToUnreadKeysIsNotRun(t *testing.T) {
	s, err := load.Bytes([]byte(`duration = "5s"
topology = { kind = "line", nodes = 3 }
routing = { strategy = "shortest_path", dead_interval = "30s" }
traffic = [{ interval = "1s" }]`), "test.toml")
	require.NoError(t, err)
	runs := 0
	c := &Search{Scenario: s, Original: Outcome{Verdict: scenarios.Failed}, Run: func(*schema.Scenario) Outcome {
		runs++
		return Outcome{Verdict: scenarios.Passed}
	}}

	unread := override("routing.dead_interval", "20s")
	assert.Equal(t, c.Original, c.rerun(Repair{unread}))
	assert.Zero(t, runs)
	assert.True(t, c.rerun(Repair{override("routing.max_hops", int64(3))}).Passed())
	assert.True(t, c.rerun(Repair{override(strategyKey, "link_state"), unread}).Passed())
}
