package netmodel

import (
	"math"
	"time"

	"meshsim/sim"
)

// label is a node's best known distance to the destination: the least cost and, among
// paths of that cost, the fewest hops. Every link increases it, even one of latency 0, so
// labels strictly decrease along a path.
type label struct {
	cost time.Duration
	hops int32
}

func (l label) less(m label) bool {
	return l.cost < m.cost || l.cost == m.cost && l.hops < m.hops
}

// buildByHeap is for any links (Dijkstra, "A note on two problems in connexion with
// graphs", 1959).
func (s *search) buildByHeap(t *tree, g *linkGraph) {
	if s.labels == nil {
		s.labels = make([]label, len(t.entries))
	}
	for i := range t.entries {
		t.entries[i] = entry{hops: -1, next: sim.NoNode}
		s.labels[i] = label{cost: math.MaxInt64}
	}
	s.labels[t.destination] = label{}
	s.heap.Push(labelled{label{}, t.destination})
	for len(s.heap) > 0 {
		v := s.heap.Pop().node
		if t.entries[v].hops >= 0 {
			continue // settled already, through a better label
		}
		e := entry{cost: s.labels[v].cost, next: sim.NoNode}
		if v != t.destination {
			e.next = s.choose(t, g, v)
			e.hops = t.entries[e.next].hops + 1
		}
		t.entries[v] = e
		s.relax(t, g, v)
	}
}

// relax improves the labels of the nodes that have a link to v.
func (s *search) relax(t *tree, g *linkGraph, v sim.NodeID) {
	for _, a := range g.in.of(v) {
		if t.entries[a.node].hops >= 0 {
			continue
		}
		l := label{s.labels[v].cost + a.mean, s.labels[v].hops + 1}
		if l.less(s.labels[a.node]) {
			s.labels[a.node] = l
			s.heap.Push(labelled{l, a.node})
		}
	}
}

// choose returns the preferred next hop of v, whose label is final. All possible ones are
// settled already, because their labels are less than v's.
func (s *search) choose(t *tree, g *linkGraph, v sim.NodeID) sim.NodeID {
	for _, a := range g.out.of(v) {
		u := a.node
		if t.entries[u].hops < 0 || t.entries[u].cost+a.mean != s.labels[v].cost {
			continue
		}
		if a.mean > 0 || s.labels[u].hops < s.labels[v].hops {
			return u
		}
	}
	panic("netmodel: a node was reached without a link")
}

type labelled struct {
	label
	node sim.NodeID
}

// Before puts the least label first.
func (x labelled) Before(y labelled) bool { return x.less(y.label) }
