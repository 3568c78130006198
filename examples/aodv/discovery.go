package main

import (
	"slices"
	"time"

	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

const (
	netTraversalTime = time.Second // the longest round trip that the protocol expects
	requestRetries   = 2
	maxWaiting       = 256 // messages per destination; further ones are dropped
)

// A discovery is an origin's search for a route (RFC 3561, 6.3). It lasts while messages wait.
type discovery struct {
	waiting []*mesh.Envelope
	request seqno // of the latest request
	retries int
}

func (n *node) awaitRoute(e *mesh.Envelope) {
	d := &n.discoveries[e.Destination]
	if len(d.waiting) == maxWaiting {
		n.out.Drop(e, trace.QueueFull)
		return
	}
	d.waiting = append(d.waiting, e)
	if len(d.waiting) == 1 {
		n.sendRequest(e.Destination)
	}
}

func (n *node) sendRequest(dest sim.NodeID) {
	n.setOwnSeq(n.seq + 1)
	d := &n.discoveries[dest]
	d.request = n.seq
	m := request{Origin: n.env.Self, OriginSeq: n.seq, Dest: dest, DestSeq: n.routes[dest].replacementSeq()}
	for _, e := range d.waiting {
		m.HopLimit = max(m.HopLimit, n.hopsLeft(e))
	}
	n.send(m, n.neighbours()...)
	n.out.Wake(netTraversalTime<<d.retries, uint64(d.request))
}

func (n *node) requestTimedOut(seq seqno) {
	dest := slices.IndexFunc(n.discoveries, func(d discovery) bool { return d.request == seq })
	if dest < 0 {
		return // it was answered
	}
	d := &n.discoveries[dest]
	if d.retries < requestRetries {
		d.retries++
		n.sendRequest(sim.NodeID(dest))
		return
	}
	for _, e := range d.waiting {
		n.out.Drop(e, trace.NoRoute)
	}
	*d = discovery{}
}

// sendWaiting sends the messages whose hop limits allow the new route to dest.
func (n *node) sendWaiting(dest sim.NodeID) {
	d := &n.discoveries[dest]
	var rest []*mesh.Envelope
	for _, e := range d.waiting {
		if n.routes[dest].hops <= n.hopsLeft(e) {
			n.forward(e)
		} else {
			rest = append(rest, e)
		}
	}
	d.waiting = rest
	if len(rest) == 0 {
		*d = discovery{}
	}
}
