package topology

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// IsSet reports whether a name stands for the honest nodes or the adversaries. A node that
// has such a name takes precedence.
func (m *Mesh) IsSet(name string) bool {
	if name != schema.Honest && name != schema.Adversaries {
		return false
	}
	_, node := m.Lookup(name)
	return !node
}

// members returns the nodes of a set, ascending. The caller must not change them.
func (m *Mesh) members(set string) []sim.NodeID {
	if set == schema.Adversaries {
		return m.adversaries
	}
	return without(m.all(), m.adversaries)
}

func (m *Mesh) all() []sim.NodeID {
	all := make([]sim.NodeID, len(m.Nodes))
	for i := range all {
		all[i] = sim.NodeID(i)
	}
	return all
}

// without returns the nodes that are not excluded. excluded must be ascending.
func without(nodes, excluded []sim.NodeID) []sim.NodeID {
	return slices.DeleteFunc(slices.Clone(nodes), func(n sim.NodeID) bool {
		_, found := slices.BinarySearch(excluded, n)
		return found
	})
}

// Primary returns all nodes except the further ids of sybils.
func (m *Mesh) Primary() []sim.NodeID { return slices.DeleteFunc(m.all(), m.isFurtherID) }

func (m *Mesh) isFurtherID(n sim.NodeID) bool { return m.Nodes[n].Host != "" }

// IDsOf returns the ids of some nodes.
func (m *Mesh) IDsOf(nodes []sim.NodeID) []string {
	ids := make([]string, len(nodes))
	for i, n := range nodes {
		ids[i] = m.Nodes[n].ID
	}
	return ids
}

// Named returns the nodes that a list names, by id or as a set, ascending. It ignores
// unknown ids and random nodes.
func (m *Mesh) Named(ids []string) (nodes []sim.NodeID) {
	but, inverted := schema.Excepted(ids)
	if inverted {
		return without(m.all(), m.Named(but))
	}
	for _, id := range ids {
		if n, known := m.find(id); known {
			nodes = append(nodes, n)
		} else if m.IsSet(id) {
			nodes = append(nodes, m.members(id)...)
		}
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

// Select returns the nodes of a set, ascending. The further ids of sybils are among them
// only if they are named, by id or as adversaries.
func (m *Mesh) Select(set schema.NodeSet, draws sim.Stream) []sim.NodeID {
	if set.All() {
		return m.Primary()
	}
	if _, inverted := schema.Excepted(set.IDs); inverted {
		return slices.DeleteFunc(m.Named(set.IDs), m.isFurtherID)
	}
	if !schema.HasRandom(set.Names()) {
		return m.Named(set.IDs)
	}
	return m.Draw(set.Names(), m.Primary(), draws)
}

// Draw returns the nodes that a list names and its random nodes, ascending. These come from
// the pool, unless the list gives another one. They are those whose keys have the lowest
// draws, so that an additional node changes at most one of them, and a larger number or
// percentage includes the nodes of a smaller one.
func (m *Mesh) Draw(list []string, pool []sim.NodeID, draws sim.Stream) []sim.NodeID {
	return m.drawAvoiding(list, pool, nil, draws)
}

// drawAvoiding is Draw, but it takes the nodes of avoid, which must be ascending, only if the
// others don't suffice.
func (m *Mesh) drawAvoiding(list []string, pool, avoid []sim.NodeID, draws sim.Stream) []sim.NodeID {
	pool, count := m.candidates(list, pool)
	rank := make([]uint64, len(m.Nodes))
	for _, n := range pool {
		rank[n] = draws.Draw(sim.Key{Source: sim.Hash(m.Nodes[n].Key)}, 0)
	}
	slices.SortFunc(pool, func(a, b sim.NodeID) int { return cmp.Or(cmp.Compare(rank[a], rank[b]), cmp.Compare(a, b)) })
	if len(avoid) > 0 {
		free := without(pool, avoid)
		pool = append(free, without(pool, slices.Sorted(slices.Values(free)))...)
	}
	nodes := append(m.Named(list), pool[:min(count, int64(len(pool)))]...)
	slices.Sort(nodes)
	return nodes
}

// candidates returns the nodes from which the random ones of a list are drawn, and how many
// to draw. A percentage refers to these candidates.
func (m *Mesh) candidates(list []string, pool []sim.NodeID) ([]sim.NodeID, int64) {
	random, _ := schema.FindRandom(list)
	if random.Among != "" {
		pool = m.members(random.Among)
	}
	pool = without(pool, m.Named(list))
	return pool, random.Count(len(pool))
}

// AdversaryNodes returns the nodes of the i-th [[adversary]] entry and the further ids of
// the sybils among them, ascending.
func (m *Mesh) AdversaryNodes(seed sim.Seed, i int, set schema.NodeSet) []sim.NodeID {
	var nodes []sim.NodeID
	if m.ReusesAdversaries(set) {
		nodes = m.WithAdversariesOf(seed).Select(set, seed.Stream("adversary/"+schema.KindName(m.scenario.Adversaries[i].Behaviour)+"/nodes"))
	} else {
		nodes = m.selectAdversaries(seed, i, set)
	}
	for id, n := range m.Nodes {
		if n.Host != "" && slices.Contains(nodes, m.byID[n.Host]) {
			nodes = append(nodes, sim.NodeID(id))
		}
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

// selectAdversaries returns the nodes of the i-th [[adversary]] entry, which must not reuse those
// of the others. Random nodes avoid the nodes that any entry names or an earlier entry has drawn, so
// that two entries of 20% make 40% with every seed.
func (m *Mesh) selectAdversaries(seed sim.Seed, i int, set schema.NodeSet) []sim.NodeID {
	if !schema.HasRandom(set.Names()) {
		return m.Select(set, seed.Stream(""))
	}
	entries := m.scenario.Adversaries
	var taken []sim.NodeID
	for _, a := range entries {
		if !m.ReusesAdversaries(a.Nodes) {
			taken = append(taken, m.Named(a.Nodes.IDs)...)
		}
	}
	stream := 0
	draw := func(list []string) []sim.NodeID {
		slices.Sort(taken)
		return m.drawAvoiding(list, m.Primary(), taken, seed.Stream(fmt.Sprintf("adversary/%d/nodes", stream)))
	}
	for _, a := range entries[:min(i, len(entries))] {
		if m.ReusesAdversaries(a.Nodes) {
			continue // so that the position of such an entry doesn't change the draws
		}
		if list := a.Nodes.Names(); schema.HasRandom(list) {
			drawn := draw(list)
			taken = append(taken, drawn...)
		}
		stream++
	}
	return draw(set.Names())
}

// ReusesAdversaries reports whether the nodes of an [[adversary]] entry are all or some of the
// nodes of the other entries.
func (m *Mesh) ReusesAdversaries(set schema.NodeSet) bool {
	if len(set.IDs) != 1 {
		return false
	}
	random, _ := schema.FindRandom(set.IDs)
	return random.Among == schema.Adversaries || set.IDs[0] == schema.Adversaries && m.IsSet(schema.Adversaries)
}

// HasAdversaryEntries reports whether the scenario has an [[adversary]], even one without nodes.
func (m *Mesh) HasAdversaryEntries() bool { return len(m.scenario.Adversaries) > 0 }

// drawAdversaries returns the nodes of all [[adversary]] entries, ascending.
func (m *Mesh) drawAdversaries(seed sim.Seed) (all []sim.NodeID) {
	for i, a := range m.scenario.Adversaries {
		if !m.ReusesAdversaries(a.Nodes) {
			all = append(all, m.AdversaryNodes(seed, i, a.Nodes)...)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// WithAdversariesOf returns the same graph with the adversaries that another seed draws.
func (m *Mesh) WithAdversariesOf(seed sim.Seed) *Mesh {
	c := *m
	c.adversaries = m.drawAdversaries(seed)
	return &c
}
