package features_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// In crowdedHub, the hub introduces 79 peers to each of 80 leaves, 4 s before they trust it.
const crowdedHub = `topology = { kind = "star", nodes = 81 }
handshake = { auto = "neighbours" }
trust = { introductions = "tell" }
knowledge = { facts = [{ id = "charter", known_by = "*" }] }
traffic = [{ kind = "facts", from = "n1..n80", to = "n0", arrivals = "periodic", interval = "1s", start = "1s", count = 1 },
  { kind = "facts", from = "n0", to = "each", arrivals = "periodic", interval = "1s", start = "5s", count = 1 }]`

func TestWaitingIntroductions(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for room, lost := range map[int64]int64{0: 0, 79: 0, 64: 80 * (79 - 64)} { // 0: the default
		s := scenariotest.MustParse(t, crowdedHub)
		s.Trust.IntroductionsMax = room
		m := scenariotest.Run(t, s, scenarios.Options{NoDigest: true}).Metrics.Trust
		assert.Equal(t, lost, m.Levels.Unknown, "room for %d", room)
		assert.Equal(t, trace.Evictions{Introductions: lost}, m.Evicted, "room for %d", room)
	}
}
