package expect

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/trace"
)

func TestTable(t *testing.T) {
	var s trace.Summary
	s.Traffic.Sent, s.Traffic.Expected, s.Traffic.Delivered, s.Traffic.DeliveryRatio = 9, 8, 4, 0.5
	s.Traffic.LatencyNS = trace.LatencySummary{Count: 4, Sum: 1<<60 + 1, P95: 30}
	s.Traffic.Classes = map[string]trace.ClassSummary{"web": {Sent: 2}}
	s.Drops = map[string]int64{"loss": 7}

	table := NewTable([]string{"web", "idle"})
	read := func() map[string]Value {
		all := map[string]Value{}
		for i, v := range table.Values(&s) {
			all[table.Names[i]] = v
		}
		require.Len(t, all, len(table.Names), "each name once")
		return all
	}
	got := read()
	for name, want := range map[string]Value{
		"traffic.sent":                         int64(9),
		"traffic.delivery_ratio":               0.5,
		"traffic.latency_ns.sum":               int64(1<<60 + 1), // exact, though no float64 holds it
		"traffic.latency_ns.p95":               int64(30),
		"traffic.classes.web.sent":             int64(2),
		"traffic.classes.web.delivery_ratio":   nil, // nothing was expected
		"traffic.classes.idle.sent":            int64(0),
		"memory.completeness":                  nil, // no records
		"traffic.classes.web.last_delivery_ns": nil,
		"memory.sync_latency_ns.p50":           nil,
		"memory.sync_latency_ns.count":         int64(0),
		"trust.converged":                      nil, // no transition
		"trust.converged_at_ns":                nil,
		"drops.loss":                           int64(7),
		"drops.corrupt":                        int64(0),
	} {
		assert.Contains(t, got, name)
		assert.Equal(t, want, got[name], name)
	}
	assert.NotContains(t, got, "links.by")
	assert.Equal(t, "traffic.sent", table.Names[0])

	s.Trust.Transitions, s.Trust.Converged, s.Trust.ConvergedAtNS = 3, true, 5
	got = read()
	assert.Equal(t, true, got["trust.converged"])
	assert.Equal(t, int64(5), got["trust.converged_at_ns"])
	for name, v := range got {
		if v != nil {
			assert.IsType(t, table.Zero(name), v, name)
		}
	}
}
