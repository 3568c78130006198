package dtn

import (
	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// The methods in this file say what a node would do with a new message. They don't affect the run.

// Route returns the neighbours that could get a message now; see mesh.Router.Route.
func (n *node) Route(e *mesh.Envelope, from sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	n.carrier.routeUntil = clock.Never
	if len(n.carrier.router.Route(e, from, buf)) == len(buf) {
		return buf
	}
	return n.carrier.strategy.route(e, buf)
}

// RouteUntil returns the true time from which time alone may change the latest result of Route.
func (n *node) RouteUntil() clock.Time { return n.carrier.routeUntil }

// Rerouted reports whether the latest step may have changed the answers in this file, other than
// by a start, a block or ageing.
func (n *node) Rerouted() bool { return n.carrier.rerouted }

func (n *node) full() bool { return n.carrier.store.fullFor(&mesh.Envelope{Size: n.latestSize}) }

// StoreRefusal returns why the store would refuse a message as large as its latest one.
func (n *node) StoreRefusal(now, created clock.Time) trace.Reason {
	return n.carrier.store.refusal(now, &mesh.Envelope{Created: created, Size: n.latestSize})
}

// Offers reports whether neighbours must request the messages that the node offers.
func (n *node) Offers() bool { return n.exchange() != nil }

// SprayCopies returns the copies of a new message under spray_and_wait, and otherwise 0.
func (n *node) SprayCopies() int32 {
	if x := n.exchange(); x != nil && x.sprays {
		return x.copies
	}
	return 0
}

// Predictability returns the node's predictability for a destination, if it uses prophet.
func (n *node) Predictability(now clock.Time, destination sim.NodeID) (p sim.Ratio, ok bool) {
	if x := n.exchange(); x != nil && x.prophet != nil {
		return x.prophet.of(now, destination), true
	}
	return 0, false
}

// SendsTable reports whether a neighbour has yet to confirm the table with which the node began their contact.
func (n *node) SendsTable(to sim.NodeID) bool {
	x := n.exchange()
	if x == nil {
		return false
	}
	t, _ := x.find(to)
	return t != nil && t.tables > 0 && !t.refreshed
}

// exchange returns the node's strategy, or nil if that makes no offers.
func (n *node) exchange() *exchange {
	x, _ := n.carrier.strategy.(*exchange)
	return x
}
