package world

import (
	"slices"
	"time"

	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/sim"
	"meshsim/trace"
)

// Kill ends the host programs of nodes, and restarts them when it ends. The nodes themselves stay up.
// Kills may overlap each other and crashes: a program runs only while none of them lasts.
type Kill struct {
	Nodes []sim.NodeID // each once

	// If Grace is positive, programs are asked to stop first. They are killed after that time, or when the fault ends.
	Grace time.Duration
}

func (k Kill) nodes() []sim.NodeID { return k.Nodes }

func (k Kill) begin(w *World, id netmodel.FaultID, cause uint64) {
	for _, node := range k.Nodes {
		if !w.nodes[node].up {
			continue
		}
		kind := mesh.KillProgram
		if k.Grace > 0 {
			kind = mesh.TermProgram
			w.engine.At(w.Now().Add(k.Grace), event{kind: graceEnd, node: node, tag: uint64(id)})
		}
		w.blame(id, mesh.Do)
		w.Command(node, mesh.Command{Kind: kind}, cause)
	}
}

// endGrace kills a program that was asked to stop, unless the fault has ended and its successor may run.
func (w *World) endGrace(node sim.NodeID, id netmodel.FaultID) {
	p := &w.nodes[node]
	if p.up && slices.ContainsFunc(p.faults.active, func(f activeFault) bool { return f.id == id }) {
		w.Command(node, mesh.Command{Kind: mesh.KillProgram}, w.faultBegin(id))
	}
}

func (k Kill) end(w *World, _ netmodel.FaultID, cause uint64) {
	for _, node := range k.Nodes {
		p := &w.nodes[node]
		if p.up && k.Grace > 0 {
			w.Command(node, mesh.Command{Kind: mesh.KillProgram}, cause)
		}
		if p.up && firstActive[Kill](p) == netmodel.NoFault {
			w.Command(node, mesh.Command{Kind: mesh.RestartProgram}, cause)
		}
	}
}

// Killed reports whether a Kill keeps a node's program from running. The node itself stays up and keeps
// routing, so node(…).up remains true, but it refuses new connections.
func (w *World) Killed(id sim.NodeID) bool {
	return firstActive[Kill](&w.nodes[id]) != netmodel.NoFault
}

// CommandOf returns the Command of the node's last ended fault that has one, or nil.
func (w *World) CommandOf(id sim.NodeID) []string {
	if f := w.nodes[id].faults; f != nil {
		return f.command
	}
	return nil
}

// UpgradeOf returns the name of the fault whose command CommandOf returns, or "".
func (w *World) UpgradeOf(id sim.NodeID) string {
	if f := w.nodes[id].faults; f != nil {
		return f.upgrade
	}
	return ""
}

// filter keeps a node that starts from starting its program.
func (Kill) filter(_ *World, _ sim.NodeID, in *mesh.Input) trace.Reason {
	if in.Kind == mesh.Start {
		in.Command = &mesh.Command{Kind: mesh.KillProgram}
	}
	return trace.NoReason
}
