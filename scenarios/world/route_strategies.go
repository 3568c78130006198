package world

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
)

// This file tracks the routes of adaptive and of the stores, which emit no route_changed event.

// flowRouter is a node that chooses next hops for each pair of origin and destination.
type flowRouter interface {
	EachReroutedFlow(func(origin, destination sim.NodeID))
}

// examineStrategy asks a node which routes its step may have changed.
func (r *RouteWatch) examineStrategy(id sim.NodeID) {
	if node, ok := ask[interface{ Rerouted() bool }](r.w, id); ok && node.Rerouted() {
		r.changed |= maskOf(id)
	}
	if node, ok := ask[flowRouter](r.w, id); ok {
		node.EachReroutedFlow(func(a, b sim.NodeID) {
			r.suspect(a, b, id)
			if r.w.config.Sessions { // they need a return path
				r.suspect(b, a, id)
			}
		})
	}
}

// suspect discards a route that depends on a node, but keeps the version if the route stays up.
// Every acknowledgement changes an estimate, and hardly any breaks a route.
func (r *RouteWatch) suspect(a, b, at sim.NodeID) {
	if max(uint(a), uint(b)) >= uint(len(r.rows)) || r.rows[b].from == nil {
		return
	}
	route := &r.rows[b].from[a]
	if !route.up || route.consulted&maskOf(at) == 0 {
		r.discard(a, b, maskOf(at))
		return
	}
	route.consulted = 0
	r.suspects = append(r.suspects, [2]sim.NodeID{a, b})
}

func (r *RouteWatch) searchSuspects() {
	for _, pair := range r.suspects {
		if !r.route(pair[0], pair[1]).up {
			r.version++
		}
	}
	r.suspects = r.suspects[:0]
}

// keepUntil notes that time alone may change the result of the search from t on.
func (r *RouteWatch) keepUntil(t clock.Time) {
	switch {
	case r == nil:
	case t <= r.w.Now():
		r.inputs.volatile = true
	default:
		r.stale = min(r.stale, t)
	}
}

// readStore notes that the store of a node beside the path was consulted.
func (r *RouteWatch) readStore(id sim.NodeID) {
	if r != nil {
		r.inputs.nodes |= maskOf(id)
	}
}

// readPredictabilities notes that a holder's predictability was compared with a receiver's. Both
// age by the same factor, so only rounding or a wrong clock can change their order.
func (r *RouteWatch) readPredictabilities(receiver sim.NodeID, at func(clock.Time) (own, theirs sim.Ratio)) {
	const horizon, rounding = time.Minute, 3
	if r == nil {
		return
	}
	until := r.w.Now().Add(horizon)
	_, current := at(r.w.Now())
	own, theirs := at(until)
	nearTie := current > 0 && max(own, theirs)-min(own, theirs) <= rounding
	if nearTie || r.w.nodes[receiver].clock != nil {
		until = r.w.Now()
	}
	r.keepUntil(until)
}
