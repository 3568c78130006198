package control

import (
	"crypto/sha256"

	"meshsim/scenarios"
	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
)

// run returns the outcome of a candidate, and is the only caller of Search.Run. Stages often arrive at the same
// scenario, which then runs only once. They charge the budget all the same, so the cache never affects the findings.
// It may be called concurrently.
func (c *Search) run(s *scenarios.Scenario) Outcome {
	if !c.isCacheable(s) {
		return c.Run(s)
	}
	key := sha256.Sum256(s.TOML())
	if known, found := c.outcomes.Load(key); found {
		return known.(Outcome)
	}
	o := c.Run(s)
	if o.Verdict != "" { // otherwise it may have been interrupted
		c.outcomes.Store(key, o)
	}
	return o
}

// isCacheable reports whether a candidate's text determines its run.
func (c *Search) isCacheable(candidate *scenarios.Scenario) bool {
	s := (*schema.Scenario)(candidate)
	return !c.hasCustomCode() && !build.HasPrograms(s) && !build.HasHosts(s)
}
