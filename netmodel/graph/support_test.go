package graph

import (
	"math"
	"slices"

	"meshsim/netmodel"
)

// Find returns the number of the node with a name.
func (g *Graph) Find(name string) (int, bool) {
	i := slices.Index(g.names, name)
	return i, i >= 0
}

// Edges returns the pairs of nodes that are linked in either direction, the smaller node
// first, ascending. The slice belongs to the graph: do not change it.
func (g *Graph) Edges() [][2]int { return g.edges }

// Neighbours returns the nodes that are linked with a node in either direction,
// ascending. The slice belongs to the graph: do not change it.
func (g *Graph) Neighbours(node int) []int { return g.neighbours[node] }

// Suggest is SuggestWithin for links of any length.
func (g *Graph) Suggest(count int, places []netmodel.Place, unlimited bool) ([]Suggestion, error) {
	return g.SuggestWithin(count, places, math.Inf(1), unlimited)
}
