package property_test

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"gonum.org/v1/gonum/graph/path"
	"gonum.org/v1/gonum/graph/simple"
	"pgregory.net/rapid"

	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/gen"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// After loss and a partition, every message between connected nodes arrives by a fastest path,
// and no other message arrives. gonum computes the distances.
//
// To test your own policy, copy this file and set NewPolicy in the options.
func TestRoutingCorrectness(t *testing.T) {
	t.Parallel()
	options := scenarios.Options{}
	meshtest.CheckProperty(t, options, routingScenario, func(s *scenarios.Scenario) ([]trace.Sink, func(*scenarios.Result) error) {
		delivered := latencyByPair{}
		return []trace.Sink{delivered}, func(*scenarios.Result) error { return checkFastestPaths(s, delivered) }
	})
}

func checkFastestPaths(s *scenarios.Scenario, delivered latencyByPair) error {
	m, err := s.Mesh()
	if err != nil {
		return err
	}
	fastest := path.DijkstraAllPaths(finalGraph(m, s.Faults[0]))
	for from := range m.Nodes {
		for to := range m.Nodes {
			want := fastest.Weight(int64(from), int64(to))
			connected := from != to && !math.IsInf(want, 1)
			got, arrived := delivered[[2]int{from, to}]
			pair := m.Nodes[from].ID + " to " + m.Nodes[to].ID
			if arrived != connected {
				return fmt.Errorf("message from %s: arrived is %t, want %t", pair, arrived, connected)
			}
			if arrived && got != time.Duration(want) {
				return fmt.Errorf("message from %s: latency is %v, want %v", pair, got, time.Duration(want))
			}
		}
	}
	return nil
}

// routingScenario generates up to 50 nodes, a period of loss, and a partition that may never heal.
// Once the routes have had time to converge, every node sends one message to every other.
func routingScenario(t *rapid.T) *scenarios.Scenario {
	const calm, converged = 10 * time.Second, 50 * time.Second

	g := gen.Connected(50).Draw(t, "graph")
	s := g.Scenario(t)
	s.Duration = converged + 2*time.Second
	s.Seed = sim.Seed(rapid.Uint32().Draw(t, "seed"))
	s.Ties = rapid.SampledFrom([]string{"random", "ordered"}).Draw(t, "ties")
	s.Routing.Strategy = rapid.SampledFrom([]string{"link_state", "distance_vector"}).Draw(t, "strategy")

	side := g.Some(t, 1, g.Nodes-1, "side")
	heals := rapid.SampledFrom([]time.Duration{calm, 0}).Draw(t, "heals") // 0 means never
	loss := sim.Share(rapid.Int64Range(1, 50).Draw(t, "loss in percent"), 100)
	allLinks := schema.LinkSet{schema.Drawn(int64(len(g.Pairs)))}
	s.Faults = []schema.Fault{
		{At: 3 * time.Second, Until: heals, Kind: schema.Partition{Groups: [][]string{side, {"*"}}}},
		{Until: calm, Kind: schema.LinkChange{Links: allLinks, Set: schema.LinkValues{Loss: &loss}}},
	}
	s.Traffic = []schema.Traffic{{
		Kind: schema.Messages{}, To: schema.Target{How: schema.ToEach},
		Arrivals: "periodic", Start: converged, Interval: time.Second, Count: 1,
	}}
	return s
}

// finalGraph returns the links that work at the end of the run, weighted by latency.
func finalGraph(m *scenarios.Mesh, partition schema.Fault) *simple.WeightedDirectedGraph {
	g := simple.NewWeightedDirectedGraph(0, math.Inf(1))
	side := partition.Kind.(schema.Partition).Groups[0]
	for _, l := range m.Links {
		crosses := slices.Contains(side, m.Nodes[l.From].ID) != slices.Contains(side, m.Nodes[l.To].ID)
		if !crosses || partition.Until != 0 {
			g.SetWeightedEdge(g.NewWeightedEdge(simple.Node(l.From), simple.Node(l.To), float64(l.Latency.Least())))
		}
	}
	return g
}

// latencyByPair is a sink that keeps the latency of each message, by origin and receiver.
type latencyByPair map[[2]int]time.Duration

func (l latencyByPair) Emit(e *trace.Event) {
	if e.Kind == trace.EnvelopeDelivered && !e.Control {
		l[[2]int{int(e.Origin), int(e.Node)}] = e.Latency
	}
}
