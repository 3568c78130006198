package fixes

import (
	"slices"

	"meshsim/scenarios"
)

// FaultRemovals tries to remove each fault, or else all of them.
func (c *Search) FaultRemovals() []Trial {
	if passed := c.confirm(slices.Collect(slices.Chunk(NoFaults(c.Scenario), 1))...); passed != nil {
		return passed
	}
	return c.allFaults()
}

// SortFaults returns the faults that some of the passing trials remove, and those that the failure doesn't need.
// The latter are the rest if a trial removes a trigger, and otherwise those without which a run has failed too.
func (c *Search) SortFaults(passed []Trial) (needed, unneeded []string) {
	hasTrigger := slices.ContainsFunc(passed, func(t Trial) bool { return t.Repair[0].isTrigger() })
	for _, f := range c.Scenario.Faults {
		switch {
		case slices.ContainsFunc(passed, func(t Trial) bool { return t.Touches(Change{Kind: Fault, Name: f.Name}) }):
			needed = append(needed, f.Name)
		case hasTrigger || slices.Contains(c.failsWithout, f.Name):
			unneeded = append(unneeded, f.Name)
		}
	}
	return needed, unneeded
}

// noteClearedFaults remembers the faults without which a trial has failed.
func (c *Search) noteClearedFaults(t Trial) {
	if t.Verdict != scenarios.Failed || slices.ContainsFunc(t.Repair, func(change Change) bool { return change.Kind != Fault }) {
		return
	}
	for _, change := range t.Repair {
		c.failsWithout = append(c.failsWithout, change.Name)
	}
}
