package world

import (
	"meshsim/sim"
	"meshsim/trace"
)

// refusedForRelay reports whether a node refuses the unicast packet in w.event only because it blocks the
// previous or next relay of the shortest path. An operator's blocks don't count, since that path avoids them.
func (w *World) refusedForRelay(id, from sim.NodeID, why trace.Reason) bool {
	origin, destination := w.event.Origin, w.event.Destination
	if why != trace.Blocked && why != trace.NoRoute || !w.hasNode(origin) || !w.hasNode(destination) {
		return false
	}
	table := w.TrustTable(id)
	if table == nil || table.Blocked(origin) || table.Blocked(destination) {
		return false
	}
	relay, found := from, from != sim.NoNode
	if why == trace.NoRoute {
		relay, found = w.net.NextHop(id, destination)
	}
	return found && table.Blocked(relay) && !w.blocks[[2]sim.NodeID{id, relay}]
}

func (w *World) hasNode(id sim.NodeID) bool { return id >= 0 && int(id) < len(w.nodes) }
