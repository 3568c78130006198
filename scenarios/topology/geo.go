package topology

import (
	"fmt"
	"strings"

	"meshsim/netmodel"
	"meshsim/scenarios/schema"
)

// placeNodes sets the coordinates of nodes. With link.geo, links without a latency of
// their own get one that follows from the distance between their ends.
func (g *Builder) placeNodes() {
	for _, n := range g.Scenario.Nodes {
		if i, known := g.positions[n.ID]; known && placeOf(&n).Kind != netmodel.Nowhere {
			g.Places[i] = placeOf(&n)
		}
	}
	if !g.Scenario.Link.Geo || g.Touches("link.geo", "link.latency") {
		return
	}
	nowhere := map[int]bool{}
	for i := range g.Links {
		d := &g.Links[i]
		if d.Timed {
			continue
		}
		d.place = "" // GeoLatency is never 0
		for _, end := range d.Ends {
			if g.Places[end].Kind != netmodel.OnEarth {
				nowhere[end] = true
			}
		}
		d.Own().Latency = schema.Constant(netmodel.GeoLatency(g.Places[d.Ends[0]], g.Places[d.Ends[1]]))
	}
	g.reportMissingPlaces(nowhere)
}

// placeOf returns the place that an entry [[node]] gives, if any.
func placeOf(n *schema.Node) netmodel.Place {
	switch {
	case n.Lat != nil && n.Lon != nil:
		return netmodel.Place{Kind: netmodel.OnEarth, X: int64(*n.Lon), Y: int64(*n.Lat)}
	case n.X != nil && n.Y != nil:
		return netmodel.Place{Kind: netmodel.OnPlane, X: int64(*n.X), Y: int64(*n.Y)}
	}
	return netmodel.Place{}
}

// reportMissingPlaces reports all nodes without coordinates in a single problem, since
// there may be many.
func (g *Builder) reportMissingPlaces(nowhere map[int]bool) {
	const most = 5
	for i := range g.Scenario.Nodes { // an invalid coordinate was reported already
		if path := schema.ElementPath("node", i); g.Touches(path+".lat", path+".lon") {
			delete(nowhere, g.positions[g.Scenario.Nodes[i].ID])
		}
	}
	var ids []string
	for i, id := range g.IDs {
		if nowhere[i] {
			ids = append(ids, id)
		}
	}
	if len(ids) == 0 || g.nodesOpen {
		return
	}
	who := strings.Join(ids[:min(len(ids), most)], ", ")
	switch {
	case len(ids) > most:
		who += fmt.Sprintf(" and %d others have", len(ids)-most)
	case len(ids) > 1:
		who += " have"
	default:
		who += " has"
	}
	g.Report.Add("link.geo", true, "needs coordinates for both ends of each link, but %s none; set lat and lon in [[node]], or a latency in [[links]]",
		who)
}
