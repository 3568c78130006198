package fixes

import "slices"

// withDependents extends a passing trial's resets to the keys that lose their effect with them, since those would draw
// a warning. A further run, which the budget doesn't count, must show that they indeed change nothing.
func (c *Search) withDependents(t Trial) Trial {
	if !slices.ContainsFunc(t.Repair, Change.isReset) || c.newLint(t.Repair) == "" {
		return t
	}
	extended := slices.Clone(t.Repair)
	for _, change := range t.Repair {
		extended = append(extended, slices.DeleteFunc(c.dependentsOf(change), extended.Touches)...)
	}
	if len(extended) == len(t.Repair) {
		return t
	}
	o := c.run(extended.Of(c.Scenario))
	isSameRun := o.Passed() && o.Value == t.Value && o.Unmet == t.Unmet && o.Events == t.Events && o.Delivered == t.Delivered
	if isSameRun {
		t.Repair = extended
		t.Outcome = o
	}
	return t
}

func (c Change) isReset() bool { return c.Kind == Setting && (c.Value == "" || c.restores) }

// dependentsOf returns the fewest further resets that silence the new lints of a reset, or nil.
// A lint may name a whole table, of which only some keys are at fault.
func (c *Search) dependentsOf(reset Change) Repair {
	if !reset.isReset() {
		return nil
	}
	var warned []string
	for _, p := range c.newLints(Repair{reset}) {
		warned = append(warned, p.Key)
	}
	dependents := slices.DeleteFunc(removals(c.Scenario), func(part Change) bool {
		return part.Kind != Setting || part.Name == reset.Name || !isUnder(part.Name, warned...)
	})
	silences := func(others Repair) bool { return c.newLint(slices.Concat(Repair{reset}, others)) == "" }
	if len(dependents) == 0 || !silences(dependents) {
		return nil
	}
	for i := len(dependents) - 1; i >= 0; i-- {
		fewer := slices.Delete(slices.Clone(dependents), i, i+1)
		if silences(fewer) {
			dependents = fewer
		}
	}
	return dependents
}
