package world

import (
	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/trace"
)

// Effect returns what the fault has done so far. That includes what no event shows: inputs
// that it discarded, and copies and inputs that it still delays or holds. If nothing was counted
// but the run was exposed to the fault, the effect is uncertain; see fault_exposure.go.
func (w *World) Effect(fault string) trace.FaultEffect {
	effect := w.effects.Of(fault)
	for i := range w.faults {
		if f := &w.faults[i]; f.name == fault {
			effect.Envelopes += f.unrecorded.Envelopes
			effect.Inputs += f.unrecorded.Inputs
			effect.Uncertain = effect.Uncertain || w.isExposed(f)
		}
	}
	for i := range w.waiting {
		if c := &w.waiting[i]; c.envelope != nil && w.affects(fault, c) {
			effect.Envelopes++
		}
	}
	is := func(id netmodel.FaultID) bool { return id != netmodel.NoFault && w.faultOf(id).name == fault }
	for i := range w.nodes {
		p := &w.nodes[i]
		p.eachWaiting(func(d *deferred) {
			if is(d.fault) || is(firstActive[Pause](p)) {
				countInput(&effect, d.in.Kind)
			}
		})
	}
	effect.Uncertain = effect == trace.FaultEffect{Uncertain: true}
	return effect
}

// faultOf returns the state of the fault to which an outage belongs.
func (w *World) faultOf(id netmodel.FaultID) *faultState { return &w.faults[w.outageFaults[id]] }

// blame counts an input that a fault, if any, has affected without an event that says so.
func (w *World) blame(id netmodel.FaultID, input mesh.InputKind) {
	if id != netmodel.NoFault {
		countInput(&w.faultOf(id).unrecorded, input)
	}
}

// countInput adds an input to the effect of a fault. News about the node's own start and links
// doesn't count, since it comes whether or not the node has anything to do.
func countInput(effect *trace.FaultEffect, input mesh.InputKind) {
	switch input {
	case mesh.Arrive:
		effect.Envelopes++
	case mesh.Submit, mesh.Do, mesh.Timer, mesh.OwnTimer:
		effect.Inputs++
	}
}
