package topology

import (
	"cmp"
	"slices"
	"strings"

	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// FailureKind says what a Failure consists of.
type FailureKind string

// The kinds of failures.
const (
	LinkFailure  FailureKind = "link"
	NodeFailure  FailureKind = "node"
	GroupFailure FailureKind = "group" // from each_failure.groups
	PairFailure  FailureKind = "pair"  // of two other failures
)

// Failure is a set of links that are cut and nodes that crash, all in one run of [each_failure].
type Failure struct {
	Name  string // such as "hq", "hq<->lab", "hq<->lab#2", "Duct=north" or "hq + lab"; unique within its table
	Kind  FailureKind
	Links []SingleLink // sorted
	Nodes []sim.NodeID // sorted
	Pair  [2]string    // the names of the two failures of a PairFailure

	Faults []schema.Fault // for Scenario.WithFailure

	table   *schema.EachFailure // that has selected it
	members []string            // the names of its nodes and links

	// These select it on any version of the map.
	pairs, nodes []string
	groups       []schema.FailureGroup
}

// FailuresOf returns the failures of all runs of a valid scenario with [each_failure]. Pairs come last.
func FailuresOf(s *schema.Scenario) ([]Failure, error) {
	m, err := New(s)
	if err != nil {
		return nil, err
	}
	table := s.EachFailure
	selected := m.SelectedFailures(table)
	if !table.TestsPairs() {
		return selected, nil
	}
	all := slices.Grow(slices.Clone(selected), table.Pairs(len(selected)))
	for i, a := range selected {
		for _, b := range selected[i+1:] {
			pair := m.newFailure(table, PairFailure, a.Name+" + "+b.Name, slices.Concat(a.Links, b.Links), slices.Concat(a.Nodes, b.Nodes))
			pair.Pair = [2]string{a.Name, b.Name}
			pair.pairs = slices.Compact(slices.Concat(a.pairs, b.pairs))
			pair.nodes = slices.Concat(a.nodes, b.nodes)
			pair.groups = slices.Concat(a.groups, b.groups)
			all = append(all, pair)
		}
	}
	return all, nil
}

// SelectedFailures returns the links, nodes and groups that a valid table selects, in this order, but not their pairs.
// The further identities of an adversary are omitted, since they exist only through their host.
func (m *Mesh) SelectedFailures(table *schema.EachFailure) []Failure {
	linkChoice, nodeChoice := table.Selection()
	links := m.chosenLinks(linkChoice)
	nodes, _ := m.ResolveNodes(nodeChoice) // the table is valid
	all := slices.Grow([]Failure(nil), len(links)+len(nodes))
	for _, link := range links {
		if !m.isSybilPair(link.LinkPair) {
			failure := m.newFailure(table, LinkFailure, "", []SingleLink{link}, nil)
			failure.pairs = []string{m.PairName(link.LinkPair)}
			all = append(all, failure)
		}
	}
	for _, node := range slices.DeleteFunc(nodes, m.isFurtherID) {
		failure := m.newFailure(table, NodeFailure, m.NameOf(node), nil, []sim.NodeID{node})
		failure.nodes = []string{failure.Name}
		all = append(all, failure)
	}
	for _, group := range m.CheckFailureGroups(&schema.Report{Src: &schema.Origin{}}, table) {
		if !slices.ContainsFunc(all, func(f Failure) bool { return f.Name == group.Name }) {
			all = append(all, group)
		}
	}
	return all
}

// OmittedFailures returns the links and nodes whose own failure a valid table doesn't test.
func (m *Mesh) OmittedFailures(table *schema.EachFailure) []Failure {
	isSelected := map[string]bool{}
	for _, f := range m.SelectedFailures(table) {
		isSelected[f.Name] = true
	}
	return slices.DeleteFunc(m.SelectedFailures(&schema.EachFailure{}), func(f Failure) bool { return isSelected[f.Name] })
}

func (m *Mesh) chosenLinks(choice schema.LinkSet) []SingleLink {
	names, isInverted := schema.Excepted(choice)
	if !isInverted {
		names = choice
	}
	isNamed := map[SingleLink]bool{}
	for _, name := range names {
		links, _ := m.resolveSingleLinks(name) // the table is valid
		for _, link := range links {
			isNamed[link] = true
		}
	}
	return slices.DeleteFunc(m.singleLinks(m.Pairs()...), func(l SingleLink) bool { return isNamed[l] == isInverted })
}

// newFailure sorts the members, so that a set gives the same run however it was selected.
func (m *Mesh) newFailure(table *schema.EachFailure, kind FailureKind, name string, links []SingleLink, nodes []sim.NodeID) Failure {
	slices.SortFunc(links, func(a, b SingleLink) int { return cmp.Or(CompareEnds(a.Ends, b.Ends), a.Number-b.Number) })
	slices.Sort(nodes)
	f := Failure{Name: name, Kind: kind, Links: slices.Compact(links), Nodes: slices.Compact(nodes)}
	members := m.NamesOf(f.Nodes)
	if len(members) > 0 {
		f.Faults = append(f.Faults, schema.Fault{At: table.At, Kind: schema.NodeCrash{Nodes: slices.Clone(members), Lose: "nothing"}})
	}
	for i, link := range f.Links {
		members = append(members, m.singleLinkName(link))
		if isFirstOfPair := i == 0 || f.Links[i-1].LinkPair != link.LinkPair; isFirstOfPair {
			f.Faults = append(f.Faults, m.faultsOfPair(link.LinkPair, f.Links, table.At)...)
		}
	}
	// Expectations need a fault to refer to, and one that lasts until the repair, even if nothing changes.
	outlastsTakeover := func(fault schema.Fault) bool { return fault.Parallel != schema.FailedLink }
	if len(f.Links) > 0 && (f.Faults == nil || table.Until != 0 && !slices.ContainsFunc(f.Faults, outlastsTakeover)) {
		f.Faults = append(f.Faults, schema.Fault{At: table.At, Kind: schema.NoChange(m.PairName(f.Links[0].LinkPair)), Parallel: schema.SpareLink})
	}
	for i := range f.Faults {
		f.Faults[i].Until, f.Faults[i].Repaired = table.Until, table.Until != 0
	}
	f.Name = cmp.Or(name, strings.Join(members, "+"))
	f.table = table
	f.members = members
	return f
}

// Override returns the argument of --set that selects only this failure, or "" for the zero Failure.
// It replaces the whole table if other keys would select further ones.
func (f Failure) Override() string {
	table := f.table
	if table == nil {
		return ""
	}
	key, hasOtherKey := "links", table.Nodes != nil
	if f.Kind == NodeFailure {
		key, hasOtherKey = "nodes", table.Links != nil
	}
	isSingle := f.Kind == LinkFailure || f.Kind == NodeFailure
	name := f.members[0]
	if isSingle && !hasOtherKey && len(table.Groups) == 0 {
		if schema.ParseTOMLValue(name) != name { // such as a number
			name = schema.Quote(name)
		}
		return "each_failure." + key + "=" + name
	}
	selection := key + "=" + schema.Quote(name)
	if !isSingle {
		members := compactList(f.members)
		if f.Kind == GroupFailure && nameOfSelection(f.groups[0].Members) != "" {
			members = "[" + f.groups[0].Members[0] + "]"
		}
		selection = "links=[],nodes=[],groups=[" + members + "]"
	}
	if len(table.MayCutOff) > 0 {
		selection += ",may_cut_off=" + compactList(table.MayCutOff)
	}
	if table.Until != 0 {
		selection = "until=" + schema.Quote(schema.FormatDuration(table.Until)) + "," + selection
	}
	return "each_failure={at=" + schema.Quote(schema.FormatDuration(table.At)) + "," + selection + "}"
}

// In returns the run of s that has this failure, and remembers how to select it again.
func (f Failure) In(s *schema.Scenario) *schema.Scenario {
	selection := *f.table
	selection.Links = append(schema.LinkSet{}, f.pairs...)
	selection.Nodes = append(schema.NodeList{}, f.nodes...)
	selection.Groups = f.groups
	if f.Kind != PairFailure {
		selection.AtOnce = 1
	}
	one := s.WithFailure(f.Faults...)
	one.Origin().Selection = &selection
	return one
}

func compactList(names []string) string {
	quoted := make([]string, len(names))
	for i, name := range names {
		quoted[i] = schema.Quote(name)
	}
	return "[" + strings.Join(quoted, ",") + "]"
}
