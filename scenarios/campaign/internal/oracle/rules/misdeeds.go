package rules

import (
	"slices"
	"strings"

	"meshsim/mesh"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// misdeeds checks that adversaries behave as the scenario specifies, only while they are active,
// and that nodes refuse the packets that they alter. See docs/protocols.md, "Adversaries".
func misdeeds(r *replay) *finding {
	plans := r.Scenario.Misconducts(r.Mesh)
	if len(plans) == 0 {
		return nil
	}
	var active []schema.AdversaryKind
	for k, b := range r.Index.About(record.Kinds(trace.EnvelopeSent, trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.EnvelopeDropped, trace.StorePut)) {
		if b.Layer == trace.Wire || b.Node < 0 || r.Honest(b.Node) || !r.Steady(b.Node) {
			continue
		}
		e := r.AsForwarded(&r.Events[k])
		if r.FromStore(e) {
			continue // an adversary acts when it stores an envelope
		}
		active = active[:0]
		for i := range plans {
			if slices.Contains(plans[i].Nodes, b.Node) && plans[i].Active(e.T.Add(-e.Kept)) {
				active = append(active, r.Scenario.Adversaries[i].Behaviour)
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
func (r *replay) misdeed(e *trace.Event, active []schema.AdversaryKind) *finding {
	who, needed := r.Name(e.Node), neededFor(e)
	if needed != nil && !slices.ContainsFunc(active, func(k schema.AdversaryKind) bool { return slices.Contains(needed, schema.KindName(k)) }) {
		return object(e, "%s misbehaves outside its active period as %s", who, strings.Join(needed, " or "))
	}
	if e.Kind != trace.EnvelopeForwarded || e.Origin == e.Node {
		return nil
	}
	for _, behaviour := range active {
		switch b := behaviour.(type) {
		case schema.Blackhole, schema.Sinkhole:
			if b == (schema.Sinkhole{}) && r.Scenario.Routing.Strategy == "adaptive" && e.Destination >= 0 {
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
	if end := r.acceptance(e); end != nil {
		return object(end, "%s accepts a packet that %s altered", r.Name(end.Node), who)
	}
	return nil
}

// acceptance returns an event in which a neighbour accepts the envelope that e forwards, at once or
// by way of the node's store. It returns nil if there is none.
func (r *replay) acceptance(e *trace.Event) *trace.Event {
	for next := range r.CausedBy(e) {
		switch {
		case next.ID != e.ID, next.Kind == trace.EnvelopeDropped, next.Kind == trace.TransmissionRescheduled:
		case e.Kind == trace.EnvelopeTransmitted:
			return next
		default:
			if end := r.acceptance(next); end != nil {
				return end
			}
		}
	}
	return nil
}
