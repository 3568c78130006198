package world

import (
	"fmt"
	"strings"

	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace/routetable"
)

// describeLoop names the loop at which a route to b ends, or returns "". A probe can't return to a node that it has
// visited, so a loop stops it as a missing next hop does. Fresh probes tell them apart.
func (w *World) describeLoop(r Route, b sim.NodeID) string {
	if r.obstacle != noNextHop || len(r.Path) < 2 {
		return ""
	}
	loop := routetable.FindLoop(r.Path[len(r.Path)-1], func(at sim.NodeID) sim.NodeID { return w.onlyNextHop(at, b) })
	if loop == nil {
		return ""
	}
	names := make([]string, len(loop))
	for i, id := range loop {
		names[i] = w.names[id]
	}
	return fmt.Sprintf("the next hops to %s form a loop: %s", w.names[b], strings.Join(names, " → "))
}

// onlyNextHop returns where a node would send a message of its own, or NoNode unless it follows a single path.
func (w *World) onlyNextHop(at, destination sim.NodeID) sim.NodeID {
	router, canAnswer := ask[Router](w, at)
	_, isAdaptive := ask[adaptiveNode](w, at)
	strategyCopies := isAdaptive || w.config.Metrics.Floods || w.config.Metrics.Stores != nil
	if !canAnswer || !w.nodes[at].ready || at == destination || strategyCopies && !w.replacesStrategy(at) {
		return sim.NoNode
	}
	probe := mesh.NewProbe(at, destination)
	next := w.askRoute(at, router, &probe, sim.NoNode, nil)
	if len(next) != 1 || uint(next[0]) >= uint(len(w.nodes)) { // custom code may answer anything
		return sim.NoNode
	}
	return next[0]
}

// replacesStrategy reports whether a node is a whole node in Go, or has a custom policy.
func (w *World) replacesStrategy(id sim.NodeID) bool {
	isWrapper := w.config.Wrapped != nil && w.config.Wrapped(id) != nil
	return w.nodes[id].customPolicy || w.nodes[id].customNode && !isWrapper
}
