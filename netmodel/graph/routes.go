package graph

import (
	"cmp"
	"slices"
	"time"

	"meshsim/netmodel"
	"meshsim/sim"
)

// Route is a path from one node to another.
type Route struct {
	Latency time.Duration // sum of the mean latencies of its links
	Path    []int         // both ends included
}

// Hops returns the number of links of the route.
func (r *Route) Hops() int { return len(r.Path) - 1 }

// Route returns the path that shortest_path takes in a run while everything is up: the
// one with the least cost (see SetCosts). If several nodes can be next on such a path,
// SetRanking decides between them. The route of a node to itself has only that node. It
// reports false if there is no path.
func (g *Graph) Route(source, destination int) (Route, bool) {
	latency, hops, ok := g.Distance(source, destination)
	if !ok {
		return Route{}, false
	}
	path := make([]int, 1, hops+1)
	path[0] = source
	for at := source; at != destination; path = append(path, at) {
		at = g.nextHop(at, destination)
	}
	return Route{latency, path}, true
}

// Distance returns the latency and the number of links of a route, without its path.
func (g *Graph) Distance(source, destination int) (latency time.Duration, hops int, ok bool) {
	vertex := destination
	if source != destination {
		vertex = g.sink[destination]
	}
	latency, hops, ok = g.router.Distance(sim.NodeID(source), sim.NodeID(vertex))
	if ok && g.cost != nil {
		latency = g.routeLatency(source, destination)
	}
	return latency, hops, ok
}

// nextHop returns the second node of a route, which must exist.
func (g *Graph) nextHop(source, destination int) int {
	next, _ := g.router.NextHop(sim.NodeID(source), sim.NodeID(g.sink[destination]))
	return g.owner[next]
}

// eachPair calls f for all ordered pairs of different nodes, grouped by destination,
// because one tree of shortest paths serves one destination.
func (g *Graph) eachPair(f func(source, destination int)) {
	for to := range g.names {
		for from := range g.names {
			if from != to {
				f(from, to)
			}
		}
	}
}

// Loads returns, for each of Edges, the number of routes of ordered pairs that cross it.
func (g *Graph) Loads() []int {
	loads := make([]int, len(g.edges))
	byHops := make([]int, len(g.names))
	through := make([]int, len(g.names)) // routes that start at or cross a node
	hops := make([]int, len(g.names))
	for to := range g.names {
		byHops = byHops[:0]
		for from := range g.names {
			_, h, ok := g.Distance(from, to)
			if hops[from], through[from] = h, 1; ok && from != to {
				byHops = append(byHops, from)
			}
		}
		slices.SortFunc(byHops, func(a, b int) int { return cmp.Compare(hops[b], hops[a]) })
		for _, from := range byHops { // farthest first, so that all routes through it are already counted
			next := g.nextHop(from, to)
			loads[g.edge(from, next)] += through[from]
			through[next] += through[from]
		}
	}
	return loads
}

// Paths returns the k shortest paths without repeated nodes, or fewer if there are fewer,
// sorted by cost, then by their nodes. The first is the Route. The method is J. Y.
// Yen, "Finding the K Shortest Loopless Paths in a Network", Management Science 17(11),
// 1971. gonum's version adds latencies as floats, which are inexact above 104 days, and
// does not define the order of equal paths.
//
// With links of latency 0 or a random ranking, equal paths may come in another order.
func (g *Graph) Paths(source, destination, k int) []Route {
	best, ok := g.Route(source, destination)
	if !ok || k < 1 {
		return nil
	}
	found := []Route{best}
	var candidates []Route
	for len(found) < k {
		last := found[len(found)-1]
		for spur := range last.Path[:last.Hops()] {
			if r, ok := g.spurPath(found, last.Path[:spur+1], destination); ok {
				candidates = append(candidates, r)
			}
		}
		if len(candidates) == 0 {
			break
		}
		next := slices.MinFunc(candidates, g.compareRoutes)
		candidates = slices.DeleteFunc(candidates, next.samePath) // it may have been found more than once
		found = append(found, next)
	}
	return found
}

// spurPath returns the best path that begins with root, does not return to a node of it,
// and leaves it by another link than the paths found so far. To find it, those links, and
// all links of the earlier nodes of root, are taken down.
func (g *Graph) spurPath(found []Route, root []int, destination int) (Route, bool) {
	spur := root[len(root)-1]
	var down []netmodel.Ends
	takeDown := func(from, to int) {
		down = append(down, netmodel.Ends{From: sim.NodeID(from), To: sim.NodeID(g.sink[to])})
	}
	for _, r := range found {
		if len(r.Path) > len(root) && slices.Equal(r.Path[:len(root)], root) {
			takeDown(spur, r.Path[len(root)])
		}
	}
	var latency time.Duration
	for i, node := range root[:len(root)-1] {
		l, _ := g.link(node, root[i+1])
		latency += l.Latency
		for _, out := range g.out(node) { // a node without outgoing links cannot be a relay
			takeDown(node, out.To)
		}
	}
	var rest Route
	var ok bool
	g.router.Without(down, func() { rest, ok = g.Route(spur, destination) })
	if !ok {
		return Route{}, false
	}
	return Route{latency + rest.Latency, slices.Concat(root, rest.Path[1:])}, true
}

func (r Route) samePath(other Route) bool { return slices.Equal(r.Path, other.Path) }

func (g *Graph) compareRoutes(a, b Route) int {
	return cmp.Or(cmp.Compare(g.routeCost(a), g.routeCost(b)), slices.Compare(a.Path, b.Path))
}
