package explain

import (
	"fmt"
	"slices"

	"meshsim/clock"
	"meshsim/netmodel"
	"meshsim/netmodel/earliest"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// furthestCopy is the stored copy of a message that came closest to its destination, counted in hops.
type furthestCopy struct {
	holder sim.NodeID
	since  clock.Time
	drop   *trace.Event // the latest drop that stopped it; may be nil
}

// hopsTo returns each node's distance to a destination, over all links and regardless of their contacts.
func (c *contactPlan) hopsTo(destination sim.NodeID) []int {
	if hops := c.hops[destination]; hops != nil {
		return hops
	}
	unreachable := len(c.mesh.Nodes)
	hops := slices.Repeat([]int{unreachable}, len(c.mesh.Nodes))
	hops[destination] = 0
	for changed := true; changed; {
		changed = false
		for i := range c.mesh.Links {
			if l := &c.mesh.Links[i]; hops[l.To]+1 < hops[l.From] {
				hops[l.From] = hops[l.To] + 1
				changed = true
			}
		}
	}
	c.hops[destination] = hops
	return hops
}

// noteProgress follows the furthest copy of a unicast message. Copies that move away from the destination don't count.
func (c *contactPlan) noteProgress(m *message, e *trace.Event) {
	if c == nil || m.Destination == sim.Everyone || m.Destination == sim.NoNode {
		return
	}
	hops := c.hopsTo(m.Destination)
	furthest := m.Data.furthest
	if e.Kind == trace.StorePut && e.Copies > 0 {
		if furthest == nil || e.Node == furthest.holder || hops[e.Node] < hops[furthest.holder] {
			m.Data.furthest = &furthestCopy{holder: e.Node, since: e.T}
		}
		return
	}
	if furthest == nil || !isLoss(e) {
		return
	}
	isAhead := func(node sim.NodeID) bool { return node >= 0 && hops[node] < hops[furthest.holder] }
	// A copy that leaves its store, usually by expiry, must not hide the drop that kept it there.
	endsAtHolder := e.Node == furthest.holder && e.Peer == sim.NoNode && furthest.drop == nil
	if isAhead(e.Node) || isAhead(e.Peer) || endsAtHolder {
		furthest.drop = new(e.Clone())
	}
}

// obstacle says how far a message got and what stopped it there: a drop, or else its next link. It returns "" if neither did.
func (d *deliveries) obstacle(m *message) string {
	furthest := m.Data.furthest
	if furthest == nil {
		return ""
	}
	progress := "it got as far as " + d.name(furthest.holder)
	if furthest.holder == m.Origin { // other nodes may hold copies, but none of them is closer
		progress = "it got no closer than its sender " + d.name(furthest.holder)
	}
	if drop := furthest.drop; drop != nil {
		if drop.Node != furthest.holder || !drop.LeavesStore() {
			return progress + ", and a further copy was dropped: " + d.dropCause(drop)
		}
		if m.Stored() > 0 { // otherwise that drop is already given as the cause of the loss
			return progress + ", and that copy was dropped: " + d.dropCause(drop)
		}
	}
	if why := d.nextLinkObstacle(m); why != "" {
		return progress + ", but " + why
	}
	return ""
}

// nextLinkObstacle says why the next link of the plan can't carry the furthest copy, or returns "".
func (d *deliveries) nextLinkObstacle(m *message) string {
	from := m.Data.furthest.holder
	isWaiting := m.Stored() > 0
	query := earliest.Query{From: from, To: m.Destination, At: m.Data.furthest.since, MaxHops: len(d.names)}
	path, found := d.plan.paths.Find(query)
	if !found {
		return ""
	}
	i := slices.IndexFunc(d.plan.mesh.Links, func(l topology.MeshLink) bool { return l.From == from && l.To == path.Next })
	if i < 0 {
		return ""
	}
	next := d.name(path.Next)
	link := &d.plan.mesh.Links[i]
	// The present state says nothing about a message that is gone, or about a contact at another time.
	isDueNow := isWaiting && path.Sent <= d.at && d.at < path.Contact.End
	switch {
	case link.MTU > 0 && m.Data.size > link.MTU:
		return fmt.Sprintf("the link to %s has an mtu of %d bytes", next, link.MTU)
	case sim.Ratio(link.Loss) == sim.One:
		return fmt.Sprintf("the link to %s loses every packet", next)
	case !isDueNow:
		return ""
	case d.blocks.nodesDown[from]:
		return d.name(from) + " is down"
	case d.blocks.nodesDown[path.Next]:
		return next + " is down"
	}
	route := d.probe(from, m.Destination)
	stopsAtLink := !route.Up && len(route.Path) == 1 && route.Next == path.Next
	switch {
	case !stopsAtLink || route.Fate == netmodel.Arrives:
		return ""
	case route.Fate == netmodel.Lost:
		return fmt.Sprintf("the link to %s loses every packet", next)
	}
	return fmt.Sprintf("the link to %s is unusable (%v)", next, route.Fate)
}

// probe returns the present route between two nodes. Many messages share one, so it is cached.
func (d *deliveries) probe(from, to sim.NodeID) world.Route {
	route, isCached := d.probes[nodePair{from, to}]
	if !isCached {
		route = d.world.Route(from, to)
		d.probes[nodePair{from, to}] = route
	}
	return route
}
