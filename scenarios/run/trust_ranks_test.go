package run_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/netmodel/graph"
	"meshsim/scenarios/run"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// levelsOf parses a table of trust levels: one row per node, with the first letter of
// each level.
func levelsOf(rows ...string) func(node, peer sim.NodeID) trace.Trust {
	return func(node, peer sim.NodeID) trace.Trust {
		for l := trust.Unknown; l <= trust.Blocked; l++ {
			if l.String()[0] == rows[node][peer] {
				return trace.Trust(l)
			}
		}
		panic("no level begins with " + rows[node][peer:])
	}
}

// a and b trust each other; c trusts both and is blocked by both; d knows a. Nobody
// trusts c and d, so their ranks come from random jumps only.
func TestRankTrust(t *testing.T) {
	t.Parallel()
	level := levelsOf(
		"-tbu",
		"t-bu",
		"tt-u",
		"puu-")
	ids := []string{"a", "b", "c", "d"}
	r := run.RankTrust(ids, level, nil)
	assert.Equal(t, trace.TrustLevels{Unknown: 5, Probing: 1, Trusted: 4, Blocked: 2}, r.Levels)
	// With all nodes pre-trusted, d always jumps, the others with probability 0.15: c = d
	// = j, where j = (0.15 + 0.85·d)/4, so 0.15/3.15; a and b share the rest.
	jump := 0.15 / 3.15
	want := []graph.Rank{{Node: "a", Value: 0.5 - jump}, {Node: "b", Value: 0.5 - jump}, {Node: "c", Value: jump}, {Node: "d", Value: jump}}
	equalRanks(t, want, r.EigenTrust)
	equalRanks(t, want, r.PageRank)
	equalRanks(t, []graph.Rank{{Node: "a", Value: 0.75}, {Node: "b", Value: 0.75}, {Node: "d", Value: 0.5}, {Node: "c", Value: 0.25}}, r.Reputation)

	// With b as the anchor, all jumps lead there: a = 0.85·b, b = 1 − a.
	r = run.RankTrust(ids, level, []sim.NodeID{1})
	equalRanks(t, []graph.Rank{{Node: "b", Value: 1 / 1.85}, {Node: "a", Value: 0.85 / 1.85}, {Node: "c"}, {Node: "d"}}, r.EigenTrust)
	equalRanks(t, want, r.PageRank)
}

func equalRanks(t *testing.T, want, got []graph.Rank) {
	t.Helper()
	require.Len(t, got, len(want))
	for i, w := range want {
		assert.Equal(t, w.Node, got[i].Node)
		assert.InDelta(t, w.Value, got[i].Value, 1e-6)
	}
}
