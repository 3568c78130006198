package features_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
)

// On a line of 50 the ordered pairs within H hops of each other are
// Σ 2(50−d) over d ≤ H, of 2450; exactly those can talk under that hop limit.
func TestLineOf50UnderHopLimits(t *testing.T) {
	t.Parallel()
	for limit, share := range map[int64]float64{3: 0.1176, 16: 0.5420, 32: 0.8751} {
		s := &schema.Scenario{
			Duration: time.Second,
			Topology: schema.Topology{Kind: schema.Line{Nodes: 50}},
			Routing:  schema.Routing{MaxHops: limit},
			Traffic: []schema.Traffic{{
				Kind: schema.Messages{}, To: schema.Target{How: schema.ToEach}, Arrivals: "periodic", Interval: time.Second, Count: 1,
			}},
		}
		var pairs int64
		for d := int64(1); d <= limit; d++ {
			pairs += 2 * (50 - d)
		}
		traffic := scenariotest.Run(t, s, scenarios.Options{}).Metrics.Traffic
		assert.EqualValues(t, 2450, traffic.Expected)
		assert.EqualValues(t, pairs, traffic.Delivered, "limit %d", limit)
		assert.InDelta(t, share, float64(traffic.Delivered)/2450, 0.00005)
		assert.EqualValues(t, limit, traffic.Hops.Max)
	}
}
