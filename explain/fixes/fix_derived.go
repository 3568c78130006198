package fixes

import "meshsim/scenarios/assemble"

const (
	// maxVariedEvents is the size of the largest run for which it pays to vary every key.
	maxVariedEvents = 250_000
)

// derivedFix returns the first allowed variation that is a fix, or nil. It takes at most half of the remaining events.
func (c *Search) derivedFix(allowed func(Repair) bool) *Trial {
	defer c.reserve(Budget{Events: max(c.remaining().Events/2, 0)})()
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

// hasCustomCode reports whether nodes may ignore the keys of the built-in protocols.
func (c *Search) hasCustomCode() bool {
	return c.OwnNodes || assemble.Describe(c.Scenario).ChangesNodes()
}
