package topology

import (
	"regexp"

	"meshsim/scenarios/schema"
)

// looksLikeSet matches the ranges and wildcards that other keys accept.
var looksLikeSet = regexp.MustCompile(`\d\.\..*\d$|\*`)

// warnOfSetsAsIDs warns about entries of [[node]] that were probably meant for several nodes.
func (g *Builder) warnOfSetsAsIDs() {
	for i, n := range g.Scenario.AsWritten().Nodes {
		if key := schema.ElementPath("node", i) + ".id"; looksLikeSet.MatchString(n.ID) && !g.Touches(key) {
			g.Lint("looks_like_set", key, n.ID, "looks like a set of nodes, but names a single node; write one entry for each node")
		}
	}
}

// ownLinks applies the entries of [[links]] that name their ends: each changes an existing link or adds one.
func (g *Builder) ownLinks() {
	g.linksOpen = g.linksOpen || g.nodesOpen || len(g.Scenario.Links) == 0 && g.Touches("links", "link")
	g.nodesOpen = g.nodesOpen || g.linksOpen && !g.closed
	for i := range g.Scenario.Links {
		entry, path := &g.Scenario.Links[i], schema.ElementPath("links", i)
		if entry.Where != nil || g.Touches(path+".where") {
			continue // see applySelections
		}
		ids, keys, ok := g.ends(entry, path)
		if !ok {
			g.linksOpen = true
			g.nodesOpen = g.nodesOpen || !g.closed
			continue
		}
		if g.isRange(ids[0]) || g.isRange(ids[1]) {
			g.linkRanges(i, ids, keys)
			continue
		}
		var ends [2]int
		for k, id := range ids {
			position, known := g.positionOf(id)
			if !known && g.closed {
				g.Report.Add(path+keys[k], id, "is not a node%s", g.Suggest(id))
				ok, g.linksOpen = false, true
			} else if !known {
				position = g.addNode(id)
				if looksLikeSet.MatchString(id) {
					g.Lint("looks_like_set", path+keys[k], id, "looks like a set of nodes, but names a single node; write one entry for each link")
				}
			}
			ends[k] = position
		}
		if ok {
			g.override(ends, entry, i, path+keys[0])
			if entry.From == "" {
				g.override(reversed(ends), entry, i, path+keys[1])
			}
		}
	}
}

// ends returns the ends of an entry, and the keys that they come from.
func (g *Builder) ends(entry *schema.Links, path string) (ids [2]string, keys [2]string, ok bool) {
	keys = [2]string{".from", ".to"}
	switch {
	case g.Touches(path+".from", path+".to", path+".between"):
		return ids, keys, false
	case len(entry.Between) > 0 && (entry.From != "" || entry.To != ""):
		g.Report.Add(path+".between", entry.Between, "can't be combined with from and to; allowed: from and to for one direction, between for both")
		return ids, keys, false
	case len(entry.Between) > 0:
		if len(entry.Between) != 2 {
			g.Report.Add(path+".between", entry.Between, "has %d entries; allowed: 2", len(entry.Between))
			return ids, keys, false
		}
		ids, keys = [2]string(entry.Between), [2]string{".between[0]", ".between[1]"}
	case entry.From == "" || entry.To == "":
		g.Report.Add(path, nil, "has no ends; allowed: from and to for one direction, between = [a, b] for both")
		return ids, keys, false
	default:
		ids = [2]string{entry.From, entry.To}
	}
	for k, id := range ids {
		if problem := CheckID(id); problem != "" {
			g.Report.Add(path+keys[k], id, "%s", problem)
			return ids, keys, false
		}
	}
	if ids[0] == ids[1] && !g.isRange(ids[0]) {
		g.Report.Add(path+keys[1], ids[1], "links %s to itself%s", ids[0], rangeAdvice(ids[0]))
		return ids, keys, false
	}
	return ids, keys, true
}

// override applies an entry to one direction of a link.
func (g *Builder) override(ends [2]int, entry *schema.Links, i int, place string) {
	d := Draft{Ends: ends, Spec: g.Standard, place: "link"}
	at, known := g.Find(ends)
	if known {
		d = g.Links[at]
	}
	name := func() string { return g.IDs[ends[0]] + "->" + g.IDs[ends[1]] } // only problems need it, and links are many
	_, only := g.Scenario.Topology.Kind.(schema.OwnLinks)
	switch {
	case known && d.entry >= 0:
		g.Report.Add(place, name(), "is already defined by links[%d]; each direction can have only one entry", d.entry)
		return
	case !known && g.dead[[2]string{g.IDs[ends[0]], g.IDs[ends[1]]}]: // adding it would hide the outage
		g.Lint("dead_link", place, name(),
			"has no effect, because this link was measured as dead; to restore it, edit the topology's file")
		return
	case !known && g.Scenario.Radio != nil && (entry.Wired || entry.PathLoss != nil || g.radio == nil): // the entry decides on the link
	case !known && (g.hearing != nil || g.moves(ends[0]) || g.moves(ends[1])): // adding it would connect nodes that never meet
		g.Lint("out_of_range", place, name(), "has no effect, because these nodes are never in range")
		return
	case !known && !only && !g.nodesOpen:
		g.Lint("link_added", place, name(), "is not a link of the topology; link added")
	}
	d.entry = i
	ApplyValues(entry, d.Own())
	d.Timed = d.Timed || entry.Latency != nil
	if entry.Latency != nil || entry.ZeroLatency != nil {
		d.place = schema.ElementPath("links", i)
	}
	g.setLink(d)
}
