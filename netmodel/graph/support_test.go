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

// Suggest picks up to count new links greedily, between nodes that have no link in either
// direction. Each is the one that most reduces the sum of Failure.PairsCut over all single
// failures, including its own. Ties go to the shortest link, and then to the first in the
// graph's order. The result is shorter than count if no further link reduces the sum.
//
// places has the position of each node. Suggest returns a CostError for a large graph, such as a
// line of more than about 2,150 nodes, unless unlimited is set (topology --all). It always refuses
// more than 5,000 nodes.
func (g *Graph) Suggest(count int, places []netmodel.Place, unlimited bool) ([]Suggestion, error) {
	return g.SuggestWithin(count, places, math.Inf(1), unlimited)
}
