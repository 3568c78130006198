package sim

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestZeroRankingIsKeyOrder(t *testing.T) {
	r := Ranking{}.Of(2).For(7)
	assert.True(t, r.Less(0, 1))
	assert.Equal(t, 1, r.Compare(5, 3))
	ids := []NodeID{2, 0, 1}
	r.Shuffle(ids)
	assert.Equal(t, []NodeID{2, 0, 1}, ids)
}

// Another node changes the numbers of the nodes, but not their ranks.
func TestRanksDependOnKeysOnly(t *testing.T) {
	few, more := Seed(1).Ranking([]string{"b", "d"}), Seed(1).Ranking([]string{"a", "b", "c", "d"})
	assert.Equal(t, few.Of(0).For(9).rank(1), more.Of(1).For(9).rank(3))
	assert.Equal(t, few, more.Among([]NodeID{1, 3}))
}

// Each of the 24 orders of four nodes is equally likely, whichever input varies.
func TestRankingsAreUniform(t *testing.T) {
	const samples = 4800
	keys := []string{"n0", "n1", "n2", "n3"}
	for len(keys) < samples {
		keys = append(keys, string(rune(len(keys))))
	}
	fixed := Seed(1).Ranking(keys)
	for name, ranking := range map[string]func(int) Ranking{
		"seed":    func(i int) Ranking { return Seed(i).Ranking(keys[:4]).Of(0) },
		"node":    func(i int) Ranking { return fixed.Of(NodeID(i)) },
		"subject": func(i int) Ranking { return fixed.Of(0).For(uint64(i)) },
	} {
		counts := map[[4]NodeID]int{}
		for i := range samples {
			order := [4]NodeID{0, 1, 2, 3}
			ranking(i).Shuffle(order[:])
			counts[order]++
		}
		assert.Len(t, counts, 24, name)
		for order, n := range counts {
			assert.InDelta(t, samples/24, n, 56, "%s: %v", name, order) // four standard deviations
		}
	}
}
