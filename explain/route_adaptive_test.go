package explain_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
)

func TestExplainAdaptiveRoute(t *testing.T) {
	p := past(t, mustLoad(t, `version = 5
duration = "3s"
topology = { kind = "ring", nodes = 4 }
routing.strategy = "adaptive"
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "1s", start = "1s" }]
adversary = [{ nodes = "n1", behaviour = "blackhole" }]
action = [{ at = "2800ms", kind = "block", node = "n0", peer = "n3" }]
`))
	for at, lines := range map[time.Duration][]string{
		500 * time.Millisecond: {"n0 floods every packet, because no usable neighbour has a positive estimate for this flow"},
		1900 * time.Millisecond: {
			"n0 floods some packets, because its best estimate is low",
			"n0 avoids n1: estimated reliability 0.00; packets: 0 acknowledged, 1 unacknowledged",
			"n0 prefers n3: estimated reliability 0.56; packets: 1 acknowledged, 0 unacknowledged",
		},
		2900 * time.Millisecond: {"n0 blocks or has lost the link to n3: estimated reliability 0.74; packets: 2 acknowledged, 0 unacknowledged"},
	} {
		x, err := explain.ExplainRoute(p, "n0", "n2", at)
		require.NoError(t, err)
		assert.Subset(t, x.Answer, lines, at)
	}
}
