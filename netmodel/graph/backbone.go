package graph

import (
	"cmp"
	"slices"

	"gonum.org/v1/gonum/graph/path"
	"gonum.org/v1/gonum/graph/simple"

	"meshsim/sim"
)

// MaxBackupLoss is the highest loss at which a link can replace another. olsrd refuses worse links.
const MaxBackupLoss = sim.One / 10 * 9

// CostedLink is one direction of a link.
type CostedLink struct {
	From, To sim.NodeID
	Cost     float64 // such as its loss or latency
}

// Backbone divides links into the two-way links that connect the mesh at the least cost, and the rest. Every detour
// around a needed link has a link that costs at least as much. Both lists begin with the costliest link, and
// have only the costlier direction of each. The order of the input decides ties.
func Backbone(links []CostedLink) (needed, spare []CostedLink) {
	links = slices.Clone(links)
	slices.SortStableFunc(links, func(a, b CostedLink) int { return cmp.Compare(b.Cost, a.Cost) })

	var pairs []CostedLink
	ranks := map[[2]sim.NodeID]int{}
	twoWay := simple.NewWeightedUndirectedGraph(0, 0)
	for _, l := range links {
		if rank, hasReverse := ranks[[2]sim.NodeID{l.To, l.From}]; hasReverse {
			// Kruskal breaks ties in map order, so the weights are ranks, which have none.
			twoWay.SetWeightedEdge(simple.WeightedEdge{F: simple.Node(l.From), T: simple.Node(l.To), W: float64(-rank)})
		} else {
			ranks[[2]sim.NodeID{l.From, l.To}] = len(pairs)
			pairs = append(pairs, l)
		}
	}
	tree := simple.NewWeightedUndirectedGraph(0, 0)
	path.Kruskal(tree, twoWay)
	for _, l := range pairs {
		if tree.HasEdgeBetween(int64(l.From), int64(l.To)) {
			needed = append(needed, l)
		} else {
			spare = append(spare, l)
		}
	}
	return needed, spare
}
