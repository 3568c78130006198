package routemodel

import (
	"math"
	"slices"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
)

// Adaptive recomputes every estimate from the packets and acknowledgements that a node handled, and
// checks the node's next hops and its own acknowledgements. See docs/spec/protocols.md, "Adaptive routing".
func Adaptive(run *record.Run) *record.Finding {
	r := newReplay(run)
	if r.Scenario.Routing.Strategy != "adaptive" {
		return nil
	}
	m := &adaptiveModel{
		replay: r, ranking: r.Mesh.Ranking(r.Scenario), attacks: sinkholeAttacks(r),
		flows:   machine.NewTable[adaptiveFlowID, adaptiveFlow](r.Machine, "estimates for the flow", machine.UntilStateLost, nil),
		packets: machine.NewTable[trace.EnvelopeID, adaptivePacket](r.Machine, "packet", machine.UntilCrash, nil),
		nodes:   make([]adaptiveNode, len(r.Mesh.Nodes)), flooded: map[*trace.Event]bool{},
	}
	for i, view := range r.linkViews() {
		m.nodes[i].inbox = newInbox(r, sim.NodeID(i), view, "D2")
	}
	packets := record.Kinds(trace.EnvelopeSent, trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.EnvelopeDropped)
	f := r.Replay(linkViewTopics|packets|record.Kinds(trace.NodeDown), nil, m.checkEvent)
	for i := 0; f == nil && i < len(m.nodes); i++ {
		m.nodes[i].catchUp(clock.Time(r.Scenario.Duration), afterAllEvents)
		f = m.nodes[i].mistimed
	}
	return f
}

const (
	neverFloods      = 0.75 // the estimate from which a node doesn't flood
	estimateRounding = 1e-4 // exceeds the error of the nodes' integer arithmetic
	maxFlows         = 4096
)

type adaptiveModel struct {
	*replay
	ranking sim.Ranking
	attacks map[sim.NodeID]sinkholeAttack
	flows   *machine.Table[adaptiveFlowID, adaptiveFlow]
	packets *machine.Table[trace.EnvelopeID, adaptivePacket] // expired ones stay
	nodes   []adaptiveNode
	flooded map[*trace.Event]bool // by send, if the trace shows it and there are sinkholes
	floods  oddsTest
}

type adaptiveNode struct {
	inbox
	queue   []*adaptivePacket // tracked packets, oldest first
	expired int               // packets that have left the queue
	flows   int
	start   *trace.Event
	rekeyed bool // it lost its identity, so others may refuse its signatures
}

type adaptiveFlowID struct{ Origin, Destination sim.NodeID }

type adaptiveFlow struct {
	machine.State
	scores map[sim.NodeID][2]float64 // by neighbour: the weighted sum, and the total weight
	unsure bool                      // the trace doesn't determine the estimates
}

func (f *adaptiveFlow) score(n sim.NodeID, score float64) {
	s := f.scores[n]
	f.scores[n] = [2]float64{0.8*s[0] + score, 0.8*max(s[1], 1) + 1}
}

func (f *adaptiveFlow) estimate(n sim.NodeID) float64 { return f.scores[n][0] / max(f.scores[n][1], 1) }

type adaptivePacket struct {
	machine.State
	flow        *adaptiveFlow // nil if the packet was never tracked
	destination sim.NodeID
	expired     bool
	awaited     []sim.NodeID
	proofs      []sim.NodeID // neighbours that acknowledged it, or the node itself as its destination
	owed        []sim.NodeID // previous hops that wait for a proof
	previous    []sim.NodeID
	due         []sim.NodeID // previous hops that the node must acknowledge now
	ack         machine.Timer
	unsure      bool // the trace doesn't determine its acknowledgements
}

func (m *adaptiveModel) checkEvent(e *trace.Event) *finding {
	if e.Kind.OfEnvelope() && e.Layer == trace.Wire {
		return nil
	}
	n := &m.nodes[e.Node]
	n.catchUp(e.T, e.Seq)
	n.observe(e)
	switch e.Kind {
	case trace.NodeDown:
		n.queue = nil
	case trace.NodeUp:
		n.start, n.rekeyed = e, n.rekeyed || e.Lose == trace.LoseIdentity
	case trace.TrustUpdated: // the step that delivers a packet may block its previous hop
		for _, p := range n.queue {
			if p.due = slices.DeleteFunc(p.due, n.view.blocked); len(p.due) == 0 {
				p.ack.Cancel()
			}
		}
	case trace.LinkUp, trace.LinkDown: // the inbox has it
	default:
		return m.handle(e)
	}
	return nil
}

// catchUp replays the steps that begin before the event with the given time and number.
func (n *adaptiveNode) catchUp(t clock.Time, seq uint64) {
	for in, step := n.next(t, seq); in != nil || step != nil; in, step = n.next(t, seq) {
		if in == nil {
			continue
		}
		n.take()
		if in.timer == ackTimer {
			n.expire(in.index)
		}
	}
}

// expire ends the tracking of a packet, whose next hops score 0 unless they have acknowledged it (D2). Older packets
// expire with it; they are still there only if the node's clock has sped up.
func (n *adaptiveNode) expire(number int) {
	for ; n.expired <= number; n.queue, n.expired = n.queue[1:], n.expired+1 {
		p := n.queue[0]
		p.expired = true
		for _, next := range p.awaited {
			p.flow.score(next, 0)
		}
	}
}

// tracked returns the state of a packet, or nil if the node doesn't track it.
func (m *adaptiveModel) tracked(e *trace.Event, id trace.EnvelopeID) *adaptivePacket {
	p := m.packets.Find(e.Node, id)
	if p == nil || p.flow == nil || p.expired {
		return nil
	}
	p.Note(e)
	return p
}

// handle checks an event in which a node sends, delivers or drops a packet.
func (m *adaptiveModel) handle(e *trace.Event) *finding {
	switch {
	case isControl(e) && e.Kind == trace.EnvelopeSent:
		return m.sendsAck(e, m.tracked(e, m.acknowledged(e)))
	case isControl(e) && e.Kind == trace.EnvelopeDelivered:
		m.receivesAck(e, m.tracked(e, m.acknowledged(e)))
	case e.Destination == sim.Everyone:
	case e.Kind == trace.EnvelopeDelivered || e.Reason.ByHandler():
		if len(e.Path) > 1 {
			p, isNew := m.track(e)
			if isNew {
				p.proofs = []sim.NodeID{e.Node}
			}
			m.receives(e, p)
		}
	case e.Kind == trace.EnvelopeDropped:
		return m.drops(e)
	case e.Copies > 0:
		return m.sends(e)
	}
	return nil
}

// drops checks a dropped packet. A node may lack a route only if it has no usable neighbour (D1), and a sinkhole
// must pass on the packets that were flooded (A4).
func (m *adaptiveModel) drops(e *trace.Event) *finding {
	switch e.Reason {
	case trace.Duplicate:
		m.receives(e, m.tracked(e, e.ID))
	case trace.NoRoute:
		if usable := m.usable(e); len(usable) > 0 {
			return record.Violation("D1", e, "%s drops a packet as no_route, but can send it to %s", m.Name(e.Node), m.nodeList(usable))
		}
	case trace.Adversary:
		if m.sinks(e) && m.flooded[m.sendOf(e)] && len(m.usable(e)) > 0 {
			const format = "the sinkhole %s drops a packet that %s flooded, but must flood it too"
			return record.Violation("A4", e, format, m.Name(e.Node), m.Name(e.Peer)).Since(m.sendOf(e))
		}
	}
	return nil
}

// sinks reports whether an active sinkhole handles a packet from a neighbour.
func (m *adaptiveModel) sinks(e *trace.Event) bool {
	attack, ok := m.attacks[e.Node]
	active, _ := attack.at(m.nodes[e.Node].local(e.T))
	return ok && active && len(e.Path) > 1
}

// track returns the state of an event's packet, and whether it is new. A node tracks a packet for ack_timeout (D2).
func (m *adaptiveModel) track(e *trace.Event) (*adaptivePacket, bool) {
	id, n := e.ID, &m.nodes[e.Node]
	if p := m.tracked(e, id); p != nil {
		return p, false
	}
	p := m.packets.At(e.Node, id)
	if p.flow != nil {
		m.packets.Reset(e.Node, id)
	}
	p.flow = m.flows.At(e.Node, adaptiveFlowID{e.Origin, e.Destination})
	p.destination = e.Destination
	if p.flow.scores == nil {
		p.flow.scores = map[sim.NodeID][2]float64{}
		n.flows++
	}
	n.setTimer(ackTimer, n.expired+len(n.queue), n.after(e.T, m.Scenario.Routing.AckWait()), e)
	n.queue = append(n.queue, p)
	return p, true
}

// usable lists the neighbours to which a node may send a packet.
func (m *adaptiveModel) usable(e *trace.Event) (all []sim.NodeID) {
	v := &m.nodes[e.Node].view
	for _, l := range v.links {
		if v.open(&l) && !slices.Contains(e.Path, l.to) && !m.Away(e, l.to) {
			all = append(all, l.to)
		}
	}
	return all
}

// whyUnusable returns the reason why a node must not send a packet to a neighbour, and the event behind it.
func (m *adaptiveModel) whyUnusable(e *trace.Event, to sim.NodeID) (string, *trace.Event) {
	switch v := &m.nodes[e.Node].view; {
	case v.link(to) != nil && v.link(to).down:
		return "it was told that their link is down", v.link(to).changed
	case v.blocked(to):
		return "it blocks that neighbour", v.blocks[to]
	}
	return "the packet has been there", nil
}

// sends checks the next hops of a packet.
func (m *adaptiveModel) sends(e *trace.Event) *finding {
	p, isNew := m.track(e)
	who, usable := m.Name(e.Node), m.usable(e)
	if to := m.strayPacket(e, usable); to != sim.NoNode {
		why, since := m.whyUnusable(e, to)
		return record.Violation("D1", e, "%s sends a packet to %s, although %s; its usable neighbours are %s", who, m.Name(to), why, m.nodeList(usable)).Since(since)
	}
	next := slices.Compact(slices.Sorted(m.handedTo(e)))
	flooded := e.Copies > 1 || slices.Contains(next, sim.Everyone)
	if flooded && (int(e.Copies) != m.packetsFor(e.Node, usable, false) || len(usable) < 2) {
		return record.Violation("D1", e, "%s floods %d packets, but its usable neighbours are %s", who, e.Copies, m.nodeList(usable))
	}
	if flooded || len(usable) == 1 {
		next = usable
	}
	if isNew {
		p.awaited = slices.Clone(next)
	}
	if len(next) == 0 { // the packet never left its queue
		p.unsure, p.flow.unsure = true, true
	}
	m.receives(e, p)
	if m.sinks(e) {
		return m.checkSinkhole(e, len(next) < len(usable) && len(next) > 0)
	}
	if p.flow.unsure || m.nodes[e.Node].flows > maxFlows {
		return nil
	}
	f := m.checkChoice(e, p.flow, usable, next, isNew)
	if f == nil {
		return nil
	}
	if up := m.nodes[e.Node].start; up.Lose != trace.NoLose && slices.Contains(f.History, up) {
		f.Rule = "D5" // estimates survive a restart exactly if the node keeps its state
	}
	return f.Given("routing.ack_timeout")
}

func (m *adaptiveModel) checkSinkhole(e *trace.Event, unicasts bool) *finding {
	if flooded, known := m.flooded[m.sendOf(e)]; known && !flooded && e.Kept == 0 { // a delayed packet may predate the attack
		return record.Violation("A4", e, "the sinkhole %s forwards a packet that %s did not flood", m.Name(e.Node), m.Name(previousHop(e))).Since(m.sendOf(e))
	}
	if m.flooded[e] = true; unicasts {
		return record.Violation("A4", e, "the sinkhole %s sends a flooded packet to one neighbour only", m.Name(e.Node))
	}
	return nil
}

// checkChoice compares the next hops of a packet with the estimates.
func (m *adaptiveModel) checkChoice(e *trace.Event, f *adaptiveFlow, usable, next []sim.NodeID, isNew bool) *finding {
	who, ranking, best := m.Name(e.Node), m.ranking.Of(e.Node), usable[0]
	for _, to := range usable {
		if f.estimate(to) > f.estimate(best) || f.scores[to] == f.scores[best] && ranking.Less(to, best) {
			best = to
		}
	}
	highest, flooded := f.estimate(best), len(next) > 1
	if len(m.attacks) > 0 && (len(usable) > 1 || highest == 0 || highest > neverFloods+estimateRounding) {
		m.flooded[e] = flooded || highest == 0
	}
	switch chosen := next[0]; {
	case len(usable) == 1:
		return nil
	case flooded && highest > neverFloods+estimateRounding:
		return f.Violation("D1", e, "%s floods a packet, although its estimate for %s is %.3f", who, m.Name(best), highest)
	case !flooded && highest == 0:
		return f.Violation("D1", e, "%s sends a packet to %s alone, but must flood it, since all its estimates are 0", who, m.Name(chosen))
	case !flooded && f.estimate(chosen) < highest-estimateRounding:
		return f.Violation("D2", e, "%s sends a packet to %s, whose estimate is %.3f, but that of %s is %.3f", who, m.Name(chosen), f.estimate(chosen), m.Name(best), highest)
	case !flooded && chosen != best && f.scores[chosen] == f.scores[best]:
		return f.Violation("R16", e, "%s sends a packet to %s, but %s has the same estimate and ranks first", who, m.Name(chosen), m.Name(best))
	case isNew && highest < neverFloods && m.floods.add(math.Pow(1-highest/neverFloods, 3), flooded):
		return f.Violation("D1", e, "nodes flood %d of %d packets; their estimates call for about %.0f", m.floods.hits, m.floods.trials, m.floods.expectedCount)
	}
	return nil
}

// receives notes the previous hop of a packet.
func (m *adaptiveModel) receives(e *trace.Event, p *adaptivePacket) {
	from := previousHop(e)
	if p == nil || from == sim.NoNode || slices.Contains(p.previous, from) {
		return
	}
	// A duplicate earns an acknowledgement only if it is valid, which its drop doesn't show.
	if e.Reason == trace.Duplicate && m.sendOf(e).Misdeed == trace.Altered {
		return
	}
	p.unsure = p.unsure || e.Reason == trace.Duplicate && m.nodes[e.Origin].rekeyed
	p.previous, p.owed = append(p.previous, from), append(p.owed, from)
	m.updateDue(e, p)
}

func (m *adaptiveModel) receivesAck(e *trace.Event, p *adaptivePacket) {
	if p == nil || !slices.Contains(p.awaited, e.Origin) {
		return
	}
	rekeyed := m.nodes[p.destination].rekeyed
	p.flow.unsure = p.flow.unsure || rekeyed
	p.unsure = p.unsure || rekeyed
	if p.flow.Note(e); len(p.proofs) == 0 {
		p.flow.score(e.Origin, 1)
	} else {
		p.flow.score(e.Origin, 0.5)
	}
	p.awaited = slices.DeleteFunc(p.awaited, func(to sim.NodeID) bool { return to == e.Origin })
	p.proofs = append(p.proofs, e.Origin)
	m.updateDue(e, p)
}

// updateDue makes a previous hop due once the node has a proof that didn't come from that hop.
func (m *adaptiveModel) updateDue(e *trace.Event, p *adaptivePacket) {
	v := &m.nodes[e.Node].view
	p.owed = slices.DeleteFunc(p.owed, func(to sim.NodeID) bool {
		proven := slices.ContainsFunc(p.proofs, func(from sim.NodeID) bool { return from != to })
		if proven && v.open(v.link(to)) {
			p.due = append(p.due, to)
		}
		return proven
	})
	if len(p.due) > 0 && !p.unsure {
		rule := "D4"
		if isControl(e) { // the node may have ignored a valid acknowledgement
			rule = "D3"
		}
		p.Expect(&p.ack, machine.Deadline{Rule: rule, Action: "acknowledge a packet to its previous hop", Earliest: e.T, Latest: e.T, Settings: "routing.ack_timeout"})
	}
}

func (m *adaptiveModel) sendsAck(e *trace.Event, p *adaptivePacket) *finding {
	who := m.Name(e.Node)
	if p == nil {
		return record.Violation("D4", e, "%s acknowledges a packet that it does not track", who).Given("routing.ack_timeout")
	}
	due := p.due
	p.due = nil
	switch p.ack.Cancel(); {
	case p.unsure:
	case len(p.proofs) == 0:
		return p.Violation("D3", e, "%s acknowledges a packet, but no next hop has acknowledged it", who)
	case m.strayPacket(e, due) != sim.NoNode || int(e.Copies) != m.packetsFor(e.Node, due, false):
		return p.Violation("D4", e, "%s acknowledges a packet with a fan-out of %d, but owes that to %s", who, e.Copies, m.nodeList(due))
	}
	return nil
}
