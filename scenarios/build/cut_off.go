package build

import (
	"slices"

	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// cutOff returns trace.MetricsConfig.CutOff for a mesh with these adversaries.
func cutOff(m *topology.Mesh, adversaries []sim.NodeID) func(a, b sim.NodeID) bool {
	if len(adversaries) == 0 {
		return nil
	}
	whole, honest := components(m, nil), components(m, adversaries)
	return func(a, b sim.NodeID) bool { return whole[a] == whole[b] && honest[a] != honest[b] }
}

// components labels each node with a representative of its connected component, ignoring the
// direction of links and all links of the removed nodes, which must be sorted.
func components(m *topology.Mesh, removed []sim.NodeID) []sim.NodeID {
	parent := make([]sim.NodeID, len(m.Nodes))
	for i := range parent {
		parent[i] = sim.NodeID(i)
	}
	find := func(n sim.NodeID) sim.NodeID {
		for parent[n] != n {
			n, parent[n] = parent[n], parent[parent[n]]
		}
		return n
	}
	kept := func(n sim.NodeID) bool { _, found := slices.BinarySearch(removed, n); return !found }
	for i := range m.Links {
		if l := &m.Links[i]; kept(l.From) && kept(l.To) {
			a, b := find(l.From), find(l.To)
			parent[a] = b
		}
	}
	for i := range parent {
		parent[i] = find(sim.NodeID(i))
	}
	return parent
}
