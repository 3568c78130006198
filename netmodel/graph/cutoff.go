package graph

import (
	"cmp"
	"slices"
)

// Cutoff is a single failure, with the nodes that lose their route to a target. A failed node is one of them.
type Cutoff struct {
	Kind    string   `json:"kind"`              // "node" or "link"
	Name    string   `json:"name"`              // of a link: "a-b"
	Between []string `json:"between,omitempty"` // the ends of a link
	Nodes   int      `json:"nodes_cut"`
	Weight  float64  `json:"weight_cut"` // the sum over those nodes
}

// RankCutoffs returns the failures that cut nodes off from a target, apart from the target's own, by
// descending weight and then number of nodes. It also returns the nodes that have no route anyway.
// weights is indexed by node. A large graph gives a CostError, unless unlimited is set.
func (g *Graph) RankCutoffs(target int, weights []float64, unlimited bool) (ranked []Cutoff, unreachable []string, err error) {
	t := newPathTree(g)
	t.out, t.in, t.weights = t.in, t.out, weights // routes lead to the root
	t.grow(int32(target))
	if steps := t.rerouteSteps(); steps > maxRankSteps && !unlimited {
		return nil, nil, &CostError{steps, maxRankSteps}
	}
	ranked, unreachable = []Cutoff{}, []string{}
	for v, name := range g.names {
		if t.distance[v] == infinite {
			unreachable = append(unreachable, name)
		} else if v != target {
			var node, link impact
			subtree := t.order[t.index[v]:][:t.size[v]]
			t.reroute(subtree[1:], int32(v), &node)
			t.reroute(subtree, none, &link)
			ranked = append(ranked, Cutoff{"node", name, nil, node.cut + 1, node.cutWeight + weights[v]})
			if link.cut > 0 {
				ends := g.namesOf(g.edges[g.edge(int(t.parent[v]), v)][:])
				ranked = append(ranked, Cutoff{"link", ends[0] + "-" + ends[1], ends, link.cut, link.cutWeight})
			}
		}
	}
	slices.SortStableFunc(ranked, func(a, b Cutoff) int { return cmp.Or(cmp.Compare(b.Weight, a.Weight), b.Nodes-a.Nodes) })
	return ranked, unreachable, nil
}
