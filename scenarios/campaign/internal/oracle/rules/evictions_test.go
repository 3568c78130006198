package rules

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/internal/scenariotest"
)

// TestEvictionsAreChecked judges a run with room for 2 introductions as if it had more or less.
func TestEvictionsAreChecked(t *testing.T) {
	c := replayOf(t, scenariotest.MustParse(t, `topology = { kind = "star", nodes = 6 }
handshake = { auto = "neighbours" }
trust = { introductions = "tell", introductions_max = 2 }
knowledge = { facts = [{ id = "f1", known_by = "*" }] }
traffic = [{ kind = "facts", from = "n1..n5", to = "n0", start = "1s", rate = "5/s", count = 1 }]`))
	assert.Nil(t, recommendations(c))
	for room, says := range map[int64]string{1: "false; expected: true", 3: "true; expected: false"} {
		c.Scenario.Trust.IntroductionsMax = room
		o := recommendations(c)
		require.NotNil(t, o, room)
		assert.Contains(t, o.What, says)
	}
}
