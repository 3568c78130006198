package edit

import (
	"reflect"
	"slices"
	"strings"

	"meshsim/internal/validate"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// RemoveNode removes a node from a scenario whose links are all in [[links]] or in a
// contact plan. It removes the node's entry, links and contacts, and its name in faults,
// adversaries, actions, traffic and embedded files of routes and flows. It also removes
// entries that named no other node, and nodes that existed only because of a link to this
// one.
func RemoveNode(s *schema.Scenario, id string) {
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
	s.Faults = removeFromEntries(s.Faults, id)
	s.Adversaries = removeFromEntries(s.Adversaries, id)
	s.Actions = slices.DeleteFunc(s.Actions, func(a schema.Action) bool { return validate.Names(&a, id) })
	removeFromTrust(s, id)
	s.Traffic = slices.DeleteFunc(removeFromEntries(s.Traffic, id), func(t schema.Traffic) bool { return removeRows(s, t.File, id) == 0 })
	removeRows(s, s.Routing.File, id)
	for _, other := range others {
		if other != "" && other != id && !hasNode(s, other) {
			RemoveNode(s, other)
		}
	}
}

// removeFromTrust removes a node from anchors and from the facts that it knows.
func removeFromTrust(s *schema.Scenario, id string) {
	removeName(reflect.ValueOf(&s.Trust.Anchors).Elem(), id)
	removeName(reflect.ValueOf(&s.NodeDefaults.Anchors).Elem(), id)
	for i := range s.Nodes {
		removeName(reflect.ValueOf(&s.Nodes[i].Anchors).Elem(), id)
	}
	for i := range s.Knowledge.Facts {
		removeName(reflect.ValueOf(&s.Knowledge.Facts[i]).Elem(), id)
	}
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
		if !removeName(reflect.ValueOf(&e).Elem(), id) {
			kept = append(kept, e)
		}
	}
	return kept
}

// removeName removes a node from every list of names inside a value, and reports whether
// one of the lists became empty.
func removeName(v reflect.Value, id string) (emptied bool) {
	is := func(name string) bool { return name == id }
	switch names := v.Addr().Interface().(type) {
	case *schema.NodeSet:
		before := len(names.IDs)
		names.IDs = slices.DeleteFunc(slices.Clone(names.IDs), is)
		return before > 0 && len(names.IDs) == 0
	case *schema.Target:
		before := len(names.IDs)
		names.IDs = slices.DeleteFunc(slices.Clone(names.IDs), is)
		return before > 0 && len(names.IDs) == 0
	case *schema.NodeList:
		*names = slices.DeleteFunc(slices.Clone(*names), is)
		return len(*names) == 0
	case *[]schema.NodeOutage:
		*names = slices.DeleteFunc(slices.Clone(*names), func(o schema.NodeOutage) bool { return o.Node == id })
	case *[]schema.LinkOutage:
		*names = slices.DeleteFunc(slices.Clone(*names), func(o schema.LinkOutage) bool { return endsAt(o.Link, id) })
	case *schema.LinkSet:
		*names = slices.DeleteFunc(slices.Clone(*names), func(link string) bool { return endsAt(link, id) })
		return len(*names) == 0
	case *[]string:
		before := len(*names)
		*names = slices.DeleteFunc(slices.Clone(*names), is)
		return before > 0 && len(*names) == 0
	case *[][]string:
		for i := range *names {
			emptied = removeName(reflect.ValueOf(names).Elem().Index(i), id) || emptied
		}
		return emptied
	}
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			if v.Field(i).CanSet() {
				emptied = removeName(v.Field(i), id) || emptied
			}
		}
	case reflect.Interface:
		if !v.IsNil() {
			own := reflect.New(v.Elem().Type()).Elem()
			own.Set(v.Elem())
			emptied = removeName(own, id)
			v.Set(own)
		}
	}
	return emptied
}

// endsAt reports whether an entry of a LinkSet names a link of the node.
func endsAt(link, id string) bool {
	for _, mark := range []string{"<->", "->", "→", "–", "--", "-"} {
		if a, b, ok := strings.Cut(link, mark); ok && (strings.TrimSpace(a) == id || strings.TrimSpace(b) == id) {
			return true
		}
	}
	return false
}
