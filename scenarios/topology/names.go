package topology

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"meshsim/netmodel/netfile"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// IDPrefix marks a name as an id. A node needs it if its id is another node's label.
const IDPrefix = "id:"

var machineID = regexp.MustCompile(`^(n[0-9]+|([0-9a-fA-F]{2}:){5}[0-9a-fA-F]{2}|[0-9a-fA-F]{12,}|[0-9a-fA-F]{8}-[0-9a-fA-F-]{27})$`)

// IsMachineID reports whether a program gave an id, because it is a number or an address. People know such a node by its label.
func IsMachineID(id string) bool { return machineID.MatchString(id) }

// Lookup finds a node by id, or by its name as a network file spells it: 7 for n7, or a
// label that one node alone has. An ö may be one character, or an o with its dots.
// Except in a stored record, a name that is no exact id must not be ambiguous.
func (m *Mesh) Lookup(name string) (sim.NodeID, bool) {
	if n, ok := m.byID[name]; ok {
		return n, true
	}
	if !m.isStored() && m.Ambiguity(name) != "" {
		return 0, false
	}
	return m.find(name)
}

// find is Lookup, but reads an ambiguous name as an id.
func (m *Mesh) find(name string) (sim.NodeID, bool) {
	if n, ok := m.findID(name); ok {
		return n, true
	}
	if m.byName == nil {
		m.byName = map[string][]sim.NodeID{}
		for i, n := range m.Nodes {
			id := norm.NFC.String(n.ID)
			m.byName[id] = append(m.byName[id], sim.NodeID(i))
		}
	}
	name = norm.NFC.String(name)
	nodes := slices.Compact(slices.Concat(m.byName[name], m.byLabel[name]))
	if len(nodes) != 1 {
		return 0, false
	}
	return nodes[0], true
}

// findID finds a node by its id, its number in a file, or another of its addresses.
func (m *Mesh) findID(name string) (sim.NodeID, bool) {
	if n, ok := m.byID[name]; ok {
		return n, true
	}
	id, _ := netfile.NodeID(cmp.Or(m.aliases[name], strings.TrimPrefix(name, IDPrefix)))
	n, ok := m.byID[id]
	return n, ok
}

// rivals returns the node that has a name as its id, and another one that has it as its label, if both exist.
func (m *Mesh) rivals(name string) (identified, labelled sim.NodeID, exist bool) {
	if len(m.byLabel) == 0 { // as in most meshes, whose flow tables may have many rows
		return 0, 0, false
	}
	nodes := m.byLabel[norm.NFC.String(name)]
	if len(nodes) == 0 {
		return 0, 0, false
	}
	identified, isID := m.findID(name)
	i := slices.IndexFunc(nodes, func(n sim.NodeID) bool { return n != identified })
	return identified, nodes[max(i, 0)], isID && i >= 0
}

// Ambiguity returns the problem with a name that is one node's id and another's label, or "" for any other name.
func (m *Mesh) Ambiguity(name string) string {
	identified, labelled, exist := m.rivals(name)
	if !exist {
		return ""
	}
	return fmt.Sprintf("is one node's id and another's label; write %s for the id, or %s for the label",
		schema.Quote(m.NameOf(identified)), schema.Quote(m.NameOf(labelled)))
}

// AmbiguityAt is Ambiguity for a name in a key of the scenario. A stored record keeps the nodes that it selected,
// so only its overrides can be ambiguous.
func (m *Mesh) AmbiguityAt(key, name string) string {
	if m.isStored() && !m.scenario.Origin().Overrides(key) {
		return ""
	}
	return m.Ambiguity(name)
}

// LinkAmbiguityAt is AmbiguityAt for the ends of a link.
func (m *Mesh) LinkAmbiguityAt(key, link string) string {
	return m.linkAmbiguity(link, func(name string) string { return m.AmbiguityAt(key, name) })
}

func (m *Mesh) linkAmbiguity(link string, ambiguity func(name string) string) string {
	if len(m.byLabel) == 0 {
		return ""
	}
	names, _, _ := m.splitLink(link)
	for _, name := range names {
		if problem := ambiguity(name); problem != "" {
			return "names " + schema.Quote(name) + ", which " + problem
		}
	}
	return ""
}

func (m *Mesh) isStored() bool {
	return m.scenario != nil && (m.scenario.Origin().Reloaded || m.scenario.Record != nil)
}

// NameOf returns a node's id in a form that is never ambiguous, for scenarios and commands.
func (m *Mesh) NameOf(n sim.NodeID) string {
	id := m.Nodes[n].ID
	if _, _, isAmbiguous := m.rivals(id); isAmbiguous {
		return IDPrefix + id
	}
	return id
}

// NamesOf is NameOf for several nodes.
func (m *Mesh) NamesOf(nodes []sim.NodeID) []string {
	names := make([]string, len(nodes))
	for i, n := range nodes {
		names[i] = m.NameOf(n)
	}
	return names
}

// Suggest returns a hint for a name that Lookup doesn't find, or "".
func (m *Mesh) Suggest(name string) string {
	problem := m.Ambiguity(name)
	if s := schema.SelectionIn(name); s != nil {
		_, problem = m.nodeTable.where(s)
	}
	if problem != "" {
		return " (it " + problem + ")"
	}
	first := Mesh{Nodes: m.Nodes[:min(len(m.Nodes), MaxSuggestions)]}
	return suggestNode(name, first.IDs())
}

// suggestNode returns a hint for an unknown id. The nearest single node would be a bad guess for a wildcard.
func suggestNode(id string, ids []string) string {
	if len(id) > 1 && strings.Contains(id, "*") {
		return ` (ids have no wildcards; write a list, or a range such as "n0..n6")`
	}
	return schema.Suggest(id, ids)
}

// MaxSuggestions bounds the number of nodes that a wrong id is compared with, because a
// file may have many wrong ids.
const MaxSuggestions = 1000

// indexNames prepares the search for nodes, once they have their numbers.
func (m *Mesh) indexNames() {
	m.byID = make(map[string]sim.NodeID, len(m.Nodes))
	m.byLabel = map[string][]sim.NodeID{}
	for i, n := range m.Nodes {
		m.byID[n.ID] = sim.NodeID(i)
		if label := norm.NFC.String(n.Label); label != "" {
			m.byLabel[label] = append(m.byLabel[label], sim.NodeID(i))
		}
	}
}
