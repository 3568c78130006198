package swarm

import (
	"cmp"
	"math"
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/netmodel"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// TestLatenciesFollowTheirFormulas: each kind of latency is read from a file, or samples
// what its formula says, within its bounds.
func TestLatenciesFollowTheirFormulas(t *testing.T) {
	w := &swarm{generator: generator{7}, choices: theDesign().choose(generator{7}, 1, 0), s: &schema.Scenario{Duration: time.Second, Topology: schema.Topology{Kind: schema.Line{Nodes: 2}}}}
	w.mesh = must(topology.New(w.s))
	limits := func(least, most time.Duration) netmodel.Bounds { // 0 stands for no bound
		return netmodel.Bounds{Min: cmp.Or(least, 1), Max: cmp.Or(most, 24*time.Hour)}
	}
	for _, row := range schema.Kinds[reflect.TypeFor[schema.LatencyKind]()] {
		if _, isFile := row.Zero.(schema.FromFile); isFile {
			continue
		}
		d := w.drawsFor(row.Name)
		for range 20 {
			kind := anyKind(w, d, row.Name, time.Second, w.checkLatency)
			formula, ok := kind.(schema.Distribution)
			require.True(t, ok, "%s is neither a schema.Distribution nor a schema.FromFile", row.Name)
			l := schema.Latency{Kind: kind}
			model, err := w.mesh.LatencyModel(&topology.MeshLink{Link: schema.Link{Latency: l}})
			require.NoError(t, err)
			const rare = 1 << 40 // beyond it, the standard library's quantiles are too coarse
			for _, draw := range []uint64{rare, d.next(), d.next(), d.next(), math.MaxUint64 - rare} {
				low, high := formula.Formula(schema.Draw(draw), limits)
				got := model.Sample(draw)
				assert.True(t, low <= got && got <= high, "%+v gives %v for the draw %#x; its formula: %v … %v", l, got, draw, low, high)
				assert.True(t, l.Least() <= got && got <= l.Most(), "%+v gives %v, outside of %v … %v", l, got, l.Least(), l.Most())
			}
			checkMean(t, l, model, d)
		}
	}
}

// TestEveryFaultRuns: each kind of fault is built, whatever its keys say.
func TestEveryFaultRuns(t *testing.T) {
	w := &swarm{generator: generator{7}, choices: theDesign().choose(generator{7}, 1, 0), s: &schema.Scenario{Duration: time.Second, Topology: schema.Topology{Kind: schema.Ring{Nodes: 5}}}}
	w.s.Traffic = []schema.Traffic{{Rate: 20 * schema.PerSecond}}
	w.mesh = must(topology.New(w.s))
	for _, kind := range words("fault.kind") {
		d := w.drawsFor(kind)
		s := *w.s
		s.Faults = []schema.Fault{{Kind: w.fault(d, kind), At: 100 * time.Millisecond, Until: 900 * time.Millisecond}}
		result, err := run.Run(&s, scenarios.Options{})
		require.NoError(t, err, kind)
		assert.NotEqual(t, scenarios.Failed, result.Verdict, kind)
	}
}

// checkMean compares a mean with that of samples.
func checkMean(t *testing.T, l schema.Latency, model netmodel.Latency, d *draws) {
	const n = 4000
	var sum, squares float64
	for i := range n { // one draw from each of n equal parts: the sum varies little
		x := float64(model.Sample(uint64(i)*(math.MaxUint64/n) + d.next()/n))
		sum, squares = sum+x, squares+x*x
	}
	mean := sum / n
	assert.InDelta(t, mean, float64(model.Mean()), 1+4*math.Sqrt(max(0, squares/n-mean*mean)/n), "mean of %+v", l)
}
