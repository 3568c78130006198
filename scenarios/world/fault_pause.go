package world

import (
	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/sim"
)

// Pause stops nodes for a while, like a garbage collection or a suspended machine.
// Arriving copies, due timers, changes of links and submissions of applications wait, and
// are handled in order when the pause ends. Nobody is informed. Waiting copies are in
// flight; a waiting submission is unsent, and its wait becomes part of its latency.
//
// Pauses may overlap: a node continues when the last one ends. A crash empties the queue
// of a paused node; if the node restarts during the pause, it is up, and gets its Start
// input when the pause ends.
type Pause struct {
	Nodes []sim.NodeID // each once
}

func (f Pause) nodes() []sim.NodeID { return f.Nodes }

func (f Pause) begin(w *World, _ netmodel.FaultID, _ uint64) {
	for _, node := range f.Nodes {
		w.nodes[node].ready = false
	}
}

func (f Pause) end(w *World, _ netmodel.FaultID, _ uint64) {
	for _, node := range f.Nodes {
		p := &w.nodes[node]
		if next := firstActive[Pause](p); next == netmodel.NoFault {
			w.resume(node)
		} else if len(p.faults.deferred) > 0 {
			w.expose(next)
		}
	}
}

// resume handles the deferred inputs. The first event that results from each of them
// names the pause as a cause.
func (w *World) resume(id sim.NodeID) {
	p := &w.nodes[id]
	p.ready = p.up
	t := p.faults
	for _, d := range t.deferred {
		w.addCause(d.fault)
		w.in, w.inputs.setIn = d.in, d.setIn
		before := w.hub.Events()
		w.step(id, d.cause)
		if d.in.Kind != mesh.Arrive && w.hub.Events() != before {
			w.blame(d.fault, d.in.Kind)
		}
		w.event.Because = w.event.Because[:0] // it caused no event
	}
	clear(t.deferred)
	t.deferred = t.deferred[:0]
}

// reportHeldStatements tells the metrics which statements still wait in paused nodes.
func (w *World) reportHeldStatements() {
	for id := range w.nodes {
		faults := w.nodes[id].faults
		if faults == nil {
			continue
		}
		for _, d := range faults.deferred {
			w.reportUnsentStatement(sim.NodeID(id), &d.in, d.due)
		}
	}
}
