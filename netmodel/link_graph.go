package netmodel

import (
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
	outgoing      []int32         // links out of node i are outgoing[first[i]] … outgoing[first[i+1]−1], in the order of its ranking
	ranking       sim.Ranking     // of the run
	mean          []time.Duration // by link: its cost under the Metric
	up            []bool          // by link: it and both its ends are up
}

// newLinkTable takes links that are sorted by their ends, all of them up.
func newLinkTable(first []int32, from, to []sim.NodeID, mean []time.Duration) linkTable {
	nodes := len(first) - 1
	t := linkTable{
		first: first, to: to, from: from, mean: mean,
		firstIncoming: make([]int32, nodes+1),
		incoming:      make([]int32, len(to)),
		outgoing:      make([]int32, len(to)),
		up:            make([]bool, len(to)),
	}
	for i, end := range to {
		t.up[i], t.outgoing[i] = true, int32(i)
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

// rank sorts the links out of each node by its ranking of their other ends.
func (t *linkTable) rank(ranking sim.Ranking) {
	t.ranking = ranking
	for v := range sim.NodeID(len(t.first) - 1) {
		own := ranking.Of(v)
		slices.SortFunc(t.outOf(v), func(a, b int32) int { return own.Compare(t.to[a], t.to[b]) })
	}
}

// find returns the link between two nodes, or noLink.
func (t *linkTable) find(from, to sim.NodeID) int32 {
	if at, ok := slices.BinarySearch(t.to[t.first[from]:t.first[from+1]], to); ok {
		return t.first[from] + int32(at)
	}
	return noLink
}

// outOf returns the links that leave a node, the one that it prefers first.
func (t *linkTable) outOf(id sim.NodeID) []int32 { return t.outgoing[t.first[id]:t.first[id+1]] }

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
	in, out     adjacency   // links that lead to a node, and links that leave it, the one that it prefers first
	ranking     sim.Ranking // of the run
	rings       rings
	least, most time.Duration // mean latency of a link
}

// adjacency has the links of node i at arcs[first[i]] … arcs[first[i+1]−1].
type adjacency struct {
	first []int32
	arcs  []arc
}

// arc is a link, seen from one of its ends.
type arc struct {
	mean time.Duration
	node sim.NodeID // other end
	link int32      // index in the linkTable
}

func (a *adjacency) of(id sim.NodeID) []arc { return a.arcs[a.first[id]:a.first[id+1]] }

// find returns the mean latency of the link between two nodes, if it is up.
func (g *linkGraph) find(from, to sim.NodeID) (time.Duration, bool) {
	arcs, own := g.out.of(from), g.ranking.Of(from)
	i, ok := slices.BinarySearchFunc(arcs, to, func(a arc, id sim.NodeID) int { return own.Compare(a.node, id) })
	if !ok {
		return 0, false
	}
	return arcs[i].mean, true
}

// prefers reports whether node v takes next hop a rather than b, if their paths cost the same.
func (g *linkGraph) prefers(v, a, b sim.NodeID) bool { return g.ranking.Of(v).Less(a, b) }

// arrange takes over the links that are up.
func (g *linkGraph) arrange(t *linkTable) {
	nodes := len(t.first) - 1
	g.in.first, g.in.arcs = append(g.in.first[:0], 0), g.in.arcs[:0]
	g.out.first, g.out.arcs = append(g.out.first[:0], 0), g.out.arcs[:0]
	least, most := time.Duration(math.MaxInt64), time.Duration(0)
	for v := range sim.NodeID(nodes) {
		for _, i := range t.into(v) {
			if t.up[i] {
				g.in.arcs = append(g.in.arcs, arc{t.mean[i], t.from[i], i})
			}
		}
		for _, i := range t.outOf(v) {
			if t.up[i] {
				g.out.arcs = append(g.out.arcs, arc{t.mean[i], t.to[i], i})
				least, most = min(least, t.mean[i]), max(most, t.mean[i])
			}
		}
		g.in.first = append(g.in.first, int32(len(g.in.arcs)))
		g.out.first = append(g.out.first, int32(len(g.out.arcs)))
	}
	g.rings, g.least, g.most, g.ranking = ringsFor(least, most), least, most, t.ranking
}

// update takes over the state of a link that has gone up or down. It only ever widens the range of latencies.
func (g *linkGraph) update(t *linkTable, link int32) {
	g.out.update(t, t.from[link], t.outOf(t.from[link]), t.to, link)
	g.in.update(t, t.to[link], t.into(t.to[link]), t.from, link)
	if t.up[link] {
		g.least, g.most = min(g.least, t.mean[link]), max(g.most, t.mean[link])
		g.rings = ringsFor(g.least, g.most)
	}
}

// update adds a link to the arcs of a node, or removes it. links are all those of the node, in order.
func (a *adjacency) update(t *linkTable, v sim.NodeID, links []int32, otherEnd []sim.NodeID, link int32) {
	at, end := int(a.first[v]), int(a.first[v+1])
	for _, earlier := range links[:slices.Index(links, link)] {
		if at < end && a.arcs[at].link == earlier {
			at++
		}
	}
	var change int32
	switch listed := at < end && a.arcs[at].link == link; {
	case listed && !t.up[link]:
		a.arcs, change = slices.Delete(a.arcs, at, at+1), -1
	case !listed && t.up[link]:
		a.arcs, change = slices.Insert(a.arcs, at, arc{t.mean[link], otherEnd[link], link}), 1
	}
	for i := int(v) + 1; i < len(a.first); i++ {
		a.first[i] += change
	}
}

// even reports whether all links have the same latency, above 0.
func (g *linkGraph) even() bool { return g.least == g.most && g.least > 0 }

// reversed returns the graph in which each link leads the other way. It shares its
// memory with g, and serves only to find distances.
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
