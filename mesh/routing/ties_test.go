package routing

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/tests/nodetest"
)

// When its route is retracted, a node takes the first in rank of two equally short ones.
func TestDistanceVectorTieFollowsRanking(t *testing.T) {
	taken := map[sim.NodeID]bool{}
	for seed := range sim.Seed(10) {
		d := NewDistanceVector(rigConfig(), &mesh.StableStorage{})
		g := newRig(t, d, func(c *mesh.Config) { c.Ranking = seed.Ranking(nodetest.Keys(10)) })
		g.start(1)
		g.makeAdjacent(2, 3, 5)
		g.vector(2, vectorTo(7, 1, 30))
		g.vector(3, vectorTo(7, 1, 40))
		g.vector(5, vectorTo(7, 1, 20))
		g.vector(2, vectorTo(7, 0, unreachable))
		want := slices.MinFunc([]sim.NodeID{3, 5}, g.router.Ranking().Compare)
		assert.Equal(t, want, d.next(7), "seed %d", seed)
		taken[want] = true
	}
	assert.Len(t, taken, 2)
}
