package assemble

import (
	"slices"

	"meshsim/scenarios/effective/mention"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

func hasRejoins(s *schema.Scenario) bool {
	return slices.ContainsFunc(s.Adversaries, func(a schema.Adversary) bool { return a.RejoinAfter != 0 })
}

// firstIDs replaces the new ids of adversaries by their first ids. The result is ascending.
func firstIDs(m *topology.Mesh, nodes []sim.NodeID) []sim.NodeID {
	first := make([]sim.NodeID, len(nodes))
	for i, n := range nodes {
		first[i] = m.FirstID(n)
	}
	slices.Sort(first)
	return slices.Compact(first)
}

func firstEnds(m *topology.Mesh, e topology.Ends) topology.Ends {
	return topology.Ends{From: m.FirstID(e.From), To: m.FirstID(e.To)}
}

// followRejoins extends a fault, whose random choices are written out, to the new ids of the nodes
// that it names. A new id is the same machine with the same links, so an adversary must not escape
// a fault by rejoining. Applying it again changes nothing.
func followRejoins(m *topology.Mesh, kind schema.FaultKind) schema.FaultKind {
	var grouped []sim.NodeID // a node belongs to only one group
	if partition, ok := kind.(schema.Partition); ok {
		grouped = m.Named(slices.DeleteFunc(slices.Concat(partition.Groups...), m.IsSet))
		partition.Groups = slices.Clone(partition.Groups) // Edit replaces its elements
		kind = partition
	}
	mention.Edit(func(names []string, key mention.Key) []string {
		if key.OfLinks {
			return slices.Concat(names, newLinks(m, names))
		}
		followed := names
		if key.Name == "groups" {
			followed = slices.DeleteFunc(slices.Clone(names), m.IsSet)
		} else if but, inverted := schema.Excepted(names); inverted {
			followed = but
		}
		return slices.Concat(names, newIDs(m, followed, grouped))
	}, &kind)
	return kind
}

// newIDs returns the new ids of the named nodes, except those that are listed already.
func newIDs(m *topology.Mesh, names []string, listed []sim.NodeID) []string {
	nodes := m.Named(names)
	return m.NamesOf(slices.DeleteFunc(m.WithSuccessors(nodes), func(n sim.NodeID) bool {
		return slices.Contains(nodes, n) || slices.Contains(listed, n)
	}))
}

// newLinks returns the links of new ids that replace those of a set, and that it doesn't list.
func newLinks(m *topology.Mesh, set schema.LinkSet) (names []string) {
	ends, _ := m.Resolve(set) // validated
	if !slices.ContainsFunc(ends, func(e topology.Ends) bool { return m.Nodes[e.From].Leaves != 0 || m.Nodes[e.To].Leaves != 0 }) {
		return nil
	}
	var added []topology.Ends
	for _, l := range m.Links {
		e := topology.Ends{From: l.From, To: l.To}
		if first := firstEnds(m, e); first != e && slices.Contains(ends, first) && !slices.Contains(ends, e) {
			added = append(added, e)
		}
	}
	for _, p := range topology.PairsOf(added) {
		names = append(names, m.PairName(p))
	}
	return names
}
