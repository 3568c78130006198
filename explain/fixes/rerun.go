package fixes

import (
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
)

// rerun returns the outcome of a repair. If the expectation fails, that may have only the verdict and the size.
// It may be called concurrently.
func (c *Search) rerun(r Repair) Outcome {
	s := r.Of(c.Scenario)
	if c.changesOnlyUnread(r, s) {
		return c.Original
	}
	return c.untilFailed(s)
}

func (c *Search) untilFailed(s *schema.Scenario) Outcome {
	if c.RunUntilFailed == nil {
		return c.Run(s)
	}
	return c.RunUntilFailed(s)
}

// changesOnlyUnread reports whether a repair can't change the run. A key that has its default isn't listed as unread,
// so it asks both the original and the repaired scenario.
func (c *Search) changesOnlyUnread(r Repair, repaired *schema.Scenario) bool {
	if slices.ContainsFunc(r, func(change Change) bool { return change.Kind != Setting }) {
		return false
	}
	unread := slices.Concat(c.unreadKeys(), validate.UnreadKeys(repaired))
	return !slices.ContainsFunc(r, func(change Change) bool { return !slices.Contains(unread, change.Name) })
}

func (c *Search) unreadKeys() []string {
	c.findUnread.Do(func() { c.unread = validate.UnreadKeys(c.Scenario) })
	return c.unread
}

// runAhead starts as many of the repairs as there are workers. That never changes the findings.
func (c *Search) runAhead(repairs ...Repair) {
	if c.RunAhead == nil {
		return
	}
	for _, r := range repairs[:min(len(repairs), c.Workers)] {
		c.RunAhead(r.Of(c.Scenario))
	}
}
