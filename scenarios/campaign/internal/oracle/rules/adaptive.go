package rules

import (
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// adaptive recomputes every estimate from the packets and acknowledgements that a node handled, and
// checks the node's next hops and its own acknowledgements. See docs/protocols.md, "Adaptive routing".
func adaptive(r *replay) *finding {
	if r.Scenario.Routing.Strategy != "adaptive" {
		return nil
	}
	m := &adaptiveModel{forwardingModel: newForwardingModel(r), nodes: make([]adaptiveNode, len(r.Mesh.Nodes)), rekeyed: map[sim.NodeID]bool{}}
	for _, c := range r.Mesh.Contacts { // a link's state at time 0 has no event
		m.down[topology.Ends{From: c.From, To: c.To}] = true
	}
	for _, c := range r.Mesh.Contacts {
		if c.Start == 0 {
			delete(m.down, topology.Ends{From: c.From, To: c.To})
		}
	}
	changes := record.Kinds(trace.NodeDown, trace.NodeUp, trace.LinkDown, trace.LinkUp, trace.TrustUpdated)
	packets := record.Kinds(trace.EnvelopeSent, trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.EnvelopeDropped)
	o := r.followAll(changes|packets, func(e *trace.Event) *finding {
		if len(m.acking) > 0 && m.acking[0].trigger.T < e.T {
			if o := m.missingAck(); o != nil {
				return o
			}
		}
		if changes&record.Kinds(e.Kind) != 0 {
			m.change(e)
		} else if packets&record.Kinds(e.Kind) != 0 && e.Layer != trace.Wire && r.Honest(e.Node) && r.Steady(e.Node) {
			return m.handle(e)
		}
		return nil
	})
	if o != nil {
		return o
	}
	return m.missingAck()
}

const (
	neverFloods = 0.75 // the estimate from which a node doesn't flood
	rounding    = 1e-4 // exceeds the error of the nodes' integer arithmetic
	maxFlows    = 4096
)

type adaptiveModel struct {
	*forwardingModel
	nodes   []adaptiveNode
	rekeyed map[sim.NodeID]bool // lost its identity, so others may refuse its signatures
	acking  []*trackedPacket    // packets that became due for an acknowledgement in this instant
}

type adaptiveNode struct {
	flows   map[pair]*trackedFlow
	packets map[string]*trackedPacket // by id; expired ones stay
	queue   []*trackedPacket          // by deadline
}

type trackedFlow struct {
	scores map[sim.NodeID][2]float64 // by neighbour: the weighted sum, and the total weight
	unsure bool                      // the trace doesn't determine the estimates
}

func (f *trackedFlow) score(n sim.NodeID, score float64) {
	s := f.scores[n]
	f.scores[n] = [2]float64{0.8*s[0] + score, 0.8*max(s[1], 1) + 1}
}

func (f *trackedFlow) estimate(n sim.NodeID) float64 { return f.scores[n][0] / max(f.scores[n][1], 1) }

type trackedPacket struct {
	flow     *trackedFlow
	ends     pair
	deadline clock.Time
	awaited  []sim.NodeID
	proofs   []sim.NodeID // neighbours that acknowledged it, or the node itself as its destination
	previous []sim.NodeID
	settled  []sim.NodeID // previous hops that are or were due
	due      []sim.NodeID // previous hops that the node must acknowledge now
	trigger  *trace.Event // made them due
	unsure   bool         // the trace doesn't determine its acknowledgements
}

// change handles an event that changes a node, its links or its blocklist.
func (m *adaptiveModel) change(e *trace.Event) {
	m.take(e)
	n := &m.nodes[e.Node]
	switch {
	case e.Kind == trace.NodeDown:
		n.expire(e.T)
		for _, p := range n.queue {
			p.flow.unsure = p.flow.unsure || p.deadline == e.T
		}
		n.packets, n.queue = nil, nil
	case e.Kind == trace.NodeUp && e.Lose >= trace.LoseState:
		n.flows = nil
		m.rekeyed[e.Node] = m.rekeyed[e.Node] || e.Lose == trace.LoseIdentity
	case e.Kind == trace.TrustUpdated: // the step that delivers a packet may block its previous hop
		for _, p := range m.acking {
			p.due = slices.DeleteFunc(p.due, func(to sim.NodeID) bool { return m.blocked[pair{p.trigger.Node, to}] })
		}
	}
}

// expire scores the packets whose deadline is before now.
func (n *adaptiveNode) expire(now clock.Time) {
	for ; len(n.queue) > 0 && n.queue[0].deadline < now; n.queue = n.queue[1:] {
		for _, next := range n.queue[0].awaited {
			n.queue[0].flow.score(next, 0)
		}
	}
}

// timesOut reports whether a timeout changes a flow's estimates in this instant. The trace doesn't
// show whether that has happened yet.
func (n *adaptiveNode) timesOut(f *trackedFlow, now clock.Time) bool {
	for _, p := range n.queue {
		if p.deadline > now {
			break
		}
		if p.flow == f && len(p.awaited) > 0 {
			return true
		}
	}
	return false
}

func (m *adaptiveModel) handle(e *trace.Event) *finding {
	n := &m.nodes[e.Node]
	n.expire(e.T)
	switch {
	case isControl(e) && e.Kind == trace.EnvelopeSent:
		return m.sendsAck(e, n.packets[textOf[ackText](m.replay, e).id])
	case isControl(e) && e.Kind == trace.EnvelopeDelivered:
		m.receivesAck(e, n, n.packets[textOf[ackText](m.replay, e).id])
	case e.Destination == sim.Everyone:
	case e.Kind == trace.EnvelopeDelivered || e.Reason.ByHandler():
		if len(e.Path) > 1 {
			if p, isNew := m.track(e, n); isNew {
				p.proofs = []sim.NodeID{e.Node}
			}
			m.receives(e, n)
		}
	case e.Reason == trace.Duplicate:
		m.receives(e, n)
	case e.Copies > 0 && e.Kind != trace.EnvelopeDropped:
		return m.sends(e, n)
	}
	return nil
}

// track returns the state of an event's packet, and whether it is new.
func (m *adaptiveModel) track(e *trace.Event, n *adaptiveNode) (*trackedPacket, bool) {
	old := n.packets[e.ID.String()]
	if old != nil && old.deadline >= e.T {
		if old.deadline == e.T {
			old.unsure, old.flow.unsure = true, true
		}
		return old, false
	}
	if n.flows == nil {
		n.flows = map[pair]*trackedFlow{}
	}
	if n.packets == nil {
		n.packets = map[string]*trackedPacket{}
	}
	p := &trackedPacket{ends: pair{e.Origin, e.Destination}, deadline: e.T.Add(m.Scenario.Routing.AckWait()), unsure: old != nil && old.unsure}
	if n.flows[p.ends] == nil {
		n.flows[p.ends] = &trackedFlow{scores: map[sim.NodeID][2]float64{}}
	}
	p.flow = n.flows[p.ends]
	n.packets[e.ID.String()], n.queue = p, append(n.queue, p)
	return p, true
}

// sends checks the next hops of a packet.
func (m *adaptiveModel) sends(e *trace.Event, n *adaptiveNode) *finding {
	p, isNew := m.track(e, n)
	usable := slices.DeleteFunc(slices.Clone(m.links[e.Node]), func(to sim.NodeID) bool { return !m.reaches(e.Node, to) || slices.Contains(e.Path, to) })
	next, copies := m.recipients(e, usable)
	f := p.flow
	if len(next) < copies || copies != int(e.Copies) && e.T == m.changed { // some packets wait at their links, or a frame's addressees are unknown
		p.unsure, f.unsure = true, true
	}
	if isNew {
		p.awaited = next
	}
	m.receives(e, n)
	if e.T == m.changed {
		return nil // the node may not know yet which links are up
	}
	if i := slices.IndexFunc(next, func(to sim.NodeID) bool { return !slices.Contains(usable, to) }); i >= 0 {
		return object(e, "%s sends a packet to %s, which is not a usable next hop", m.Name(e.Node), m.Name(next[i]))
	}
	if len(next) < copies && m.Mesh.Nodes[e.Node].Radio {
		return nil // a packet that still waits at the radio may be for several neighbours
	}
	if copies > 1 && copies != len(usable) {
		return object(e, "%s floods %d packets, but has %d usable neighbours", m.Name(e.Node), copies, len(usable))
	}
	if f.unsure || n.timesOut(f, e.T) || len(n.flows) > maxFlows || len(usable) < 2 {
		return nil
	}
	best := 0.0
	for _, to := range usable {
		best = max(best, f.estimate(to))
	}
	switch {
	case copies > 1 && best > neverFloods+rounding:
		return object(e, "%s floods a packet, although its best estimate is %.3f", m.Name(e.Node), best)
	case copies == 1 && best == 0:
		return object(e, "%s sends a packet to %s alone, although no usable neighbour has acknowledged the flow", m.Name(e.Node), m.Name(next[0]))
	case copies == 1 && f.estimate(next[0]) < best-rounding:
		return object(e, "%s sends a packet to %s, whose estimate is %.3f; the best is %.3f", m.Name(e.Node), m.Name(next[0]), f.estimate(next[0]), best)
	}
	return nil
}

// reaches reports whether a node has a link to another that is up and leads to no blocked peer.
func (m *adaptiveModel) reaches(node, to sim.NodeID) bool {
	return slices.Contains(m.links[node], to) && !m.down[topology.Ends{From: node, To: to}] && !m.blocked[pair{node, to}]
}

// recipients returns the neighbours whose links transmitted or refused the packets of a send, and
// the number of neighbours that it was meant for. A frame for several neighbours doesn't name them,
// so it is taken to be for those of the expected ones that are on the radio, which must be several.
func (m *adaptiveModel) recipients(e *trace.Event, expected []sim.NodeID) (all []sim.NodeID, meant int) {
	for c := range m.CausedBy(e) {
		if (c.Kind == trace.EnvelopeTransmitted || c.Kind == trace.RadioFrame || c.Layer == trace.Wire) && c.ID == e.ID && c.Node == e.Node && !slices.Contains(all, c.Peer) {
			all = append(all, c.Peer)
		}
	}
	i := slices.Index(all, sim.Everyone)
	if i < 0 {
		return all, int(e.Copies)
	}
	several := slices.DeleteFunc(slices.Clone(expected), func(to sim.NodeID) bool { return !m.IsRadio(e.Node, to) })
	return slices.Replace(all, i, i+1, several...), int(e.Copies) - 1 + max(2, len(several))
}

// receives notes the previous hop of a packet.
func (m *adaptiveModel) receives(e *trace.Event, n *adaptiveNode) {
	p, from := n.packets[e.ID.String()], m.previous(e)
	if p == nil || p.deadline < e.T || from == sim.NoNode {
		return
	}
	// A duplicate earns an acknowledgement only if it is valid, which its drop doesn't show.
	suspect := e.Reason == trace.Duplicate && (m.rekeyed[e.Origin] || !m.Honest(from))
	p.unsure = p.unsure || suspect || p.deadline == e.T
	p.previous = append(p.previous, from)
	m.updateDue(e, p)
}

func (m *adaptiveModel) receivesAck(e *trace.Event, n *adaptiveNode, p *trackedPacket) {
	if p == nil || p.deadline < e.T || !slices.Contains(p.awaited, e.Origin) {
		return
	}
	rekeyed := m.rekeyed[p.ends[1]]
	p.flow.unsure = p.flow.unsure || rekeyed || n.timesOut(p.flow, e.T)
	p.unsure = p.unsure || rekeyed || p.deadline == e.T
	if len(p.proofs) == 0 {
		p.flow.score(e.Origin, 1)
	} else {
		p.flow.score(e.Origin, 0.5)
	}
	p.awaited = slices.DeleteFunc(p.awaited, func(to sim.NodeID) bool { return to == e.Origin })
	p.proofs = append(p.proofs, e.Origin)
	m.updateDue(e, p)
}

// updateDue makes a previous hop due once the node has a proof that didn't come from that hop.
func (m *adaptiveModel) updateDue(e *trace.Event, p *trackedPacket) {
	for _, to := range p.previous {
		if slices.Contains(p.settled, to) || !slices.ContainsFunc(p.proofs, func(from sim.NodeID) bool { return from != to }) {
			continue
		}
		p.settled, p.unsure = append(p.settled, to), p.unsure || e.T == m.changed
		if m.reaches(e.Node, to) {
			p.due, p.trigger, m.acking = append(p.due, to), e, append(m.acking, p)
		}
	}
}

func (m *adaptiveModel) sendsAck(e *trace.Event, p *trackedPacket) *finding {
	if p == nil {
		return object(e, "%s acknowledges a packet that it neither sent on nor received as its destination", m.Name(e.Node))
	}
	due := p.due
	p.due = nil
	next, copies := m.recipients(e, due)
	if len(next) < copies && copies < len(due) && m.Mesh.Nodes[e.Node].Radio {
		copies = len(due) // the packet that still waits at the radio may be for all the others
	}
	if !p.unsure && (copies != len(due) || slices.ContainsFunc(next, func(to sim.NodeID) bool { return !slices.Contains(due, to) })) {
		return object(e, "%s sends an acknowledgement to other neighbours than the %d that are due", m.Name(e.Node), len(due))
	}
	return nil
}

// missingAck reports an acknowledgement that was due in the last instant, but not sent.
func (m *adaptiveModel) missingAck() *finding {
	for _, p := range m.acking {
		if len(p.due) > 0 && !p.unsure {
			return object(p.trigger, "%s does not acknowledge a packet to %s", m.Name(p.trigger.Node), m.Name(p.due[0]))
		}
	}
	m.acking = m.acking[:0]
	return nil
}

// ackText is a ROUTE_ACK.
type ackText struct{ id string }

func (t *ackText) read(j *jsonReader) { t.id = readID(j) }
