package topology_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/netmodel"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// A latency of any kind reaches the network as it is, and below 1 ns only with
// zero_latency.
func TestLatencyModels(t *testing.T) {
	t.Parallel()
	mesh, err := topology.New((&schema.Scenario{Duration: 1, Topology: schema.Topology{Kind: schema.Line{Nodes: 2}}}))
	require.NoError(t, err)
	model := func(l schema.Latency, zero bool) netmodel.Latency {
		m, err := mesh.LatencyModel(&topology.MeshLink{Link: schema.Link{Latency: l, ZeroLatency: zero}})
		require.NoError(t, err)
		return m
	}
	assert.Equal(t, time.Duration(1), model(schema.Normal(10*time.Millisecond, 8*time.Millisecond), false).Sample(0))
	assert.Equal(t, time.Duration(0), model(schema.Normal(10*time.Millisecond, 8*time.Millisecond), true).Sample(0))
	assert.Equal(t, 10_404_695*time.Nanosecond, model(schema.Normal(10*time.Millisecond, 8*time.Millisecond), true).Mean())
	assert.Equal(t, schema.MaxLatency, model(schema.Pareto(time.Hour, schema.Num(0.1)), false).Sample(0))
	assert.Equal(t, 3*time.Hour, model(schema.Latency{Kind: schema.ParetoLatency{Scale: time.Hour, Shape: schema.Num(0.1), Max: 3 * time.Hour}}, false).Sample(0))
	assert.Equal(t, 7*time.Millisecond, model(schema.Latency{Kind: schema.WeibullLatency{Scale: time.Second, Shape: schema.Num(3), Min: 7 * time.Millisecond, Max: time.Second}}, false).Sample(1<<64-1))
}

// What checks, imports and shrinking ask of a latency or size without running it.
func TestLatencyBoundsAndMeans(t *testing.T) {
	t.Parallel()
	const ms = time.Millisecond
	for _, c := range []struct {
		latency           schema.Latency
		least, most, mean schema.Duration
	}{
		{schema.Constant(3 * ms), 3 * ms, 3 * ms, 3 * ms},
		{schema.Uniform(0, 3), 0, 3, 2},
		{schema.Normal(10*ms, 8*ms), 1, schema.MaxLatency, 10_404_695},
		{schema.Latency{Kind: schema.ExponentialLatency{Mean: ms, Min: ms, Max: ms}}, ms, ms, ms},
		{schema.Pareto(ms, schema.Num(3)), ms, schema.MaxLatency, 1_500_000},
		{schema.Weibull(ms, schema.Num(1)), 1, schema.MaxLatency, ms},
	} {
		mean, ok := topology.MeanLatency(c.latency)
		assert.True(t, ok)
		assert.Equal(t, []schema.Duration{c.least, c.most, c.mean}, []schema.Duration{c.latency.Least(), c.latency.Most(), mean}, "%v", c.latency)
	}
	_, ok := topology.MeanLatency(schema.Latency{Kind: schema.EmpiricalLatency{File: "x.csv"}})
	assert.False(t, ok)
	for size, want := range map[schema.Size]int64{schema.Bytes(7): 7, {Kind: schema.UniformSize{Min: 64, Max: 1500}}: 782, {Kind: schema.ExponentialSize{Mean: 500}}: 500} {
		mean, ok := size.Mean()
		assert.True(t, ok)
		assert.Equal(t, want, mean)
	}
	_, ok = schema.Size{Kind: schema.EmpiricalSize{File: "x.csv"}}.Mean()
	assert.False(t, ok)
}
