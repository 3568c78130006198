package routemodel

import (
	"cmp"
	"slices"

	"meshsim/fuzz/oracle/record"
	"meshsim/selfcheck/airmodel"
	"meshsim/sim"
	"meshsim/trace"
)

// nextHops is a strategy's choice of neighbours for a packet.
type nextHops struct {
	rule     string
	among    []sim.NodeID
	count    int  // how many of them get the packet
	radiated bool // one frame goes to all nodes in range
	unsure   bool // there may be no route
	basis    *trace.Event
}

func (m *forwardingModel) nextHops(e *trace.Event) nextHops {
	v, strategy, role := &m.views[e.Node], m.routing.Strategy, m.Mesh.Nodes[e.Node].Role
	switch floods := strategy == "flood" || strategy == "gossip" || strategy == "managed_flood"; {
	case floods && role == "mute" && len(e.Path) > 1:
		return nextHops{rule: "R2"}
	case !floods && e.Destination != sim.Everyone:
		return m.singleHop(e)
	}
	next := nextHops{rule: "R2", among: m.buffer[:0], radiated: m.Mesh.Nodes[e.Node].Radio && airmodel.Radiates(m.routing, e)}
	for _, l := range v.links {
		if l.to != previousHop(e) && !v.blocked(l.to) && !m.Away(e, l.to) {
			next.among = append(next.among, l.to)
		}
	}
	m.buffer, next.count = next.among, len(next.among)
	if strategy == "gossip" || m.routing.Fanout > 0 && strategy != "managed_flood" {
		next.rule, next.count = "R3", min(next.count, int(cmp.Or(m.routing.Fanout, 3)))
	}
	return next
}

// singleHop returns the next hop of a single-path strategy, if it is usable.
func (m *forwardingModel) singleHop(e *trace.Event) nextHops {
	v, to, next := &m.views[e.Node], sim.NoNode, nextHops{among: m.buffer[:0]}
	switch m.routing.Strategy {
	case "direct":
		next.rule, to = "R1", e.Destination
	case "static":
		next.rule = "R5"
		if hop, ok := m.static[pair{e.Node, e.Destination}]; ok {
			to = hop
		}
	case "shortest_path":
		next.rule, next.basis, next.unsure = "R4", m.paths.change, m.paths.changing(e)
		to = m.paths.to(e.Destination)[e.Node].next
	default:
		if next.rule = "R6"; m.routing.Strategy == "distance_vector" {
			next.rule = "R7"
		}
		if route := m.learnt.Find(e.Node, e.Destination); route != nil && route.change != nil {
			to, next.basis = route.change.Next, route.change
		}
		provesKey := len(e.Path) == 1 && slices.Contains([]string{"HELLO", "HELLO_ACK", "STATE_UPDATE"}, e.Type) && m.PayloadOf(e).BuiltIn
		if provesKey && (to == sim.NoNode || v.blocked(to) || m.Away(e, to)) {
			to = e.Destination
		}
	}
	for _, l := range v.links {
		if (l.to == to || next.unsure) && !v.blocked(l.to) && !slices.Contains(e.Path, l.to) && !m.Away(e, l.to) {
			next.among, next.count = append(next.among, l.to), 1
		}
	}
	m.buffer = next.among
	return next
}

func (m *forwardingModel) checkNextHops(e *trace.Event, next nextHops) *finding {
	who, most := m.Name(e.Node), m.packetsFor(e.Node, next.among, next.radiated)
	switch {
	case e.Reason == trace.NoRoute && most > 0 && m.routing.Learns() && next.basis != nil:
		return record.Violation("F6", e, "%s drops a packet for %s as no_route, although its route computation chose %s and has reported no change since", who, m.addressee(e.Destination), m.nodeList(next.among))
	case e.Reason == trace.NoRoute && most > 0 && !next.unsure:
		return record.Violation("F6", e, "%s drops a packet for %s as no_route, but can send it to %s", who, m.addressee(e.Destination), m.nodeList(next.among))
	case e.Reason == trace.NoRoute:
		return nil
	case most == 0:
		return record.Violation("F6", e, "%s sends on a packet for %s, but has no usable next hop", who, m.addressee(e.Destination))
	}
	if to := m.strayPacket(e, next.among); to != sim.NoNode {
		return record.Violation(next.rule, e, "%s sends a packet for %s to %s; expected: %s", who, m.addressee(e.Destination), m.Name(to), m.nodeList(next.among))
	}
	least := most
	if next.count < len(next.among) { // the chosen neighbours on the radio share a frame
		least, most = max(1, next.count-(len(next.among)-most)), min(most, next.count)
	}
	if int(e.Copies) < least || int(e.Copies) > most {
		return record.Violation(next.rule, e, "%s sends a message for %s with a fan-out of %d, but must reach %d of %s", who, m.addressee(e.Destination), e.Copies, next.count, m.nodeList(next.among)).Given("routing.fanout")
	}
	if next.rule == "R3" && next.count < len(next.among) && !m.repeated && !m.Mesh.Nodes[e.Node].Radio {
		return m.checkGossip(e, next)
	}
	return nil
}

// checkGossip tests that gossip favours neither the first nor the last of its candidates.
func (m *forwardingModel) checkGossip(e *trace.Event, next nextHops) *finding {
	chosen := slices.Compact(slices.Sorted(m.handedTo(e)))
	for i, to := range [2]sim.NodeID{next.among[0], next.among[len(next.among)-1]} {
		if t := &m.gossip[i]; len(chosen) == next.count && t.add(float64(next.count)/float64(len(next.among)), slices.Contains(chosen, to)) {
			return record.Violation("R3", e, "nodes gossip to their %s eligible neighbour in %d of %d choices; expected: about %.0f", [2]string{"first", "last"}[i], t.hits, t.trials, t.expectedCount)
		}
	}
	return nil
}

// checkOrder checks the order of an envelope's packets, as far as their links transmit them at once. It is
// key order, unless ties are random and the packets share an uplink.
func (m *forwardingModel) checkOrder(e *trace.Event) *finding {
	if e.Copies < 2 || m.Mesh.Nodes[e.Node].Radio {
		return nil
	}
	order := m.buffer[:0]
	for i := int(e.Seq); i < len(m.Events) && m.Events[i].ID == e.ID && m.Events[i].T == e.T; i++ {
		if p := &m.Events[i]; p.Kind == trace.EnvelopeTransmitted && p.Cause == e.Seq && p.Copy == 0 {
			order = append(order, p.Peer)
		}
	}
	m.buffer = order
	switch t := &m.shuffles; {
	case !m.randomTies || m.Mesh.Nodes[e.Node].Uplink.Bandwidth == 0:
		if !slices.IsSorted(order) {
			return record.Violation("R21", e, "%s sends packets to %s in this order; expected: key order", m.Name(e.Node), m.nodeList(order)).Given("ties")
		}
	case len(order) == int(e.Copies) && !m.repeated && t.add(1/float64(len(order)), order[0] == slices.Min(order)):
		return record.Violation("R21", e, "uplinks serve the first neighbour first for %d of %d envelopes; expected: about %.0f", t.hits, t.trials, t.expectedCount).Given("ties")
	}
	return nil
}
