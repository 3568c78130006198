package sweep

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/sim"
)

// Node n2 is never reached. Its sender's store overflows, and ends up full.
const stored = `version = 5
duration = "2s"
topology = { kind = "line", nodes = 3 }
routing.strategy = "epidemic"
store.size = 2
fault = [{ kind = "isolate", nodes = "n2", at = "0s" }]
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "100ms", count = 5 }]
sweep = { seeds = "1..2", vary = { "link.latency" = ["1ms", "2ms"] } }
`

func TestOnlySweepsWithStoresHaveTheirMetrics(t *testing.T) {
	r, err := Merge(shards(t, plan(t, stored), 2), t.TempDir())
	require.NoError(t, err)
	value := func(name string) any { return r.Points[0].Runs[0].Values[slices.Index(r.Metrics(), name)] }
	for name, want := range map[string]int64{"store.peak": 2, "traffic.lost_by.buffer_full": 3, "traffic.honest.lost_by.buffer_full": 3, "drops.buffer_full": 6} {
		assert.Equal(t, want, value(name), name)
		assert.NotContains(t, plan(t, lossy).metrics.Names, name)
	}
	assert.EqualValues(t, 0, value("traffic.lost_by.overflow"))
}

func TestFasterBecauseMessagesStillWait(t *testing.T) {
	p := plan(t, stored)
	r := &Results{Plan: p}
	for i, values := range []cells{
		{"traffic.latency_ns.mean": int64(30e6), "traffic.delivery_ratio": 1., "traffic.loss": 0.},
		{"traffic.latency_ns.mean": int64(20e6), "traffic.delivery_ratio": 0.5, "traffic.loss": 0.},
	} {
		runs := slices.Repeat([]*Run{runWith(p, values)}, 6)
		r.Points = append(r.Points, PointRuns{Values: p.Points[i].Values, Seeds: []sim.Seed{1, 2, 3, 4, 5, 6}, Runs: runs})
	}
	d := r.Compare("link.latency")[slices.Index(r.Metrics(), "traffic.latency_ns.mean")]
	assert.Contains(t, d.String(), "lower, but with more losses")
}
