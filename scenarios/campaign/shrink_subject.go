package campaign

import (
	"slices"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
)

// version is a state of the search to which it can return.
type version struct {
	Shrunk
	planExplicit bool
}

// restoreSubject undoes the steps after which correct code would leave the failed expectation with nothing to check.
// For example, a stale route to a crashed node needs only two nodes, but then no pair is left whose route could be right.
// It reports whether it has undone any; a guard then prevents such steps.
//
// Few searches need that guard, and it costs a run for each step. So only the result is checked at first.
func (h *shrinking) restoreSubject() bool {
	applies := h.target.expectation.Kind != "" && hasReplaceableCode(h.Scenario) && len(h.earlier) > 0
	if !applies || h.hasSubject(h.Scenario) || !h.hasSubject(h.earlier[0].Scenario) {
		return false
	}
	for _, v := range slices.Backward(h.earlier) {
		if h.hasSubject(v.Scenario) {
			v.Attempts = h.Shrunk.Attempts
			v.triggers = h.triggers
			v.Kept = slices.Clip(v.Kept)
			h.Shrunk = v.Shrunk
			h.planExplicit = v.planExplicit
			h.shortest = v.Scenario.Duration
			break
		}
	}
	h.guards = append(h.guards, h.hasSubject)
	return true
}

// hasSubject reports whether built-in nodes, which stand in for correct code, give the expectation something to check.
// Custom checks are omitted, since built-in nodes need not meet them.
func (h *shrinking) hasSubject(s *schema.Scenario) bool {
	o := h.target.outcome(assemble.WithNodes(withoutGoNodes(s), scenarios.Options{}))
	return o.Verdict != scenarios.Vacuous && !o.NoSubject
}
