package oracle

import (
	"slices"

	"meshsim/scenarios/schema"
)

// statements checks that nodes propose only facts that they know, and that active liars propose the
// opposite. See docs/protocols.md, "Facts" and "Adversaries".
func statements(r *record) *objection {
	if len(r.scenario.Knowledge.Facts) == 0 {
		return nil
	}
	m, plans, proposed := newJudgementModel(r), r.scenario.Misconducts(r.mesh), map[string]bool{}
	for i := range r.index.about(saidCIP) {
		e := &r.Events[i]
		if _, ok := says(e); !ok || e.Type != "FACT_PROPOSE" || !r.payloadOf(e).builtIn {
			continue
		}
		said := r.cip(e)
		if said == nil || said.sender != e.Node || said.relayed != nil || proposed[said.request] {
			continue
		}
		proposed[said.request] = true
		fact, understood, lies := said.fact, r.honest(e.Node), false
		for k, plan := range plans {
			if lie, ok := r.scenario.Adversaries[k].Behaviour.(schema.Lie); ok && slices.Contains(plan.Nodes, e.Node) {
				understood, lies = r.steady(e.Node), plan.Active(e.T) && (lie.Domain == "" || lie.Domain == m.domains[fact])
			}
		}
		switch beliefs := m.beliefs[fact]; {
		case !understood:
		case beliefs == nil || !beliefs[e.Node].knows:
			return object(e, "%s proposes the fact %s, which it does not know", r.name(e.Node), fact)
		case (beliefs[e.Node].holds != said.holds) != lies:
			return object(e, "%s lies about %s: %v; expected: %v", r.name(e.Node), fact, !lies, lies)
		}
	}
	return nil
}
