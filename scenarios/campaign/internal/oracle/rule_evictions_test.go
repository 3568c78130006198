package oracle

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/internal/scenariotest"
)

// TestEvictionsAreChecked judges a run with room for 2 introductions as if it had more or less.
func TestEvictionsAreChecked(t *testing.T) {
	c, found, _ := Examine(scenariotest.MustParse(t, `topology = { kind = "star", nodes = 6 }
handshake = { auto = "neighbours" }
trust = { introductions = "tell", introductions_max = 2 }
knowledge = { facts = [{ id = "f1", known_by = "*" }] }
traffic = [{ kind = "facts", from = "n1..n5", to = "n0", start = "1s", rate = "5/s", count = 1 }]`), nil, Options{})
	require.Empty(t, found)
	assert.Nil(t, recommendations(c.record))
	for room, says := range map[int64]string{1: "false; expected: true", 3: "true; expected: false"} {
		c.record.scenario.Trust.IntroductionsMax = room
		o := recommendations(c.record)
		require.NotNil(t, o, room)
		assert.Contains(t, o.what, says)
	}
}
