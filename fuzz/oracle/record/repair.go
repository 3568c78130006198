package record

import (
	"meshsim/scenarios/effective"
	"meshsim/sim"
	"meshsim/trace"
)

// ShowsLife reports whether an event is a route that counts as a sign of life from its destination.
func (r *Run) ShowsLife(e *trace.Event) bool {
	return e.Kind == trace.RouteChanged && e.Next != sim.NoNode && r.Scenario.Routing.Learns()
}

// UsesProofs reports whether nodes follow docs/spec/protocols.md, "Proofs".
func (r *Run) UsesProofs() bool { return effective.Proofs(r.Scenario) }

// Recounts reports whether nodes ask voters again if the paths of their votes overlap.
func (r *Run) Recounts() bool { return r.Scenario.Trust.Votes == "disjoint" }
