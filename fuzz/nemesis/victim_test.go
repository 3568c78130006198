package nemesis

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

const seedsBetweenNights = 1_000_000

// withSlowBackups returns a line of 13 nodes, in which slow links bypass n6, n2 and n10, the slowest first.
// The other inner nodes are cut vertices.
func withSlowBackups(t *testing.T, set ...string) *schema.Scenario {
	nodes := []string{`{ id = "n0" }`}
	links := []string{
		`{ between = ["n5", "n7"], latency = "5s" }`,
		`{ between = ["n1", "n3"], latency = "500ms" }`,
		`{ between = ["n9", "n11"], latency = "50ms" }`,
	}
	for n := 1; n < 13; n++ {
		nodes = append(nodes, fmt.Sprintf(`{ id = "n%d" }`, n))
		links = append(links, fmt.Sprintf(`{ between = ["n%d", "n%d"], latency = "1ms" }`, n-1, n))
	}
	s, err := load.Bytes(fmt.Appendf(nil, `version = 5
duration = "20s"
topology.kind = "links"
fuzz.kinds = ["permanent_crash"]
node = [%s]
links = [%s]`, strings.Join(nodes, ", "), strings.Join(links, ", ")), "backups.toml", scenarios.WithSet(set...))
	require.NoError(t, err)
	return s
}

// victimAfterLinks returns the node that crashes for good after the rolling link outages, if only n3<->n4 is busy.
func victimAfterLinks(t *testing.T, s *schema.Scenario, seed sim.Seed) string {
	g := generatorOf(t, s, seed)
	ends := g.mesh.Named([]string{"n3", "n4"})
	return crashed(g.RollLinks(Load{linkPart(ends[0], ends[1]): 10_000 * loadPerFlow}).Faults)[0]
}

func TestPermanentCrashAlternatesBetweenRankingAndLoad(t *testing.T) {
	for set, want := range map[string][]string{
		`fuzz.spare=[]`:     {"n6", "n2", "n6", "n10", "n6"},
		`fuzz.spare=["n6"]`: {"n2", "n10", "n2"},
		`adversary=[{ nodes = "n6", behaviour = "blackhole" }]`: {"n2", "n10", "n2"},
	} {
		s := withSlowBackups(t, set)
		for i, ranked := range want {
			assert.Equal(t, ranked, victimAfterLinks(t, s, sim.Seed(2*i)), set)
			assert.Contains(t, []string{"n3", "n4"}, victimAfterLinks(t, s, sim.Seed(2*i+1)), set)
		}
	}
}

func TestShortNightsGoDownTheRanking(t *testing.T) {
	s, nights := withSlowBackups(t), map[string]int{}
	for night := range sim.Seed(30) {
		for seed := range sim.Seed(2) {
			nights[victimAfterLinks(t, s, night*seedsBetweenNights+seed)]++
		}
	}
	assert.Greater(t, nights["n6"], nights["n2"])
	assert.Positive(t, nights["n2"])
	assert.Positive(t, nights["n10"])
}

func TestShortNightsReachEveryCutVertex(t *testing.T) {
	victims := map[string]bool{}
	for night := range sim.Seed(30) {
		g := onLine(t, night*seedsBetweenNights, `fuzz = { kinds = ["permanent_crash"], spare = ["n5..n15"] }`)
		victims[crashed(g.RollNodes(nil).Faults)[0]] = true
	}
	assert.Equal(t, []string{"n1", "n2", "n3", "n4"}, slices.Sorted(maps.Keys(victims)))
}
