package mapstarter

import (
	"cmp"
	"math"
	"time"

	"meshsim/netmodel/graph"
	"meshsim/scenarios"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// route is the path that messages take from one node to another.
type route struct {
	from, to string
	hops     int
	latency  time.Duration
	loss     float64
	linkLoss float64 // of its lossiest link
	bitTime  float64 // seconds per bit on its thinnest link, or 0 if no link has a limit

	first, last hop // zero if there are no hops
}

// bitRate returns the bandwidth of the route's thinnest link, which may be infinite.
func (r route) bitRate() float64 { return math.Round(1 / r.bitTime) }

func (r route) ends(m *scenarios.Mesh) string {
	return "from " + nameOf(m, r.from) + " to " + nameOf(m, r.to)
}

// survey describes the routes between all nodes, after the failure of some.
type survey struct {
	graph  *graph.Graph
	failed string // the last node that was removed

	routes                               []route
	longest, slowest, lossiest, thinnest route
	linkLoss                             float64        // of the lossiest link that a route takes
	missing                              *route         // a pair that has no route, or nil
	relayed                              map[string]int // by node: the routes that pass through it
}

func surveyOf(m *scenarios.Mesh, g *graph.Graph) *survey {
	s := &survey{graph: g, relayed: map[string]int{}}
	for from := range g.Nodes() {
		for to := range g.Nodes() {
			path, ok := g.Route(from, to)
			if !ok {
				s.missing = cmp.Or(s.missing, &route{from: g.Name(from), to: g.Name(to)})
				continue
			}
			for i := 1; i < len(path.Path)-1; i++ {
				relay, _ := m.Lookup(g.Name(path.Path[i]))
				s.relayed[m.Nodes[relay].ID]++
			}
			s.add(routeAlong(m, g, path))
		}
	}
	return s
}

func routeAlong(m *scenarios.Mesh, g *graph.Graph, path graph.Route) route {
	hops := len(path.Path) - 1
	r := route{from: g.Name(path.Path[0]), to: g.Name(path.Path[hops]), hops: hops, latency: path.Latency}
	for i := range hops {
		a, _ := m.Lookup(g.Name(path.Path[i]))
		b, _ := m.Lookup(g.Name(path.Path[i+1]))
		l := m.Link(a, b)
		r.last = hop{m.Nodes[a].ID, m.Nodes[b].ID, m.NumberInUse(topology.Ends{From: a, To: b})}
		r.first = cmp.Or(r.first, r.last)
		r.loss = 1 - (1-r.loss)*float64(sim.One-l.Loss)/float64(sim.One)
		r.linkLoss = max(r.linkLoss, float64(l.Loss)/float64(sim.One))
		if l.Bandwidth > 0 {
			r.bitTime = max(r.bitTime, 1/float64(l.Bandwidth))
		}
	}
	return r
}

// preferringLinks replaces each route by a direct link that is as fast. Unlike the graph, link_state
// prefers fewer hops among equal routes.
func (s *survey) preferringLinks(m *scenarios.Mesh) *survey {
	direct := map[[2]string]route{}
	for _, l := range s.graph.Links() {
		r := routeAlong(m, s.graph, graph.Route{Latency: l.Latency, Path: []int{l.From, l.To}})
		direct[[2]string{r.from, r.to}] = r
	}
	var preferred survey
	for _, r := range s.routes {
		if link, exists := direct[[2]string{r.from, r.to}]; exists && link.latency == r.latency {
			r = link
		}
		preferred.add(r)
	}
	return &preferred
}

// add records routes, and notes each that is the worst so far in some respect.
func (s *survey) add(routes ...route) {
	s.routes = append(s.routes, routes...)
	for _, r := range routes {
		s.linkLoss = max(s.linkLoss, r.linkLoss)
		if r.hops > s.longest.hops {
			s.longest = r
		}
		if r.latency > s.slowest.latency {
			s.slowest = r
		}
		if r.loss > s.lossiest.loss {
			s.lossiest = r
		}
		if r.bitTime > s.thinnest.bitTime {
			s.thinnest = r
		}
	}
}

// addWorstOf adds only the routes that are the worst of another survey in some respect.
func (s *survey) addWorstOf(other *survey) {
	s.add(other.longest, other.slowest, other.lossiest, other.thinnest)
	s.linkLoss = max(s.linkLoss, other.linkLoss)
}

// withoutBusiest removes the busiest node that the others can do without; next is nil if there is none.
// hops is the longest route after the failure of any one node.
func (s *survey) withoutBusiest(m *scenarios.Mesh) (next *survey, hops int) {
	var busiest string
	var withoutIt *graph.Graph
	for n := range s.graph.Nodes() {
		rest, _ := s.graph.Without([]int{n}, nil)
		longest, isConnected := longestRoute(rest)
		hops = max(hops, longest)
		isBusiest := withoutIt == nil || s.relayed[s.graph.Name(n)] > s.relayed[busiest]
		if isConnected && isBusiest {
			busiest = s.graph.Name(n)
			withoutIt = rest
		}
	}
	if withoutIt == nil {
		return nil, hops
	}
	next = surveyOf(m, withoutIt)
	next.failed = busiest
	return next, hops
}

// longestRoute returns the most hops of any route, and whether all pairs have a route. Unlike surveyOf, it follows no path.
func longestRoute(g *graph.Graph) (hops int, isConnected bool) {
	isConnected = true
	for to := range g.Nodes() {
		for from := range g.Nodes() {
			_, length, ok := g.Distance(from, to)
			if ok {
				hops = max(hops, length)
			} else {
				isConnected = false
			}
		}
	}
	return hops, isConnected
}
