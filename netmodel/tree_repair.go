package netmodel

import (
	"slices"
	"time"

	"meshsim/sim"
)

// changedLink is the new state of a link.
type changedLink struct {
	Ends
	mean time.Duration
	up   bool
}

// earlierEntry is the entry of a node before a repair.
type earlierEntry struct {
	entry
	node sim.NodeID
}

// concerns reports whether a tree used a changed link, or may use it now.
func (t *tree) concerns(changed []changedLink) bool {
	for _, l := range changed {
		e, rest := &t.entries[l.From], &t.entries[l.To]
		if e.next == l.To || l.up && rest.hops >= 0 && (e.hops < 0 || rest.cost+l.mean <= e.cost) {
			return true
		}
	}
	return false
}

// repair brings a tree up to date with a graph in which some links have come, gone or got another
// latency. It looks only at the nodes whose routes depend on them (Ramalingam, Reps: "On the
// computational complexity of dynamic graph problems", 1996). All links must take time, before and
// after. It returns the earlier entries of the nodes that it touched, by node, valid until the next call.
func (s *search) repair(t *tree, g *linkGraph, changed []changedLink) []earlierEntry {
	if s.touched == nil {
		s.touched = make([]bool, len(t.entries))
	}
	s.earlier = s.earlier[:0]
	for _, v := range s.cutOff(t, g, changed) {
		for _, a := range g.out.of(v) {
			s.offer(t, g, v, a.node, a.mean)
		}
	}
	for _, l := range changed {
		if l.up {
			s.offer(t, g, l.From, l.To, l.mean)
		}
	}
	for len(s.heap) > 0 {
		v := s.heap.Pop()
		if v.cost > t.entries[v.node].cost {
			continue // it has got a better path since
		}
		for _, a := range g.in.of(v.node) {
			s.offer(t, g, a.node, v.node, a.mean)
		}
	}
	for _, e := range s.earlier {
		s.touched[e.node] = false
	}
	slices.SortFunc(s.earlier, func(a, b earlierEntry) int { return int(a.node - b.node) })
	return s.earlier
}

// set changes the entry of a node, and remembers its first one.
func (s *search) set(t *tree, v sim.NodeID, e entry) {
	if !s.touched[v] {
		s.touched[v], s.earlier = true, append(s.earlier, earlierEntry{t.entries[v], v})
	}
	t.entries[v] = e
}

// cutOff takes away the paths that lead over changed links, and returns the nodes that had them,
// valid until the next call.
func (s *search) cutOff(t *tree, g *linkGraph, changed []changedLink) []sim.NodeID {
	lost := s.lost[:0]
	cut := func(from, to sim.NodeID) {
		if t.entries[from].next == to {
			s.set(t, from, entry{hops: -1, next: sim.NoNode})
			lost = append(lost, from)
		}
	}
	for _, l := range changed {
		cut(l.From, l.To)
	}
	for i := 0; i < len(lost); i++ { // more are cut off in the loop
		for _, a := range g.in.of(lost[i]) {
			cut(a.node, lost[i])
		}
	}
	s.lost = lost
	return lost
}

// offer gives a node the path over one of its links, if that is better than the one that it has, or
// is the same with another number of hops. The nodes behind it are then to be looked at.
func (s *search) offer(t *tree, g *linkGraph, v, next sim.NodeID, mean time.Duration) {
	rest, e := &t.entries[next], &t.entries[v]
	path := entry{rest.cost + mean, rest.hops + 1, next}
	if rest.hops >= 0 && (e.hops < 0 || path.cost < e.cost || path.cost == e.cost && path != *e && !g.prefers(v, e.next, next)) {
		s.set(t, v, path)
		s.heap.Push(labelled{label{cost: path.cost}, v})
	}
}
