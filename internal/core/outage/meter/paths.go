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
	noPath        connection = iota
	dishonestPath            // every path leads through an adversary
	weakPath                 // messages might arrive, but no routing can be blamed if they don't
	steadyPath               // messages must arrive, apart from random loss
)

// maxSteadyETX is the cost of a link that loses half of its packets.
const maxSteadyETX = 2 * netmodel.ETXUnit

// paths says between which nodes routing could deliver messages now.
type paths struct {
	graph  *forwarding.Graph
	links  []link // in the order of the graph
	first  []int  // by node: the index of its first link
	nodes  []node
	active []*activeSpan // in the order in which they began

	impairments int // the active faults that routing need not notice

	// These follow from the fields above. Changes often come in groups, so they are updated on demand.
	stale       bool
	steadyGraph *forwarding.Graph
	reach       [steadyPath + 1]*forwarding.Reach // by the least connection that counts; nil until it is needed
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
	switch {
	case c.span != nil && c.begins:
		a := &activeSpan{c.span, effectOf(c.span.Effect, p.graph)}
		p.active = append(p.active, a)
		p.count(a.harm, 1)
	case c.span != nil:
		i := slices.IndexFunc(p.active, func(a *activeSpan) bool { return a.span == c.span })
		p.count(p.active[i].harm, -1)
		p.active = slices.Delete(p.active, i, i+1)
	case c.node != sim.NoNode:
		p.nodes[c.node].up, p.stale = c.begins, true
	default:
		if l := p.link(c.link.From, c.link.To); l != nil {
			l.away, p.stale = !c.begins, true
		}
	}
}

// count notes that a fault has begun, or ended if n is negative.
func (p *paths) count(h harm, n int) {
	if p.stale = p.stale || h.cuts(); h == impairs {
		p.impairments += n
	}
}

// update marks what the active faults cut, and finds the connected parts.
func (p *paths) update() {
	if !p.stale {
		return
	}
	p.stale = false
	for i := range p.nodes {
		p.nodes[i].cutBy = nil
	}
	for i := range p.links {
		p.links[i].cutBy = nil
	}
	for _, a := range p.active {
		if !a.harm.cuts() {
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
	p.steadyGraph = p.subgraph(steadyPath)
	clear(p.reach[:])
	p.reach[steadyPath] = p.steadyGraph.Reach(nil)
}

func (l *link) isUp() bool { return l.cutBy == nil && !l.away }

func (l *link) isSteady() bool { return !l.lossy && !l.changing }

func (n *node) works() bool { return n.up && n.cutBy == nil }

// connectionOver says what kind of path a link can be part of. A cut in either direction disables it, since most
// protocols need both.
func (p *paths) connectionOver(l *link) connection {
	from, to := &p.nodes[l.From], &p.nodes[l.To]
	switch {
	case !l.isUp() || l.reverse != nil && !l.reverse.isUp() || l.BroadcastOnly || !from.works() || !to.works():
		return noPath
	case from.dishonest || to.dishonest:
		return dishonestPath
	case l.reverse == nil || !l.isSteady() || !l.reverse.isSteady():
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

func (p *paths) between(from, to sim.NodeID) connection {
	if p.nodes[from].dishonest || p.nodes[to].dishonest {
		return noPath
	}
	p.update()
	best := steadyPath
	for ; best > noPath; best-- {
		if p.reach[best] == nil {
			p.reach[best] = p.subgraph(best).Reach(nil)
		}
		if p.reach[best].Connects(from, to) {
			break
		}
	}
	if p.impairments > 0 {
		return min(best, weakPath)
	}
	return best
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
