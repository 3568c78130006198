package campaign

import (
	"fmt"
	"slices"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// span is a time without its ends: events at the same instant may come before or after
// the change.
type span struct{ from, to clock.Time }

func (s span) holds(t clock.Time) bool { return s.from < t && t < s.to }

type spans []span

func (s spans) hold(t clock.Time) bool {
	return slices.ContainsFunc(s, func(one span) bool { return one.holds(t) })
}

// touch reports whether one of them contains a time, ends included.
func (s spans) touch(t clock.Time) bool {
	return slices.ContainsFunc(s, func(one span) bool { return one.from <= t && t <= one.to })
}

// outageTable says what faults stop according to the scenario: from its groups, links
// and nodes, and from when each fault began and ended. For faults that draw their
// targets, it uses the run's events about nodes and links.
type outageTable struct {
	links  map[topology.Ends]spans // nothing crosses
	nodes  []spans                 // down, by node
	paused []spans
	queues []bool              // copies wait there for a downlink
	delays map[sim.NodeID]bool // adversaries that delay messages

	// reportsLate are links that report a copy when it leaves their queue, not when it
	// is handed over: they may be down by then.
	reportsLate map[topology.Ends]bool
	mayHold     map[topology.Ends]bool // a fault may hold copies and release them later
}

// outages compares what happened with a table of what was down.
func outages(c *Case) string {
	x, table := c.index(), c.outageTable()
	cuts := byLink(x, table.links)
	sent := sentCopies{}
	sent.numbers.reset(len(c.Events) / 3)
	for i, b := range x.about(kinds(trace.EnvelopeSent, trace.EnvelopeTransmitted, trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.EnvelopeDropped)) {
		e := &c.Events[i]
		if b.kind != trace.EnvelopeTransmitted {
			if what := table.checkNode(c, e); what != "" {
				return what
			}
			if what := table.checkArrival(c, e, &sent); what != "" {
				return what
			}
			continue
		}
		if cuts[b.link].hold(b.t) && !table.reportsLate[x.links[b.link]] {
			return fmt.Sprintf("a link takes a copy while it is down or cut: %s", c.cite(e))
		}
		if what := table.checkRoute(c, e); what != "" {
			return what
		}
		sent.add(e)
	}
	return ""
}

// ambiguous is the arrival time of copies with the same name: a node that forgot an id
// may send the same copy twice.
const ambiguous clock.Time = -1

// sentCopies are the copies that links have taken so far.
type sentCopies struct {
	numbers  numbering
	arrivals []clock.Time // by number
}

func (s *sentCopies) add(e *trace.Event) {
	if n, isNew := s.numbers.number(trace.CopyHash(e.ID, e.Path, e.Copy)); isNew {
		s.arrivals = append(s.arrivals, e.Arrive)
	} else {
		s.arrivals[n] = ambiguous
	}
}

// arrival returns when the copy that an event is about was to arrive, if that is known.
func (s *sentCopies) arrival(e *trace.Event) (due clock.Time, known bool) {
	n, crossed := s.numbers.find(trace.CopyHash(e.ID, e.Path, e.Copy))
	if !crossed {
		return 0, false
	}
	return s.arrivals[n], s.arrivals[n] != ambiguous
}

// checkRoute checks that shortest_path, which knows of crashes, does not send to nodes
// that are down. A user's own nodes may route by other rules.
func (o *outageTable) checkRoute(c *Case, e *trace.Event) string {
	link := topology.Ends{From: e.Node, To: e.Peer}
	if !o.nodes[e.Peer].hold(e.T) || c.Scenario.Routing.Strategy != "shortest_path" || e.Destination == sim.Everyone || o.reportsLate[link] || o.mayHold[link] {
		return ""
	}
	if own := c.Scenario.Code(); own.NewPolicy != nil || own.NewNode != nil {
		return ""
	}
	return fmt.Sprintf("the least-latency path leads over %s, which is down: %s", c.name(e.Peer), c.cite(e))
}

// checkNode checks that a node that is down or paused does nothing.
func (o *outageTable) checkNode(c *Case, e *trace.Event) string {
	acts := e.Kind == trace.EnvelopeSent || e.Kind == trace.EnvelopeForwarded || e.Kind == trace.EnvelopeDelivered ||
		e.Kind == trace.EnvelopeDropped && e.Layer == trace.Node && e.Reason != trace.NodeIsDown
	switch {
	case !acts:
	case o.nodes[e.Node].hold(e.T):
		return fmt.Sprintf("%s is down, but acts: %s", c.name(e.Node), c.cite(e))
	case o.paused[e.Node].hold(e.T):
		return fmt.Sprintf("%s stands still, but acts: %s", c.name(e.Node), c.cite(e))
	}
	return ""
}

// checkArrival checks what happens to a copy at the end of a link.
func (o *outageTable) checkArrival(c *Case, e *trace.Event, sent *sentCopies) string {
	last := len(e.Path) - 1
	if last < 1 || e.Node != e.Path[last] || e.Kind == trace.EnvelopeDropped && e.Reason == trace.NodeIsDown {
		return ""
	}
	due, known := sent.arrival(e)
	if !known {
		return ""
	}
	link := topology.Ends{From: e.Path[last-1], To: e.Node}
	switch {
	case e.Layer == trace.Wire && !e.ByReceiver(): // it was forwarded, and the next link refused it
		return ""
	case o.links[link].hold(due):
		return fmt.Sprintf("a link lets a copy arrive while it is down or cut, at %v: %s", due, c.cite(e))
	case e.T < due:
		return fmt.Sprintf("a copy that arrives at %v is handled before: %s", due, c.cite(e))
	case e.T > due && !o.queues[e.Node] && !o.paused[e.Node].touch(due) && (!o.delays[e.Node] || e.Kind == trace.EnvelopeDelivered): // otherwise a pause or the node may have delayed it
		return fmt.Sprintf("a copy that arrives at %v is handled later: %s", due, c.cite(e))
	}
	return ""
}

func (c *Case) outageTable() *outageTable {
	if c.outages == nil {
		c.outages = c.newOutageTable()
	}
	return c.outages
}

func (c *Case) newOutageTable() *outageTable {
	n := len(c.Mesh.Nodes)
	o := &outageTable{
		links: map[topology.Ends]spans{}, nodes: make([]spans, n), paused: make([]spans, n), queues: make([]bool, n),
		delays: c.adversariesThat("delay"), reportsLate: map[topology.Ends]bool{}, mayHold: map[topology.Ends]bool{},
	}
	when := map[string]spans{}
	down := map[sim.NodeID]clock.Time{}
	cut := map[topology.Ends]clock.Time{}
	for i := range c.Mesh.Nodes {
		down[sim.NodeID(i)] = -1
	}
	for i := range c.index().about(kinds(trace.FaultBegin, trace.FaultEnd, trace.NodeDown, trace.NodeUp, trace.LinkDown, trace.LinkUp)) {
		e := &c.Events[i]
		link := topology.Ends{From: e.Node, To: e.Peer}
		switch e.Kind {
		case trace.FaultBegin:
			when[e.Name] = append(when[e.Name], span{e.T, clock.Never})
		case trace.FaultEnd:
			when[e.Name][len(when[e.Name])-1].to = e.T
		case trace.NodeDown:
			down[e.Node] = e.T
		case trace.NodeUp:
			o.nodes[e.Node] = append(o.nodes[e.Node], span{down[e.Node], e.T})
			delete(down, e.Node)
		case trace.LinkDown:
			cut[link] = e.T
		case trace.LinkUp:
			if at, known := cut[link]; known {
				o.links[link] = append(o.links[link], span{at, e.T})
				delete(cut, link)
			}
		}
	}
	for node, at := range down {
		o.nodes[node] = append(o.nodes[node], span{at, clock.Never})
	}
	for link, at := range cut {
		o.links[link] = append(o.links[link], span{at, clock.Never})
	}
	for i, n := range c.Mesh.Nodes {
		o.queues[i] = n.Downlink.Bandwidth != 0
	}
	for _, l := range c.Mesh.Links {
		if l.QueuePolicy != "drop_tail" {
			o.reportsLate[topology.Ends{From: l.From, To: l.To}] = true
		}
	}
	resolved := c.resolved()
	for i := range resolved.Faults {
		f := &resolved.Faults[i]
		o.addFault(c.Mesh, f.Kind, when[f.Name])
	}
	return o
}

// addFault adds what a fault stops according to the scenario.
func (o *outageTable) addFault(m *scenarios.Mesh, kind schema.FaultKind, when spans) {
	on := must(m.Targets(kind))
	for _, node := range on.Nodes {
		switch schema.ImpactOf(kind) {
		case schema.NodesDown:
			o.nodes[node] = append(o.nodes[node], when...)
		case schema.NodesPaused:
			o.paused[node] = append(o.paused[node], when...)
		case schema.NodesCutOff:
			for _, l := range m.Links {
				if l.From == node || l.To == node {
					o.cut(l.From, l.To, when)
				}
			}
		}
	}
	for _, link := range on.Links {
		switch schema.ImpactOf(kind) {
		case schema.LinksDown:
			o.cut(link.From, link.To, when)
		case schema.LinksHeld:
			o.mayHold[link] = true
		}
	}
	if k, ok := kind.(schema.Partition); ok {
		group := partitionGroups(m, k.Groups)
		for _, l := range m.Links {
			if a, b := group[l.From], group[l.To]; a >= 0 && b >= 0 && a != b && (!k.OneWay || a == 0) {
				o.cut(l.From, l.To, when)
			}
		}
	}
}

// cut adds spans in which a link carries nothing.
func (o *outageTable) cut(from, to sim.NodeID, when spans) {
	link := topology.Ends{From: from, To: to}
	o.links[link] = append(o.links[link], when...)
}

// partitionGroups returns the group of each node, −1 for none.
func partitionGroups(m *scenarios.Mesh, groups [][]string) []int {
	of := slices.Repeat([]int{-1}, len(m.Nodes))
	rest := -1
	for i, names := range groups {
		for _, name := range names {
			if node, ok := m.Lookup(name); ok {
				of[node] = i
			} else if name == "*" {
				rest = i
			}
		}
	}
	for i := range of {
		if of[i] < 0 {
			of[i] = rest
		}
	}
	return of
}
