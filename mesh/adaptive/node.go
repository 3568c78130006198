package adaptive

import (
	"cmp"
	"slices"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// node shows a Routing what its node did with each packet. It lies outside any adversary
// behaviour, so a node neither awaits nor passes on acknowledgements of packets that it discarded.
type node struct {
	inner   mesh.Node
	router  *mesh.Router
	routing *Routing

	rerouted bool // the latest step may have changed the next hops of all flows
}

// Wrap returns the node to run in place of inner, which is the router or an adversary around it.
// The router must have r as its policy and among its protocols.
func (r *Routing) Wrap(inner mesh.Node, router *mesh.Router) mesh.Node {
	return &node{inner: inner, router: router, routing: r}
}

// Unwrap implements mesh.Wrapper.
func (n *node) Unwrap() mesh.Node { return n.inner }

// Step implements mesh.Node.
func (n *node) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	first := len(out.Acts)
	r, wasForging := n.routing, n.routing.forging
	r.flows.changed = r.flows.changed[:0]
	n.inner.Step(now, in, out)
	n.rerouted = r.forging != wasForging || in.Kind == mesh.NeighbourUp || in.Kind == mesh.NeighbourDown
	c := n.router.ContextOf(r, now, out)
	for i, a := range out.Acts[first:] {
		e := a.Envelope
		switch {
		case e == nil || e.Broadcast():
		case a.Kind == mesh.ActSend:
			e.Flooded = r.floods(e, n.FloodProbability(e, a.To))
			out.Acts[first+i].AvoidsDownLinks = r.avoidsDownLinks(e, a.To)
			r.sent(c, e, a.To)
		case a.Kind == mesh.ActDrop && a.Reason == trace.NoRoute:
			out.Acts[first+i].AvoidsDownLinks = slices.Contains(r.down, true)
		case in.Kind != mesh.Arrive || e != in.Envelope:
		case a.Kind == mesh.ActDeliver, a.Reason.ByHandler():
			r.delivered(c, e)
		case a.Reason == trace.Duplicate && c.Verify(e): // the router drops duplicates unverified
			r.received(c, e)
		}
	}
}

// Rerouted reports whether the latest step may have changed the next hops of all flows.
func (n *node) Rerouted() bool { return n.rerouted }

// EachReroutedFlow calls f for the flows whose estimates the latest step has changed.
func (n *node) EachReroutedFlow(f func(origin, destination sim.NodeID)) {
	for _, id := range n.routing.flows.changed {
		f(id.origin, id.destination)
	}
}

// FloodProbability returns the probability that the node floods a packet for which the router
// returned these next hops. They always include the best neighbour.
func (n *node) FloodProbability(e *mesh.Envelope, next []sim.NodeID) sim.Ratio {
	_, p := n.routing.choose(e, next)
	return p
}

// Knowledge returns the node's estimates, ordered by origin and destination, or nil if it has none.
func (n *node) Knowledge() *mesh.Knowledge {
	r := n.routing
	var flows []*flow
	for e := r.flows.recent.Front(); e != nil; e = e.Next() {
		flows = append(flows, e.Value.(*flow))
	}
	if flows == nil {
		return nil
	}
	slices.SortFunc(flows, func(a, b *flow) int {
		return cmp.Or(cmp.Compare(a.id.origin, b.id.origin), cmp.Compare(a.id.destination, b.id.destination))
	})
	k, names := &mesh.Knowledge{Adjacencies: []mesh.Adjacency{}}, r.config.Names
	for _, f := range flows {
		known := mesh.KnownFlow{Origin: names[f.id.origin], Destination: names[f.id.destination]}
		for i, s := range f.estimates {
			to := r.config.Neighbours[i]
			known.Estimates = append(known.Estimates, mesh.Estimate{
				Neighbour: names[to], Usable: !r.down[i] && !n.router.Blocked(to), Reliability: float64(s.value()) / float64(sim.One),
				Sufficient: s.value() >= reliable, Acknowledged: s.acknowledged, Unacknowledged: s.expired,
			})
		}
		k.Flows = append(k.Flows, known)
	}
	return k
}
