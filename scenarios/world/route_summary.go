package world

import (
	"slices"

	"meshsim/sim"
	"meshsim/trace"
)

// RouteSummary describes the paths and routes between all honest nodes that are up.
type RouteSummary struct {
	// CutOff has the nodes that no path joins to the largest group of the others.
	CutOff []string

	// Broken counts the ordered pairs that have a path, but no route, for a reason other than the hop limit.
	Broken    int
	WhyBroken string // about the first of them

	// NeededHops is the length of the longest route, which may exceed the hop limit. It is 0 if it is unknown.
	NeededHops int
	Longest    [2]string // the ends of that route
	TooLong    int       // the ordered pairs whose routes end at the hop limit
}

// Summary examines all pairs. It follows routes only if asked to, since some nodes can't answer after their run.
func (r *RouteWatch) Summary(followsRoutes bool) (s RouteSummary) {
	r.refresh()
	w, connected := r.w, r.connectivity()
	var nodes []sim.NodeID
	for n := range sim.NodeID(len(w.nodes)) {
		if w.isUpAndHonest(n) {
			nodes = append(nodes, n)
		}
	}
	main := largestGroup(nodes, connected)
	for _, a := range nodes {
		if !slices.Contains(main, a) {
			s.CutOff = append(s.CutOff, w.names[a])
		}
		for _, b := range nodes {
			if followsRoutes && a != b && connected[a][b] {
				w.summarizeRoute(&s, a, b)
			}
		}
	}
	return s
}

// Paths reports, by sender and receiver, whether a path leads from one to the other now.
func (r *RouteWatch) Paths() [][]bool {
	r.refresh()
	return r.connectivity()
}

// IsReadyAndHonest reports whether a node is running, isn't paused, and is no adversary.
func (r *RouteWatch) IsReadyAndHonest(n sim.NodeID) bool {
	return r.w.nodes[n].ready && r.w.isUpAndHonest(n)
}

func (w *World) isUpAndHonest(n sim.NodeID) bool {
	return w.nodes[n].up && !slices.Contains(w.config.Dishonest, n)
}

// largestGroup returns the most nodes that all have paths to one of them and back.
func largestGroup(nodes []sim.NodeID, connected [][]bool) (largest []sim.NodeID) {
	for _, a := range nodes {
		var group []sim.NodeID
		for _, b := range nodes {
			if a == b || connected[a][b] && connected[b][a] {
				group = append(group, b)
			}
		}
		if len(group) > len(largest) {
			largest = group
		}
		if 2*len(largest) >= len(nodes) {
			break
		}
	}
	return largest
}

// summarizeRoute follows the route from a to b. Where the hop limit ends it, the route of the last node takes over.
func (w *World) summarizeRoute(s *RouteSummary, a, b sim.NodeID) {
	route := w.envelopeRoute(a, b)
	hops := len(route.Path) - 1
	isTooLong := route.endsAtHopLimit()
	for route.endsAtHopLimit() && len(route.Path) > 1 && hops < len(w.nodes) {
		route = w.envelopeRoute(route.Path[len(route.Path)-1], b)
		hops += len(route.Path) - 1
	}
	switch {
	case route.Unknown:
	case !route.Up:
		s.Broken++
		if s.Broken == 1 {
			s.WhyBroken = "from " + w.names[a] + " to " + w.names[b] + ", " + w.WhyNotUp(route, b)
		}
	default:
		if isTooLong {
			s.TooLong++
		}
		if hops > s.NeededHops {
			s.NeededHops = hops
			s.Longest = [2]string{w.names[a], w.names[b]}
		}
	}
}

func (r Route) endsAtHopLimit() bool { return r.obstacle == forwardingObstacles[trace.HopLimit] }
