package oracle

import (
	"slices"

	"meshsim/mesh"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// misdeeds checks that adversaries behave as the scenario specifies, only while they are active,
// and that nodes refuse the packets that they alter. See docs/protocols.md, "Adversaries".
func misdeeds(r *record) *objection {
	for i, plan := range r.scenario.Misconducts(r.mesh) {
		for k, b := range r.index.about(kinds(trace.EnvelopeSent, trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.EnvelopeDropped)) {
			if b.layer == trace.Wire || !slices.Contains(plan.Nodes, b.node) || !r.steady(b.node) {
				continue
			}
			e := &r.Events[k]
			arrived := e.T.Add(-e.Kept)
			if o := r.misdeed(e, r.scenario.Adversaries[i].Behaviour, plan.From <= arrived && arrived < plan.To); o != nil {
				return o
			}
		}
	}
	return nil
}

func (r *record) misdeed(e *trace.Event, behaviour schema.AdversaryKind, active bool) *objection {
	who := r.name(e.Node)
	if !active && (e.Misdeed != trace.NoMisdeed || e.Reason == trace.Adversary || e.Kind == trace.EnvelopeSent && e.Type == mesh.TypeFlood) {
		return object(e, "%s misbehaves outside its active period", who)
	}
	if !active || e.Kind != trace.EnvelopeForwarded || e.Origin == e.Node {
		return nil
	}
	switch b := behaviour.(type) {
	case schema.Blackhole:
		return object(e, "the blackhole %s forwards an envelope", who)
	case schema.Delay:
		if e.Kept != b.By {
			return object(e, "%s delays an envelope by %v; expected: %v", who, e.Kept, b.By)
		}
	}
	if e.Misdeed != trace.Altered {
		return nil
	}
	for copied := range r.causedBy(e) {
		for end := range r.causedBy(copied) {
			if end.ID == e.ID && (end.Kind == trace.EnvelopeDelivered || end.Kind == trace.EnvelopeForwarded) {
				return object(end, "%s accepts a packet that %s altered", r.name(end.Node), who)
			}
		}
	}
	return nil
}
