package netmodel

import (
	"cmp"
	"math"
	"math/bits"
	"slices"
	"time"

	"meshsim/sim"
)

// linkTable is what routing knows about each link.
type linkTable struct {
	first         []int32         // as in Network
	to            []sim.NodeID    // as in Network
	from          []sim.NodeID    // as in Network
	firstIncoming []int32         // links into node i are incoming[firstIncoming[i]] … incoming[firstIncoming[i+1]−1]
	incoming      []int32         // in order of their sending ends
	mean          []time.Duration // by link: mean latency
	up            []bool          // by link: it and both its ends are up
}

// newLinkTable takes links that are sorted by their ends, all of them up.
func newLinkTable(first []int32, from, to []sim.NodeID, mean []time.Duration) linkTable {
	nodes := len(first) - 1
	t := linkTable{
		first: first, to: to, from: from, mean: mean,
		firstIncoming: make([]int32, nodes+1),
		incoming:      make([]int32, len(to)),
		up:            make([]bool, len(to)),
	}
	for i, end := range to {
		t.up[i] = true
		t.firstIncoming[end+1]++
	}
	for i := range nodes {
		t.firstIncoming[i+1] += t.firstIncoming[i]
	}
	place := slices.Clone(t.firstIncoming)
	for i, end := range to {
		t.incoming[place[end]] = int32(i)
		place[end]++
	}
	return t
}

// maxDegree returns the most links that leave a node.
func (t *linkTable) maxDegree() (most int32) {
	for v := range len(t.first) - 1 {
		most = max(most, t.first[v+1]-t.first[v])
	}
	return most
}

// into returns the links that lead to a node.
func (t *linkTable) into(id sim.NodeID) []int32 {
	return t.incoming[t.firstIncoming[id]:t.firstIncoming[id+1]]
}

// linkGraph is the links that are up at one time, arranged for the search of paths.
type linkGraph struct {
	in, out     adjacency // links that lead to a node, and links that leave it
	rings       rings
	least, most time.Duration // mean latency of a link
}

// adjacency has the links of node i at arcs[first[i]] … arcs[first[i+1]−1], in order of
// their other ends.
type adjacency struct {
	first []int32
	arcs  []arc
}

// arc is a link, seen from one of its ends.
type arc struct {
	mean time.Duration
	node sim.NodeID // other end
}

func (a *adjacency) of(id sim.NodeID) []arc { return a.arcs[a.first[id]:a.first[id+1]] }

// find returns the mean latency of the link between a node and another one.
func (a *adjacency) find(id, other sim.NodeID) (time.Duration, bool) {
	arcs := a.of(id)
	i, ok := slices.BinarySearchFunc(arcs, other, func(a arc, id sim.NodeID) int { return cmp.Compare(a.node, id) })
	if !ok {
		return 0, false
	}
	return arcs[i].mean, true
}

// arrange takes over the links that are up.
func (g *linkGraph) arrange(t *linkTable) {
	nodes := len(t.first) - 1
	g.in.first, g.in.arcs = append(g.in.first[:0], 0), g.in.arcs[:0]
	g.out.first, g.out.arcs = append(g.out.first[:0], 0), g.out.arcs[:0]
	least, most := time.Duration(math.MaxInt64), time.Duration(0)
	for v := range sim.NodeID(nodes) {
		for _, i := range t.into(v) {
			if t.up[i] {
				g.in.arcs = append(g.in.arcs, arc{t.mean[i], t.from[i]})
			}
		}
		for i := t.first[v]; i < t.first[v+1]; i++ {
			if t.up[i] {
				g.out.arcs = append(g.out.arcs, arc{t.mean[i], t.to[i]})
				least, most = min(least, t.mean[i]), max(most, t.mean[i])
			}
		}
		g.in.first = append(g.in.first, int32(len(g.in.arcs)))
		g.out.first = append(g.out.first, int32(len(g.out.arcs)))
	}
	g.rings, g.least, g.most = ringsFor(least, most), least, most
}

// even reports whether all links have the same latency, above 0.
func (g *linkGraph) even() bool { return g.least == g.most && g.least > 0 }

// reversed returns the graph in which each link leads the other way. It shares its
// memory with g.
func (g *linkGraph) reversed() *linkGraph {
	return &linkGraph{in: g.out, out: g.in, rings: g.rings}
}

// rings divide the distances from a root into steps that no link is shorter than, so that
// all nodes at the nearest step are final, in whatever order (Dinitz, "Economical
// algorithms for finding shortest paths in a network", 1978).
type rings struct {
	shift uint // a step is 2^shift ns
	count int  // of steps that are in use at the same time, a power of two; 0: rings don't fit the links
}

// maxRings is the largest ratio between the longest and the shortest link for which rings
// are used.
const maxRings = 1 << 14

func ringsFor(least, most time.Duration) rings {
	if least <= 0 || most == 0 {
		return rings{}
	}
	r := rings{shift: uint(bits.Len64(uint64(least))) - 1}
	if span := uint64(most) >> r.shift; span < maxRings {
		r.count = 1 << bits.Len64(span+1)
	}
	return r
}
