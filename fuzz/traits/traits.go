// Package traits has the properties of scenarios that both the generator and the oracles need, so
// that neither imports the other.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package traits

import "meshsim/scenarios/topology"

// Deceptions are the adversary behaviours that attack trust rather than forwarding.
var Deceptions = []string{"lie", "equivocate", "slander", "introduce_liars", "sybil"}

// LinkPairs returns the names of the links of a mesh. Two opposite links count as one.
func LinkPairs(m *topology.Mesh) []string {
	var names []string
	seen := map[topology.Ends]bool{}
	for _, l := range m.Links {
		if seen[topology.Ends{From: l.To, To: l.From}] {
			continue
		}
		seen[topology.Ends{From: l.From, To: l.To}] = true
		arrow := "->"
		if _, both := m.Find(l.To, l.From); both {
			arrow = "<->"
		}
		names = append(names, m.Nodes[l.From].ID+arrow+m.Nodes[l.To].ID)
	}
	return names
}
