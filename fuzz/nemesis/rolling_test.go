package nemesis

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// onLine returns a generator for a line of 16 nodes, whose faults end by 12 s.
func onLine(t *testing.T, seed sim.Seed, text string) *Generator {
	s, err := load.Bytes([]byte("version = 5\nduration = '20s'\ntopology = { kind = 'line', nodes = 16 }\n"+text), "line.toml")
	require.NoError(t, err)
	g, err := NewGenerator(s.WithSeed(seed))
	require.NoError(t, err)
	return g
}

func crashed(faults []schema.Fault) (ids []string) {
	for _, f := range faults {
		ids = append(ids, f.Kind.(schema.NodeCrash).Nodes...)
	}
	return ids
}

func TestRollingTakesEachPartDownOnce(t *testing.T) {
	g := onLine(t, 1, "fuzz.heal_by = '11999999999ns'")
	assert.ElementsMatch(t, g.mesh.IDs(), crashed(g.RollNodes(nil).Faults))
	links := map[string]bool{}
	for _, f := range g.RollLinks(nil).Faults {
		links[f.Kind.(schema.LinkDown).Links[0]] = true
		assert.Zero(t, f.At%time.Millisecond+f.Until%time.Millisecond)
	}
	assert.Len(t, links, 15)

	small, err := NewGenerator(mustLoad(t, "topology = { kind = 'ring', nodes = 12 }"))
	require.NoError(t, err)
	assert.Nil(t, small.RollLinks(nil))
	assert.Nil(t, small.RollNodes(nil))
}

func TestLoadedLinkGetsTheLongestOutage(t *testing.T) {
	for seed := range sim.Seed(5) {
		first := onLine(t, seed, "").RollLinks(Load{linkPart(0, 1): 1000 * loadPerFlow}).Faults[0]
		assert.Equal(t, schema.LinkDown{Links: schema.LinkSet{"n0<->n1"}}, first.Kind)
		assert.Equal(t, 6*time.Second, first.Until-first.At)
	}
}

func TestRollingKeepsTheModel(t *testing.T) {
	for _, text := range []string{
		`fuzz.spare = ["n0..n6"]`,
		`fuzz.max_down = 1`,
		`fuzz.kinds = ["pause", "oneway_link"]`,
		`fuzz = { kinds = ["default", "permanent_crash"], max_down = 1, spare = ["n1..n9"] }`,
		`fuzz.heal_by = "3ns"`,
		"fuzz.heal_by = '9s'\nmeasure.warmup = '5s'",
		"fuzz.max_down = 2\nnode = [{ id = 'n4', start = '6s' }]",
	} {
		g := onLine(t, 1, text)
		for _, s := range []*schema.Scenario{g.RollLinks(nil), g.RollNodes(nil)} {
			require.NotNil(t, s, text)
			m, err := NewModel(s)
			require.NoError(t, err)
			assert.Empty(t, m.Violations(), text)
			for _, f := range s.Faults {
				hit, _ := g.mesh.Targets(f.Kind)
				for _, link := range hit.Links {
					hit.Nodes = append(hit.Nodes, link.From, link.To)
				}
				assert.False(t, slices.ContainsFunc(hit.Nodes, func(n sim.NodeID) bool { return slices.Contains(g.spare, n) }), text)
				assert.GreaterOrEqual(t, f.At, s.Measure.Warmup, text)
			}
		}
	}
	assert.Nil(t, onLine(t, 1, `fuzz.kinds = ["loss"]`).RollLinks(nil))
}

func TestRestartsSpareAdversariesAndDueActions(t *testing.T) {
	for seed := range sim.Seed(14) {
		s := onLine(t, seed, `fuzz.kinds = ["crash", "permanent_crash"]
adversary = [{ nodes = { random = 3 }, behaviour = "blackhole" }]
action = [{ at = "5s", node = "honest", kind = "block", peer = "adversaries" }, { at = "15s", node = "n7", kind = "block", peer = "n0" }]`).RollNodes(nil)
		mesh, err := topology.New(s)
		require.NoError(t, err)
		for i, id := range crashed(s.Faults) {
			f := s.Faults[i]
			assert.NotContains(t, mesh.IDsOf(mesh.Named([]string{schema.Adversaries})), id)
			assert.False(t, f.At <= 5*time.Second && 5*time.Second <= f.Until, f)
			assert.False(t, id == "n7" && f.Until == 0, f)
		}
	}
}

func TestPermanentCrashTakesCutVerticesInTurn(t *testing.T) {
	var inner, victims []string
	for seed := range sim.Seed(14) {
		inner = append(inner, fmt.Sprintf("n%d", 1+seed))
		victims = append(victims, crashed(onLine(t, seed, `fuzz.kinds = ["permanent_crash"]`).RollNodes(nil).Faults)...)
	}
	slices.Sort(inner) // as the nodes are numbered
	assert.Equal(t, inner, victims)
}

func TestDefaultAmongOtherKinds(t *testing.T) {
	assert.ElementsMatch(t, append(onLine(t, 1, "").Kinds(), permanentCrash), onLine(t, 1, `fuzz.kinds = ["default", "permanent_crash"]`).Kinds())
}

func TestDescribe(t *testing.T) {
	for fault, want := range map[string]string{
		`kind = "crash", nodes = "n1"`:                                         "permanent crash of n1 at 1s",
		`kind = "crash", nodes = "n1", lose = "state", until = "1000020001ns"`: "crash of n1 with loss of state from 1s to 1.00002s",
		`kind = "link_down", links = "n1->n2", until = "1999999999ns"`:         "link_down of n1->n2 from 1s to 2s",
		`kind = "partition", groups = [["n1..n5"], ["*"]], until = "2s"`:       "partition of n1, n2, n3 and 2 more from 1s to 2s",
	} {
		g := onLine(t, 1, "fault = [{ at = '1s', "+fault+" }]")
		assert.Equal(t, want, Describe(g.mesh, g.base.Faults[0]))
	}
}
