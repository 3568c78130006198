package dtn

import "meshsim/sim"

// Planner is a Search that ignores the sizes of messages.
//
// Deprecated: Use Search.
type Planner func(destination sim.NodeID, maxHops int, avoid func(sim.NodeID) bool) (PlannedContact, bool)

// NewContactGraph is NewPlanned for links without limits.
//
// Deprecated: Use NewPlanned.
func NewContactGraph(c Config, maxHops int, plan Planner) *Carrier {
	c.Link = nil
	return NewPlanned(c, maxHops, func(q Query) (PlannedContact, bool) { return plan(q.Destination, q.MaxHops, q.Avoid) })
}
