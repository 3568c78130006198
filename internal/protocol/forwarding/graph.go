// Package forwarding describes where messages can go in a mesh: the links that its routing
// strategy could ever use, and the nodes that relay. It knows nothing of faults or of time.
package forwarding

import (
	"cmp"
	"slices"

	"meshsim/sim"
)

// Link is one direction of a link.
type Link struct {
	From, To sim.NodeID
	Radio    bool

	// NeedsReverse is set if unicast messages use the link only while its reverse link is up.
	// Under a strategy that stores messages, that holds for broadcasts too.
	NeedsReverse bool

	// BroadcastOnly is set if the strategy refuses the link for unicast messages, because it
	// needs a reverse link and has none.
	BroadcastOnly bool
}

// Config describes a Graph.
type Config struct {
	Nodes  int
	Links  []Link       // in any order; the graph keeps and sorts the slice
	Mute   []sim.NodeID // nodes that relay nothing
	OneHop bool         // no node relays unicast messages

	// Routers relay a frame before all other nodes that heard it. Those cancel their own relays if
	// they hear a router's.
	Routers []sim.NodeID
	Late    []sim.NodeID // nodes that relay after routers, but never cancel
}

// Graph is a forwarding graph. It is immutable.
type Graph struct {
	out, in            adjacency
	mute, router, late []bool
	oneHop             bool
}

// adjacency holds the links of node n in links[first[n]:first[n+1]].
type adjacency struct {
	links []Link
	first []int32
}

// New returns the graph that c describes.
func New(c Config) *Graph {
	slices.SortFunc(c.Links, func(a, b Link) int { return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To)) })
	g := &Graph{
		out:  adjacency{c.Links, make([]int32, c.Nodes+1)},
		in:   adjacency{make([]Link, len(c.Links)), make([]int32, c.Nodes+1)},
		mute: make([]bool, c.Nodes), router: make([]bool, c.Nodes), late: make([]bool, c.Nodes), oneHop: c.OneHop,
	}
	for _, l := range c.Links {
		g.out.first[l.From+1]++
		g.in.first[l.To+1]++
	}
	for n := range c.Nodes {
		g.out.first[n+1] += g.out.first[n]
		g.in.first[n+1] += g.in.first[n]
	}
	next := slices.Clone(g.in.first)
	for _, l := range c.Links {
		g.in.links[next[l.To]] = l
		next[l.To]++
	}
	for _, n := range c.Mute {
		g.mute[n] = true
	}
	for _, n := range c.Routers {
		g.router[n] = true
	}
	for _, n := range c.Late {
		g.late[n] = true
	}
	return g
}

func (a *adjacency) of(n sim.NodeID) []Link { return a.links[a.first[n]:a.first[n+1]:a.first[n+1]] }

// Nodes returns the number of nodes.
func (g *Graph) Nodes() int { return len(g.mute) }

// Out returns the links from a node, sorted by To. The caller must not modify them.
func (g *Graph) Out(n sim.NodeID) []Link { return g.out.of(n) }

// In returns the links to a node, sorted by From. The caller must not modify them.
func (g *Graph) In(n sim.NodeID) []Link { return g.in.of(n) }

// Link returns the link from one node to another, and whether the graph has it.
func (g *Graph) Link(from, to sim.NodeID) (Link, bool) {
	out := g.Out(from)
	if i, found := slices.BinarySearchFunc(out, to, func(l Link, to sim.NodeID) int { return cmp.Compare(l.To, to) }); found {
		return out[i], true
	}
	return Link{}, false
}

// Relays reports whether a node passes on any messages of other nodes.
func (g *Graph) Relays(n sim.NodeID) bool { return !g.mute[n] }

// Yields reports whether a node cancels its relay if it hears a router's.
func (g *Graph) Yields(n sim.NodeID) bool { return !g.router[n] && !g.late[n] }

// FloodsEverywhere reports whether every node relays, and has a path to every other.
func (g *Graph) FloodsEverywhere() bool {
	return !slices.Contains(g.mute, true) &&
		g.spans(&g.out, func(l Link) sim.NodeID { return l.To }) && g.spans(&g.in, func(l Link) sim.NodeID { return l.From })
}

// spans reports whether a search from the first node finds all nodes.
func (g *Graph) spans(links *adjacency, farEnd func(Link) sim.NodeID) bool {
	found, queue := make([]bool, g.Nodes()), []sim.NodeID{0}
	found[0] = true
	for i := 0; i < len(queue); i++ {
		for _, l := range links.of(queue[i]) {
			if n := farEnd(l); !found[n] {
				found[n], queue = true, append(queue, n)
			}
		}
	}
	return len(queue) == g.Nodes()
}

// RelaysFirst reports whether a node is among Config.Routers.
func (g *Graph) RelaysFirst(n sim.NodeID) bool { return g.router[n] }

// RelaysUnicast is Relays for unicast messages.
func (g *Graph) RelaysUnicast(n sim.NodeID) bool { return !g.mute[n] && !g.oneHop }
