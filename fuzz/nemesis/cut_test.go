package nemesis

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// cutRing returns a ring of four nodes with the kind permanent_cut, and further settings.
func cutRing(t *testing.T, set ...string) *schema.Scenario {
	s, err := load.Bytes([]byte(`version = 5
duration = "10s"
topology = { kind = "ring", nodes = 4 }
routing.strategy = "flood"
fuzz.kinds = ["permanent_cut"]`), "ring.toml", scenarios.WithSet(set...))
	require.NoError(t, err)
	return s
}

func generatorOf(t *testing.T, s *schema.Scenario, seed sim.Seed) *Generator {
	g, err := NewGenerator(s.WithSeed(seed))
	require.NoError(t, err)
	return g
}

// latestCut describes the generator's latest cut without its time, as in "link_down of n0<->n1".
func latestCut(t *testing.T, g *Generator) string {
	require.Len(t, g.Added, 1)
	f := g.Added[0]
	assert.Zero(t, f.Until)
	assert.True(t, 1500*time.Millisecond <= f.At && f.At <= 3*time.Second, "begins at %v", f.At)
	what, _, _ := strings.Cut(strings.TrimPrefix(Describe(g.mesh, f), "permanent "), " at ")
	return what
}

func TestOtherKindsSelectTheVariantsOfACut(t *testing.T) {
	const announced, silent = "link_down of n0<->n1", "silent failure of n0<->n1"
	for _, c := range []struct {
		kinds, strategy string
		custom          bool
		want            []string
	}{
		{``, "flood", false, []string{announced, silent}},
		{`"default"`, "flood", false, []string{announced, silent}},
		{`"link_down"`, "flood", false, []string{announced}},
		{`"partition"`, "flood", false, []string{silent}},
		{`"link_down", "oneway_link"`, "flood", false, []string{announced, "link_down of n0->n1", "link_down of n1->n0"}},
		{`"partition", "oneway_link"`, "flood", false, []string{silent, "silent failure of n0->n1", "silent failure of n1->n0"}},
		{`"partition"`, "shortest_path", false, []string{announced}},
		{`"partition"`, "contact_graph", false, []string{announced}},
		{`"partition"`, "shortest_path", true, []string{silent}},
		{``, "direct", false, nil},
		{``, "direct", true, []string{announced, silent}},
	} {
		s := cutRing(t, `fuzz.kinds=["permanent_cut", `+c.kinds+`]`, "routing.strategy="+c.strategy, `fuzz.spare=["n2", "n3"]`)
		seen := map[string]bool{}
		for seed := range sim.Seed(3) {
			g := generatorOf(t, s, seed)
			g.Routing.IsCustom = c.custom
			for turn := range uint64(cutsInTurn) {
				if g.CutInTurn(turn) != nil {
					seen[latestCut(t, g)] = true
					links := g.Reach(g.Added).Permanent.Links
					assert.EqualValues(t, map[string]bool{"n0<->n1": true}, links, "%+v", c)
				}
			}
		}
		assert.ElementsMatch(t, c.want, slices.Collect(maps.Keys(seen)), "%+v", c)
	}
}

func TestSeedsCutEveryLinkInEveryVariant(t *testing.T) {
	for name, c := range map[string]struct{ seeds, step sim.Seed }{
		"consecutive seeds": {4, 1},
		"one seed a night":  {30, 1_000_000},
	} {
		s, seen := cutRing(t), map[string]bool{}
		for i := range c.seeds {
			g := generatorOf(t, s, (i+1)*c.step)
			for turn := range uint64(cutsInTurn) {
				require.NotNil(t, g.CutInTurn(turn))
				seen[latestCut(t, g)] = true
			}
		}
		assert.Len(t, seen, 4*2, name)
	}
}

func TestCutsPreferBusyLinks(t *testing.T) {
	g, busy := generatorOf(t, cutRing(t), 1), 0
	for range 40 {
		require.NotNil(t, g.CutBusyLink(nil, Load{linkPart(1, 2): 10 * loadPerFlow}))
		if strings.HasSuffix(latestCut(t, g), "n1<->n2") {
			busy++
		}
	}
	assert.Greater(t, busy, 30)
}

func TestNamingCutsChangesNoOtherRun(t *testing.T) {
	for _, others := range []string{`"default"`, `"default", "permanent_crash"`, `"hold", "oneway_link"`} {
		plain := cutRing(t, "topology.nodes=13", "fuzz.kinds=["+others+"]")
		named := cutRing(t, "topology.nodes=13", "fuzz.kinds=["+others+`, "permanent_cut"]`)
		for seed := range sim.Seed(4) {
			g, want := generate(t, plain.WithSeed(seed))
			cutter, got := generate(t, named.WithSeed(seed))
			assert.Equal(t, want.Faults, got.Faults, others)
			assert.Equal(t, g.RollLinks(nil).Faults, cutter.RollLinks(nil).Faults, others)

			assert.Nil(t, g.CutInTurn(0), others)
			assert.Nil(t, g.CutBusyLink(nil, nil), others)
			assert.Equal(t, cutter.Uint64(), g.Uint64(), "a cut that isn't named uses no random number")
		}
	}
}

func TestViolationsProtectACutFromShrinking(t *testing.T) {
	cut, detour := Violation{"cut", permanentCut}, Violation{"cut", "detour"}
	for _, kind := range []string{`"link_down", links = ["n0<->n1"]`, `"partition", groups = [["n0"], ["n1"]]`} {
		for _, c := range []struct {
			set  string
			want []Violation
		}{
			{"topology.nodes=3", []Violation{cut}},
			{"topology.kind=line", []Violation{cut, detour}},
			{`node=[{ id = "n2", role = "mute" }]`, []Violation{cut, detour}},
			{"fault[0].until=3s", []Violation{{"cut", "kinds"}}},
			{`fuzz.kinds=["default"]`, []Violation{{"cut", "heal_by"}}},
		} {
			m, err := NewModel(cutRing(t, fmt.Sprintf(`fault=[{ name = "cut", at = "2s", kind = %s }]`, kind), c.set))
			require.NoError(t, err)
			assert.Equal(t, c.want, m.Violations(), "%s with %s", kind, c.set)
		}
	}
}

func TestQuietTimeCountsFromACut(t *testing.T) {
	g := generatorOf(t, cutRing(t), 1)
	for turn := range uint64(cutsInTurn) {
		s := g.CutInTurn(turn)
		assert.Equal(t, s.Duration-s.Faults[0].At, s.QuietTime())
		s.Fuzz = nil
		assert.Zero(t, s.QuietTime())
	}
}
