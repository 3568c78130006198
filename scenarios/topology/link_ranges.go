package topology

import (
	"cmp"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
)

func (g *Builder) positionOf(id string) (position int, known bool) {
	position, known = g.positions[cmp.Or(g.aliases[id], id)]
	if !known {
		position, known = g.positions[strings.TrimPrefix(id, IDPrefix)]
	}
	return position, known
}

// isRange reports whether an end of a link is a range. If the links define the nodes, any text names a single one.
func (g *Builder) isRange(text string) bool {
	if _, known := g.positionOf(text); known || !g.closed {
		return false
	}
	ids, err := schema.ExpandRange(text)
	return err != nil || ids[0] != text
}

func rangeAdvice(id string) string {
	if !looksLikeSet.MatchString(id) {
		return ""
	}
	return "; a range such as n0..n5 needs nodes that topology.nodes or [[node]] declares"
}

// linkRanges applies the i-th entry of [[links]], which has a range at one end or both.
func (g *Builder) linkRanges(i int, ends, keys [2]string) {
	entry, path := &g.Scenario.Links[i], schema.ElementPath("links", i)
	sources, targets := g.countEnd(path+keys[0], ends[0]), g.countEnd(path+keys[1], ends[1])
	if g.ranged == 0 {
		if g.ranged = g.countRanged(); g.ranged > maxFileLinks {
			g.Report.Add(path+keys[0], ends[0], "gives too many links; allowed: %d directions from all ranges", maxFileLinks)
		}
	}
	if sources == 0 || targets == 0 || g.ranged > maxFileLinks {
		g.linksOpen = true
		return
	}
	isEmpty := true
	before, errors := len(g.Problems), g.ErrorCount()
	for from, to := range effective.Directions(entry, g.positionOf) {
		isEmpty = false
		a, _ := g.positionOf(from)
		b, _ := g.positionOf(to)
		last := len(g.Problems)
		if g.override([2]int{a, b}, entry, i, path+keys[0]); g.ErrorCount() > errors || g.Skipped > 0 {
			return
		}
		isRepeat := func(p diagnostic.Diagnostic) bool { return p.Mistake == g.Problems[last].Mistake }
		if len(g.Problems) > last && slices.ContainsFunc(g.Problems[before:last], isRepeat) {
			g.Problems = g.Problems[:last] // one example of each warning is enough
		}
	}
	if isEmpty {
		g.Report.Add(path+keys[0], ends[0], "links a node to itself")
	}
}

// countRanged counts the directions of all ranges, so that too many are refused before any is built. It stops above the limit.
func (g *Builder) countRanged() (directions int64) {
	for i := range g.Scenario.Links {
		if entry := &g.Scenario.Links[i]; effective.HasRange(entry, g.positionOf) {
			for range effective.Directions(entry, g.positionOf) {
				if directions++; directions > maxFileLinks {
					return directions
				}
			}
		}
	}
	return directions
}

// countEnd returns the number of nodes at one end of an entry, or 0 after an error.
func (g *Builder) countEnd(key, text string) int {
	if _, known := g.positionOf(text); known {
		return 1
	}
	ids, err := schema.ExpandRange(text)
	if err != nil {
		g.Report.Add(key, text, "%v", err)
	}
	for _, id := range ids {
		if _, known := g.positionOf(id); !known {
			g.Report.Add(key, text, "names %s, which is not a node", id)
			return 0
		}
	}
	return len(ids)
}

// withoutRanges returns a copy of [[links]] with an entry for each direction of a range, so that a file can complete each.
// Other entries keep their indexes. It leaves an invalid range to linkRanges.
func withoutRanges(entries []schema.Links, network *netfile.Network) []schema.Links {
	known := map[string]bool{}
	for _, n := range network.Nodes {
		known[n.ID] = true
	}
	lookup := func(id string) (string, bool) { return id, known[id] }
	all := slices.Clone(entries)
	for i, entry := range entries {
		if !effective.HasRange(&entry, lookup) {
			continue
		}
		var singles []schema.Links
		for from, to := range effective.Directions(&entries[i], lookup) {
			if !known[from] || !known[to] || len(all)+len(singles) > maxFileLinks {
				singles = nil
				break
			}
			entry.From, entry.To, entry.Between = from, to, nil
			singles = append(singles, entry)
		}
		if singles != nil {
			all[i] = singles[0]
			all = append(all, singles[1:]...)
		}
	}
	return all
}
