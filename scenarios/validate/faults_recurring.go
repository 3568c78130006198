package validate

import (
	"cmp"
	"slices"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// checkNodeOutages reports outages of nodes that do not exist or are not part of the fault.
func checkNodeOutages(m *topology.Mesh, r *schema.Report, path string, k schema.Churn, nodes []sim.NodeID) {
	among := assemble.Marked(m, nodes)
	for i, o := range k.Outages {
		if r.Skipped > 0 {
			return
		}
		place := schema.ElementPath(path+".outages", i)
		n, known := m.Lookup(o.Node)
		switch {
		case r.Touches(place) || !known && m.NodesOpen:
		case m.AmbiguityAt(place, o.Node) != "":
			r.Add(place, o, "names a node that %s", m.Ambiguity(o.Node))
		case !known:
			r.Add(place, o, "names an unknown node%s", m.Suggest(o.Node))
		case !among[n] && !r.Touches(path+".nodes") && !schema.HasRandom(k.Nodes):
			r.Add(place, o, "names a node that is not in the fault's nodes")
		}
	}
}

func checkFlap(k schema.Flap, r *schema.Report, path string, m *topology.Mesh, named []topology.Ends) {
	open := m.LinksOpen || r.Touches(path+".links") || schema.IsDrawn(k.Links...)
	among := make(map[topology.Ends]bool, len(named))
	for _, e := range named {
		among[e] = true
	}
	checkLinkOutages(m, r, path, k.Outages, func(e topology.Ends) bool { return open || among[e] })
}

// checkLinkOutages reports outages of links that do not exist or are not part of the fault.
func checkLinkOutages(m *topology.Mesh, r *schema.Report, path string, outages []schema.LinkOutage, among func(topology.Ends) bool) {
	for i, o := range outages {
		if r.Skipped > 0 {
			return
		}
		place := schema.ElementPath(path+".outages", i)
		ends, problem := m.ResolveLink(o.Link)
		problem = cmp.Or(m.LinkAmbiguityAt(place, o.Link), problem)
		switch {
		case r.Touches(place):
		case problem != "":
			r.Add(place, o, "%s", problem)
		case slices.ContainsFunc(ends, func(e topology.Ends) bool { return !among(e) }):
			r.Add(place, o, "names a link that is not in the fault's links")
		}
	}
}
