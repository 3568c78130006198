package oracle

import (
	"fmt"
	"maps"
	"slices"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// span is an open time interval. Its ends are excluded because an event at the same instant may
// come before or after the change.
type span struct{ from, to clock.Time }

func (s span) holds(t clock.Time) bool { return s.from < t && t < s.to }

type spans []span

func (s spans) hold(t clock.Time) bool {
	return slices.ContainsFunc(s, func(one span) bool { return one.holds(t) })
}

// touch reports whether any interval contains t, counting its ends.
func (s spans) touch(t clock.Time) bool {
	return slices.ContainsFunc(s, func(one span) bool { return one.from <= t && t <= one.to })
}

// outageTable records when faults take links and nodes down. It is built from the groups, links and
// nodes that the scenario names, and from the times at which each fault began and ended. For faults
// with random targets, it uses the run's node and link events.
type outageTable struct {
	links   map[topology.Ends]spans // nothing is sent
	severed map[topology.Ends]spans // the subset that is certainly due to a fault, when nothing arrives either
	nodes   []spans                 // down, by node
	paused  []spans
	queues  []bool              // by node: packets may queue for its downlink
	delays  map[sim.NodeID]bool // adversaries that delay messages

	// reportsLate holds the links that record a packet when it leaves the queue rather than when it
	// is enqueued. The receiver may be down by then.
	reportsLate map[topology.Ends]bool
	mayHold     map[topology.Ends]bool // a fault may hold packets and release them later
}

// outages checks the run's events against the outage table.
func outages(c *Case) string {
	x, table := c.index(), c.outageTable()
	m := &outageModel{Case: c, table: table, links: x.Links, cuts: record.ByLink(x, table.links), severed: record.ByLink(x, table.severed), due: make([]clock.Time, 0, len(c.Events)/2)}
	m.copies.Reset(len(c.Events) / 3)
	for i, b := range x.About(record.Kinds(trace.EnvelopeSent, trace.EnvelopeTransmitted, trace.TransmissionRescheduled, trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.EnvelopeDropped, trace.StorePut)) {
		e, what := &c.Events[i], ""
		if b.Kind == trace.EnvelopeTransmitted {
			what = m.checkTransmission(b, e)
		} else if b.Kind == trace.TransmissionRescheduled {
			m.reschedule(e)
		} else if what = m.checkNode(b); what == "" {
			what = m.checkArrival(b, e)
		}
		if what != "" {
			return what + ": " + c.cite(e)
		}
	}
	return ""
}

// outageModel tracks packets on links. It reads a full event only if the summary isn't enough.
type outageModel struct {
	*Case
	table   *outageTable
	links   []topology.Ends // by link number
	cuts    []spans         // by link number
	severed []spans
	copies  record.Numbering // the packets transmitted so far
	due     []clock.Time     // arrival times, by packet number
}

// ambiguous is the arrival time of packets that can't be told apart. A node that has forgotten an
// id may send the same packet twice.
const ambiguous clock.Time = -1

// checkTransmission checks that a link may accept a packet, and records its arrival time.
func (m *outageModel) checkTransmission(b *record.Brief, e *trace.Event) string {
	link := m.links[b.Link]
	if m.cuts[b.Link].hold(b.T) {
		return "a link accepts a packet while it is down or cut"
	}
	if m.table.nodes[link.From].hold(b.T) && !m.table.mayHold[link] {
		return m.name(link.From) + " is down, but its link accepts a packet"
	}
	if m.table.nodes[link.To].hold(b.T) && m.knowsOfCrash(e, link) {
		return fmt.Sprintf("the least-latency path passes through %s, which is down", m.name(link.To))
	}
	if n, isNew := m.copies.Number(b.Copy); isNew {
		m.due = append(m.due, b.Arrive)
	} else {
		m.due[n] = ambiguous
	}
	return ""
}

// reschedule records a packet's new arrival time.
func (m *outageModel) reschedule(e *trace.Event) {
	sent := &m.Events[e.Cause-1]
	if n, crossed := m.copies.Find(trace.CopyHash(sent.ID, sent.Path, sent.Copy)); crossed && m.due[n] != ambiguous {
		m.due[n] = e.Arrive
	}
}

// knowsOfCrash reports whether shortest_path, which never sends to nodes that are down, has just
// chosen this link. Custom nodes may route differently.
func (m *outageModel) knowsOfCrash(e *trace.Event, link topology.Ends) bool {
	if m.Scenario.Routing.Strategy != "shortest_path" || e.Destination == sim.Everyone || m.table.reportsLate[link] || m.table.mayHold[link] {
		return false
	}
	own := m.Scenario.Code()
	return own.NewPolicy == nil && own.NewNode == nil && own.PerRun == nil
}

// checkNode checks that a node that is down or paused does nothing.
func (m *outageModel) checkNode(b *record.Brief) string {
	switch acts := b.Kind != trace.EnvelopeDropped || b.Layer == trace.Node && b.Reason != trace.NodeIsDown; {
	case !acts:
	case m.table.nodes[b.Node].hold(b.T):
		return m.name(b.Node) + " is active while it is down"
	case m.table.paused[b.Node].hold(b.T):
		return m.name(b.Node) + " is active while it is paused"
	}
	return ""
}

// checkArrival checks what happens to a packet at the end of a link.
func (m *outageModel) checkArrival(b *record.Brief, e *trace.Event) string {
	if b.CameOver == record.NoLink || b.Kind == trace.EnvelopeDropped && b.Reason == trace.NodeIsDown {
		return ""
	}
	n, crossed := m.copies.Find(b.Copy)
	if !crossed {
		return ""
	}
	switch o, due := m.table, m.due[n]; {
	case due == ambiguous:
	case b.Layer == trace.Wire && !e.ByReceiver(): // it was forwarded, and the next link refused it
	case m.severed[b.CameOver].hold(due):
		return fmt.Sprintf("a link delivers a packet while it is down or cut, at %v", due)
	case b.T < due:
		return fmt.Sprintf("a packet is handled before it arrives at %v", due)
	case b.T > due && !o.queues[b.Node] && !o.paused[b.Node].touch(due) && (!o.delays[b.Node] || b.Kind == trace.EnvelopeDelivered): // otherwise a downlink, a pause or an adversary may have delayed it
		return fmt.Sprintf("a packet that arrives at %v is handled late", due)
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
	for i := range c.index().About(record.Kinds(trace.FaultBegin, trace.FaultEnd, trace.NodeDown, trace.NodeUp, trace.LinkDown, trace.LinkUp)) {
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
		if l.QueuePolicy != "drop_tail" || l.Radio {
			o.reportsLate[topology.Ends{From: l.From, To: l.To}] = true
		}
	}
	o.severed = maps.Clone(o.links)
	for _, contact := range c.Mesh.Contacts { // a packet sent during a contact may arrive after it
		delete(o.severed, topology.Ends{From: contact.From, To: contact.To})
	}
	resolved := c.resolved()
	for i := range resolved.Faults {
		f := &resolved.Faults[i]
		o.addFault(c.Mesh, f.Kind, when[f.Name])
	}
	return o
}

// addFault adds the outages that the scenario specifies for a fault.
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

// cut adds intervals in which a link carries nothing.
func (o *outageTable) cut(from, to sim.NodeID, when spans) {
	link := topology.Ends{From: from, To: to}
	o.links[link], o.severed[link] = append(o.links[link], when...), slices.Concat(o.severed[link], when)
}

// partitionGroups returns each node's group, or −1 for a node in no group.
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
