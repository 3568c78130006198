package outagemeter

import (
	"slices"

	"meshsim/sim"
)

// Splits says where a scenario demands that the mesh is split when the run ends.
type Splits struct {
	Between  [][2]sim.NodeID // the ends of routes that must be down
	Anywhere bool            // some route must be down
}

// isDemanded reports whether two nodes end up on the two sides of a demanded split, so that a path between them would
// contradict the demand. The run must have ended.
func (m *Meter) isDemanded(e ends) bool {
	areApart := func(a, b sim.NodeID) bool {
		path := m.paths.between(a, b)
		return path == noPath || path == split
	}
	areJoined := func(a, b sim.NodeID) bool { return a == b || m.paths.between(a, b) >= weakPath }
	liesOnRoute := func(a, b sim.NodeID) bool { return areJoined(a, e.from) && areJoined(e.to, b) }
	separates := func(route [2]sim.NodeID) bool {
		a, b := route[0], route[1]
		return areApart(a, b) && (liesOnRoute(a, b) || liesOnRoute(b, a))
	}
	return areApart(e.from, e.to) && (m.Demanded.Anywhere || slices.ContainsFunc(m.Demanded.Between, separates))
}
