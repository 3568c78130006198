package netmodel

import (
	"slices"

	"meshsim/sim"
)

// maxIsland is the size of the largest island. Above it, searches of the whole network are quicker.
const maxIsland = 64

// island is a small set of nodes that no link joins to the others. A sparse network of moving nodes
// consists of islands. Their routes can be found at a cost that doesn't depend on the network's size.
type island struct {
	nodes []sim.NodeID // ascending; graph and trees number the nodes by their index here
	index []int32      // by node of the network: index in nodes + 1, or 0

	graphs [2]linkGraph // before and after the latest change
	trees  [2]tree      // likewise
	search search
}

// reset empties the island.
func (is *island) reset(t *linkTable) {
	if is.index == nil {
		is.index, is.search.labels = make([]int32, len(t.first)-1), make([]label, maxIsland)
	}
	for _, v := range is.nodes {
		is.index[v] = 0
	}
	is.nodes = is.nodes[:0]
}

func (is *island) add(v sim.NodeID) {
	if is.index[v] == 0 {
		is.nodes, is.index[v] = append(is.nodes, v), 1
	}
}

// grow adds all nodes that are connected to the island's, in either direction. It reports false if
// they are too many, or a large part of the network.
func (is *island) grow(t *linkTable) bool {
	for i := 0; i < len(is.nodes); i++ {
		if len(is.nodes) > min(maxIsland, len(is.index)/4) {
			return false
		}
		for _, link := range t.outOf(is.nodes[i]) {
			if t.up[link] {
				is.add(t.to[link])
			}
		}
		for _, link := range t.into(is.nodes[i]) {
			if t.up[link] {
				is.add(t.from[link])
			}
		}
	}
	slices.Sort(is.nodes)
	for i, v := range is.nodes {
		is.index[v] = int32(i + 1)
	}
	return true
}

// arrange copies the island's links that are up. The graph has no ranking, so it suits only
// buildByHeap, which follows the order of the links.
func (is *island) arrange(g *linkGraph, t *linkTable) {
	fill := func(a *adjacency, links func(sim.NodeID) []int32, otherEnd []sim.NodeID) {
		a.first, a.arcs = append(a.first[:0], 0), a.arcs[:0]
		for _, v := range is.nodes {
			for _, link := range links(v) {
				if t.up[link] {
					a.arcs = append(a.arcs, arc{t.mean[link], is.local(otherEnd[link]), link})
				}
			}
			a.first = append(a.first, int32(len(a.arcs)))
		}
	}
	fill(&g.in, t.into, t.from)
	fill(&g.out, t.outOf, t.to)
}

func (is *island) local(v sim.NodeID) sim.NodeID { return sim.NodeID(is.index[v] - 1) }

func (is *island) global(v sim.NodeID) sim.NodeID {
	if v == sim.NoNode {
		return v
	}
	return is.nodes[v]
}

// tree returns the paths to a destination in graph k.
func (is *island) tree(k int, destination sim.NodeID) *tree {
	t := &is.trees[k]
	t.destination, t.entries = is.local(destination), slices.Grow(t.entries[:0], maxIsland)[:len(is.nodes)]
	is.search.buildByHeap(t, &is.graphs[k])
	return t
}

// changesOnIsland is RouteChanges for a change within an island. It reports false for any other.
func (r *routes) changesOnIsland(yield func(Route)) bool {
	is := &r.island
	is.reset(&r.links)
	for link := range r.change.all {
		is.add(r.links.from[link])
		is.add(r.links.to[link])
	}
	if r.islandHops = 0; !is.grow(&r.links) {
		return false
	}
	r.islandHops = len(r.slot) / 8
	r.swapWithPrevious()
	is.arrange(&is.graphs[0], &r.links)
	r.swapWithPrevious()
	is.arrange(&is.graphs[1], &r.links)
	r.keepOutside(is)
	for _, d := range is.nodes {
		yieldDifferences(is.tree(0, d), is.tree(1, d), func(route Route) {
			yield(Route{is.global(route.Node), d, is.global(route.Next), route.Metric})
		})
	}
	return true
}

// keepOutside keeps the routes to all destinations outside an island valid after the latest change.
func (r *routes) keepOutside(is *island) {
	for i := range r.tables {
		if d := r.tables[i].destination; is.index[d] == 0 {
			r.keepTable(d)
		}
	}
	for i := range r.trees {
		if t := &r.trees[i]; t.version == r.change.before && is.index[t.destination] == 0 {
			t.version = r.version
		}
	}
	if r.masks == nil {
		return
	}
	for _, v := range is.nodes {
		r.masks.blocks[v/64].version = 0
	}
	for i := range r.masks.blocks {
		if b := &r.masks.blocks[i]; b.version == r.change.before {
			b.version = r.version
		}
	}
}

// hopOnIsland returns the next hop, or NoNode. It reports false unless the node is on an island.
// It spares a network that changes often from rebuilding its tables. After many calls without a
// change, tables are cheaper.
func (r *routes) hopOnIsland(from, to sim.NodeID) (next sim.NodeID, ok bool) {
	is := &r.island
	is.reset(&r.links)
	is.add(from)
	if !is.grow(&r.links) {
		r.islandHops = 0
		return sim.NoNode, false
	}
	if r.islandHops--; is.index[to] == 0 {
		return sim.NoNode, true
	}
	is.arrange(&is.graphs[1], &r.links)
	return is.global(is.tree(1, to).entries[is.local(from)].next), true
}
