package main

import (
	"meshsim/mesh"
	"meshsim/sim"
)

// handleRequest learns the route back to the origin, then answers the request or floods it
// (RFC 3561, 6.5 and 6.6).
func (n *node) handleRequest(m request, from sim.NodeID) {
	if m.Origin == n.env.Self || !n.requests.add(requestID{m.Origin, m.OriginSeq}) {
		return
	}
	m.Hops++
	n.learn(m.Origin, route{next: from, seq: m.OriginSeq, hops: m.Hops}, activeRouteTimeout)

	answer := reply{Origin: m.Origin, Dest: m.Dest, TTL: mesh.MaxHopLimit}
	switch r := &n.routes[m.Dest]; {
	case m.Dest == n.env.Self:
		n.setOwnSeq(max(n.seq, m.DestSeq))
		n.sendReply(answer, from)
	case r.usable(n.now, m.HopLimit-m.Hops) && r.seq >= m.DestSeq:
		n.sendReply(answer, from)
	case m.Hops < m.HopLimit:
		m.DestSeq = max(m.DestSeq, r.replacementSeq())
		n.send(m, n.neighbours()...)
	}
}

// handleReply learns the route to the destination, and passes the reply on (RFC 3561, 6.7).
func (n *node) handleReply(m reply, from sim.NodeID) {
	if m.Dest != n.env.Self { // the route back may have changed, and now cross the destination
		improved := n.learn(m.Dest, route{next: from, seq: m.DestSeq, hops: m.Hops + 1}, m.Lifetime)
		if !improved && n.mistake == dropRREP {
			return
		}
	}
	m.TTL--
	if back := &n.routes[m.Origin]; m.Origin != n.env.Self && back.valid && m.TTL > 0 {
		n.sendReply(m, back.next)
	}
}

// sendReply sends m with the node's own route to the destination, if it has one.
func (n *node) sendReply(m reply, to sim.NodeID) {
	switch r := &n.routes[m.Dest]; {
	case m.Dest == n.env.Self:
		m.DestSeq, m.Hops, m.Lifetime = n.seq, 0, activeRouteTimeout
	case r.valid:
		m.DestSeq, m.Hops, m.Lifetime = r.seq, r.hops, r.activeUntil.Sub(n.now)
	default:
		return
	}
	n.send(m, to)
}
