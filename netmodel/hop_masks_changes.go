package netmodel

import (
	"slices"
	"time"

	"meshsim/sim"
)

// Over equal latencies, a link is on some shortest path to most destinations, and yet few routes
// change with it. So routes are not compared tree by tree: the masks before and after a change tell
// which next hops are others, and only behind those can a path have another length.

// maskChange is the memory for comparing the masks of a block.
type maskChange struct {
	was, now pathLengths
	turned   []turnedLink
	changed  []sim.NodeID // whose route to the current destination has changed
	listed   []bool       // by node: it is in changed
}

// turnedLink is a link that became or ceased to be the next hop to some destinations.
type turnedLink struct {
	from         sim.NodeID
	destinations uint64
}

// changesByMask is RouteChanges for links that have the same latency before and after the change.
func (r *routes) changesByMask(yield func(Route)) {
	nodes, c := sim.NodeID(len(r.slot)), &r.masks.change
	if c.listed == nil {
		c.listed, c.was.hops, c.now.hops = make([]bool, nodes), make([]int32, nodes), make([]int32, nodes)
	}
	for first := sim.NodeID(0); first < nodes; first += 64 {
		end := min(first+64, nodes)
		if !slices.Contains(r.change.affected[first:end], true) {
			continue
		}
		r.compareBlock(first)
		for d := first; d < end; d++ {
			r.yieldChangesTo(d, yield)
		}
	}
}

// compareBlock finds the masks before and after the change, and the links at which they differ. A
// block that was in use stays up to date.
func (r *routes) compareBlock(first sim.NodeID) {
	m, t := r.masks, &r.links
	c, b := &m.change, &m.blocks[first/64]
	c.now.via = m.search(t, r.currentGraph(), first, c.now.via)
	if b.version == r.change.before {
		c.was.via, b.via, b.version = b.via, append(c.was.via[:0], c.now.via...), r.version
	} else {
		r.toggle()
		c.was.via = m.search(t, &r.change.graph, first, c.was.via)
		r.toggle()
	}
	c.turned = c.turned[:0]
	for i, now := range c.now.via {
		if was := c.was.via[i]; was != now {
			c.turned = append(c.turned, turnedLink{t.from[i], was ^ now})
		}
	}
}

// yieldChangesTo yields the changed routes to a destination of the block that was compared last.
func (r *routes) yieldChangesTo(d sim.NodeID, yield func(Route)) {
	c, t, g := &r.masks.change, &r.links, r.currentGraph()
	for _, l := range c.turned {
		if l.destinations>>(uint(d)%64)&1 != 0 {
			c.list(l.from)
		}
	}
	for i := 0; i < len(c.changed); i++ { // more are listed in the loop
		v := c.changed[i]
		if c.was.of(t, v, d) == c.now.of(t, v, d) {
			continue
		}
		for _, a := range g.in.of(v) {
			if t.hopVia(c.now.via, a.node, d) == v {
				c.list(a.node)
			}
		}
	}
	slices.Sort(c.changed)
	for _, v := range c.changed {
		c.listed[v] = false
		yield(Route{v, d, t.hopVia(c.now.via, v, d), time.Duration(c.now.of(t, v, d)) * g.least})
	}
	c.changed = c.changed[:0]
	c.was.forget()
	c.now.forget()
}

func (c *maskChange) list(v sim.NodeID) {
	if !c.listed[v] {
		c.listed[v], c.changed = true, append(c.changed, v)
	}
}

// pathLengths counts the links on the paths to one destination. It remembers them, since paths
// merge, and can be thousands of links long.
type pathLengths struct {
	via   []uint64
	hops  []int32 // by node; 0: not known
	known []sim.NodeID
}

// of returns the length of the path from a node; 0 if there is none.
func (p *pathLengths) of(t *linkTable, from, to sim.NodeID) int32 {
	start, at := len(p.known), from
	for at != to && p.hops[at] == 0 {
		next := t.hopVia(p.via, at, to)
		if next == sim.NoNode {
			return 0 // at is from: every next hop has a path
		}
		p.known, at = append(p.known, at), next
	}
	hops := p.hops[at]
	for _, v := range slices.Backward(p.known[start:]) {
		hops++
		p.hops[v] = hops
	}
	return hops
}

// forget prepares for another destination.
func (p *pathLengths) forget() {
	for _, v := range p.known {
		p.hops[v] = 0
	}
	p.known = p.known[:0]
}
