package explain_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
)

// Drops by a receiver are reported at the link over which the copy came, in that
// direction.
func TestExplainWhatReceiversDrop(t *testing.T) {
	const star = `version = 5
name = "star"
duration = "1s"
[topology]
kind = "line"
nodes = 3
[node_defaults]
downlink = { bandwidth = "100kbit/s", queue = 0 }
[[traffic]]
name = "t"
from = ["n0", "n2"]
to = "n1"
arrivals = "periodic"
interval = "1s"
count = 1
`
	for name, c := range map[string]struct{ more, where, why string }{
		"downlink": {"[[expect]]\nat_end = \"drops.queue_full == 0\"\n", "queue_full at n2 → n1", "the downlink queue of n1 is full"},
		"corrupt":  {"[link]\ncorrupt = \"100%\"\n[[expect]]\nat_end = \"drops.corrupt == 0\"\n", "corrupt at n0 → n1", "n1 drops it: it arrived corrupted from n0"},
	} {
		t.Run(name, func(t *testing.T) {
			x, err := explain.ExplainFailure(past(t, mustLoad(t, star+c.more)))
			require.NoError(t, err)
			text := textOf(x)
			assert.Contains(t, text, c.where)
			assert.Contains(t, text, c.why)
		})
	}
}
