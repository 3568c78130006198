package recovery

import (
	"slices"
	"strconv"

	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/trace/metricdef"
	"meshsim/verdict/exprsyntax"
)

// Runner runs a scenario. It returns nil if the run didn't complete.
type Runner func(*schema.Scenario) *scenarios.Result

// Revised returns a better plan if a run of the stage AfterFaults didn't pass for a reason other than its generated
// faults. Otherwise it returns nil. It finds that out with runs that have none.
func (p *Plan) Revised(after *scenarios.Result, run Runner) *Plan {
	indices := p.postponed()
	for i, index := range indices {
		if after.Expectations[i].Verdict != scenarios.Passed && !measuresProgress(p.part(index, liveness)) {
			if revised := p.unlessLasting(index, run); revised != nil {
				return revised
			}
		}
	}
	control := run(p.Scenario(AfterFaults, p.scenario))
	if control == nil {
		return nil
	}
	var unfit []int
	for i, index := range indices {
		if after.Expectations[i].Verdict != scenarios.Passed && control.Expectations[i].Verdict != scenarios.Passed {
			unfit = append(unfit, index)
		}
	}
	if unfit == nil {
		return nil
	}
	longer := *p // the extra time may have had too few messages for a ratio
	longer.lengthened = true
	longer.chooseExtraTime()
	if !p.lengthened && doubtAboutExtraTime(longer.Scenario(AfterFaults, p.scenario)) == "" {
		return &longer
	}
	return p.recast(unfit, unfair, "in the extra time, its expectation doesn't pass even without generated faults"+p.noteOnRepeats())
}

// noteOnRepeats names the traffic that the extra time repeats, or returns "". A repeated burst can overload
// a healthy mesh, and a repeated flow can meet a fault that it used to precede.
func (p *Plan) noteOnRepeats() string {
	var names []string
	for i, t := range p.scenario.WithDefaults().Traffic {
		if p.repeats(i) {
			names = append(names, strconv.Quote(t.Name))
		}
	}
	if names == nil {
		return ""
	}
	return ", perhaps because the traffic " + human.List(names, 3) + " then goes on beyond its stop or count"
}

// measuresProgress reports whether an expression evidently asks that the mesh works. A program's report doesn't tell.
func measuresProgress(expression string) bool {
	return NeedsService(expression) || slices.ContainsFunc(exprsyntax.UsesIn(expression), func(use exprsyntax.Use) bool {
		return metricdef.OfName(use.Name).Good == metricdef.Higher || slices.Contains(backlogs, use.Name)
	})
}

// unlessLasting returns a plan that doesn't postpone an expectation, or nil if that may hold throughout the extra time
// of a mesh without any temporary fault. Only such a state can be demanded of a mesh that has recovered.
func (p *Plan) unlessLasting(index int, run Runner) *Plan {
	text, end := p.part(index, liveness), p.scenario.Duration
	calm := p.Scenario(AfterFaults, p.scenario)
	calm.Faults = slices.DeleteFunc(calm.Faults, func(f schema.Fault) bool { return f.Until > 0 && f.Until < end })
	from := end + longestWindow(text)
	calm.Expects = []schema.Expect{{Stays: text, From: from}, {Stays: "not (" + text + ")", From: from}}
	r := run(calm)
	if r == nil {
		return nil
	}
	switch always, never := r.Expectations[0], r.Expectations[1]; {
	case always.Verdict == scenarios.Passed:
		return nil
	case never.Verdict == scenarios.Passed, always.Verdict == scenarios.Failed && never.Unexercised:
		return p.recast([]int{index}, moment, "")
	case always.Verdict == scenarios.Failed && never.Verdict == scenarios.Failed:
		return p.recast([]int{index}, unfair, "even without faults, it holds only at times")
	}
	return nil
}

// recast returns a plan that gives the liveness checks of some expectations another role.
func (p *Plan) recast(expectations []int, to role, why string) *Plan {
	next := *p
	next.conditions = slices.Clone(p.conditions)
	for i := range next.conditions {
		if c := &next.conditions[i]; c.role == liveness && slices.Contains(expectations, c.expectation) {
			c.role, c.why = to, why
		}
	}
	next.lengthened = false // the remaining conditions may not need that
	next.chooseExtraTime()
	return &next
}
