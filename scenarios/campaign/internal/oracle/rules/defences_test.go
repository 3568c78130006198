package rules

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
)

// defended has two strikes against n3, a claim that waits for young voters, and a block that
// shortest_path routes around.
const defended = `version = 1
duration = "8s"
topology = { kind = "full", nodes = 5 }
link = { latency = "10ms" }
handshake = { auto = "all" }
trust = { strikes = 2, min_age = "4s" }
knowledge.facts = [
  { id = "a", domain = "news", known_by = "*" },
  { id = "b", domain = "news", known_by = "*" },
  { id = "budget", domain = "money", known_by = "*" },
]
traffic = [
  { kind = "facts", domain = "news", to = "each", arrivals = "periodic", interval = "2s", start = "1s", count = 2 },
  { kind = "facts", domain = "money", from = "n3", to = "each", arrivals = "periodic", interval = "2s", start = "2s", count = 2 },
]
adversary = [{ nodes = "n3", behaviour = "lie", domain = "money" }]
action = [
  { at = "2s", node = "n1", kind = "claim", peer = "n0", fact = "a" },
  { at = "6s", node = "n0", kind = "block", peer = "n1" },
  { at = "7s", node = "n1", kind = "submit", peer = "n0" },
]
`

func TestDefenceRulesObject(t *testing.T) {
	t.Parallel()
	for says, c := range map[string]struct {
		rule   func(*replay) *finding
		doctor func(*replay)
	}{
		"requires accepted": {claims, func(r *replay) { r.Scenario.Trust.MinAge -= time.Millisecond }},
	} {
		t.Run(says, func(t *testing.T) {
			r := defendedRecord(t)
			require.Nil(t, c.rule(r))
			c.doctor(r)
			r.Reindex()
			o := c.rule(r)
			require.NotNil(t, o)
			assert.Contains(t, o.What, says)
		})
	}
}

func defendedRecord(t *testing.T) *replay {
	s, err := scenarios.LoadBytes([]byte(defended), "defended.toml")
	require.NoError(t, err)
	c := replayOf(t, s)
	return c
}
