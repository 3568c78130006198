package assemble

import (
	"reflect"
	"slices"

	"meshsim/scenarios/effective/mention"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// Resolved is SelfContained with all random nodes drawn.
func Resolved(s *schema.Scenario) (*schema.Scenario, error) {
	whole, err := SelfContained(s)
	if err != nil {
		return nil, err
	}
	m, err := topology.New(whole)
	if err != nil {
		return nil, err
	}
	b := &Builder{Scenario: writeOutNodes(whole, m), Mesh: m}
	b.splitSlanderers()
	return b.Scenario, nil
}

// splitSlanderers gives each slanderer with random targets an entry of its own, since each
// draws other ones. New entries come last, so that the others keep their numbers.
//
// The further ids of a slanderer inherit its entry but sample their own targets, which no list can
// express. Such an entry stays random.
func (b *Builder) splitSlanderers() {
	s := b.Scenario
	isFurtherID := func(n sim.NodeID) bool { return b.Mesh.Nodes[n].Host != "" }
	for i, a := range slices.Clone(s.Adversaries) {
		k, ok := a.Behaviour.(schema.Slander)
		if !ok || !schema.HasRandom(k.Targets) {
			continue
		}
		if a.RejoinAfter != 0 || slices.ContainsFunc(b.Adversaries(i), isFurtherID) {
			continue
		}
		for nth, node := range b.resolveSet(a.Nodes, "") {
			a.Nodes = schema.NodeSet{IDs: []string{b.Mesh.NameOf(node)}}
			a.Behaviour = schema.Slander{Targets: b.Mesh.NamesOf(b.slandered(k, node))}
			if nth == 0 {
				s.Adversaries[i] = a
			} else {
				s.Adversaries = append(s.Adversaries, a)
			}
		}
	}
}

// namesSets reports whether a scenario uses a node set; isSet recognizes their names.
func namesSets(s *schema.Scenario, isSet func(string) bool) (found bool) {
	mention.Visit(func(names []string, _ mention.Key) {
		random, _ := schema.FindRandom(names)
		found = found || random.Among != "" || slices.ContainsFunc(names, isSet)
	}, mention.Behaviour(s)...)
	return found
}

// writeOutNodes returns a copy of a scenario with ids in place of its node sets and random
// nodes, except for the random targets of slanderers. Its faults must have been drawn.
func writeOutNodes(s *schema.Scenario, m *topology.Mesh) *schema.Scenario {
	b, c := &Builder{Scenario: s, Mesh: m}, s.Clone()
	open := func(list []string) bool { return schema.HasRandom(list) || slices.ContainsFunc(list, m.IsSet) }
	write := func(list *[]string, nodes []sim.NodeID) {
		if open(*list) && len(nodes) > 0 {
			*list = m.NamesOf(nodes)
		}
	}
	named := func(list []string, key mention.Key) []string {
		if key.OfLinks || schema.HasRandom(list) || !open(list) {
			return list
		}
		return m.NamesOf(m.Named(list))
	}
	mention.Edit(named, &c.Trust, &c.NodeDefaults, &c.Nodes)
	for i := range c.Nodes {
		n := &c.Nodes[i]
		n.Anchors = slices.DeleteFunc(n.Anchors, func(id string) bool { return id == n.ID || id == topology.IDPrefix+n.ID })
	}
	for i := range c.Knowledge.Facts {
		f := &c.Knowledge.Facts[i]
		right, wrong := b.believers(f)
		write((*[]string)(&f.KnownBy), right)
		write((*[]string)(&f.WrongAt), wrong)
	}
	for i := range c.Traffic {
		t := &c.Traffic[i]
		from, to := b.sources(t), b.destinations(t.To).Nodes
		if len(from) == 0 || len(from) == 1 && slices.Equal(from, to) {
			continue // it sends nothing with this seed, and would be invalid with ids
		}
		if open(t.From.Names()) {
			t.From = schema.NodeSet{IDs: m.NamesOf(from)}
		}
		write(&t.To.IDs, to)
	}
	for i := range c.Faults {
		f := &c.Faults[i]
		if p, ok := f.Kind.(schema.Partition); ok {
			groups, _ := m.ResolveGroups(p.Groups) // validated
			for g := range groups {
				write(&p.Groups[g], groups[g])
			}
		} else {
			mention.Edit(named, &f.Kind)
		}
	}
	for i := range c.Adversaries {
		a := &c.Adversaries[i]
		if nodes := b.Adversaries(i); open(a.Nodes.Names()) && len(nodes) > 0 { // a set without ids means all nodes
			if a.RejoinAfter != 0 { // the entry itself creates the new ids
				nodes = firstIDs(m, nodes)
			}
			a.Nodes = schema.NodeSet{IDs: m.NamesOf(nodes)}
		}
		mention.Edit(named, &a.Behaviour)
	}
	c.Actions = ExpandActions(c.Actions, m)
	return c
}

// editable returns a copy of a kind whose fields can be set.
func editable(kind any) reflect.Value {
	v := reflect.New(reflect.TypeOf(kind)).Elem()
	v.Set(reflect.ValueOf(kind))
	return v
}

// actionNodes returns the node of an action, followed by the others that it names.
func actionNodes(a *schema.Action) []string {
	names := []string{a.Node}
	if a.Kind == nil {
		return names
	}
	for _, other := range a.Kind.Others() {
		names = append(names, other.ID)
	}
	return names
}

// ExpandActions replaces each action that names node sets by one action for each combination
// of different nodes, in the order of their keys.
func ExpandActions(actions []schema.Action, m *topology.Mesh) (all []schema.Action) {
	for _, a := range actions {
		names := actionNodes(&a)
		if !slices.ContainsFunc(names, m.IsSet) {
			all = append(all, a)
			continue
		}
		for _, nodes := range combinations(names, m) {
			kind, ids := editable(a.Kind), m.NamesOf(nodes)
			for i, other := range a.Kind.Others() {
				kind.Field(schema.Schemas[kind.Type()].ByKey[other.Key].Index).SetString(ids[i+1])
			}
			all = append(all, schema.Action{At: a.At, Node: ids[0], Kind: kind.Interface().(schema.ActionKind)})
		}
	}
	return all
}

// combinations returns all ways to choose a different node for each name.
func combinations(names []string, m *topology.Mesh) [][]sim.NodeID {
	all := [][]sim.NodeID{nil}
	for _, name := range names {
		var longer [][]sim.NodeID
		members := m.Named([]string{name})
		for _, chosen := range all {
			for _, n := range members {
				if !slices.Contains(chosen, n) {
					longer = append(longer, append(slices.Clip(chosen), n))
				}
			}
		}
		all = longer
	}
	return all
}
