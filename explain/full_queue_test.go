package explain_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
)

func TestExplainFullQueueOfClaims(t *testing.T) {
	for check, want := range map[string]string{
		"claim('n1/n0/3', 'n0') == 'accepted'": "n0's queue was full at 5",
		"claims.lost == 0":                     "n0's queue was full at 5",
		"claims.dropped == 0":                  "a newer claim of the same sender replaced",
	} {
		x, err := explain.ExplainFailure(past(t, mustLoad(t, `version = 5
duration = "31m"
topology = { kind = "full", nodes = 4 }
handshake.auto = "all"
trust.claims_max = 1
knowledge.facts = [{ id = "charter", domain = "all", known_by = "*" }, { id = "rumour", domain = "rumours", known_by = "n1" }]
traffic = [
  { kind = "facts", domain = "all", to = "each", arrivals = "periodic", interval = "1s", start = "1s", count = 1 },
  { kind = "claims", domain = "rumours", from = "n1", to = "n0", arrivals = "periodic", interval = "1s", start = "5s", count = 1 },
  { kind = "claims", domain = "rumours", from = "n1", to = "n0", arrivals = "periodic", interval = "1s", start = "1855s", count = 3 },
]`, `expect = [{ at_end = "`+check+`" }]`)))
		require.NoError(t, err)
		assert.Contains(t, textOf(x), want)
	}
}
