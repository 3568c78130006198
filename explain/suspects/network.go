package suspects

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"

	"meshsim/scenarios/edit"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// ends are the ids of a link's nodes, in its direction.
type ends [2]string

func (e ends) both() []ends { return []ends{e, {e[1], e[0]}} }

func (e ends) pair() ends { return ends{min(e[0], e[1]), max(e[0], e[1])} }

func (e ends) directedName() string { return e[0] + " → " + e[1] }

func compareEnds(a, b ends) int {
	return cmp.Or(strings.Compare(a[0], b[0]), strings.Compare(a[1], b[1]))
}

// network is the links of a mesh in a form that can be edited.
type network struct {
	links map[ends]*schema.Link
	file  string       // of the map
	lines map[ends]int // in that file

	selected *network // the same links after the entries of [[links]] with a where; nil before applySelections
}

var linkFields = schema.Schemas[reflect.TypeFor[schema.Link]()].Fields

func networkOf(s *schema.Scenario) (*network, error) {
	m, err := topology.New(s)
	if err != nil {
		return nil, err
	}
	n := &network{links: map[ends]*schema.Link{}}
	for i := range m.Links {
		if l := &m.Links[i]; !m.Sybil(l) {
			n.links[ends{m.Nodes[l.From].ID, m.Nodes[l.To].ID}] = &l.Link
		}
	}
	return n, nil
}

// mapOf returns the links of a scenario's map, without the changes of [[links]]. It returns nil unless they are wired
// links from a file.
func mapOf(s *schema.Scenario) *network {
	if _, hasMap := s.Topology.Kind.(schema.LinkFile); !hasMap || s.Radio != nil {
		return nil
	}
	bare := *s
	bare.Links = nil
	n, err := networkOf(&bare)
	if err != nil || len(n.links) == 0 {
		return nil
	}
	file, lines := topology.LinesOfLinks(s)
	n.file, n.lines = file, map[ends]int{}
	for direction, line := range lines {
		n.lines[direction] = line
	}
	return n
}

// applySelections sets n.selected for the map of a scenario, with the selections of another. An undone row of the map is
// still subject to those. It reports false if they don't fit the map.
func (n *network) applySelections(withMap, withSelections *schema.Scenario) bool {
	mixed := *withMap
	mixed.Links = slices.DeleteFunc(slices.Clone(withSelections.Links), func(l schema.Links) bool { return l.Where == nil })
	selected, err := networkOf(&mixed)
	n.selected = selected
	return err == nil
}

// pairsOf returns the linked pairs of some networks, in order.
func pairsOf(networks ...*network) (pairs []ends) {
	for _, n := range networks {
		for direction := range n.links {
			pairs = append(pairs, direction.pair())
		}
	}
	slices.SortFunc(pairs, compareEnds)
	return slices.Compact(pairs)
}

// directions describes which directions of a link exist, or returns "" if none does.
func (n *network) directions(pair ends) string {
	switch there, back := n.links[pair] != nil, n.links[ends{pair[1], pair[0]}] != nil; {
	case there && back:
		return "two-way"
	case there:
		return "one-way from " + pair[0]
	case back:
		return "one-way from " + pair[1]
	}
	return ""
}

// text returns a link's value in TOML, or "" if there is no such link.
func (n *network) text(direction ends, f *schema.Field) string {
	if n.links[direction] == nil {
		return ""
	}
	return schema.FormatValue(reflect.ValueOf(n.links[direction]).Elem().Field(f.Index))
}

// isSymmetric reports whether both directions of a link have the same value.
func (n *network) isSymmetric(pair ends, f *schema.Field) bool {
	return n.text(pair, f) == n.text(pair.both()[1], f)
}

// put adds or replaces a direction, or removes it if link is nil.
func (n *network) put(direction ends, link *schema.Link) {
	if link == nil {
		delete(n.links, direction)
	} else {
		n.links[direction] = link
	}
}

// setValue copies one value from another link, if both exist.
func (n *network) setValue(direction ends, f *schema.Field, from *schema.Link) {
	if n.links[direction] != nil && from != nil {
		changed := *n.links[direction]
		copyValue(&changed, from, f)
		n.links[direction] = &changed
	}
}

func copyValue(to, from *schema.Link, f *schema.Field) {
	reflect.ValueOf(to).Elem().Field(f.Index).Set(reflect.ValueOf(from).Elem().Field(f.Index))
}

// neighbours returns the nodes that each node is linked with in any direction, in order.
func (n *network) neighbours() map[string][]string {
	all := map[string][]string{}
	for _, pair := range pairsOf(n) {
		all[pair[0]] = append(all[pair[0]], pair[1])
		all[pair[1]] = append(all[pair[1]], pair[0])
	}
	return all
}

// writtenInto returns a scenario with these links in place of its own. Nodes that lose all their links vanish.
func (n *network) writtenInto(s *schema.Scenario) (*schema.Scenario, error) {
	before, err := networkOf(s)
	if err != nil {
		return nil, err
	}
	x, err := edit.Explicit(s)
	if err != nil {
		return nil, err
	}
	x.Links = nil
	for _, direction := range slices.SortedFunc(maps.Keys(n.links), compareEnds) {
		x.Links = append(x.Links, topology.WiredEntry(direction[0], direction[1], n.links[direction], new(effective.Link(x))))
	}
	if len(x.Nodes) > 0 { // then it must list them all
		were, are := before.neighbours(), n.neighbours()
		x.Nodes = slices.DeleteFunc(x.Nodes, func(node schema.Node) bool { return were[node.ID] != nil && are[node.ID] == nil })
		for _, id := range slices.Sorted(maps.Keys(are)) {
			if !slices.ContainsFunc(x.Nodes, func(node schema.Node) bool { return node.ID == id }) {
				x.Nodes = append(x.Nodes, schema.Node{ID: id})
			}
		}
	}
	return load.With(x)
}

// addLink adds a suspect about the link of a map that has this direction, or lacks it.
func (l *list) addLink(n *network, direction ends, undo func(*network)) *Suspect {
	pair := direction.pair()
	line := cmp.Or(n.lines[direction], n.lines[direction.both()[1]])
	s := &Suspect{Kind: Link, Name: pair[0] + " – " + pair[1], Ends: pair, File: n.file, Line: line, editLinks: undo}
	l.all = append(l.all, s)
	return s
}

// HasInlineMap reports whether the entries of [[links]] are the map. Otherwise they override it.
func HasInlineMap(s *schema.Scenario) bool {
	_, isInline := s.Topology.Kind.(schema.OwnLinks)
	return isInline
}

// inlineMapOf is mapOf for a scenario that lists its links.
func inlineMapOf(s *schema.Scenario) *network {
	n, err := networkOf(s)
	if err != nil || len(n.links) == 0 || s.Radio != nil {
		return nil
	}
	report := s.NewReport()
	n.lines = map[ends]int{}
	for i, entry := range s.Links {
		direction := ends{entry.From, entry.To}
		if len(entry.Between) == 2 {
			direction = ends(entry.Between)
		}
		n.file, n.lines[direction] = report.Place(schema.ElementPath("links", i))
	}
	return n
}
