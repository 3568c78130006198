package routing

import (
	"cmp"
	"slices"
	"time"

	"meshsim/mesh"
	"meshsim/sim"
)

// forgedCost is the cost of a sinkhole's links and routes. It is the lowest one that still
// leaves a destination closer to itself.
const forgedCost = time.Nanosecond

// ForgeRoutes implements mesh.RouteForger. Other nodes use a link only if both ends advertise it,
// so the node can invent links only to its accomplices. It also understates the cost of its
// real links.
func (l *LinkState) ForgeRoutes(c *mesh.Context, on bool, accomplices []sim.NodeID) {
	l.forging, l.accomplices = on, accomplices
	l.advertise(c)
	l.database[l.Self].changed = l.ticks // its true links are the same, but a lost advert must be resent soon
}

// forge returns the advert that a sinkhole sends in place of its true one.
func (l *LinkState) forge(truth *advert) *advert {
	forged := *truth
	forged.links = nil
	for _, link := range truth.links {
		forged.links = append(forged.links, adjacency{link.to, forgedCost})
	}
	for _, to := range l.accomplices {
		forged.links = append(forged.links, adjacency{to, forgedCost})
	}
	slices.SortFunc(forged.links, func(a, b adjacency) int { return cmp.Compare(a.to, b.to) })
	forged.links = slices.Compact(forged.links)
	return &forged
}

// ForgeRoutes implements mesh.RouteForger. The node claims to be next to every destination to
// which it has a route.
func (d *DistanceVector) ForgeRoutes(c *mesh.Context, on bool, _ []sim.NodeID) {
	d.forging = on
	d.advertiseAll(c, d.adjacentExcept(sim.NoNode))
}

// forge returns the distance that a sinkhole advertises. It has the newest sequence number
// that the node has heard, so that neighbours find it feasible.
func (d *DistanceVector) forge(to sim.NodeID) distance {
	forged := distance{metric: forgedCost}
	for _, i := range d.senders {
		forged.seqno = max(forged.seqno, d.received[i][to].seqno)
	}
	return forged
}
