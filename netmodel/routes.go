package netmodel

import (
	"time"

	"meshsim/sim"
)

// maxNextHops bounds the entries of the tables of next hops, of 4 bytes each. All tables of
// 8192 nodes fit; for larger networks, the latest tables are kept.
const maxNextHops = 1 << 26

// maxTreeNodes is the size of the largest network that keeps the trees of all destinations, in
// 1 MiB. It repairs them after a change, instead of searching again.
const maxTreeNodes = 256

// A network of up to maxChangingNodes keeps all trees too, in 64 MiB, once it has had manyChanges.
const (
	maxChangingNodes = 2048
	manyChanges      = 8
)

// Route is an entry of the routing table with global knowledge.
type Route struct {
	Node, Destination sim.NodeID
	Next              sim.NodeID    // NoNode: no path
	Metric            time.Duration // sum of mean latencies; 0 if there is no path
}

// routes computes the shortest paths over the links that are up. There is one table of
// next hops for each destination, computed on first use, and again after a change that
// concerns it.
type routes struct {
	links  linkTable
	change latestChange
	twoWay *twoWayLinks // nil if no link needs its reverse

	fallback *routes // for the nodes that have no path here; usually nil

	version  uint64    // of links: incremented at each change of up or mean
	graph    linkGraph // of the links of version arranged
	arranged uint64

	slot      []int32 // by destination: index in tables + 1, or 0
	tables    []nextHops
	maxTables int // limit of len(tables)
	oldest    int // index of the oldest table, once there are maxTables

	trees  []tree // by destination; in a large network, all destinations share one
	search search

	// Large networks have cheaper ways to the same next hops.
	masks *hopMasks // nil: they don't fit
	paths paths

	island     island
	islandHops int // how many more next hops are worth a search of an island; see hopOnIsland
}

// nextHops is the next hop of every node towards a destination.
type nextHops struct {
	destination sim.NodeID
	version     uint64
	next        []sim.NodeID // by node
}

func newRoutes(links linkTable) *routes {
	nodes := len(links.first) - 1
	r := &routes{
		links:     links,
		version:   1, // that of a tree or table without content is 0
		slot:      make([]int32, nodes),
		maxTables: max(1, maxNextHops/nodes),
		trees:     make([]tree, 1),
	}
	if nodes <= maxTreeNodes {
		r.trees = make([]tree, nodes)
	}
	if masksFit(&links) {
		r.masks = newHopMasks(nodes)
	}
	return r
}

// SetRanking decides between paths of equal cost: each node v prefers the next hop that comes
// first in ranking.Of(v). The default is key order. Call it before the first change of a link.
func (n *Network) SetRanking(ranking sim.Ranking) {
	n.routes.setRanking(ranking)
	n.avoidStalls()
}

func (r *routes) setRanking(ranking sim.Ranking) {
	r.links.rank(ranking)
	r.version++
}

// NextHop returns the first hop of the path between two nodes with the least sum of mean
// latencies, over links that are up and whose ends are up. If several nodes can be the
// first hop of such a path, SetRanking decides. After a link of latency 0, fewer hops
// must remain; otherwise two nodes could send to each other forever. It reports false if
// there is no path, or the two nodes are the same. Partitions are not seen. For links whose rate is 0,
// see UpdateStalls.
func (n *Network) NextHop(from, to sim.NodeID) (sim.NodeID, bool) {
	return n.used.nextHop(from, to)
}

func (r *routes) nextHop(from, to sim.NodeID) (sim.NodeID, bool) {
	if t := &r.trees[0]; t.is(to, r.version) { // as for callers that ask about one destination after the other
		next := t.entries[from].next
		return next, next != sim.NoNode
	}
	if r.islandHops > 0 && r.arranged != r.version {
		if next, ok := r.hopOnIsland(from, to); ok {
			return next, next != sim.NoNode
		}
	}
	if r.masks != nil && r.currentGraph().even() {
		next := r.hopByMask(from, to)
		return next, next != sim.NoNode
	}
	if r.maxTables < len(r.slot) && r.slot[to] == 0 && r.fallback == nil {
		if next, ok := r.hopByPath(from, to); ok {
			return next, next != sim.NoNode
		}
	}
	next := r.table(to).next[from]
	return next, next != sim.NoNode
}

func (r *routes) distance(from, to sim.NodeID) (latency time.Duration, hops int, ok bool) {
	e := &r.tree(to).entries[from]
	if e.hops < 0 {
		return 0, 0, false
	}
	return e.cost, int(e.hops), true
}

// SetOff tells routing that nodes, each named once, went down or came up. Copies handed
// to their links are not affected.
func (n *Network) SetOff(nodes []sim.NodeID, off bool) {
	r := n.routes
	n.beginChange()
	for _, id := range nodes {
		if n.off[id] == off {
			continue
		}
		n.off[id] = off
		for i := n.first[id]; i < n.first[id+1]; i++ {
			if !n.links[i].isDown() && !n.off[n.to[i]] && !n.excluded[i] {
				r.change.toggled = append(r.change.toggled, i)
			}
		}
		for _, i := range r.links.into(id) {
			if !n.links[i].isDown() && !n.off[n.from[i]] && !n.excluded[i] {
				r.change.toggled = append(r.change.toggled, i)
			}
		}
	}
	r.apply()
	n.avoidStalls()
}

// SetExcluded tells routing to avoid the links between two nodes, in both directions, or to
// use them again. The links still carry packets. The nodes need not be neighbours.
func (n *Network) SetExcluded(a, b sim.NodeID, excluded bool) {
	r := n.routes
	n.beginChange()
	if n.excluded == nil {
		n.excluded = map[int32]bool{}
	}
	for _, i := range [...]int32{n.find(a, b), n.find(b, a)} {
		if i == noLink || n.excluded[i] == excluded {
			continue
		}
		n.excluded[i] = excluded
		if !n.links[i].isDown() && !n.off[a] && !n.off[b] {
			r.change.toggled = append(r.change.toggled, i)
		}
	}
	r.apply()
	n.avoidStalls()
}

// tree returns the current tree of a destination, valid until the next call.
func (r *routes) tree(destination sim.NodeID) *tree {
	t := &r.trees[min(int(destination), len(r.trees)-1)]
	if !t.is(destination, r.version) {
		r.search.build(t, r.currentGraph(), destination)
		if t.version = r.version; r.fallback != nil {
			t.complete(r.fallback.tree(destination))
		}
	}
	return t
}

func (r *routes) currentGraph() *linkGraph {
	if r.arranged != r.version {
		r.graph.arrange(&r.links)
		r.arranged = r.version
	}
	return &r.graph
}

// table returns the current next hops towards a destination, valid until the next call.
func (r *routes) table(destination sim.NodeID) *nextHops {
	k := r.slot[destination] - 1
	if k < 0 {
		k = r.allocTable()
		r.slot[destination] = k + 1
		r.tables[k].destination = destination
		r.tables[k].version = 0
	}
	t := &r.tables[k]
	if t.version != r.version {
		t.fill(r.tree(destination))
		t.version = r.version
	}
	return t
}

// fill takes the next hops from a tree.
func (t *nextHops) fill(from *tree) {
	if t.next == nil {
		t.next = make([]sim.NodeID, len(from.entries))
	}
	for i := range t.next {
		t.next[i] = from.entries[i].next
	}
}

// allocTable returns the index of a free table, or of the oldest if there are maxTables.
func (r *routes) allocTable() int32 {
	if len(r.tables) < r.maxTables {
		r.tables = append(r.tables, nextHops{})
		return int32(len(r.tables) - 1)
	}
	k := r.oldest
	r.oldest = (r.oldest + 1) % r.maxTables
	r.slot[r.tables[k].destination] = 0
	return int32(k)
}
