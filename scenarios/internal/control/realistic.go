package control

import (
	"slices"

	"meshsim/internal/core/strategy"
	"meshsim/scenarios"
)

// isRealistic rejects a repair that gives nodes a view of the whole mesh, changes an assumption of the simulator,
// or makes the network worse. Unlike isAdvisable, it accepts a better network, which names a cause.
func (c *Search) isRealistic(r Repair) bool {
	return !slices.ContainsFunc(r, func(change Change) bool {
		switch {
		case change.Kind == Link:
			return change.Value == "" && c.worsensNetwork(change) // the values of badLinks are always better
		case change.Kind != Setting:
			return false
		case change.Name == strategyKey:
			return strategy.Of(r.Of(c.Scenario).Routing.Strategy).Plans
		case isEnvironment(change.Name):
			return c.worsensNetwork(change)
		}
		return isAssumption(change.Name)
	})
}

// worsensNetwork reports whether a change makes some link or node worse, and none better.
func (c *Search) worsensNetwork(change Change) bool {
	before, after := networkCosts(c.Scenario), networkCosts(Repair{change}.Of(c.Scenario))
	if len(before) != len(after) {
		return false
	}
	for i := range before {
		if after[i] < before[i] {
			return false
		}
	}
	return !slices.Equal(before, after)
}

// networkCosts lists the cost of each property of each link and node. It returns nil if the mesh is invalid.
func networkCosts(s *scenarios.Scenario) (costs []float64) {
	m, err := s.Mesh()
	if err != nil {
		return nil
	}
	for i := range m.Links {
		for _, property := range linkProperties {
			costs = append(costs, property.cost(&m.Links[i].Link))
		}
	}
	for _, n := range m.Nodes {
		costs = append(costs, costOfLimit(n.Uplink.Bandwidth), costOfLimit(n.Downlink.Bandwidth))
	}
	return costs
}
