package property_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/scenarios/gen"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// With default timers, trust converges on slow links and leaves room for messages, however often nodes
// state their facts. See "Pacing" in docs/spec/protocols.md.
func TestPacedTrustFitsSlowLinks(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	checkProperty(t, scenarios.Options{}, slowMesh, func(s *schema.Scenario) ([]trace.Sink, func(*scenarios.Result) error) {
		return nil, func(r *scenarios.Result) error { return checkTrustAndDelivery(s, r) }
	})
}

// The property would prove nothing if its links had room for unpaced requests.
func TestSlowLinksNeedPacing(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for example := range 30 {
		s := rapid.Custom(slowMesh).Example(example)
		if nodesOf(s) > 12 {
			continue // a large collapse takes long to simulate
		}
		s.Trust.Pacing = new(false)
		if checkTrustAndDelivery(s, scenariotest.Run(t, s, scenarios.Options{})) != nil {
			s.Trust.Pacing = nil
			require.NoError(t, checkTrustAndDelivery(s, scenariotest.Run(t, s, scenarios.Options{})))
			return
		}
	}
	t.Fatal("all examples passed without pacing")
}

func nodesOf(s *schema.Scenario) int64 { return s.Topology.Kind.(schema.OwnLinks).Nodes }

func checkTrustAndDelivery(s *schema.Scenario, r *scenarios.Result) error {
	n, traffic := nodesOf(s), r.Metrics.Traffic
	if trusted := r.Metrics.Trust.Levels.Trusted; trusted != n*(n-1) {
		return fmt.Errorf("%d of %d pairs trust each other", trusted, n*(n-1))
	}
	if onTime := traffic.Expected - traffic.Late; traffic.Due == 0 || 10*onTime < 9*traffic.Due {
		return fmt.Errorf("%d of %d messages are on time", onTime, traffic.Due)
	}
	return nil
}

// slowMesh generates the premises of the guarantee, and ends at its deadline. Few meshes are large,
// because all pairs shake hands.
func slowMesh(t *rapid.T) *schema.Scenario {
	seed := sim.Seed(rapid.Uint32().Draw(t, "seed"))
	least, most := 5, 16
	if seed%20 == 19 {
		least, most = 50, 50
	}
	g := gen.Connected(most).Draw(t, "graph")
	for g.Nodes < least {
		g = withNode(g, g.Some(t, 1, 2, "neighbours"))
	}
	s := g.Scenario(t)
	s.Seed = seed
	for i := range s.Links {
		s.Links[i].Latency = new(schema.Constant(time.Duration(rapid.IntRange(1, 50).Draw(t, "latency in ms")) * time.Millisecond))
	}
	bandwidth := max(9600, 1500*g.Nodes) << rapid.IntRange(0, 6).Draw(t, "doublings of the least bandwidth")
	s.Link.Bandwidth = schema.BitRate(bandwidth)
	s.Routing.Strategy = rapid.SampledFrom([]string{"link_state", "distance_vector", "shortest_path"}).Draw(t, "strategy")
	s.Handshake.Auto = "all"
	s.Knowledge.Facts = []schema.Fact{{ID: "charter", KnownBy: schema.NodeList{"*"}}}

	share := time.Duration(g.Nodes) * 6400 * time.Second / time.Duration(bandwidth)
	s.Duration = 30*time.Second + 4*time.Duration(g.Nodes)*share
	interval := rapid.SampledFrom([]time.Duration{10 * time.Second, 2 * time.Second, time.Hour}).Draw(t, "interval of facts")
	s.Traffic = []schema.Traffic{
		{Kind: schema.Facts{}, To: schema.Target{How: schema.ToEach}, Arrivals: "periodic", Start: 5 * time.Second, Interval: interval},
		{Size: schema.Size{Kind: schema.FixedSize{Bytes: 40}}, Deadline: 2*time.Second + 4*share, Start: 10 * time.Second, Interval: max(2*share, time.Second)},
	}
	return (*schema.Scenario)(s)
}
