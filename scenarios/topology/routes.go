package topology

import (
	"cmp"
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// Route is one row of a routes file: what is for Destination goes to Next.
type Route struct{ Node, Destination, Next sim.NodeID }

var routeColumns = []column{
	{Name: "node", Required: true}, {Name: "destination", Also: []string{"dst", "dest", "target", "to"}, Required: true}, {Name: "next", Also: []string{"next_hop", "via"}, Required: true},
}

// Routes reads the routes file of the static strategy, sorted by node and
// destination, each pair once. It returns nil when the scenario names none.
func Routes(s *schema.Scenario, m *Mesh) ([]Route, error) {
	r := s.NewReport()
	routes := ReadRoutes(s, r, m)
	_, err := r.Result()
	return routes, err
}

func ReadRoutes(s *schema.Scenario, r *schema.Report, m *Mesh) (routes []Route) {
	if s.Routing.File == "" {
		return nil
	}
	seen := map[[2]sim.NodeID]int{}
	eachRow(s, r, "routing.file", s.Routing.File, routeColumns, func(row *csvRow) {
		route := Route{row.node("node", m), row.node("destination", m), row.node("next", m)}
		if row.bad {
			return
		}
		ends := [2]sim.NodeID{route.Node, route.Destination}
		hop := Ends{route.Node, route.Next}
		switch first, twice := seen[ends]; {
		case twice:
			row.problem("destination", "already has a route on line %d", first)
		case route.Node == route.Destination:
			row.problem("destination", "is the node itself")
		case !m.hasLink(hop) && m.MeasuredDead(hop):
			row.warning("dead_link", "next", "needs a link that was measured as dead; route ignored")
			seen[ends] = row.line
			return
		case !m.hasLink(hop) && !m.LinksOpen:
			row.problem("next", "is not linked to %s", m.Nodes[route.Node].ID)
		}
		seen[ends] = row.line
		routes = append(routes, route)
	})
	slices.SortFunc(routes, func(a, b Route) int {
		return cmp.Or(cmp.Compare(a.Node, b.Node), cmp.Compare(a.Destination, b.Destination))
	})
	return routes
}
