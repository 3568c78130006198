package topology

import (
	"meshsim/internal/text/suggest"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// ResolveNodes returns the nodes in a list, ascending.
func (m *Mesh) ResolveNodes(list schema.NodeList) ([]sim.NodeID, error) {
	r := &schema.Report{Src: &schema.Origin{}}
	nodes := m.CheckNodes(r, "nodes", list)
	_, err := r.Result()
	return nodes, err
}

// CheckNodes is ResolveNodes with a report. It omits random nodes.
func (m *Mesh) CheckNodes(r *schema.Report, path string, list schema.NodeList) []sim.NodeID {
	if r.Touches(path) {
		return nil
	}
	if len(list) == 1 && list[0] == schema.Everyone {
		return m.all()
	}
	m.CheckNames(r, path, list)
	return m.Named(list)
}

// CheckNames is CheckIDs for a list that may have random nodes. It reports if there are too
// few nodes to draw them from.
func (m *Mesh) CheckNames(r *schema.Report, path string, list []string) {
	_, at := schema.FindRandom(list)
	if _, inverted := schema.Excepted(list); inverted || at < 0 {
		m.CheckIDs(r, path, list)
		return
	}
	if n, alone := schema.DrawnCount(list); alone {
		m.CheckDrawn(r, path, schema.NodeList(list), n)
		return
	}
	m.checkIDs(r, path, list, at)
	switch pool, count := m.candidates(list, m.all()); {
	case r.Touches(path):
	case count == 0 && len(list) == 1:
		r.Add(path, schema.NodeList(list), `selects no node; "0%%" is allowed only for wrong_at and the nodes of an [[adversary]]`)
	case count > int64(len(pool)) && m.setsKnown(r):
		r.Add(path, schema.NodeList(list), "selects %d random nodes, but there are only %d to choose from", count, len(pool))
	}
}

// CheckDrawn reports an error if n nodes or groups are to be drawn, but there are fewer
// nodes.
func (m *Mesh) CheckDrawn(r *schema.Report, path string, value any, n int64) {
	if n > int64(len(m.Nodes)) && !m.NodesOpen {
		r.Add(path, value, "is more than the mesh has; allowed: 1 … %d", len(m.Nodes))
	}
}

// CheckIDs reports names that are neither a node nor a set, and those that are listed twice.
func (m *Mesh) CheckIDs(r *schema.Report, path string, ids []string) {
	but, inverted := schema.Excepted(ids)
	if !inverted {
		m.checkIDs(r, path, ids, -1)
		return
	}
	m.checkIDs(r, path, but, -1)
	if m.setsKnown(r) && !r.Touches(path) && len(m.Named(ids)) == 0 {
		r.Add(path, but, "excludes every node")
	}
}

// checkIDs checks all entries of a list, except the one at index skip.
func (m *Mesh) checkIDs(r *schema.Report, path string, ids []string, skip int) {
	seen := map[string]bool{}
	for i, id := range ids {
		place := path
		if len(ids) > 1 {
			place = schema.ElementPath(path, i)
		}
		_, known := m.find(id)
		ambiguity := m.AmbiguityAt(place, id)
		switch known = known || m.IsSet(id); {
		case i == skip, !known && m.NodesOpen:
		case ambiguity != "":
			r.Add(place, id, "%s", ambiguity)
		case !known:
			r.Add(place, id, "is not a node%s", m.suggestName(id))
		case seen[id]:
			r.Add(place, id, "is named twice")
		}
		seen[id] = true
	}
}

// suggestName is Suggest for a key that also takes the node sets.
func (m *Mesh) suggestName(name string) string {
	if first, last, ok := suggest.Range(name); ok {
		if _, known := m.Lookup(first); known {
			return suggest.Hint(first + ".." + last)
		}
	}
	if hint := m.Suggest(name); hint != "" {
		return hint
	}
	return suggest.Hint(suggest.Word(name, []string{schema.Honest, schema.Adversaries}))
}

// setsKnown reports whether the scenario has no problems that affect the node sets.
func (m *Mesh) setsKnown(r *schema.Report) bool { return !m.NodesOpen && !r.Touches("adversary") }

// CheckNotEmpty reports a list that needs a node, but consists of an empty set.
func (m *Mesh) CheckNotEmpty(r *schema.Report, path string, list []string) {
	if len(list) != 1 || !m.IsSet(list[0]) || !m.setsKnown(r) || r.Touches(path) || len(m.members(list[0])) > 0 {
		return
	}
	why := "the scenario has no [[adversary]]"
	if list[0] == schema.Honest {
		why = "all nodes are adversaries"
	} else if m.HasAdversaryEntries() {
		why = "0% of the nodes are adversaries"
	}
	r.Add(path, list[0], "is empty, because %s; allowed: at least one node", why)
}

// ResolveGroups returns the nodes in the groups of a partition. A node set stands for its
// members that no group lists by id, and "*" for all nodes that are in no other group.
func (m *Mesh) ResolveGroups(groups [][]string) ([][]sim.NodeID, error) {
	r := &schema.Report{Src: &schema.Origin{}}
	out := m.CheckGroups(r, "groups", groups)
	_, err := r.Result()
	return out, err
}

// CheckGroups is ResolveGroups with a report.
func (m *Mesh) CheckGroups(r *schema.Report, path string, groups [][]string) [][]sim.NodeID {
	if n, ok := schema.DrawnGroups(groups); ok {
		m.CheckDrawn(r, path, groups, n)
		return nil
	}
	out, in, sets := m.listedGroups(r, path, groups)
	for _, set := range []string{schema.Honest, schema.Adversaries, schema.Everyone} {
		g, used := sets[set]
		if !used {
			continue
		}
		members := m.all()
		if set != schema.Everyone {
			members = m.members(set)
		}
		for _, n := range members {
			if _, taken := in[n]; !taken {
				in[n], out[g] = g, append(out[g], n)
			}
		}
	}
	for g, ids := range groups {
		if place := schema.ElementPath(path, g); len(out[g]) == 0 && m.setsKnown(r) && !r.Touches(place) {
			m.CheckNotEmpty(r, place, ids)
			if !r.Touches(place) {
				r.Add(place, ids, "no node is left for %q", ids[0])
			}
		}
	}
	return out
}

// listedGroups returns the nodes that each group lists by id, the group of each such node,
// and the group of each set and of "*".
func (m *Mesh) listedGroups(r *schema.Report, path string, groups [][]string) (out [][]sim.NodeID, in map[sim.NodeID]int, sets map[string]int) {
	out, in, sets = make([][]sim.NodeID, len(groups)), map[sim.NodeID]int{}, map[string]int{}
	for g, ids := range groups {
		place := schema.ElementPath(path, g)
		for i, id := range ids {
			n, known := m.find(id)
			ambiguity := m.AmbiguityAt(place, id)
			other, taken := in[n]
			first, repeated := sets[id]
			switch {
			case repeated:
				r.Add(schema.ElementPath(place, i), id, "is listed twice in group %d", first)
			case id == schema.Everyone || m.IsSet(id):
				sets[id] = g
			case ambiguity != "":
				r.Add(schema.ElementPath(place, i), id, "%s", ambiguity)
			case !known && m.NodesOpen:
			case !known:
				r.Add(schema.ElementPath(place, i), id, "is not a node%s", m.suggestName(id))
			case taken:
				r.Add(schema.ElementPath(place, i), id, "is already in group %d; a node can be in only one group", other)
			default:
				in[n] = g
				out[g] = append(out[g], n)
			}
		}
		if len(ids) == 0 {
			r.Add(place, ids, "is empty; allowed: a list of ids, or \"*\" for the remaining nodes")
		}
	}
	return out, in, sets
}
