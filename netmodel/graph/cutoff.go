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

// RankCutoffsFromAll returns the failures that cut nodes off from all of some distinct targets, by descending weight and
// then number of nodes. A target's own failure is ranked only if there are several. It also returns the nodes that have
// no route anyway. weights is indexed by node. A large graph gives a CostError, unless unlimited is set.
func (g *Graph) RankCutoffsFromAll(targets []int, weights []float64, unlimited bool) (ranked []Cutoff, unreachable []string, err error) {
	t := newPathTree(g)
	t.out, t.in, t.weights = t.in, t.out, weights // routes lead to the root
	root := int32(targets[0])
	if len(targets) > 1 {
		root = t.addRoot(targets)
	}
	t.grow(root)
	if steps := t.rerouteSteps(); steps > maxRankSteps && !unlimited {
		return nil, nil, &CostError{steps, maxRankSteps}
	}
	ranked, unreachable = []Cutoff{}, []string{}
	for v, name := range g.names {
		if t.distance[v] == infinite {
			unreachable = append(unreachable, name)
		} else if int32(v) != root {
			var node, link impact
			subtree := t.order[t.index[v]:][:t.size[v]]
			t.reroute(subtree[1:], int32(v), &node)
			t.reroute(subtree, none, &link)
			ranked = append(ranked, Cutoff{"node", name, nil, node.cut + 1, node.cutWeight + weights[v]})
			if link.cut > 0 && !slices.Contains(targets, v) {
				ends := g.namesOf(g.edges[g.edge(int(t.parent[v]), v)][:])
				ranked = append(ranked, Cutoff{"link", ends[0] + "-" + ends[1], ends, link.cut, link.cutWeight})
			}
		}
	}
	slices.SortStableFunc(ranked, func(a, b Cutoff) int { return cmp.Or(cmp.Compare(b.Weight, a.Weight), b.Nodes-a.Nodes) })
	return ranked, unreachable, nil
}

// addRoot adds a node that reaches each of its children at no cost.
func (t *pathTree) addRoot(children []int) int32 {
	root := int32(len(t.out))
	t.out, t.in, t.relays = append(t.out, nil), append(t.in, nil), append(t.relays, true)
	t.distance, t.detour = append(t.distance, 0), append(t.detour, 0)
	t.parent, t.index, t.size = append(t.parent, 0), append(t.index, 0), append(t.size, 0)
	t.depth, t.hops = append(t.depth, 0), append(t.hops, 0)
	for _, v := range children {
		t.out[root] = append(t.out[root], arc{int32(v), 0})
		t.relays[v] = true // real routes end here, so it need not be a relay
	}
	return root
}
