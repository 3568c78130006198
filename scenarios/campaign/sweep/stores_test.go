package sweep

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/expect"
)

// Node n2 is never reached. Its sender's store overflows, and ends up full.
const stored = `version = 1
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
	r := resultsOf(t, nil, nil)
	r.Plan.metrics.Include(func(string, expect.Subject) bool { return true })
	run := func(latency int64, delivered float64) *Run {
		values := make([]expect.Value, len(r.Metrics()))
		for name, v := range map[string]any{"traffic.latency_ns.mean": latency, "traffic.loss": 0., "traffic.delivery_ratio": delivered} {
			values[slices.Index(r.Metrics(), name)] = v
		}
		return &Run{Values: values}
	}
	r.Points[0].Runs, r.Points[1].Runs = slices.Repeat([]*Run{run(30e6, 1)}, 6), slices.Repeat([]*Run{run(20e6, 0.5)}, 6)
	d := r.Compare("routing.strategy")[slices.Index(r.Metrics(), "traffic.latency_ns.mean")]
	assert.Contains(t, d.String(), "lower, but with more losses")
}
