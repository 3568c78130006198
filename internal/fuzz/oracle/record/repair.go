package record

import (
	"meshsim/internal/effective"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// RepairsTrust reports whether nodes follow docs/spec/protocols.md, "Repairing trust".
func (r *Run) RepairsTrust() bool { return effective.RepairsTrust((*schema.Scenario)(r.Scenario)) }

// ShowsLife reports whether an event is a route that counts as a sign of life from its destination.
func (r *Run) ShowsLife(e *trace.Event) bool {
	return e.Kind == trace.RouteChanged && e.Next != sim.NoNode && r.RepairsTrust() && r.Scenario.Routing.Learns()
}

// UsesProofs reports whether nodes follow docs/spec/protocols.md, "Proofs".
func (r *Run) UsesProofs() bool { return effective.Proofs((*schema.Scenario)(r.Scenario)) }

// KnowledgeFirst reports whether first-hand knowledge outranks votes.
func (r *Run) KnowledgeFirst() bool { return effective.KnowledgeFirst((*schema.Scenario)(r.Scenario)) }

// Recounts reports whether nodes ask voters again if the paths of their votes overlap.
func (r *Run) Recounts() bool { return effective.AsksUncountedVoters((*schema.Scenario)(r.Scenario)) }

// RestoresLostState reports whether consent survives crashes, and nodes renew handshakes that only their peers remember.
func (r *Run) RestoresLostState() bool {
	return effective.RestoresLostState((*schema.Scenario)(r.Scenario))
}
