package main

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
)

const (
	// activeRouteTimeout is how long an unused route stays active: its node may offer it to
	// others, and use it for its own messages.
	activeRouteTimeout = 3 * time.Second

	// relayGrace is how much longer the route stays valid for relaying. A node upstream may
	// still have an active route through this one, and its messages take time to arrive.
	relayGrace = activeRouteTimeout + netTraversalTime
)

// A seqno is a destination's sequence number. Routes can't loop as long as every next hop has a
// higher number, or the same number and fewer hops. So a node's number for a destination must
// never fall, and must rise when it loses the route.
type seqno uint64

type route struct {
	valid       bool
	seq         seqno // the only field that an invalid route keeps
	next        sim.NodeID
	hops        int32
	activeUntil clock.Time
}

// usable reports whether the route is active, and short enough.
func (r *route) usable(now clock.Time, maxHops int32) bool {
	return r.valid && now < r.activeUntil && r.hops <= maxHops
}

// replacementSeq returns the lowest sequence number with which a route of any length replaces r.
func (r *route) replacementSeq() seqno {
	if r.valid {
		return r.seq + 1
	}
	return r.seq
}

// validRoutes iterates over the valid routes and their destinations.
func (n *node) validRoutes(yield func(sim.NodeID, *route) bool) {
	for dest := range n.routes {
		if r := &n.routes[dest]; r.valid && !yield(sim.NodeID(dest), r) {
			return
		}
	}
}

// learn installs a route if it is newer, or as new and shorter (RFC 3561, 6.2 and 6.7). It
// reports whether it did.
func (n *node) learn(dest sim.NodeID, offer route, lifetime time.Duration) bool {
	old := &n.routes[dest]
	newer := offer.seq >= old.replacementSeq()
	shorter := offer.seq == old.seq && offer.hops < old.hops
	if !newer && !shorter {
		return false
	}
	offer.valid, offer.activeUntil = true, n.now.Add(lifetime)
	n.setRoute(dest, offer)
	n.sendWaiting(dest)
	return true
}

func (n *node) invalidate(dest sim.NodeID, seq seqno) { n.setRoute(dest, route{seq: seq}) }

// setRoute makes every change of a next hop, so that the loop check misses none.
func (n *node) setRoute(dest sim.NodeID, r route) {
	n.routes[dest] = r
	n.saveSeq(dest, r.replacementSeq()) // a restart loses the route
	n.reportRoute(dest)
}

// routeChanged is the event that the loop check and explain read.
type routeChanged struct {
	Destination string `json:"destination"`
	Next        string `json:"next"` // empty if there is no route
	Metric      int32  `json:"metric"`
	Seqno       seqno  `json:"seqno"`
}

func (n *node) reportRoute(dest sim.NodeID) {
	r := &n.routes[dest]
	event := routeChanged{Destination: n.env.Names[dest], Metric: r.hops, Seqno: r.seq}
	if r.valid {
		event.Next = n.env.Names[r.next]
	}
	n.out.Event("route_changed", event)
}
