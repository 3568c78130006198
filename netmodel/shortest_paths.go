package netmodel

import (
	"math"
	"time"

	"meshsim/internal/minheap"
	"meshsim/sim"
)

// tree is the shortest paths of all nodes to one destination.
type tree struct {
	destination sim.NodeID
	version     uint64
	entries     []entry
}

func (t *tree) is(destination sim.NodeID, version uint64) bool {
	return t.destination == destination && t.version == version
}

type entry struct {
	cost time.Duration
	hops int32 // along next, or −1: no path
	next sim.NodeID
}

// search computes trees. Its memory is reused from tree to tree.
type search struct {
	labels []label
	heap   minheap.Heap[labelled]
	rings  [][]sim.NodeID // nodes to look at, by ring
	lost   []sim.NodeID   // see cutOff

	earlier []earlierEntry // of the current repair
	touched []bool         // by node: it is in earlier
}

// build computes the shortest paths to a destination.
func (s *search) build(t *tree, g *linkGraph, destination sim.NodeID) {
	t.destination = destination
	if t.entries == nil {
		t.entries = make([]entry, len(g.in.first)-1)
	}
	if g.rings.count > 0 {
		s.buildByRings(t, g)
	} else {
		s.buildByHeap(t, g)
	}
}

// buildByRings is for links that all take time. Then the next hops of a node on its
// shortest paths are nearer to the destination by at least a ring.
func (s *search) buildByRings(t *tree, g *linkGraph) {
	entries, mask := t.entries, g.rings.count-1
	for len(s.rings) < g.rings.count {
		s.rings = append(s.rings, nil)
	}
	for i := range entries {
		entries[i] = entry{cost: math.MaxInt64, hops: -1, next: sim.NoNode}
	}
	entries[t.destination].cost = 0
	s.rings[0] = append(s.rings[0][:0], t.destination)
	reached := 0
	for at, waiting := 0, 1; waiting > 0; at++ {
		ring := s.rings[at&mask] // no node is added to it now
		waiting -= len(ring)
		for _, v := range ring {
			e := &entries[v]
			if e.hops >= 0 {
				continue // looked at before, with a lower cost
			}
			e.hops = 0
			if e.next != sim.NoNode {
				e.hops = entries[e.next].hops + 1
			}
			reached++
			for _, a := range g.in.of(v) {
				u, cost := &entries[a.node], e.cost+a.mean
				if cost < u.cost {
					u.cost, u.next = cost, v
					k := int(cost>>g.rings.shift) & mask
					s.rings[k] = append(s.rings[k], a.node)
					waiting++
				} else if cost == u.cost && g.prefers(a.node, v, u.next) {
					u.next = v
				}
			}
		}
		s.rings[at&mask] = ring[:0]
	}
	if reached < len(entries) {
		for i := range entries {
			if entries[i].hops < 0 {
				entries[i].cost = 0
			}
		}
	}
}
