package run_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/trace"
)

// The levels that are ranked are those that the nodes themselves hold.
func TestRanksAreOfTheLevelsThatNodesHold(t *testing.T) {
	t.Parallel()
	s, err := load.File(nil, "replay-framing")
	require.NoError(t, err)
	m, err := run.Inspect(s, 3*time.Second, nil, scenarios.Options{})
	require.NoError(t, err)
	n := int64(len(m.Nodes))
	want := trace.TrustLevels{Unknown: n * (n - 1)}
	for i := range m.Nodes {
		for _, meeting := range m.Nodes[i].Meetings {
			if meeting.Trust != "unknown" {
				want.Unknown--
			}
			switch meeting.Trust {
			case "probing":
				want.Probing++
			case "trusted":
				want.Trusted++
			case "blocked":
				want.Blocked++
			}
		}
	}
	assert.Equal(t, want, m.Trust.Levels)
	assert.EqualValues(t, 2, want.Blocked)
	require.Len(t, m.Trust.Reputation, 3)
	assert.Equal(t, "m", m.Trust.Reputation[0].Node)
	assert.InDelta(t, 0.5, m.Trust.Reputation[0].Value, 1e-12)
	assert.InDelta(t, 1.0/3, m.Trust.Reputation[1].Value, 1e-6)
	assert.InDelta(t, 1.0/3, m.Trust.Reputation[2].Value, 1e-6)
}
