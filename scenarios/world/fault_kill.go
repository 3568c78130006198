package world

import (
	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/sim"
	"meshsim/trace"
)

// Kill ends the host programs of nodes, and restarts them when it ends. The nodes themselves stay up.
// Kills may overlap each other and crashes: a program runs only while none of them lasts.
type Kill struct {
	Nodes []sim.NodeID // each once
}

func (k Kill) nodes() []sim.NodeID { return k.Nodes }

func (k Kill) begin(w *World, id netmodel.FaultID, cause uint64) {
	for _, node := range k.Nodes {
		if w.nodes[node].up {
			w.blame(id, mesh.Do)
			w.Command(node, mesh.Command{Kind: mesh.KillProgram}, cause)
		}
	}
}

func (k Kill) end(w *World, _ netmodel.FaultID, cause uint64) {
	for _, node := range k.Nodes {
		if p := &w.nodes[node]; p.up && firstActive[Kill](p) == netmodel.NoFault {
			w.Command(node, mesh.Command{Kind: mesh.RestartProgram}, cause)
		}
	}
}

// Killed reports whether a Kill keeps a node's program from running.
func (w *World) Killed(id sim.NodeID) bool {
	return firstActive[Kill](&w.nodes[id]) != netmodel.NoFault
}

// filter keeps a node that starts from starting its program.
func (Kill) filter(_ *World, _ sim.NodeID, in *mesh.Input) trace.Reason {
	if in.Kind == mesh.Start {
		in.Command = &mesh.Command{Kind: mesh.KillProgram}
	}
	return trace.NoReason
}
