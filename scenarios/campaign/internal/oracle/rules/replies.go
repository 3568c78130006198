package rules

import (
	"slices"

	"meshsim/mesh"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// replies checks that applications answer each request once. See docs/protocols.md, "Other message types".
func replies(r *replay) *finding {
	var types []string
	for _, t := range r.Scenario.Traffic {
		if kind, ok := t.Kind.(schema.Requests); ok && !mesh.IsProtocolType(kind.Type) {
			types = append(types, kind.Type)
		}
	}
	if len(types) == 0 {
		return nil
	}
	answered := map[sim.NodeID]map[trace.EnvelopeID]bool{}
	return r.followHonest(record.Kinds(trace.NodeUp, trace.EnvelopeDelivered, trace.SessionDeliver), func(e *trace.Event) *finding {
		if e.Kind == trace.NodeUp && (e.Lose >= trace.LoseState || answered[e.Node] == nil) {
			answered[e.Node] = map[trace.EnvelopeID]bool{}
		}
		from, ok := record.Heard(e)
		if !ok || !slices.Contains(types, e.Type) {
			return nil
		}
		want := 1
		if answered[e.Node][e.ID] {
			want = 0
		}
		answered[e.Node][e.ID] = true
		if got := len(r.Replies(e, from, e.Type+"_REPLY")); got != want && len(answered[e.Node]) < surelyRemembered {
			return object(e, "%s answers a request from %s %d times; expected: %d", r.Name(e.Node), r.Name(from), got, want)
		}
		return nil
	})
}
