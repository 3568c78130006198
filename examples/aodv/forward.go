package main

import (
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// originate sends one of the node's own messages.
func (n *node) originate(e *mesh.Envelope) {
	switch {
	case e.Broadcast():
		n.out.Send(e, n.neighbours())
	case e.Destination == n.env.Self:
		n.out.Deliver(e)
	case n.routes[e.Destination].usable(n.now, n.hopsLeft(e)):
		n.forward(e)
	default:
		n.awaitRoute(e)
	}
}

// handleData delivers or relays another node's message.
func (n *node) handleData(e *mesh.Envelope, from sim.NodeID) {
	switch {
	case e.Broadcast():
		n.out.Deliver(e)
		if n.hopsLeft(e) > 0 {
			n.out.Send(e, n.neighbours())
		}
	case e.Destination == n.env.Self:
		n.out.Deliver(e)
	case n.hopsLeft(e) <= 0:
		n.reject(e, from, trace.HopLimit)
	case !n.routes[e.Destination].valid:
		n.reject(e, from, trace.NoRoute)
	default:
		n.forward(e)
	}
}

func (n *node) forward(e *mesh.Envelope) {
	r := &n.routes[e.Destination]
	r.activeUntil = n.now.Add(activeRouteTimeout)
	n.out.Send(e, []sim.NodeID{r.next})
}

// reject drops a message and tells the previous hop, whose traffic would otherwise keep a useless
// route active (RFC 3561, 6.11, case ii).
func (n *node) reject(e *mesh.Envelope, from sim.NodeID, reason trace.Reason) {
	lost := unreachable{Dest: e.Destination, Seq: n.routes[e.Destination].seq}
	n.out.Drop(e, reason)
	if n.canSendTo(from) {
		n.send(routeError{lost}, from)
	}
}

func (n *node) hopsLeft(e *mesh.Envelope) int32 { return int32(n.env.HopLimit(e) - len(e.Hops)) }

// Route implements world.Router, so that explain and inspect can follow the node's routes.
func (n *node) Route(e *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if e.Broadcast() || !n.routes[e.Destination].valid || n.hopsLeft(e) <= 0 {
		return buf
	}
	return append(buf, n.routes[e.Destination].next)
}
