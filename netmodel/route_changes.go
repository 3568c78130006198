package netmodel

import (
	"time"

	"meshsim/sim"
)

// latestChange is what the latest Begin, End, SetContact or SetOff changed for routing.
type latestChange struct {
	before   uint64        // version of the routes before it
	toggled  []int32       // links that went up or down
	oldMeans []meanLatency // means before it, of the links whose mean changed

	count    int           // of the changes so far whose routes were searched in the whole network
	graph    linkGraph     // the links before it
	arranged uint64        // version of graph
	was      tree          // paths to one destination before it
	affected []bool        // by destination: routes to it may have changed
	links    []changedLink // that changed in any way
	ends     [2]tree       // distances from the ends of a link
}

// meanLatency is the mean latency of a link.
type meanLatency struct {
	link int32
	mean time.Duration
}

// all yields the links that have changed in any way.
func (c *latestChange) all(yield func(link int32) bool) {
	for _, i := range c.toggled {
		if !yield(i) {
			return
		}
	}
	for _, w := range c.oldMeans {
		if !yield(w.link) {
			return
		}
	}
}

// beginChange forgets the previous change.
func (r *routes) beginChange() {
	c := &r.change
	c.before, c.toggled, c.oldMeans = r.version, c.toggled[:0], c.oldMeans[:0]
}

// apply updates the links in toggled.
func (r *routes) apply() {
	if r.twoWay != nil {
		r.change.toggled = r.twoWay.toggle(r.change.toggled, r.links.up)
	}
	if len(r.change.toggled) > 0 {
		r.toggle()
		r.version++
	}
}

// toggle switches the links in toggled between up and down.
func (r *routes) toggle() {
	for _, i := range r.change.toggled {
		r.links.up[i] = !r.links.up[i]
	}
}

// setMean changes the mean latency of a link.
func (r *routes) setMean(link int32, mean time.Duration) {
	r.change.oldMeans = append(r.change.oldMeans, meanLatency{link, r.links.mean[link]})
	r.links.mean[link] = mean
	r.version++
}

// swapWithPrevious switches between the current state and that before the latest change.
func (r *routes) swapWithPrevious() {
	r.toggle()
	for k := range r.change.oldMeans {
		w := &r.change.oldMeans[k]
		r.links.mean[w.link], w.mean = w.mean, r.links.mean[w.link]
	}
}

// CostChanges calls yield for every link whose cost changed with the latest Begin
// or End, in the order of the links.
func (n *Network) CostChanges(yield func(e Ends, mean time.Duration)) {
	for _, w := range n.routes.change.oldMeans {
		yield(Ends{n.from[w.link], n.to[w.link]}, n.routes.links.mean[w.link])
	}
}

// RouteChanges calls yield for every route whose next hop or metric changed with the
// latest Begin, End, SetContact, SetOff or UpdateStalls, by destination, then by node. It computes
// shortest paths for the destinations that the change concerns.
func (n *Network) RouteChanges(yield func(Route)) {
	r, c := n.routes, &n.routes.change
	if n.used != r || n.usedBefore != r {
		n.changesWithStalls(yield)
		return
	}
	if len(c.toggled)+len(c.oldMeans) == 0 || r.changesOnIsland(yield) {
		return
	}
	if c.count++; c.count == manyChanges && len(r.trees) == 1 && len(r.slot) <= maxChangingNodes {
		r.trees = make([]tree, len(r.slot))
	}
	if len(r.trees) > 1 && r.followChange() {
		r.changesByRepair(yield)
		return
	}
	r.previousGraph()
	if r.findAffected(); r.masks != nil {
		r.keepMasks()
	}
	if r.masks != nil && len(c.oldMeans) == 0 && c.graph.even() && r.currentGraph().even() && c.graph.least == r.graph.least {
		r.changesByMask(yield)
		return
	}
	for d := range sim.NodeID(len(n.keys)) {
		if c.affected[d] {
			r.compareSearches(d, yield)
		} else {
			r.keepTable(d)
		}
	}
}

// previousGraph returns the links before the latest change.
func (r *routes) previousGraph() *linkGraph {
	c := &r.change
	if c.arranged != c.before {
		r.swapWithPrevious()
		c.graph.arrange(&r.links)
		r.swapWithPrevious()
		c.arranged = c.before
	}
	return &c.graph
}

// maxUpdates is the number of links above which arranging a graph is cheaper than updating it.
const maxUpdates = 8

// followChange brings the graph up to date, and reports whether all links take time, before and after.
func (r *routes) followChange() bool {
	c := &r.change
	if r.arranged != c.before || len(c.oldMeans) > 0 || len(c.toggled) > maxUpdates || r.graph.least <= 0 {
		return r.previousGraph().least > 0 && r.currentGraph().least > 0
	}
	for _, link := range c.toggled {
		r.graph.update(&r.links, link)
	}
	r.arranged = r.version
	return r.graph.least > 0
}

// changesByRepair is RouteChanges for a network that keeps all trees, and whose links take time.
func (r *routes) changesByRepair(yield func(Route)) {
	c := &r.change
	c.links = c.links[:0]
	for i := range c.all {
		c.links = append(c.links, changedLink{Ends{r.links.from[i], r.links.to[i]}, r.links.mean[i], r.links.up[i]})
	}
	for d := range sim.NodeID(len(r.trees)) {
		t := &r.trees[d]
		if !t.is(d, c.before) {
			r.search.build(t, r.previousGraph(), d)
		}
		if t.version = r.version; !t.concerns(c.links) {
			r.keepTable(d)
			continue
		}
		for _, was := range r.search.repair(t, &r.graph, c.links) {
			if e := t.entries[was.node]; e.next != was.next || e.cost != was.cost {
				yield(Route{was.node, d, e.next, e.cost})
			}
		}
	}
}

// compareSearches yields the changed routes to a destination, from a search before the change and
// one after it.
func (r *routes) compareSearches(destination sim.NodeID, yield func(Route)) {
	c := &r.change
	r.search.build(&c.was, &c.graph, destination)
	if r.slot[destination] != 0 {
		r.table(destination) // while its tree is at hand
	}
	yieldDifferences(&c.was, r.tree(destination), yield)
}

// yieldDifferences yields the routes of a tree that are others than they were.
func yieldDifferences(was, now *tree, yield func(Route)) {
	for node, e := range now.entries {
		if old := &was.entries[node]; e.next != old.next || e.cost != old.cost {
			yield(Route{sim.NodeID(node), now.destination, e.next, e.cost})
		}
	}
}

// keepTable keeps the table of a destination valid that the change does not concern.
func (r *routes) keepTable(destination sim.NodeID) {
	if k := r.slot[destination] - 1; k >= 0 && r.tables[k].version == r.change.before {
		r.tables[k].version = r.version
	}
}

// findAffected finds the destinations to which routes may have changed. All others have
// the same shortest paths as before: a link that went away was on none of them, and one
// that was added is on none. A link with another latency is both.
func (r *routes) findAffected() {
	c := &r.change
	if c.affected == nil {
		c.affected = make([]bool, len(r.slot))
	}
	// Each link takes up to two searches in each state, each destination takes two.
	if few := 2*(len(c.toggled)+len(c.oldMeans)) < len(r.slot); !few {
		for d := range c.affected {
			c.affected[d] = true
		}
		return
	}
	clear(c.affected)
	r.markAffected(&c.graph)
	r.markAffected(r.currentGraph())
}

// markAffected marks the destinations that have a changed link on a shortest path of a
// graph.
func (r *routes) markAffected(g *linkGraph) {
	c, reversed := &r.change, g.reversed()
	c.ends[0].destination, c.ends[1].destination = sim.NoNode, sim.NoNode
	for link := range c.all {
		from, to := r.links.from[link], r.links.to[link]
		mean, up := g.find(from, to)
		if !up {
			continue
		}
		a, b := r.distances(reversed, from, to)
		for d := range c.affected {
			if b[d].hops >= 0 && a[d].cost == mean+b[d].cost {
				c.affected[d] = true
			}
		}
	}
}

// distances returns the distances from two nodes to all others. They are kept for the next
// call, because the links of a change often have ends in common.
func (r *routes) distances(reversed *linkGraph, from, to sim.NodeID) (a, b []entry) {
	x, y := &r.change.ends[0], &r.change.ends[1]
	if x.destination == to || y.destination == from {
		x, y = y, x
	}
	if x.destination != from {
		r.search.build(x, reversed, from)
	}
	if y.destination != to {
		r.search.build(y, reversed, to)
	}
	return x.entries, y.entries
}
