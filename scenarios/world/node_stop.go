package world

import (
	"meshsim/clock"
	"meshsim/netmodel"
	"meshsim/sim"
)

// scheduleStops schedules the end of all nodes that have one.
func (w *World) scheduleStops() {
	for id := range sim.NodeID(len(w.nodes)) {
		if stop := w.config.Nodes[id].Stop; stop != 0 {
			w.trackLinks(Crash{Nodes: []sim.NodeID{id}})
			w.engine.At(stop, event{kind: nodeStop, node: id})
		}
	}
}

// retired reports whether the time of a node is over.
func (w *World) retired(id sim.NodeID) bool {
	stop := w.config.Nodes[id].Stop
	return stop != 0 && stop <= w.engine.Now()
}

// inUse reports whether an id has joined by t, and not yet retired.
func (w *World) inUse(id sim.NodeID, t clock.Time) bool {
	spec := &w.config.Nodes[id]
	return spec.Joins <= t && (spec.Stop == 0 || t < spec.Stop)
}

// retire stops a node as a crash would, but for good.
func (w *World) retire(id sim.NodeID) {
	p := &w.nodes[id]
	defer w.loseStore(id, netmodel.NoFault)
	if p.started = false; !p.up { // the end of a crash restarts only nodes that have started
		return
	}
	p.up, p.ready = false, false
	w.net.SetOff([]sim.NodeID{id}, true)
	w.reportRoutes(w.stopNode(id, netmodel.NoFault, 0))
}
