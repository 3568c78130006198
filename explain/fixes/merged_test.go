package fixes

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/verdict/failure"
)

func TestMergingKeepsNamedNodesAndDetours(t *testing.T) {
	s, err := load.Bytes([]byte(`version = 5
duration = "5s"
topology = { kind = "ring", nodes = 30 }
adversary = [{ nodes = "n15", behaviour = "blackhole" }]
fault = [{ kind = "pause", nodes = ["n0..n9"], at = "1s", until = "2s" }]
expect = [{ at_end = "route('n10', 'n20').up" }]
`), "ring.toml")
	require.NoError(t, err)
	mesh, err := topology.New(s)
	require.NoError(t, err)
	search := &Search{Scenario: s, Target: failure.Identity{Expr: s.Expects[0].AtEnd}}
	small, err := search.merged(mesh, 6, 0).Of(s)
	require.NoError(t, err)
	_, err = run.Validate(small)
	require.NoError(t, err)

	var links []string
	for _, l := range small.Links {
		links = append(links, l.Between[0]+"-"+l.Between[1])
	}
	assert.ElementsMatch(t, []string{"n0-n1", "n10-n1", "n10-n11", "n11-n15", "n15-n19", "n19-n20", "n20-n21", "n0-n21"}, links)
}

func TestInheritedLinksKeepDirectionsAndSettings(t *testing.T) {
	m := Miniature{mergedInto: map[string]string{"a": "a", "b": "b", "c": "c", "d": "d", "x": "a"}}
	mtu := new(int64(100))
	got := m.inheritedLinks([]schema.Links{
		{Between: []string{"a", "x"}},
		{Between: []string{"x", "b"}, MTU: mtu},
		{From: "c", To: "x"},
		{Between: []string{"x", "d"}},
		{From: "a", To: "d"},
	})
	assert.Equal(t, []schema.Links{{Between: []string{"a", "b"}, MTU: mtu}, {From: "c", To: "a"}, {From: "d", To: "a"}}, got)
}

func TestAMergedMeshThatFailsWithoutFaultsIsRejected(t *testing.T) {
	s, err := load.Bytes([]byte(`version = 5
duration = "5s"
topology = { kind = "ring", nodes = 30 }
fault = [{ kind = "pause", nodes = "n5", at = "1s", until = "2s" }]
expect = [{ at_end = "route('n10', 'n20').up" }]
`), "ring.toml")
	require.NoError(t, err)
	for _, needsFaults := range []bool{true, false} {
		search := &Search{
			Scenario: s, Target: failure.Identity{Name: s.Expects[0].AtEnd, Expr: s.Expects[0].AtEnd},
			Original: Outcome{At: s.Duration, Events: 100}, Budget: Budget{Runs: 10, Events: 1000},
			Run: func(small *schema.Scenario) Outcome {
				if _, err := run.Validate(small); err != nil || needsFaults && len(small.Faults) == 0 {
					return Outcome{Verdict: scenarios.Passed}
				}
				return Outcome{Verdict: scenarios.Failed}
			},
		}
		m := search.findMiniature()
		require.NotNil(t, m)
		assert.Equal(t, needsFaults, m.mergedInto != nil) // otherwise the routes come next
	}
}
