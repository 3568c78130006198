package features_test

import (
	"flag"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

var reachSeeds = flag.Int("reach-seeds", testsize.Pick(2, 8), "number of seeds for TestAdaptiveReach")

// TestAdaptiveReach compares adaptive routing with the ideal detector, or with shortest_path if
// there are no attackers. To print the figures for 30 seeds:
//
//	go test -tags full ./tests/features -run AdaptiveReach -v -reach-seeds 30
func TestAdaptiveReach(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const (
		grayhole = `adversary[0].behaviour="grayhole"`
		half     = `adversary[0].share="50%"`
		sinkhole = `adversary[0].behaviour="sinkhole"`
		honest   = `adversary=[]`
		lossy    = `link.loss="5%"`
		detector = `action=[{at="0s",kind="block",node="honest",peer="adversaries"}]`
	)
	for _, c := range []struct {
		name, file string
		set        []string
		points     float64 // by which the delivery ratio may be lower than the baseline's
	}{
		{"ring/blackhole", "ring", nil, 10},
		{"ring/grayhole", "ring", []string{grayhole, half}, 10},
		{"ring/sinkhole", "ring", []string{sinkhole}, 10},
		{"ring/loss", "ring", []string{honest, lossy}, 3},
		{"small world/blackhole", "small-world", nil, 10},
		{"small world/grayhole", "small-world", []string{grayhole, half}, 10},
		{"small world/sinkhole", "small-world", []string{sinkhole}, 10},
		{"small world/loss", "small-world", []string{honest, lossy}, 3},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			ideal := append(slices.Clone(c.set), `routing.strategy="shortest_path"`)
			if !slices.Contains(c.set, honest) {
				ideal = append(ideal, detector)
			}
			got, want := measureRouting(t, c.file, c.set), measureRouting(t, c.file, ideal)
			t.Logf("adaptive: %v; baseline: %v; data transmissions ×%.2f", got, want, float64(got.data)/float64(want.data))
			assert.GreaterOrEqual(t, got.percent(), want.percent()-c.points)
			assert.LessOrEqual(t, 2*got.data, 3*want.data)
			if !slices.Contains(c.set, honest) {
				assert.Equal(t, want.expected, want.delivered, "the ideal detector loses nothing")
			}
		})
	}
}

// routingTotals sums the measured part of several runs.
type routingTotals struct {
	expected, delivered     int64 // messages between honest nodes that are connected through honest nodes
	data                    int64 // transmissions
	dataBytes, controlBytes int64
	worst                   float64 // lowest delivery ratio of a run
}

func (r routingTotals) percent() float64 { return 100 * float64(r.delivered) / float64(r.expected) }

func (r routingTotals) String() string {
	each := func(n int64) float64 { return float64(n) / float64(r.expected) }
	return fmt.Sprintf("%.2f %% delivered (worst seed %.2f %%), per message %.2f data transmissions, %.0f data bytes, %.0f control bytes",
		r.percent(), 100*r.worst, each(r.data), each(r.dataBytes), each(r.controlBytes))
}

func measureRouting(t *testing.T, file string, set []string) routingTotals {
	sum := routingTotals{worst: 1}
	for seed := range sim.Seed(*reachSeeds) {
		s := scenariotest.Load(t, "testdata/adaptive/"+file+".toml", scenarios.WithSeed(seed+1), scenarios.WithSet(set...))
		moveFlowsToHonestNodes(t, s)
		m := scenariotest.Run(t, s, scenarios.Options{NoDigest: true}).Metrics
		connected := m.Traffic.Connected
		sum.expected += connected.Expected
		sum.delivered += connected.Delivered
		sum.worst = min(sum.worst, connected.DeliveryRatio)
		sum.data += m.Data.Transmissions
		sum.dataBytes += m.Links.Bytes - m.Control.Bytes
		sum.controlBytes += m.Control.Bytes
	}
	require.Positive(t, sum.expected)
	return sum
}

// moveFlowsToHonestNodes replaces each attacker at the end of a fixed flow with the next honest node.
func moveFlowsToHonestNodes(t *testing.T, s *schema.Scenario) {
	m, err := topology.New(s)
	require.NoError(t, err)
	attackers := assemble.Dishonest(s, m)
	for _, flow := range s.Traffic {
		for _, end := range [][]string{flow.From.IDs, flow.To.IDs} {
			for n, ok := m.Lookup(end[0]); ok && len(end) == 1 && slices.Contains(attackers, n); n, ok = m.Lookup(end[0]) {
				var number int
				_, err := fmt.Sscanf(end[0], "n%d", &number)
				require.NoError(t, err)
				end[0] = fmt.Sprintf("n%d", (number+1)%len(m.Nodes))
			}
		}
	}
}
