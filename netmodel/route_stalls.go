package netmodel

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
)

// UpdateStalls makes routing avoid the links whose rate is 0 now. A node whose every path has such a
// link keeps its usual next hop, so that its packets wait there. It reports whether the set of these
// links has changed, and when a profile may change it next.
func (n *Network) UpdateStalls(now clock.Time) (changed bool, next clock.Time) {
	var stalled []int32
	next = clock.Never
	for i := range n.links {
		r := n.links[i].spec.rate()
		if r.isZero(now) {
			stalled = append(stalled, int32(i))
		}
		if r.profile != nil && r.profile.stalls {
			_, until := r.profile.rateAt(now)
			next = min(next, until)
		}
	}
	changed = !slices.Equal(stalled, n.stalled)
	if !changed && next == clock.Never || !n.hasCycle() { // without detours, following a long profile would only cost time
		return false, clock.Never
	}
	if changed {
		n.beginChange()
		n.stalled = stalled
		n.avoidStalls()
	}
	return changed, next
}

// hasCycle reports whether the links form a cycle, whatever their direction and state.
func (n *Network) hasCycle() bool {
	parent := slices.Repeat([]sim.NodeID{sim.NoNode}, len(n.keys))
	root := func(v sim.NodeID) sim.NodeID {
		for ; parent[v] != sim.NoNode; v = parent[v] {
			if above := parent[parent[v]]; above != sim.NoNode { // shortens later searches
				parent[v] = above
			}
		}
		return v
	}
	for i, from := range n.from {
		if to := n.to[i]; from < to || n.find(to, from) == noLink {
			a, b := root(from), root(to)
			if a == b {
				return true
			}
			parent[b] = a
		}
	}
	return false
}

// beginChange forgets the previous change of routes.
func (n *Network) beginChange() {
	n.routes.beginChange()
	n.usedBefore = n.used
}

// avoidStalls derives the routes that packets take. Call it after every change of n.routes.
func (n *Network) avoidStalls() {
	if n.used = n.routes; len(n.stalled) > 0 {
		n.used = n.routes.without(n.stalled)
		n.used.fallback = n.routes.without(nil)
	}
}

// without returns routes over the links as they are now, except some. Later changes don't affect them.
func (r *routes) without(omitted []int32) *routes {
	links := r.links
	links.up, links.mean = slices.Clone(links.up), slices.Clone(links.mean)
	for _, i := range omitted {
		links.up[i] = false
	}
	fixed := newRoutes(links)
	fixed.masks = nil // they know nothing of a fallback
	return fixed
}

// complete takes the routes of the nodes without a path from another tree. That makes no loop, since
// no route leads from a node with a path to one without.
func (t *tree) complete(other *tree) {
	for i := range t.entries {
		if t.entries[i].hops < 0 {
			t.entries[i] = other.entries[i]
		}
	}
}

// changesWithStalls is RouteChanges if a link is stalled before or after the change.
func (n *Network) changesWithStalls(yield func(Route)) {
	before := n.usedBefore
	if before == n.routes {
		n.routes.swapWithPrevious()
		before = n.routes.without(nil)
		n.routes.swapWithPrevious()
	}
	for d := sim.NodeID(0); before != n.used && n.has(d); d++ {
		yieldDifferences(before.tree(d), n.used.tree(d), yield)
	}
}
