package mapstarter

import (
	"fmt"
	"slices"

	"meshsim/netmodel/netfile"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// nameOf returns a node's id, or its label if the file merely numbers its nodes. Elsewhere, a label is a caption that may change.
func nameOf(m *scenarios.Mesh, id string) string {
	n, _ := m.Lookup(id)
	hasOwnID := func(n topology.MeshNode) bool { return !topology.IsMachineID(n.ID) }
	label := m.Nodes[n].Label
	_, isNumber := netfile.NodeID(label) // beside ids, it would be a second numbering
	if isNumber || slices.ContainsFunc(m.Nodes, hasOwnID) || !selectsOnly(m, label, n) {
		return m.NameOf(n)
	}
	return label
}

// checkNames returns an error if a scenario can't refer to one of the nodes.
func checkNames(m *scenarios.Mesh, ids ...string) error {
	for _, id := range ids {
		n, _ := m.Lookup(id)
		if !selectsOnly(m, nameOf(m, id), n) {
			return fmt.Errorf("has a node called %s, which a scenario would read as a set of nodes; rename it", schema.Quote(id))
		}
	}
	return nil
}

// selectsOnly reports whether a scenario reads a name as node n. It reads "n0..n2" as a range, for example.
func selectsOnly(m *scenarios.Mesh, name string, n sim.NodeID) bool {
	if topology.CheckID(name) != "" {
		return false
	}
	names, err := schema.ExpandRange(name)
	if err != nil {
		return false
	}
	nodes, err := m.ResolveNodes(names)
	return err == nil && slices.Equal(nodes, []sim.NodeID{n})
}
