package netmodel

import (
	"math"
	"time"

	"meshsim/internal/minheap"
	"meshsim/sim"
)

// pathSearch finds the path between two nodes by searching from both ends.
// In a small world it looks at about √n nodes, where a tree
// looks at all. It needs links that take time.
type pathSearch struct {
	forward, backward halfSearch
	best              time.Duration // cost of the best path so far
}

// halfSearch is Dijkstra's algorithm from one end.
type halfSearch struct {
	nodes   []searched
	touched []sim.NodeID // nodes to reset
	heap    minheap.Heap[labelled]
}

type searched struct {
	cost           time.Duration
	reached, final bool
}

// start begins a search in a graph of n nodes.
func (h *halfSearch) start(n int, root sim.NodeID) {
	if h.nodes == nil {
		h.nodes = make([]searched, n)
	}
	for _, v := range h.touched {
		h.nodes[v] = searched{}
	}
	h.touched, h.heap = h.touched[:0], h.heap[:0]
	h.reach(root, 0)
}

func (h *halfSearch) reach(v sim.NodeID, cost time.Duration) {
	if n := &h.nodes[v]; !n.reached || cost < n.cost {
		n.cost, n.reached = cost, true
		h.touched = append(h.touched, v)
		h.heap.Push(labelled{label{cost: cost}, v})
	}
}

// find calls hop for each link of the path that NextHop defines, if there is one. It returns
// how many nodes it looked at.
func (s *pathSearch) find(g *linkGraph, from, to sim.NodeID, hop func(node, next sim.NodeID)) (work int) {
	f, b := &s.forward, &s.backward
	f.start(len(g.in.first)-1, from)
	b.start(len(g.in.first)-1, to)
	s.best = math.MaxInt64
	// At the end, the only node of a shortest path that may not be final at either end has
	// been reached from both, at its true cost.
	for len(f.heap) > 0 && len(b.heap) > 0 && f.heap[0].cost+b.heap[0].cost < s.best {
		if len(f.heap) <= len(b.heap) {
			s.settle(f, b, &g.out)
		} else {
			s.settle(b, f, &g.in)
		}
	}
	if s.best < math.MaxInt64 {
		s.walk(g, from, 0, hop)
	}
	return len(f.touched) + len(b.touched)
}

// settle follows the links of the nearest node of one half.
func (s *pathSearch) settle(h, other *halfSearch, links *adjacency) {
	v := h.heap.Pop()
	if h.nodes[v.node].final {
		return
	}
	h.nodes[v.node].final = true
	for _, a := range links.of(v.node) {
		h.reach(a.node, v.cost+a.mean)
		if rest := &other.nodes[a.node]; rest.reached {
			s.best = min(s.best, v.cost+a.mean+rest.cost)
		}
	}
}

// walk reports whether a shortest path goes on from a node that it reaches at a cost. If so,
// it calls hop for the one with the preferred next hops, from its end.
func (s *pathSearch) walk(g *linkGraph, v sim.NodeID, cost time.Duration, hop func(node, next sim.NodeID)) bool {
	before, rest := &s.forward.nodes[v], &s.backward.nodes[v]
	switch {
	case rest.reached && cost+rest.cost == s.best:
		if rest.cost == 0 {
			return true
		}
	case before.final && before.cost == cost:
		before.final = false // so that a dead end is tried once
	default:
		return false
	}
	for _, a := range g.out.of(v) {
		if s.walk(g, a.node, cost+a.mean, hop) {
			hop(v, a.node)
			return true
		}
	}
	return false
}

// paths are the next hops along single paths, for networks whose tables don't all fit.
type paths struct {
	search  pathSearch
	version uint64
	next    map[Ends]sim.NodeID // by node and destination; each is used once
	work    []int               // by destination: nodes looked at since it last got a table
}

// maxPathHops bounds paths.next, in which hops stay behind if their message is lost.
const maxPathHops = 1 << 20

// hopByPath returns the next hop from a search of one path. It reports false if the
// destination should have a table: its searches have cost as much as one.
func (r *routes) hopByPath(from, to sim.NodeID) (next sim.NodeID, ok bool) {
	p, g := &r.paths, r.currentGraph()
	if p.work == nil {
		p.work = make([]int, len(r.slot))
	}
	if p.version != r.version || len(p.next) > maxPathHops {
		p.version, p.next = r.version, map[Ends]sim.NodeID{}
	}
	if _, known := p.next[Ends{from, to}]; !known && from != to {
		if p.work[to] >= len(r.slot) || g.least <= 0 {
			p.work[to] = 0
			return sim.NoNode, false
		}
		p.work[to] += p.search.find(g, from, to, func(node, next sim.NodeID) { p.next[Ends{node, to}] = next })
	}
	if next, ok = p.next[Ends{from, to}]; !ok {
		return sim.NoNode, true
	}
	delete(p.next, Ends{from, to})
	return next, true
}
