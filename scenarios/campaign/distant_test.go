package campaign_test

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// shrinkDistant shrinks a failure that needs distant nodes. It counts the runs with over half of the nodes.
func shrinkDistant(t testing.TB, name string) (small *campaign.Shrunk, fullRuns int) {
	s, err := load.File(os.DirFS("testdata/distant"), name+".toml")
	require.NoError(t, err)
	mesh, err := topology.New(s)
	require.NoError(t, err)
	s = assemble.WithNodes(s, scenarios.Options{NewChecks: func(names []string) []trace.CheckingSink {
		if len(names) > len(mesh.Nodes)/2 {
			fullRuns++
		}
		return nil
	}})
	small, err = campaign.Shrinker{Attempts: 200}.Shrink(s) // as in a campaign
	require.NoError(t, err)
	return small, fullRuns
}

func TestDistantFailuresShrinkToASmallMesh(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for name, fix := range map[string]string{
		"far": "expect[0].limit=5s", "fragile": "fault=[]", "long": "routing.max_hops=6",
	} {
		t.Run(name, func(t *testing.T) {
			if name == "fragile" {
				testsize.ExtraExample(t)
			}
			small, _ := shrinkDistant(t, name)
			mesh, err := topology.New(small.Scenario)
			require.NoError(t, err)
			assert.LessOrEqual(t, len(mesh.Nodes), 6)
			assert.Equal(t, scenarios.Failed, runWith(t, small.Scenario).Verdict)
			assert.Equal(t, scenarios.Passed, runWith(t, small.Scenario, fix).Verdict)
			if name == "far" {
				assert.Contains(t, savedText(t, small), "It has links that the original lacks.")
			}
		})
	}
}

func TestAPartOfTheMeshHasNoNewLinks(t *testing.T) {
	t.Parallel()
	small, err := campaign.Shrinker{}.Shrink(mustLoad(t, `version = 5
duration = "2s"
topology = { kind = "line", nodes = 3 }
fault = [{ kind = "link_down", links = ["n0-n1"], at = "1s" }]
expect = [{ always = "route('n0', 'n1').up" }]`))
	require.NoError(t, err)
	assert.NotContains(t, savedText(t, small), "the original lacks")
}

func TestShrinkingACampaignsFileAddsNoLinks(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s := mustLoad(t, `version = 5
duration = "2s"
fuzz.heal_by = "1s"
topology = { kind = "line", nodes = 5 }
routing.max_hops = 1
traffic = [{ from = "n0", to = "n4", interval = "500ms" }]
expect = [{ at_end = "traffic.out_of_hops == 0" }]`)
	plain := s.Clone()
	plain.Record = &schema.Record{} // as run saves it
	small, err := campaign.Shrinker{}.Shrink(plain)
	require.NoError(t, err)
	assert.True(t, small.Repair.NewLinks)

	c := &campaign.Campaign{Scenario: (*scenarios.Scenario)(s), Faults: true, Seed: 1, Runs: 1, Attempts: 1}
	r, err := c.Run()
	require.NoError(t, err)
	require.NoError(t, c.Save(r, t.TempDir()))
	saved, err := load.File(nil, r.Signatures[0].File)
	require.NoError(t, err)
	small, err = campaign.Shrinker{}.Shrink(saved)
	require.NoError(t, err)
	assert.False(t, small.Repair.NewLinks)
	assert.Contains(t, savedText(t, small), "under_faults = true")
}

func savedText(t *testing.T, small *campaign.Shrunk) string {
	path, err := (&campaign.Saver{Folder: t.TempDir()}).Save(small, nil)
	require.NoError(t, err)
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(text)
}

func BenchmarkShrinkDistant(b *testing.B) {
	for _, name := range []string{"far", "fragile"} {
		b.Run(name, func(b *testing.B) {
			var fullRuns int
			for b.Loop() {
				_, fullRuns = shrinkDistant(b, name)
			}
			b.ReportMetric(float64(fullRuns), "full-size-runs")
		})
	}
}

func TestNumberedNodesWithListedLinksAreRemovedToo(t *testing.T) {
	t.Parallel()
	small, err := campaign.Shrinker{}.Shrink(mustLoad(t, `version = 5
duration = "2s"
topology = { kind = "links", nodes = 4 }
links = [{ between = ["n0", "n1"] }, { between = ["n1", "n2"] }, { between = ["n1", "n3"] }]
fault = [{ kind = "link_down", links = ["n0-n1"], at = "1s" }]
expect = [{ always = "route('n0', 'n1').up" }]`))
	require.NoError(t, err)
	mesh, err := topology.New(small.Scenario)
	require.NoError(t, err)
	assert.Len(t, mesh.Nodes, 2)
}
