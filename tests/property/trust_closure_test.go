package property_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/gen"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// Loss and a partition only delay trust. Every level ends at the trust closure, which is computed
// from the nodes' knowledge without simulating a message.
func TestTrustReachesTheClosure(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	options := scenarios.Options{}
	checkProperty(t, options, quorumScenario, func(s *schema.Scenario) ([]trace.Sink, func(*scenarios.Result) error) {
		final := levelByPair{}
		return []trace.Sink{final}, func(r *scenarios.Result) error { return checkClosure(s, r, final) }
	})
}

func checkClosure(s *schema.Scenario, r *scenarios.Result, final levelByPair) error {
	m, err := topology.New(s)
	if err != nil {
		return err
	}
	closure, err := assemble.Closure(s)
	if err != nil {
		return err
	}
	for node := range sim.NodeID(len(m.Nodes)) {
		for peer := range sim.NodeID(len(m.Nodes)) {
			if node == peer {
				continue
			}
			got, want := final[[2]sim.NodeID{node, peer}], closure.Level(node, peer)
			if got != want {
				return fmt.Errorf("%s's trust in %s is %v, want %v", m.Nodes[node].ID, m.Nodes[peer].ID, got, want)
			}
		}
	}
	if !r.Metrics.Trust.Converged {
		return errors.New("trust has not converged")
	}
	return nil
}

// quorumScenario generates up to 50 nodes, each of which knows some of the facts. A few speakers
// state theirs to all nodes during loss and a partition, so only retries can complete the exchange.
// A node that doesn't know a fact needs a quorum of trusted peers to confirm it.
func quorumScenario(t *rapid.T) *schema.Scenario {
	const calm, facts = 5 * time.Second, 3

	g := gen.Connected(50).Draw(t, "graph")
	s := g.Scenario(t)
	s.Duration = 5 * time.Minute
	s.Seed = sim.Seed(rapid.Uint32().Draw(t, "seed"))
	s.Ties = rapid.SampledFrom([]string{"random", "ordered"}).Draw(t, "ties")
	s.Trust.Quorum = rapid.Int64Range(1, 2).Draw(t, "quorum")
	for i := range facts {
		knownBy := g.Some(t, g.Nodes/2, g.Nodes, "known by")
		s.Knowledge.Facts = append(s.Knowledge.Facts, schema.Fact{ID: fmt.Sprint("f", i), KnownBy: knownBy})
	}

	side := g.Some(t, 1, g.Nodes-1, "side")
	loss := sim.Share(rapid.Int64Range(1, 50).Draw(t, "loss in percent"), 100)
	allLinks := schema.LinkSet{schema.Drawn(int64(len(g.Pairs)))}
	s.Faults = []schema.Fault{
		{At: time.Second, Until: calm, Kind: schema.Partition{Groups: [][]string{side, {"*"}}}},
		{Until: calm, Kind: schema.LinkChange{Links: allLinks, Set: schema.LinkValues{Loss: &loss}}},
	}
	speakers, all := schema.NodeSet{IDs: g.Some(t, 4, 8, "speakers")}, schema.Target{How: schema.ToEach}
	s.Traffic = []schema.Traffic{
		{Kind: schema.Handshakes{}, From: speakers, To: all, Arrivals: "periodic", Interval: time.Second, Count: 1},
		{Kind: schema.Facts{}, From: speakers, To: all, Arrivals: "periodic", Start: time.Second, Interval: time.Second, Count: facts},
	}
	return (*schema.Scenario)(s)
}
