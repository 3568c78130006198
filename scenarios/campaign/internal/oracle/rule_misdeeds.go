package oracle

import (
	"slices"
	"strings"

	"meshsim/mesh"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// misdeeds checks that adversaries behave as the scenario specifies, only while they are active,
// and that nodes refuse the packets that they alter. See docs/protocols.md, "Adversaries".
func misdeeds(r *record) *objection {
	plans := r.scenario.Misconducts(r.mesh)
	if len(plans) == 0 {
		return nil
	}
	var active []schema.AdversaryKind
	for k, b := range r.index.about(kinds(trace.EnvelopeSent, trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.EnvelopeDropped)) {
		if b.layer == trace.Wire || b.node < 0 || r.honest(b.node) || !r.steady(b.node) {
			continue
		}
		e := &r.Events[k]
		active = active[:0]
		for i := range plans {
			if slices.Contains(plans[i].Nodes, b.node) && plans[i].Active(e.T.Add(-e.Kept)) {
				active = append(active, r.scenario.Adversaries[i].Behaviour)
			}
		}
		if o := r.misdeed(e, active); o != nil {
			return o
		}
	}
	return nil
}

// neededFor returns the behaviours of which one must be active for an event; nil if the event is
// harmless.
func neededFor(e *trace.Event) []string {
	switch {
	case e.Reason == trace.Adversary, e.Misdeed == trace.Withheld:
		return []string{"blackhole", "grayhole", "sinkhole"}
	case e.Misdeed == trace.Altered:
		return []string{"tamper"}
	case e.Misdeed == trace.Delayed:
		return []string{"delay"}
	case e.Kind == trace.EnvelopeSent && e.Type == mesh.TypeFlood && e.Flow == (trace.Flow{}):
		return []string{"flood"}
	}
	return nil
}

// misdeed checks an event of an adversary against the behaviours that were active when the packet
// arrived.
func (r *record) misdeed(e *trace.Event, active []schema.AdversaryKind) *objection {
	who, needed := r.name(e.Node), neededFor(e)
	if needed != nil && !slices.ContainsFunc(active, func(k schema.AdversaryKind) bool { return slices.Contains(needed, schema.KindName(k)) }) {
		return object(e, "%s misbehaves outside its active period as %s", who, strings.Join(needed, " or "))
	}
	if e.Kind != trace.EnvelopeForwarded || e.Origin == e.Node {
		return nil
	}
	for _, behaviour := range active {
		switch b := behaviour.(type) {
		case schema.Blackhole, schema.Sinkhole:
			if b == (schema.Sinkhole{}) && r.scenario.Routing.Strategy == "adaptive" && e.Destination >= 0 {
				continue // it forwards floods, and the trace can't tell a flood to one neighbour from a unicast
			}
			return object(e, "the %s %s forwards an envelope", schema.KindName(b), who)
		case schema.Delay:
			want := b.By
			if e.Misdeed == trace.Altered {
				want = 0
			}
			if e.Kept != want {
				return object(e, "%s delays an envelope by %v; expected: %v", who, e.Kept, want)
			}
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
