package campaign

import (
	"slices"

	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// polls checks whom nodes ask about the statements and claims of others: docs/protocols.md,
// "Trust" and "Claims".
func polls(r *record) *objection {
	if len(r.scenario.Knowledge.Facts) == 0 {
		return nil
	}
	type question struct {
		cause uint64
		about string
	}
	m, asked := newJudgementModel(r), map[question][]sim.NodeID{}
	return r.followSteady(kinds(trace.NodeUp, trace.TrustUpdated, trace.Action)|saidCIP|lipMessages, func(e *trace.Event) *objection {
		m.followLevels(e)
		to, ok := says(e)
		if !ok || !r.payloadOf(e).builtIn {
			return nil
		}
		q := question{cause: e.Cause}
		if said := r.cip(e); said != nil && said.relayed != nil && r.prompt(e) != nil { // no repetition
			if q.about = said.request; said.relayed.sender == to {
				return object(e, "%s asks %s to verify its own statement", r.name(e.Node), r.name(to))
			}
		} else if e.Type != "LIP_FETCH" {
			return nil
		}
		if level := m.levels[pair{e.Node, to}]; level != trust.Trusted {
			return object(e, "%s asks %s for its voice, which is %s", r.name(e.Node), r.name(to), level)
		}
		if q.about != "" && !slices.Contains(asked[q], to) {
			asked[q] = append(asked[q], to)
		}
		if k := int(r.scenario.Trust.Quorum); len(asked[q]) > 2*k {
			return object(e, "%s asks more than %d peers at a time", r.name(e.Node), 2*k)
		}
		return nil
	})
}

// followLevels keeps the levels of trust up to date, and nothing else.
func (m *judgementModel) followLevels(e *trace.Event) {
	if e.Kind == trace.NodeUp || e.Kind == trace.TrustUpdated || e.Kind == trace.Action {
		m.take(e) // the rule judgements tells its objections
	}
}
