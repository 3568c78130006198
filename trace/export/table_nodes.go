package export

import (
	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
)

var nodesTable = Table{Name: "nodes", Doc: "a node, with its totals", Columns: columns(nodeColumns), open: openNodes}

var nodeColumns = []column[nodeRow]{
	{Column{"node", Text, "id of the node"}, func(n *nodeRow) cell { return text(n.name) }},
	{Column{"sent", Integer, "application messages submitted"}, func(n *nodeRow) cell { return integer(n.sent) }},
	{Column{"delivered", Integer, "application messages delivered to the node, counting each packet"}, func(n *nodeRow) cell { return integer(n.delivered) }},
	{Column{"forwarded", Integer, "envelopes forwarded"}, func(n *nodeRow) cell { return integer(n.forwarded) }},
	{Column{"transmissions", Integer, "packets accepted by its outgoing links, and not dropped before their transmission began"},
		func(n *nodeRow) cell { return integer(n.transmissions) }},
	{Column{"bytes", Integer, "bytes transmitted, without headers"}, func(n *nodeRow) cell { return integer(n.bytes) }},
	{Column{"dropped", Integer, "packets dropped at the node or on its outgoing links"}, func(n *nodeRow) cell { return integer(n.dropped) }},
	{Column{"downs", Integer, "number of crashes"}, func(n *nodeRow) cell { return integer(n.downs) }},
	{Column{"anchors", Texts, "peers that it trusts at the start, and after losing its state; empty if the scenario is not available"},
		func(n *nodeRow) cell { return n.anchors }},
}

// nodeRow adds up the events at a node.
type nodeRow struct {
	name                                                             string
	sent, delivered, forwarded, transmissions, bytes, dropped, downs int64
	anchors                                                          cell
}

// nodes adds up events by node.
type nodes struct {
	run *Run
	all []nodeRow
	cut *chosen
	out rowWriter

	drops observe.DropFilter
	plans *plans[*nodeRow]
}

func countAtNode(p *plan[*nodeRow]) {
	if !p.withdrawn {
		p.of.transmissions++
		p.of.bytes += p.size
	}
}

func openNodes(r *Run, out rowWriter) rows {
	t := &nodes{run: r, all: make([]nodeRow, len(r.Header.Names)), cut: r.chosen, out: out, plans: newPlans(countAtNode)}
	for i, name := range r.Header.Names {
		t.all[i].name = name
	}
	return t
}

func (t *nodes) Emit(e *trace.Event) {
	if t.plans.observe(e); e.Node == sim.NoNode || !t.cut.has(e) {
		return
	}
	n := &t.all[e.Node]
	switch {
	case submits(e):
		n.sent++
	case delivers(e):
		n.delivered++
	}
	switch e.Kind {
	case trace.EnvelopeForwarded:
		n.forwarded++
	case trace.EnvelopeTransmitted:
		if e.Copy == 0 {
			t.plans.add(e, n)
		}
	case trace.EnvelopeDropped, trace.EnvelopeSuppressed:
		if t.drops.Counts(e) {
			n.dropped++
		}
	case trace.NodeDown:
		n.downs++
	}
}

// submits reports whether an event is that the application submits a message.
func submits(e *trace.Event) bool {
	return e.Flow.Name != "" && (e.Kind == trace.EnvelopeSent && !e.Segment() || e.Kind == trace.SessionOffer)
}

// delivers reports whether an event is that the application gets a message.
func delivers(e *trace.Event) bool {
	return e.Flow.Name != "" && (e.Kind == trace.EnvelopeDelivered && !e.Segment() || e.Kind == trace.SessionDeliver)
}

func (t *nodes) finish() {
	t.plans.settle(clock.Never)
	for i, row := range t.all {
		if t.cut.hasNode(sim.NodeID(i)) {
			row.anchors = t.anchorsOf(i)
			writeRow(t.out, nodeColumns, &row)
		}
	}
}

// anchorsOf returns a node's anchors, or null if they are unknown.
func (t *nodes) anchorsOf(node int) cell {
	config := t.run.Metrics
	if config == nil {
		return null
	}
	var names []string
	if node < len(config.Anchors) {
		for _, peer := range config.Anchors[node] {
			names = append(names, t.all[peer].name)
		}
	}
	return cell{texts: names}
}
