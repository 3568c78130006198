package recovery

import (
	"slices"
	"strings"

	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
	"meshsim/verdict/exprsyntax"
)

// DropFalseWarnings removes the warnings that a run with generated faults has only because its scenario is
// derived. The stage WithoutFaults gives the lints of the user's own file, and the warnings about its own faults.
// It leaves Undelivered to JudgeLosses.
func (p *Plan) DropFalseWarnings(stage Stage, r *scenarios.Result) {
	if r == nil {
		return
	}
	r.AllWarnings = slices.DeleteFunc(r.AllWarnings, FollowsFromAnyCut)
	if !p.HasControl() {
		return
	}
	answering := p.scenario
	if stage == AfterFaults { // the run has applied its own expectations
		answering = p.withoutPostponed()
	}
	r.AllWarnings = slices.DeleteFunc(r.AllWarnings, func(w run.Notice) bool {
		isLint := w.Source == run.FromScenario || w.Source == run.FromDataFile
		isAnswered := validate.IsAnswered(answering, validate.Refine(w.Kind, &r.Metrics))
		return isLint || isAnswered && !isUndelivered(w) || strings.HasPrefix(w.Kind, "before_fault:")
	})
}

// withoutPostponed returns the plan's scenario with only the conditions that the stage AfterFaults lacks.
func (p *Plan) withoutPostponed() *schema.Scenario {
	s := p.scenario.Clone()
	s.Expects = nil
	for i, x := range p.scenario.Expects {
		if text := p.part(i, safety, moment, unfair); text != "" {
			*effective.Expression(&x) = text
			s.Expects = append(s.Expects, x)
		}
	}
	return s
}

// FollowsFromAnyCut reports whether generated faults can cause a warning in any mesh, because they cut off flows.
func FollowsFromAnyCut(n run.Notice) bool {
	return isUndelivered(n) && n.Key != ""
}

// ExcuseLostClaims edits a result of the stage DuringFaults, if the stage AfterFaults shows whether claims arrive again.
func (p *Plan) ExcuseLostClaims(during *scenarios.Result) {
	if slices.ContainsFunc([]string{"claims.sent", "claims.overdue", "claims.decided_ratio"}, p.postponesName) {
		for i := range during.Expectations {
			e := &during.Expectations[i]
			e.Unexercised = e.Unexercised || e.LostClaims
		}
	}
}

func (p *Plan) postponesName(name string) bool {
	return slices.ContainsFunc(p.conditions, func(c condition) bool {
		return c.role == liveness && slices.ContainsFunc(exprsyntax.UsesIn(c.text), func(use exprsyntax.Use) bool { return use.Name == name })
	})
}
