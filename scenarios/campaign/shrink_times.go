package campaign

import (
	"slices"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

// violationTime returns when a run, which may be nil, first violated an invariant; 0 if it didn't.
func violationTime(r *scenarios.Result, invariant string) time.Duration {
	if r == nil {
		return 0
	}
	for _, i := range r.Invariants {
		if i.Name == invariant && i.Violations > 0 {
			return time.Duration(i.AtNS)
		}
	}
	return 0
}

// endedAtViolation cuts the candidate that has just failed, or returns it as it is if it would no longer fail.
// Any step may move the violation, so this belongs to the step's attempt, like the runs of guards.
func (h *shrinking) endedAtViolation(c *schema.Scenario) *schema.Scenario {
	short := c.Clone()
	endAfter(short, h.target.violatedAt)
	if short.Duration < c.Duration && h.allows(short) {
		if _, same := h.fails(short); same {
			return short
		}
	}
	return c
}

// endAfter ends a scenario soon after a time. It removes the expectations, which were meant for the whole run.
func endAfter(s *schema.Scenario, last time.Duration) {
	end := last.Truncate(timeStep) + timeStep
	s.Measure, s.Expects = schema.Measure{}, nil
	s.Faults = slices.DeleteFunc(s.Faults, func(f schema.Fault) bool { return f.At > last })
	s.Traffic = slices.DeleteFunc(s.Traffic, func(t schema.Traffic) bool { return t.Start > last })
	s.Actions = slices.DeleteFunc(s.Actions, func(a schema.Action) bool { return a.At > last })
	for i := range s.Traffic {
		if s.Traffic[i].Stop > end {
			s.Traffic[i].Stop = 0
		}
	}
	healed := end
	for i := range s.Faults {
		f := &s.Faults[i]
		f.Until = min(f.Until, end)
		if clog, ok := f.Kind.(schema.Clog); ok {
			healed = max(healed, f.Until+clog.Delay)
		}
	}
	if hasHealBy(s) {
		s.Fuzz.HealBy = min(s.Fuzz.HealBy, healed)
		end = max(end, s.Fuzz.HealBy)
	}
	s.Duration = end + timeStep
}

// skipStart removes the first part of a run, and moves the remaining faults and traffic forward.
func skipStart(s *schema.Scenario, skipped time.Duration) {
	isOver := func(end time.Duration) bool { return end > 0 && end <= skipped }
	s.Faults = slices.DeleteFunc(s.Faults, func(f schema.Fault) bool { return isOver(f.Until) })
	s.Traffic = slices.DeleteFunc(s.Traffic, func(t schema.Traffic) bool { return isOver(t.Stop) })
	for i := range s.Faults {
		f := &s.Faults[i]
		f.At, f.Until = max(f.At-skipped, 0), max(f.Until-skipped, 0)
	}
	for i := range s.Traffic {
		t := &s.Traffic[i]
		t.Start, t.Stop = max(t.Start-skipped, 0), max(t.Stop-skipped, 0)
	}
	if hasHealBy(s) {
		s.Fuzz.HealBy = max(s.Fuzz.HealBy-skipped, timeStep)
	}
	s.Duration -= skipped
}

func hasHealBy(s *schema.Scenario) bool { return s.Fuzz != nil && s.Fuzz.HealBy > 0 }
