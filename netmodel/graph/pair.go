package graph

import "fmt"

// Pair describes the connection between two nodes, from Source to Destination.
type Pair struct {
	Source      string       `json:"source"`
	Destination string       `json:"destination"`
	Paths       []NamedRoute `json:"paths"`          // the best first; empty if there is none
	Disjoint    int64        `json:"disjoint_paths"` // largest number of paths that share no link
	MinCut      [][]string   `json:"min_cut"`        // as many directed links, whose loss leaves no path
	Bandwidth   *int64       `json:"bandwidth"`      // bit/s of all paths together; null: unlimited
	Bottleneck  [][]string   `json:"bottleneck"`     // the links that limit Bandwidth
	LeftOut     string       `json:"left_out,omitempty"`
}

// Between returns the k best paths from one node to another, and what limits them. Unless
// all is set, it returns fewer than k where each takes long to find, and LeftOut says so.
func (g *Graph) Between(source, destination, k int, all bool) *Pair {
	p := &Pair{Source: g.names[source], Destination: g.names[destination], Paths: []NamedRoute{}}
	if _, hops, ok := g.Distance(source, destination); ok && !all {
		each := max(1, int64(hops)) * int64(len(g.names)+len(g.links)) // one search for each hop of the previous path
		if fit := 1 + maxRouteSteps/each; int64(k) > fit {
			p.LeftOut = fmt.Sprintf("path %d and later, which need %d steps each", fit+1, each)
			k = int(fit)
		}
	}
	for _, r := range g.Paths(source, destination, k) {
		p.Paths = append(p.Paths, g.NameRoute(r))
	}
	fewest := g.MinCut(source, destination)
	p.Disjoint, p.MinCut = fewest.Capacity, g.namesOfPairs(fewest.Links)
	narrowest := g.Bottleneck(source, destination)
	p.Bottleneck = g.namesOfPairs(narrowest.Links)
	if !narrowest.Unlimited {
		p.Bandwidth = &narrowest.Capacity
	}
	return p
}
