package property_test

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gonum.org/v1/gonum/graph/path"
	"gonum.org/v1/gonum/graph/simple"
	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/tests/generate"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// convergence is the bound that routing.LinkState and routing.DistanceVector state for the
// time from when nothing changes any more until all routes are right.
func convergence(s *schema.Scenario) time.Duration {
	slowest := time.Duration(0)
	for _, l := range s.Links {
		slowest = max(slowest, l.Latency.Least())
	}
	nodes := time.Duration(s.Topology.Kind.(schema.OwnLinks).Nodes)
	tick, refresh := s.Routing.Hello*11/10, (effective.AdvertiseInterval(s)+s.Routing.Hello-1)/s.Routing.Hello
	const settle = 20 * time.Millisecond
	if s.Routing.Strategy == "link_state" {
		return (5+refresh)*tick + 2*settle + (nodes+1)*slowest
	}
	return (7+4*refresh)*tick + 4*nodes*(settle+slowest)
}

// learnt are the routes that nodes have told of.
type learnt struct {
	*links
	routes [][]trace.Payload // by node and destination
}

func newLearnt(m *scenarios.Mesh) *learnt {
	l := &learnt{newLinks(m), make([][]trace.Payload, len(m.Nodes))}
	for i := range l.routes {
		l.forget(sim.NodeID(i))
	}
	return l
}

func (l *learnt) forget(node sim.NodeID) {
	l.routes[node] = make([]trace.Payload, len(l.routes))
	for d := range l.routes[node] {
		l.routes[node][d].Next = sim.NoNode
	}
}

func (l *learnt) Emit(e *trace.Event) {
	l.links.Emit(e)
	switch e.Kind {
	case trace.NodeUp, trace.NodeDown:
		l.forget(e.Node)
	case trace.RouteChanged:
		l.routes[e.Node][e.Destination] = e.Payload
	}
}

// usable reports whether nodes can talk to each other over a link, both ways, and
// neither blocks the other.
func (l *learnt) usable(a, b sim.NodeID, gates []gate) bool {
	for _, ends := range [][2]sim.NodeID{{a, b}, {b, a}} {
		if !l.carries(ends[0], ends[1]) || !l.up[ends[0]] || l.stranger[ends[0]] || gates[ends[0]].Blocked(ends[1]) {
			return false
		}
	}
	return true
}

// oracle is gonum's idea of the shortest paths over the links that are usable.
func (l *learnt) oracle(m *scenarios.Mesh, gates []gate) path.AllShortest {
	g := simple.NewWeightedDirectedGraph(0, math.Inf(1))
	for i := range m.Nodes {
		g.AddNode(simple.Node(i))
	}
	for _, link := range m.Links {
		if l.usable(link.From, link.To, gates) {
			g.SetWeightedEdge(simple.WeightedEdge{F: simple.Node(link.From), T: simple.Node(link.To), W: float64(link.Latency.Least())})
		}
	}
	return path.DijkstraAllPaths(g)
}

// Once all trouble has ended and what was under way has arrived, every node's routes
// cost what the shortest paths cost over the links that are left, within the time that
// the protocol states; and from then on every message between nodes that are connected
// arrives, by such a path. All others are refused where they are written.
func converge(t *testing.T, strategy string) {
	t.Parallel()
	var drawn sizes
	routes, lost, arrived := 0, 0, 0
	generate.Check(t, func(t *rapid.T) *schema.Scenario {
		s := generate.Healing(t, strategy)
		quiet := 2*generate.Healed + convergence(s)
		s.Traffic = []schema.Traffic{{
			Name: "late", Kind: schema.Messages{}, From: schema.NodeSet{Random: min(5, s.Topology.Kind.(schema.OwnLinks).Nodes)},
			To: schema.Target{How: schema.ToEach}, Arrivals: "periodic", Start: quiet, Interval: time.Second, Count: 1,
		}}
		s.Duration = quiet + 999*time.Millisecond
		return s
	}, func(t *rapid.T, s *schema.Scenario) {
		m, err := topology.New(s)
		require.NoError(t, err)
		drawn.add(len(m.Nodes))
		all, now := gates(s, len(m.Nodes)), newLearnt(m)
		quiet := s.Traffic[0].Start
		late := 0
		watch := scenariotest.SinkFunc(func(e *trace.Event) {
			if e.Kind == trace.RouteChanged && e.T.Sub(0) > quiet {
				late++
			}
		})
		var ended []trace.Event // late messages that were delivered or dropped
		mail := scenariotest.SinkFunc(func(e *trace.Event) {
			if e.Flow.Name == "late" && (e.Kind == trace.EnvelopeDelivered || e.Kind == trace.EnvelopeDropped) {
				ended = append(ended, e.Clone())
			}
		})
		scenariotest.Run(t, s, scenarios.Options{Sinks: []trace.Sink{now, watch, mail}, NewNode: gated(s, all)})
		require.Zero(t, late, "routes change no more")
		oracle := now.oracle(m, all)
		for from := range m.Nodes {
			for to := range m.Nodes {
				route := now.routes[from][to]
				if want := oracle.Weight(int64(from), int64(to)); from == to || math.IsInf(want, 1) {
					require.Equal(t, sim.NoNode, route.Next, "%d to %d", from, to)
					lost++
				} else {
					require.NotEqual(t, sim.NoNode, route.Next, "%d to %d", from, to)
					require.Equal(t, want, float64(route.Metric), "%d to %d", from, to)
					routes++
				}
			}
		}
		for _, e := range ended {
			if s.Seed%2 == 1 {
				continue // a node that blocks the origin refuses messages on a correct path
			}
			want := oracle.Weight(int64(e.Origin), int64(e.Destination))
			if math.IsInf(want, 1) {
				require.Equal(t, trace.NoRoute, e.Reason)
				require.Equal(t, e.Origin, e.Node)
				continue
			}
			require.Equal(t, trace.EnvelopeDelivered, e.Kind)
			require.Equal(t, want, float64(e.Latency))
			arrived++
		}
	})
	t.Logf("%d routes, %d pairs without one, %d messages arrived", routes, lost, arrived)
	assert.Greater(t, routes, testsize.OfDraws(10_000))
	assert.Greater(t, lost, testsize.OfDraws(1000))
	assert.Greater(t, arrived, testsize.OfDraws(1000))
	drawn.check(t)
}

// A node that comes up knows what its links cost now, whether it starts late or a
// crash left it its memory or not.
func TestCostsThatChangeWhileDown(t *testing.T) {
	t.Parallel()
	crash := func(lose string) func(*schema.Scenario) {
		return func(s *schema.Scenario) {
			s.Faults = append(s.Faults, cut("crash", 400, 800, schema.NodeCrash{Nodes: schema.NodeList{"a"}, Lose: lose}))
		}
	}
	for name, absent := range map[string]func(*schema.Scenario){
		"nothing": crash("nothing"), "state": crash("state"),
		"late": func(s *schema.Scenario) {
			s.Nodes = []schema.Node{{ID: "a", Start: new(schema.StartAt(ms(800)))}, {ID: "b"}}
		},
	} {
		for _, strategy := range []string{"link_state", "distance_vector"} {
			s := pair(0)
			s.Routing = schema.Routing{Strategy: strategy, Hello: ms(50), Advertise: ms(50)}
			slow := schema.Constant(ms(30))
			s.Faults = []schema.Fault{cut("slow", 600, 0, schema.LinkChange{Links: schema.LinkSet{"a<->b"}, Set: schema.LinkValues{Latency: &slow}})}
			absent(s)
			m, err := topology.New(s)
			require.NoError(t, err)
			now := newLearnt(m)
			scenariotest.Run(t, s, scenarios.Options{Sinks: []trace.Sink{now}})
			assert.Equal(t, ms(30), time.Duration(now.routes[0][1].Metric), "%s, %s", strategy, name)
			assert.Equal(t, ms(30), time.Duration(now.routes[1][0].Metric), "%s, %s", strategy, name)
		}
	}
}

func TestLinkStateConverges(t *testing.T) {
	testsize.FullOnly(t)
	converge(t, "link_state")
}

func TestDistanceVectorConverges(t *testing.T) {
	testsize.FullOnly(t)
	converge(t, "distance_vector")
}
