package fixes

import "meshsim/scenarios/assemble"

const (
	// maxVariedEvents is the size of the largest run for which it pays to vary every key.
	maxVariedEvents = 250_000

	maxConfirmations = 2 // full-size runs for the fixes of a miniature
)

// derivedFix returns the first allowed variation that is a fix, or nil. It takes at most half of the remaining events.
func (c *Search) derivedFix(allowed func(Repair) bool) *Trial {
	budget := c.remaining()
	budget.Events /= 2
	if !c.screening {
		defer c.reserve(Budget{Events: budget.Events})()
		for fixes := range c.variations(allowed) {
			for _, fix := range fixes {
				if c.weigh(&fix) {
					return &fix
				}
			}
			if fix := c.largerStep(fixes[0], allowed); fix != nil {
				return fix
			}
		}
		return nil
	}
	small, err := c.Miniature.Of(c.Scenario)
	if err != nil || c.affordable() <= 0 {
		return nil
	}
	screen := &Search{Scenario: small, Target: c.Target, Run: c.Run, Budget: budget, Stop: c.Stop}
	if c.screened != nil {
		screen.Original, screen.varied = c.screened.Original, c.screened.varied
	} else {
		screen.Original = c.run(small)
	}
	c.screened = screen
	defer func() {
		c.Spent.Events += screen.Spent.Events
		c.building.spent += screen.building.spent
		c.Abandoned = c.Abandoned || screen.Abandoned
	}()
	left := maxConfirmations
	for fixes := range screen.variations(allowed) {
		if passed := c.confirm(fixes[0].Repair); passed != nil && c.isFix(passed[0]) {
			return &passed[0]
		}
		left--
		if left == 0 {
			break
		}
	}
	c.skippedFixes = c.skippedFixes || screen.skippedFixes || left == 0
	return nil
}

// hasCustomCode reports whether nodes may ignore the keys of the built-in protocols.
func (c *Search) hasCustomCode() bool {
	return c.OwnNodes || assemble.Describe(c.Scenario).ChangesNodes()
}
