package edit

import (
	"slices"
	"strings"

	"meshsim/scenarios/effective/mention"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// RemoveNode removes a node from a scenario whose links are all in [[links]] or in a
// contact plan. It removes the node's entry, links and contacts, and its name in faults,
// adversaries, actions, traffic and embedded files of routes and flows. It also removes
// entries that named no other node, and nodes that existed only because of a link to this
// one.
func RemoveNode(s *schema.Scenario, id string) {
	if label := uniqueLabel(s, id); label != "" {
		removeName(s, label)
	}
	if _, planned := s.Topology.Kind.(schema.ContactPlan); planned {
		topology.SetPlan(s, topology.WithoutNode(topology.Planned(s), id))
	}
	s.Nodes = slices.DeleteFunc(s.Nodes, func(n schema.Node) bool { return n.ID == id })
	var others []string
	s.Links = slices.DeleteFunc(s.Links, func(l schema.Links) bool {
		ends := append([]string{l.From, l.To}, l.Between...)
		if !slices.Contains(ends, id) {
			return false
		}
		others = append(others, ends...)
		return true
	})
	removeName(s, id)
	removeName(s, topology.IDPrefix+id)
	for _, other := range others {
		if other != "" && other != id && !hasNode(s, other) {
			RemoveNode(s, other)
		}
	}
}

// removeName removes one name of a node from everything but the topology.
func removeName(s *schema.Scenario, name string) {
	s.Faults = removeFromEntries(s.Faults, name)
	s.Adversaries = removeFromEntries(s.Adversaries, name)
	s.Actions = removeFromEntries(s.Actions, name)
	mention.Edit(without(name), &s.Trust, &s.NodeDefaults, &s.Nodes, &s.Knowledge, s.Fuzz)
	s.Traffic = slices.DeleteFunc(removeFromEntries(s.Traffic, name), func(t schema.Traffic) bool {
		return removeRows(s, t.File, name) == 0
	})
	removeRows(s, s.Routing.File, name)
}

// uniqueLabel returns the label of a node, or "" if that could also mean something else.
func uniqueLabel(s *schema.Scenario, id string) string {
	i := slices.IndexFunc(s.Nodes, func(n schema.Node) bool { return n.ID == id })
	if i < 0 {
		return ""
	}
	label := s.Nodes[i].Label
	isNumber := strings.Trim(label, "0123456789.") == "" // such as a size in a file of flows
	sharesIt := func(n schema.Node) bool { return n.ID != id && n.Label == label }
	if isNumber || hasNode(s, label) || slices.ContainsFunc(s.Nodes, sharesIt) {
		return ""
	}
	return label
}

// hasNode reports whether the node still has an entry or a link.
func hasNode(s *schema.Scenario, id string) bool {
	return slices.ContainsFunc(s.Nodes, func(n schema.Node) bool { return n.ID == id }) ||
		slices.ContainsFunc(s.Links, func(l schema.Links) bool { return l.From == id || l.To == id || slices.Contains(l.Between, id) })
}

// removeRows removes the rows that name a node from an embedded CSV file. It returns the
// number of remaining rows, or −1 if there is no such file.
func removeRows(s *schema.Scenario, file, id string) int {
	packed, ok := s.Files[file]
	text, err := topology.Unpack(packed)
	if !ok || err != nil {
		return -1
	}
	rows := strings.Split(strings.TrimSpace(string(text)), "\n")
	rows = slices.DeleteFunc(rows, func(row string) bool { return slices.Contains(strings.Split(strings.TrimSpace(row), ","), id) })
	s.Embed(file, []byte(strings.Join(rows, "\n")+"\n"))
	return len(rows) - 1 // without the header
}

// removeFromEntries removes a node from all entries, and drops the entries that named no
// other node.
func removeFromEntries[T any](entries []T, id string) []T {
	var kept []T
	for _, e := range entries {
		if !mention.Edit(without(id), &e) {
			kept = append(kept, e)
		}
	}
	return kept
}

// without is the rule that removes a node and its links from lists.
func without(id string) mention.Rule {
	return func(names []string, key mention.Key) []string {
		return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
			return name == id || key.OfLinks && endsAt(name, id)
		})
	}
}

// linkMarks may separate the ends in an entry of a LinkSet.
var linkMarks = []string{"<->", "->", "→", "–", "--", "-"}

// endsAt reports whether an entry of a LinkSet names a link of the node.
func endsAt(link, id string) bool {
	for _, mark := range linkMarks {
		if a, b, ok := strings.Cut(link, mark); ok && (strings.TrimSpace(a) == id || strings.TrimSpace(b) == id) {
			return true
		}
	}
	return false
}
