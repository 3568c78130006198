package forwarding

import (
	"slices"

	"meshsim/sim"
)

// Reach says which nodes have a unicast path to which. It is not safe for concurrent use.
//
// Relays that two-way links join form a group, and every other node is a group of its own. Most
// questions are about one group, and need no search.
type Reach struct {
	group  []sim.NodeID   // by node: a representative of its group
	relays []bool         // by node
	next   [][]sim.NodeID // by group: the other groups that it has links to

	seen   []uint64 // by group: the latest search that reached it
	search uint64
	queue  []sim.NodeID
}

// Reach returns the unicast paths of g on which none of the avoided nodes relays.
func (g *Graph) Reach(avoided []sim.NodeID) *Reach {
	n := g.Nodes()
	r := &Reach{group: make([]sim.NodeID, n), relays: make([]bool, n), next: make([][]sim.NodeID, n), seen: make([]uint64, n)}
	for node := range sim.NodeID(n) {
		r.group[node], r.relays[node] = sim.NoNode, g.RelaysUnicast(node)
	}
	for _, node := range avoided {
		r.relays[node] = false
	}
	for node := range sim.NodeID(n) {
		if r.group[node] == sim.NoNode {
			r.gather(g, node)
		}
	}
	for _, l := range g.out.links {
		if from, to := r.group[l.From], r.group[l.To]; from != to && !l.BroadcastOnly {
			r.next[from] = append(r.next[from], to)
		}
	}
	return r
}

// Or returns an older Reach of the same nodes if that is equal to r, so that r can be freed. older may be nil.
func (r *Reach) Or(older *Reach) *Reach {
	if older != nil && slices.Equal(r.group, older.group) && slices.Equal(r.relays, older.relays) &&
		slices.EqualFunc(r.next, older.next, slices.Equal) {
		return older
	}
	return r
}

// gather makes a node the representative of its group.
func (r *Reach) gather(g *Graph, first sim.NodeID) {
	r.group[first], r.queue = first, append(r.queue[:0], first)
	for i := 0; i < len(r.queue) && r.relays[first]; i++ {
		for _, l := range g.Out(r.queue[i]) {
			if r.group[l.To] != sim.NoNode || !r.relays[l.To] || l.BroadcastOnly {
				continue
			}
			if back, ok := g.Link(l.To, l.From); ok && !back.BroadcastOnly {
				r.group[l.To], r.queue = first, append(r.queue, l.To)
			}
		}
	}
}

// Connects reports whether a path leads from one node to another.
func (r *Reach) Connects(from, to sim.NodeID) bool {
	from, to = r.group[from], r.group[to]
	if from == to {
		return true
	}
	r.search++
	r.seen[from], r.queue = r.search, append(r.queue[:0], from)
	for i := 0; i < len(r.queue) && r.seen[to] != r.search; i++ {
		for _, next := range r.next[r.queue[i]] {
			if r.seen[next] != r.search && r.relays[next] {
				r.queue = append(r.queue, next)
			}
			r.seen[next] = r.search
		}
	}
	return r.seen[to] == r.search
}
