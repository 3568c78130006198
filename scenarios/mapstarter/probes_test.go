package mapstarter

import (
	"fmt"
	"slices"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/netmodel/graph"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// The maps are rings with some chords. They have few distinct latencies, so that routes tie.
func TestProbesCrossEveryLinkThatCarriesARoute(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		const nodes = 11
		table := "source,target,latency\n"
		for a := range nodes {
			for b := range a {
				isOnRing := a-b == 1 || a-b == nodes-1
				if isOnRing || rapid.IntRange(0, 9).Draw(t, "chord") == 9 {
					table += fmt.Sprintf("n%d,n%d,%dms\n", a, b, rapid.IntRange(1, 4).Draw(t, "latency"))
				}
			}
		}
		s, err := load.File(fstest.MapFS{
			"map.csv":  {Data: []byte(table)},
			"map.toml": {Data: []byte("version = 5\nduration = '1s'\ntopology = { kind = 'file', path = 'map.csv' }")},
		}, "map.toml")
		require.NoError(t, err)
		m, err := topology.New(s)
		require.NoError(t, err)
		g, err := m.Graph()
		require.NoError(t, err)
		var f Failover
		require.NoError(t, f.Plan(m))
		if f.Sample == nil {
			t.Skip("all nodes send probes")
		}

		var runs []*graph.Graph
		for _, failure := range m.SelectedFailures(&schema.EachFailure{}) {
			runs = append(runs, without(g, failure))
		}
		require.Equal(t, hopsFrom(m.IDs(), runs...), hopsFrom(f.Sample.Covering, runs...))
	})
}

// hopsFrom returns the directions of links that the routes from some nodes take, in any of the graphs.
func hopsFrom(sources []string, graphs ...*graph.Graph) map[[2]string]bool {
	hops := map[[2]string]bool{}
	for _, g := range graphs {
		for from := range g.Nodes() {
			if !slices.Contains(sources, g.Name(from)) {
				continue
			}
			for to := range g.Nodes() {
				r, _ := g.Route(from, to)
				for i := 1; i < len(r.Path); i++ {
					hops[[2]string{g.Name(r.Path[i-1]), g.Name(r.Path[i])}] = true
				}
			}
		}
	}
	return hops
}

func TestLossCheckTellsABadLinkFromALossyRoute(t *testing.T) {
	require.InDelta(t, 5./16, moreThan(2, 4, 0.5), 1e-12)
	const risk = 1e-6
	for _, loss := range []float64{0, 0.05, 0.2, 0.4, maxLoss} {
		c := newLossCheck(loss, badLinkLoss, risk, maxLossProbes)
		tolerated := c.Count * (100 - c.Percent) / 100
		require.LessOrEqual(t, moreThan(tolerated, c.Count, max(loss, 0.01)), risk, loss)
		if loss < maxLoss {
			require.GreaterOrEqual(t, moreThan(tolerated, c.Count, badLinkLoss), 1-missRisk, loss)
		}
	}
}
