package meter

import (
	"cmp"
	"slices"

	"meshsim/internal/core/forwarding"
	"meshsim/netmodel"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// connection says how well two nodes are connected.
type connection uint8

const (
	noPath     connection = iota
	weakPath              // messages might arrive, but no routing can be blamed if they don't
	steadyPath            // messages must arrive, apart from random loss
)

// maxSteadyETX is the cost of a link that loses half of its packets.
const maxSteadyETX = 2 * netmodel.ETXUnit

// paths says between which nodes routing could deliver messages now.
type paths struct {
	graph  *forwarding.Graph
	links  []link // in the order of the graph
	first  []int  // by node: the index of its first link
	nodes  []node
	active []activeSpan // in the order in which they began

	// These follow from the fields above. Changes often come in groups, so they are updated on demand.
	stale        bool
	impaired     bool // some fault is of the kind that routing need not notice
	steady, weak *forwarding.Reach
	steadyGraph  *forwarding.Graph
}

type link struct {
	forwarding.Link
	reverse  *link // nil if it is one-way
	lossy    bool  // it loses over half of its packets, or its profile has outages
	changing bool  // it isn't always in contact
	away     bool  // it is out of contact now
	cutBy    *activeSpan
}

type node struct {
	up, dishonest bool
	cutBy         *activeSpan
}

type activeSpan struct {
	*span
	effect
}

func newPaths(c *world.Config) *paths {
	graph := c.Metrics.Graph()
	p := &paths{graph: graph, nodes: make([]node, graph.Nodes()), stale: true}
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
			l.lossy = !profile.IsEmpty() || netmodel.ETX(spec, nil) > maxSteadyETX
		}
	}
	if c.Metrics.Contacts != nil {
		for ends, contact := range c.Metrics.Contacts {
			if l := p.link(ends[0], ends[1]); l != nil {
				l.away, l.changing = true, l.changing || contact.Start > 0 || contact.End < c.Duration
			}
		}
	}
	for _, n := range c.Dishonest {
		p.nodes[n].dishonest = true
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
	p.stale = true
	switch {
	case c.span != nil && c.begins:
		p.active = append(p.active, activeSpan{c.span, effectOf(c.span.Effect, p.graph)})
	case c.span != nil:
		p.active = slices.DeleteFunc(p.active, func(a activeSpan) bool { return a.span == c.span })
	case c.node != sim.NoNode:
		p.nodes[c.node].up = c.begins
	default:
		if l := p.link(c.link.From, c.link.To); l != nil {
			l.away = !c.begins
		}
	}
}

// update marks what the active faults cut, and finds the connected parts.
func (p *paths) update() {
	if !p.stale {
		return
	}
	p.stale, p.impaired = false, false
	for i := range p.nodes {
		p.nodes[i].cutBy = nil
	}
	for i := range p.links {
		p.links[i].cutBy = nil
	}
	for i := range p.active {
		a := &p.active[i]
		if p.impaired = p.impaired || a.harm == impairs; !a.harm.cuts() {
			continue
		}
		for _, n := range a.effect.nodes {
			p.nodes[n].cutBy = a
		}
		for _, ends := range a.links {
			if l := p.link(ends.From, ends.To); l != nil {
				l.cutBy = a
			}
		}
	}
	p.steadyGraph = p.subgraph(func(l *link) bool { return l.reverse != nil && l.isSteady() && l.reverse.isSteady() })
	p.steady, p.weak = p.steadyGraph.Reach(nil), nil
}

func (l *link) isUp() bool { return l.cutBy == nil && !l.away }

func (l *link) isSteady() bool { return !l.lossy && !l.changing }

func (n *node) works() bool { return n.up && !n.dishonest && n.cutBy == nil }

// subgraph returns the working links that pass a test. A cut in either direction disables a link, since most
// protocols need both.
func (p *paths) subgraph(test func(*link) bool) *forwarding.Graph {
	c := forwarding.Config{Nodes: len(p.nodes)}
	for n := range sim.NodeID(c.Nodes) {
		if !p.graph.Relays(n) { // not RelaysUnicast, because custom code relays under the strategy direct
			c.Mute = append(c.Mute, n)
		}
	}
	for i := range p.links {
		l := &p.links[i]
		isUp := l.isUp() && (l.reverse == nil || l.reverse.isUp())
		if isUp && !l.BroadcastOnly && p.nodes[l.From].works() && p.nodes[l.To].works() && test(l) {
			c.Links = append(c.Links, l.Link)
		}
	}
	return forwarding.New(c)
}

func (p *paths) between(from, to sim.NodeID) connection {
	if p.update(); p.steady.Connects(from, to) {
		if p.impaired {
			return weakPath
		}
		return steadyPath
	}
	if p.weak == nil {
		p.weak = p.subgraph(func(*link) bool { return true }).Reach(nil)
	}
	if p.weak.Connects(from, to) {
		return weakPath
	}
	return noPath
}

// shortest returns a steady path with the fewest hops between two nodes that have one.
func (p *paths) shortest(from, to sim.NodeID) (path []sim.NodeID) {
	p.update()
	next := slices.Repeat([]sim.NodeID{sim.NoNode}, len(p.nodes)) // on the way to the destination
	next[to] = to
	for queue := []sim.NodeID{to}; len(queue) > 0; queue = queue[1:] {
		for _, l := range p.steadyGraph.In(queue[0]) {
			if next[l.From] == sim.NoNode && (l.From == from || p.graph.Relays(l.From)) {
				next[l.From], queue = l.To, append(queue, l.From)
			}
		}
	}
	for n := from; n != to; n = next[n] {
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
