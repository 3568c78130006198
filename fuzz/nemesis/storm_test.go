package nemesis

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/schema"
	"meshsim/sim"
)

func stormGenerator(t *testing.T, text string) *Generator {
	g, err := NewGenerator(loadText(t, "version = 5\nduration = '40s'\n"+text))
	require.NoError(t, err)
	return g
}

func storms(t *testing.T, g *Generator, load Load) (all []*schema.Scenario) {
	for range 8 {
		s := g.Storm(load)
		require.NotNil(t, s)
		all = append(all, s)
	}
	return all
}

func TestStormsStayWithinTheModel(t *testing.T) {
	for _, kinds := range []string{
		`"default", "permanent_crash"`, `"link_down"`, `"oneway_link", "delay"`, `"link_down", "loss", "pause"`,
	} {
		g := stormGenerator(t, `topology = { kind = "ring", nodes = 5 }
fuzz = { spare = "n4", max_down = 1, heal_by = "10s", kinds = [`+kinds+`] }`)
		for _, s := range storms(t, g, nil) {
			m, err := NewModel(s)
			require.NoError(t, err)
			assert.Empty(t, m.Violations())
			assert.NotContains(t, fmt.Sprint(s.Faults), "n4")
			for _, f := range s.Faults {
				if change, _ := f.Kind.(schema.LinkChange); change.Set.Latency != nil {
					assert.True(t, g.allows("delay"))
					assert.LessOrEqual(t, f.Until+change.Set.Latency.Most(), 10*time.Second)
				}
			}
		}
	}
}

func TestStormsNeverImproveALink(t *testing.T) {
	const line = "topology = { kind = 'line', nodes = 2 }\n"
	const ms, bad = time.Millisecond, "latency = '2s', loss = '50%'"
	profile := filepath.Join(t.TempDir(), "profile.csv")
	require.NoError(t, os.WriteFile(profile, []byte("time,latency,loss\n0s,1s,60%\n"), 0o600))
	replaced, clogged := []string{"loss", "jitter"}, []string{"loss", "clog"}
	for name, test := range map[string]struct {
		text  string
		worst linkBounds // of n1->n0
		want  []string
	}{
		"slow and lossy": {line + "link = {" + bad + "}", linkBounds{sim.One / 2, 2000 * ms}, replaced},
		"one direction":  {line + "links = [{ from = 'n1', to = 'n0', " + bad + "}]", linkBounds{sim.One / 2, 2000 * ms}, replaced},
		"own fault": {
			line + "fault = [{ kind = 'link_set', links = 'n1->n0', at = '0s', set = {" + bad + "} }]",
			linkBounds{sim.One / 2, 2000 * ms}, replaced,
		},
		"uniform":     {line + "link.latency.uniform = { min = '1ms', max = '90ms' }", linkBounds{0, 90 * ms}, replaced},
		"normal":      {line + "link.latency.normal = { mean = '50ms', stddev = '10ms' }", linkBounds{0, 140 * ms}, replaced},
		"exponential": {line + "link.latency.exponential = { mean = '2ms' }", linkBounds{0, 88 * ms}, replaced},
		"long tail":   {text: line + "link.latency.pareto = { scale = '5ms', shape = 2 }", want: clogged},
		"very slow":   {text: line + "link.latency = '30s'", want: clogged},
		"profile":     {text: line + "link.latency.profile.file = '" + profile + "'", want: []string{"clog"}},
		"radio":       {line + "radio.preset = 'long_fast'\nlink.loss = '50%'", linkBounds{loss: sim.One / 2}, []string{"loss"}},
	} {
		t.Run(name, func(t *testing.T) {
			g := stormGenerator(t, test.text)
			got := map[string]bool{}
			for _, s := range storms(t, g, nil) {
				for _, f := range s.Faults[len(g.faults):] {
					switch change, _ := f.Kind.(schema.LinkChange); {
					case is[schema.Clog](f.Kind):
						got["clog"] = true
					case slices.Contains(change.Links, "n0->n1"):
					case change.Set.Loss != nil:
						got["loss"] = true
						assert.Greater(t, *change.Set.Loss, test.worst.loss)
					case change.Set.Latency != nil:
						got["jitter"] = true
						assert.GreaterOrEqual(t, change.Set.Latency.Least(), test.worst.latency)
					}
				}
			}
			assert.ElementsMatch(t, test.want, slices.Collect(maps.Keys(got)))
		})
	}
}

func TestStormsSurroundALoadedLink(t *testing.T) {
	g := stormGenerator(t, "topology = { kind = 'ring', nodes = 50 }\nfuzz.kinds = ['link_down']")
	ends := g.mesh.Named([]string{"n24", "n25"})
	for _, s := range storms(t, g, Load{linkPart(ends[0], ends[1]): 1000 * loadPerFlow}) {
		for _, f := range s.Faults {
			assert.Regexp(t, `n2\d`, f.Kind.(schema.LinkDown).Links[0])
		}
	}
}

func TestStormsNeedLinkOutages(t *testing.T) {
	g := stormGenerator(t, "topology = { kind = 'ring', nodes = 4 }\nfuzz.kinds = ['crash', 'loss']")
	assert.Nil(t, g.Storm(nil))
}

func TestACutFollowsItsStormInTime(t *testing.T) {
	g := stormGenerator(t, `topology = { kind = "ring", nodes = 5 }
routing.strategy = "link_state"
fuzz = { heal_by = "20s", kinds = ["default", "permanent_cut"] }`)
	for range 8 {
		s := g.CutAfterStorm(nil)
		require.NotNil(t, s)
		storm, cut := s.Faults[:len(s.Faults)-1], s.Faults[len(s.Faults)-1]
		require.NotEmpty(t, storm)
		assert.Equal(t, s.Faults, g.Added)
		assert.IsType(t, schema.Partition{}, cut.Kind, "the cut is silent")
		assert.Zero(t, cut.Until)
		assert.LessOrEqual(t, cut.At, g.From+g.span()/2+100*time.Millisecond)
		for _, f := range storm {
			assert.LessOrEqual(t, f.Until, cut.At)
		}
	}
}

func TestTheCutHitsANodeThatRestartedWithItsMemory(t *testing.T) {
	const ring = `topology = { kind = "ring", nodes = 30 }
routing = { strategy = "link_state", max_hops = 30 }
fuzz.heal_by = "20s"
`
	g := stormGenerator(t, ring+`fuzz.kinds = ["default", "permanent_cut"]`)
	for range 8 {
		s := g.CutAfterRestarts(nil)
		require.NotNil(t, s)
		cut, restarts := s.Faults[len(s.Faults)-1], 0
		ends := slices.Concat(cut.Kind.(schema.Partition).Groups...)
		for _, f := range s.Faults {
			if crash, isCrash := f.Kind.(schema.NodeCrash); isCrash && crash.Lose != "state" {
				assert.Subset(t, ends, crash.Nodes)
				assert.LessOrEqual(t, f.Until, cut.At)
				restarts++
			}
		}
		assert.Positive(t, restarts)
	}

	g = stormGenerator(t, ring+`fuzz.kinds = ["link_down", "permanent_cut"]`)
	for _, f := range g.CutAfterRestarts(nil).Faults {
		assert.IsType(t, schema.LinkDown{}, f.Kind, "the model allows no crash")
	}
}
