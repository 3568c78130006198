package fixes

import (
	"time"

	"meshsim/explain/split"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// The limits of alongRoutes, beyond which the routes would cover most of a mesh anyway.
const (
	maxRoutedPairs  = 8
	maxRoutedFaults = 12
)

// AlongRoutes returns the miniature of a scenario that keeps the routes of its flows and their detours, or nil if
// that saves little. The scenario may be a reduced form of the original.
func (c *Search) AlongRoutes(s *schema.Scenario) *Miniature { return c.alongRoutes(s, 0) }

// alongRoutes is for a failure that needs its real paths, such as one of the hop limit. Unlike merged, it adds no link.
func (c *Search) alongRoutes(s *schema.Scenario, end time.Duration) *Miniature {
	mesh, err := topology.New(s)
	if err != nil || !hasMiniatures(mesh, smallMiniature) || len(s.Faults) > maxRoutedFaults {
		return nil
	}
	kept := split.AlongRoutes(s, c.routedPairs(s, mesh))
	if len(kept) == 0 || 2*len(kept) > len(mesh.Nodes) {
		return nil
	}
	m := &Miniature{End: end, search: c}
	for _, n := range mesh.Primary() {
		if !kept[n] {
			m.Removed = append(m.Removed, mesh.Nodes[n].ID)
		}
	}
	return m
}

// routedPairs returns the pairs of nodes that the expectation names or that run programs, and the ends of the flows that have few.
func (c *Search) routedPairs(s *schema.Scenario, mesh *scenarios.Mesh) (pairs [][2]sim.NodeID) {
	add := func(sources, destinations []sim.NodeID) {
		if len(pairs)+len(sources)*len(destinations) > maxRoutedPairs {
			return
		}
		for _, from := range sources {
			for _, to := range destinations {
				pairs = append(pairs, [2]sim.NodeID{from, to})
			}
		}
	}
	if named := nodesIn(c.Target.Expr, mesh); len(named) > 1 {
		add(named[:1], named[1:])
	}
	var withPrograms []string
	for _, n := range s.Nodes {
		if len(n.Exec) > 0 {
			withPrograms = append(withPrograms, n.ID)
		}
	}
	if nodes := mesh.Named(withPrograms); len(nodes) > 1 {
		add(nodes[:1], nodes[1:])
	}
	for _, t := range s.Traffic {
		if t.To.How == schema.ToNodes {
			add(mesh.Named(t.From.IDs), mesh.Named(t.To.IDs))
		}
	}
	return pairs
}
