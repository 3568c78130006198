package forwarding

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/sim"
)

func TestSearchTree(t *testing.T) {
	links := [][]sim.NodeID{0: {1, 2}, 1: {0, 3}, 2: {4}, 3: {4, 5}, 4: nil, 5: {3}}
	neighbours := func(n sim.NodeID) []sim.NodeID { return links[n] }
	allows := func(from, to sim.NodeID) bool { return from != 3 || to != 5 }

	tree := NewSearchTree(len(links))
	assert.Equal(t, []sim.NodeID{0, 1, 2, 3, 4}, tree.Search(0, neighbours, allows))
	assert.Equal(t, [][2]sim.NodeID{{2, 4}, {0, 2}}, tree.HopsTo(4), "the path through node 1 is longer")
	assert.Empty(t, tree.HopsTo(0))
	assert.False(t, tree.Reaches(5))
	assert.Empty(t, tree.HopsTo(5))

	assert.Empty(t, tree.Search(3, neighbours, allows), "the first search found the start")
	assert.Equal(t, []sim.NodeID{5}, tree.Search(5, neighbours, allows), "the first search found the others")
}
