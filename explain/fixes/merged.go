package fixes

import (
	"cmp"
	"slices"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// merged returns a miniature of about the given size for a failure that needs distant nodes, such as the ends
// of a flow. It keeps the nodes that the scenario singles out, and merges the others into a few relays.
// Only relays absorb nodes, so a detour around an attacker or a fault survives.
func (c *Search) merged(mesh *scenarios.Mesh, size int, end time.Duration) Miniature {
	named := c.singledOut(mesh)
	named = named[:min(len(named), size*2/3)]
	neighbours := make([][]sim.NodeID, len(mesh.Nodes))
	for _, l := range mesh.Links {
		if mesh.Link(l.To, l.From) != nil { // merging the ends of a one-way link would create a path back
			neighbours[l.From] = append(neighbours[l.From], l.To)
		}
	}
	ids := mesh.IDs()
	m := Miniature{End: end, mergedInto: map[string]string{}, search: c}
	isFree := func(n sim.NodeID) bool { return m.mergedInto[ids[n]] == "" }
	keep := func(n sim.NodeID) sim.NodeID {
		m.mergedInto[ids[n]] = ids[n]
		return n
	}
	grow := func(queue ...sim.NodeID) {
		for ; len(queue) > 0; queue = queue[1:] {
			for _, next := range neighbours[queue[0]] {
				if isFree(next) {
					m.mergedInto[ids[next]] = m.mergedInto[ids[queue[0]]]
					m.Removed = append(m.Removed, ids[next])
					queue = append(queue, next)
				}
			}
		}
	}
	for _, n := range named {
		keep(n)
	}
	var relays []sim.NodeID
	for _, n := range slices.Repeat(named, size) { // they take turns
		if i := slices.IndexFunc(neighbours[n], isFree); i >= 0 && len(m.mergedInto) < size {
			relays = append(relays, keep(neighbours[n][i]))
		}
	}
	grow(relays...)
	for n := range sim.NodeID(len(ids)) {
		if isFree(n) { // no relay reaches it
			grow(keep(n))
		}
	}
	return m
}

// mayFailByMerging reports whether a merged mesh fails even without the scenario's faults. Its shape may then
// be the cause, and the original's fix wouldn't repair it.
func (m Miniature) mayFailByMerging() bool {
	s := m.search.Scenario
	return m.mergedInto != nil && len(s.Faults) > 0 && m.Run(NoFaults(s).Of(s)).Verdict == scenarios.Failed
}

// singledOut returns the nodes that the failed expectation names, a few adversaries, and then those of the shortest lists.
func (c *Search) singledOut(mesh *scenarios.Mesh) (named []sim.NodeID) {
	lists := c.mentions(mesh)
	slices.SortStableFunc(lists, func(a, b []sim.NodeID) int { return cmp.Compare(len(a), len(b)) })
	adversaries := mesh.Named([]string{schema.Adversaries})
	lists = slices.Insert(lists, 0, nodesIn(c.Target.Expr, mesh), adversaries[:min(len(adversaries), 2)])
	for _, n := range slices.Concat(lists...) {
		if !slices.Contains(named, n) {
			named = append(named, n)
		}
	}
	return named
}

// inheritedLinks returns the links that kept nodes gain from merged ones, with their directions and settings.
func (m Miniature) inheritedLinks(links []schema.Links) (inherited []schema.Links) {
	linked := map[[2]string]bool{}
	for _, l := range links {
		for _, ends := range directions(l) {
			linked[ends] = true
		}
	}
	for _, l := range links {
		var missing [][2]string
		for _, ends := range directions(l) {
			ends = [2]string{m.mergedInto[ends[0]], m.mergedInto[ends[1]]}
			if ends[0] != ends[1] && !linked[ends] {
				linked[ends] = true
				missing = append(missing, ends)
			}
		}
		switch len(missing) {
		case 0:
			continue
		case 1:
			l.From, l.To, l.Between = missing[0][0], missing[0][1], nil
		case 2:
			l.Between = missing[0][:]
		}
		inherited = append(inherited, l)
	}
	return inherited
}

func directions(l schema.Links) [][2]string {
	if len(l.Between) == 0 {
		return [][2]string{{l.From, l.To}}
	}
	return [][2]string{{l.Between[0], l.Between[1]}, {l.Between[1], l.Between[0]}}
}
