package build

import (
	"slices"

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
	v := editable(kind)
	for i := range v.NumField() {
		switch list := v.Field(i).Addr().Interface().(type) {
		case *schema.NodeList:
			names := []string(*list)
			if but, inverted := schema.Excepted(names); inverted {
				names = but
			}
			*list = slices.Concat(*list, newIDs(m, names, nil))
		case *schema.LinkSet:
			*list = slices.Concat(*list, newLinks(m, *list))
		case *[][]string:
			listed := m.Named(slices.DeleteFunc(slices.Concat(*list...), m.IsSet))
			*list = slices.Clone(*list)
			for g, ids := range *list {
				(*list)[g] = slices.Concat(ids, newIDs(m, slices.DeleteFunc(slices.Clone(ids), m.IsSet), listed))
			}
		case *[]schema.NodeOutage:
			*list = withCopies(*list, func(o *schema.NodeOutage) (*string, []string) { return &o.Node, newIDs(m, []string{o.Node}, nil) })
		case *[]schema.LinkOutage:
			*list = withCopies(*list, func(o *schema.LinkOutage) (*string, []string) { return &o.Link, newLinks(m, schema.LinkSet{o.Link}) })
		}
	}
	return v.Interface().(schema.FaultKind)
}

// newIDs returns the new ids of the named nodes, except those that are listed already.
func newIDs(m *topology.Mesh, names []string, listed []sim.NodeID) []string {
	nodes := m.Named(names)
	return m.IDsOf(slices.DeleteFunc(m.WithSuccessors(nodes), func(n sim.NodeID) bool {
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

// withCopies repeats each outage for further targets, unless the list has that outage already.
// targets returns the field that names an outage's target, and the further targets.
func withCopies[O comparable](outages []O, targets func(*O) (*string, []string)) []O {
	seen := make(map[O]bool, len(outages))
	for _, o := range outages {
		seen[o] = true
	}
	all := outages[:0:0]
	for _, o := range outages {
		all = append(all, o)
		field, further := targets(&o)
		for _, name := range further {
			if *field = name; !seen[o] {
				all, seen[o] = append(all, o), true
			}
		}
	}
	return all
}
