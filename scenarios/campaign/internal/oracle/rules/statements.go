package rules

import (
	"slices"

	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
)

// statements checks that nodes propose only facts that they know, and that active liars propose the
// opposite. See docs/protocols.md, "Facts" and "Adversaries".
func statements(r *replay) *finding {
	if len(r.Scenario.Knowledge.Facts) == 0 {
		return nil
	}
	m, plans, proposed := newJudgementModel(r), r.Scenario.Misconducts(r.Mesh), map[string]bool{}
	for i := range r.Index.About(record.SaidCIP) {
		e := &r.Events[i]
		if _, ok := record.Says(e); !ok || e.Type != "FACT_PROPOSE" || !r.PayloadOf(e).BuiltIn {
			continue
		}
		said := r.cip(e)
		if said == nil || said.sender != e.Node || said.relayed != nil || proposed[said.request] {
			continue
		}
		proposed[said.request] = true
		fact, understood, lies := said.fact, r.Honest(e.Node), false
		for k, plan := range plans {
			if lie, ok := r.Scenario.Adversaries[k].Behaviour.(schema.Lie); ok && slices.Contains(plan.Nodes, e.Node) {
				understood, lies = r.Steady(e.Node), plan.Active(e.T) && (lie.Domain == "" || lie.Domain == m.domains[fact])
			}
		}
		switch beliefs := m.beliefs[fact]; {
		case !understood:
		case beliefs == nil || !beliefs[e.Node].knows:
			return object(e, "%s proposes the fact %s, which it does not know", r.Name(e.Node), fact)
		case (beliefs[e.Node].holds != said.holds) != lies:
			return object(e, "%s lies about %s: %v; expected: %v", r.Name(e.Node), fact, !lies, lies)
		}
	}
	return nil
}
