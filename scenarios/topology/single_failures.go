package topology

import (
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// SingleFailure is one of the failures that [each_failure] selects: a link that is cut, or a node that crashes.
type SingleFailure struct {
	Name  string       // as a scenario writes it, such as "hq" or "hq<->lab"
	Nodes []sim.NodeID // the node, or the two ends of the link
	Fault schema.FaultKind

	// Override is the argument of --set that selects only this failure.
	Override string
}

// IsLink reports whether a link fails, and not a node.
func (f SingleFailure) IsLink() bool { return len(f.Nodes) == 2 }

// SingleFailures returns the failures that the valid table [each_failure] of a scenario selects, links first.
// The further identities of an adversary are omitted, since they exist only through their host.
func (m *Mesh) SingleFailures(table *schema.EachFailure) (all []SingleFailure) {
	links, nodes := table.Links, table.Nodes
	if links == nil && nodes == nil {
		links, nodes = schema.AllBut(), schema.NodeList{schema.Everyone}
	}
	for _, pair := range m.chosenPairs(links) {
		if m.Sybil(m.Link(pair.From, pair.To)) {
			continue
		}
		ends := []sim.NodeID{pair.From, pair.To}
		names := m.NamesOf(ends)
		// Unlike link_down, a partition tells neither end.
		cut := schema.Partition{Groups: [][]string{names[:1], names[1:]}}
		name := m.PairName(pair)
		all = append(all, SingleFailure{name, ends, cut, override(table, "links", name, table.Nodes != nil)})
	}
	chosen, _ := m.ResolveNodes(nodes) // the table is valid
	for _, node := range slices.DeleteFunc(chosen, m.isFurtherID) {
		name := m.NameOf(node)
		crash := schema.NodeCrash{Nodes: schema.NodeList{name}, Lose: "nothing"}
		all = append(all, SingleFailure{name, []sim.NodeID{node}, crash, override(table, "nodes", name, table.Links != nil)})
	}
	return all
}

func (m *Mesh) chosenPairs(choice schema.LinkChoice) []LinkPair {
	names, isInverted := schema.Excepted(choice)
	if !isInverted {
		names = choice
	}
	named, _ := m.Resolve(schema.LinkSet(names)) // the table is valid
	isNamed := map[Ends]bool{}
	for _, e := range named {
		isNamed[e] = true
		isNamed[Ends{e.To, e.From}] = true
	}
	return slices.DeleteFunc(m.Pairs(), func(p LinkPair) bool { return isNamed[p.Ends] == isInverted })
}

// override replaces the whole table if its other key would select further failures.
func override(table *schema.EachFailure, key, name string, hasOtherKey bool) string {
	if hasOtherKey {
		return "each_failure={at=" + schema.Quote(schema.FormatDuration(table.At)) + "," + key + "=" + schema.Quote(name) + "}"
	}
	if schema.ParseTOMLValue(name) != name { // such as a number
		name = schema.Quote(name)
	}
	return "each_failure." + key + "=" + name
}

// SingleFailuresOf returns the failures that a valid scenario with [each_failure] selects.
func SingleFailuresOf(s *schema.Scenario) ([]SingleFailure, error) {
	m, err := New(s)
	if err != nil {
		return nil, err
	}
	return m.SingleFailures(s.EachFailure), nil
}
