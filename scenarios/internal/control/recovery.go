package control

import (
	"slices"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

// Recovery tries the keys that make the run's protocols recover, which are off in older scenario versions.
// It tries them together first, so that a failure with another cause costs only one run.
func (c *Search) Recovery() []Trial {
	var keys Repair
	s := (*schema.Scenario)(c.Scenario)
	if c.Original.UsesTrust && !s.RepairsTrust() {
		keys = append(keys, enable("trust.repair", func(s *scenarios.Scenario) { s.Trust.Repair = new(true) }))
	}
	// Without loss, routing.repair could help only by overlooking a short outage.
	if c.Original.Lossy && s.Routing.Learns() && !s.RepairsRoutes() {
		keys = append(keys, enable("routing.repair", func(s *scenarios.Scenario) { s.Routing.Repair = new(true) }))
	}
	if keys == nil {
		return nil
	}
	all := c.Try(keys)
	if all == nil || len(keys) == 1 {
		return all
	}
	for key := range slices.Chunk(keys, 1) {
		if alone := c.Try(key); alone != nil && alone[0].Unmet <= all[0].Unmet {
			return alone
		}
	}
	return all
}

func enable(key string, apply func(*scenarios.Scenario)) Change {
	return Change{Kind: Setting, Name: key, Value: "true", Recovers: true, Apply: apply}
}
