package outagemeter

import (
	"cmp"
	"slices"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/netmodel"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/verdict/outage"
)

// connection says how well two nodes are connected.
type connection uint8

const (
	noEnds     connection = iota // one of them is down or an adversary
	noPath                       // the topology has no detour
	split                        // only a partition of the whole mesh keeps them apart, or one of them may be cut off
	weakPath                     // messages might arrive, but no routing can be blamed if they don't
	steadyPath                   // messages must arrive, apart from random loss
)

// maxSteadyETX is the cost of a link that loses half of its packets.
const maxSteadyETX = 2 * netmodel.ETXUnit

// paths says between which nodes routing could deliver messages now.
type paths struct {
	config *world.Config
	graph  *forwarding.Graph
	links  []link // in the order of the graph
	first  []int  // by node: the index of its first link
	nodes  []node
	active []*activeSpan // in the order in which they began

	// These follow from the fields above. Changes often come in groups, so they are updated on demand.
	isStale     bool
	changed     clock.Time
	cause       *change // the latest change of a fault or node
	history     []*state
	steadyGraph *forwarding.Graph
}

type link struct {
	forwarding.Link
	reverse  *link // nil if it is one-way
	unsteady bool  // it loses over half of its packets, has outages in its profile, or isn't always in contact
	away     bool  // it is out of contact now
	cutBy    *activeSpan
	severed  bool // it is cut, and no parallel link will take over
	broken   bool // it is severed by a fault other than a partition of the whole mesh
}

type node struct {
	up, dishonest bool
	cutBy         *activeSpan
}

type activeSpan struct {
	*span
	world.Impact
}

func newPaths(c *world.Config) *paths {
	graph := c.Metrics.Graph()
	p := &paths{config: c, graph: graph, nodes: make([]node, graph.Nodes()), isStale: true}
	for n := range sim.NodeID(graph.Nodes()) {
		p.first = append(p.first, len(p.links))
		for _, l := range graph.Out(n) {
			p.links = append(p.links, link{Link: l})
		}
	}
	for i := range p.links {
		p.links[i].reverse = p.link(p.links[i].To, p.links[i].From)
	}
	for i := range c.Links {
		spec := &c.Links[i]
		var profile netmodel.ProfileOutages
		profile.Add(netmodel.Ends{From: spec.From, To: spec.To}, spec.Latency, 0)
		if l := p.link(spec.From, spec.To); l != nil {
			l.unsteady = !profile.IsEmpty() || netmodel.ETX(spec, nil) > maxSteadyETX
		}
	}
	if c.Metrics.Contacts != nil {
		for ends, contact := range c.Metrics.Contacts {
			if l := p.link(ends[0], ends[1]); l != nil {
				l.away = true
				l.unsteady = l.unsteady || contact.Start > 0 || contact.End < c.Duration
			}
		}
	}
	return p
}

// link returns the link between two nodes, or nil.
func (p *paths) link(from, to sim.NodeID) *link {
	if from < 0 || to < 0 {
		return nil
	}
	byReceiver := func(l forwarding.Link, to sim.NodeID) int { return cmp.Compare(l.To, to) }
	if i, found := slices.BinarySearchFunc(p.graph.Out(from), to, byReceiver); found {
		return &p.links[p.first[from]+i]
	}
	return nil
}

func (p *paths) apply(c *change) {
	p.isStale, p.changed = true, c.at
	switch {
	case c.span != nil && c.begins:
		impact := world.ImpactOf(c.span.Effect, p.graph)
		if outage.IsFailureFault(c.span.fault.Name) && len(p.nodes) == 2 { // the ends of its link are all nodes, but that is no intended split
			impact.Isolated = nil
		}
		p.active = append(p.active, &activeSpan{c.span, impact})
	case c.span != nil:
		p.active = slices.DeleteFunc(p.active, func(a *activeSpan) bool { return a.span == c.span })
	case c.misbehaves:
		p.nodes[c.node].dishonest = true
	case c.node != sim.NoNode:
		p.nodes[c.node].up = c.begins
	default:
		if l := p.link(c.link.From, c.link.To); l != nil {
			l.away = !c.begins
		}
		return
	}
	p.cause = c
}

// markCuts marks the nodes and links that the active faults cut.
func (p *paths) markCuts() {
	for i := range p.nodes {
		p.nodes[i].cutBy = nil
	}
	for i := range p.links {
		l := &p.links[i]
		l.cutBy = nil
		l.severed, l.broken = false, false
	}
	for _, a := range p.active {
		if !a.Harm.Cuts() {
			continue
		}
		for _, n := range a.Nodes {
			p.nodes[n].cutBy = a
		}
		for _, ends := range a.Links {
			if l := p.link(ends.From, ends.To); l != nil {
				l.cutBy = a
				l.severed = l.severed || !a.isWait
				l.broken = l.broken || !a.isWait && !a.IsSplit
			}
		}
	}
}

func (l *link) isUp() bool { return !l.broken && !l.away }

func (n *node) works() bool { return n.up && n.cutBy == nil }

// connectionOver says what kind of path a link can be part of. A cut in either direction disables it, since most
// protocols need both.
func (p *paths) connectionOver(l *link) connection {
	from, to := &p.nodes[l.From], &p.nodes[l.To]
	switch {
	case !l.isUp() || l.reverse != nil && !l.reverse.isUp() || l.BroadcastOnly || !from.works() || !to.works():
		return noPath
	case l.severed || l.reverse != nil && l.reverse.severed:
		return split
	case from.dishonest || to.dishonest || l.reverse == nil || l.unsteady || l.reverse.unsteady:
		return weakPath
	}
	return steadyPath
}

// subgraph returns the links that are at least as good as some connection.
func (p *paths) subgraph(least connection) *forwarding.Graph {
	c := forwarding.Config{Nodes: len(p.nodes)}
	for n := range sim.NodeID(c.Nodes) {
		if !p.graph.Relays(n) { // not RelaysUnicast, because custom code relays under the strategy direct
			c.Mute = append(c.Mute, n)
		}
	}
	for i := range p.links {
		if l := &p.links[i]; p.connectionOver(l) >= least {
			c.Links = append(c.Links, l.Link)
		}
	}
	return forwarding.New(c)
}

func (p *paths) between(from, to sim.NodeID) connection { return p.update().between(from, to) }

// searchFrom returns the paths with the fewest hops from a node, and the nodes that they reach, the nearest first.
// It stops at the first node beyond maxHops.
func searchFrom(graph *forwarding.Graph, from sim.NodeID, maxHops int) (forwarding.SearchTree, []sim.NodeID) {
	var next []sim.NodeID
	neighbours := func(n sim.NodeID) []sim.NodeID {
		next = next[:0]
		for _, l := range graph.Out(n) {
			next = append(next, l.To)
		}
		return next
	}
	tree, hops, farthest := forwarding.NewSearchTree(graph.Nodes()), map[sim.NodeID]int{}, 0
	return tree, tree.Search(from, neighbours, func(at, to sim.NodeID) bool {
		if farthest > maxHops || at != from && !graph.Relays(at) {
			return false
		}
		hops[to], farthest = hops[at]+1, hops[at]+1
		return true
	})
}

// shortest returns a steady path with the fewest hops between two nodes that have one.
func (p *paths) shortest(from, to sim.NodeID) (path []sim.NodeID) {
	p.update()
	tree, _ := searchFrom(p.steadyGraph, to, len(p.nodes)) // steady links work both ways
	for n := from; n != to; n = tree[n] {
		path = append(path, n)
	}
	return append(path, to)
}

// obstacle returns the fault that stops packets at a node or on its link to a peer, or nil.
func (p *paths) obstacle(at, peer sim.NodeID) *activeSpan {
	p.update()
	if at >= 0 && p.nodes[at].cutBy != nil {
		return p.nodes[at].cutBy
	}
	if l := p.link(at, peer); l != nil && l.cutBy != nil {
		return l.cutBy
	} else if l != nil && l.reverse != nil { // the receiver records some drops
		return l.reverse.cutBy
	}
	return nil
}
