package sessionmodel

import (
	"math"
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// clockOf returns a node's clock, without its offset, which doesn't affect sessions.
func (m *model) clockOf(node sim.NodeID) clock.Clock {
	drift := m.Scenario.NodeDefaults.ClockDrift
	for _, n := range m.Scenario.Nodes {
		if n.ID == m.Name(node) && n.ClockDrift != nil {
			drift = *n.ClockDrift
		}
	}
	return clock.Clock{}.Skewed(0, 0, clock.Drift(drift))
}

// disturb counts a fault that begins or ends, if it pauses nodes or skews their clocks. The timers
// of their sessions are then unknown until they restart.
func (m *model) disturb(fault string, step int) {
	i := slices.IndexFunc(m.Scenario.Faults, func(f schema.Fault) bool { return f.Name == fault })
	var nodes schema.NodeList
	var active []int
	switch k := m.Scenario.Faults[i].Kind.(type) {
	case schema.Pause:
		nodes, active = k.Nodes, m.pauses
	case schema.ClockSkew:
		nodes, active = k.Nodes, m.skews
	}
	all := slices.ContainsFunc(nodes, func(id string) bool { _, named := m.Mesh.Lookup(id); return !named }) // a pattern or a random choice
	for node := range sim.NodeID(len(active)) {
		if !all && !slices.Contains(nodes, m.Name(node)) {
			continue
		}
		active[node] += step
		for _, s := range m.ends.Of(node) {
			s.timed, s.paceAt = false, clock.Never
			s.window, s.progress, s.threshold, s.recovery = s.window+s.progress, 0, math.MaxUint64, -1 // an upper bound from now on
		}
	}
}
