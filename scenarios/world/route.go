package world

import (
	"cmp"
	"container/heap"
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/sim"
	"meshsim/trace"
)

// Route is the path that an envelope would take now.
type Route struct {
	Up   bool         // the envelope could arrive
	Path []sim.NodeID // from the origin to where the envelope would stop; for a flood, the first path that arrives
	Next sim.NodeID   // if not Up: the node to which the last one in Path would send it in vain; NoNode: it sends nothing
	Fate netmodel.Outcome

	obstacle obstacle
}

// obstacle describes why a route is not up. It is a format whose arguments are the last node
// of the path, the next one, the origin and the destination.
type obstacle string

const (
	originDown        obstacle = "%[3]s is down"
	originPaused      obstacle = "%[3]s is paused"
	destinationDown   obstacle = "%[4]s is down"
	destinationPaused obstacle = "%[4]s is paused"
	nextDown          obstacle = "%[2]s is down"
	nextPaused        obstacle = "%[2]s is paused"
	senderBlocked     obstacle = "%[2]s blocks %[1]s"
	originBlocked     obstacle = "%[2]s blocks %[3]s"
	keyRefused        obstacle = "%[2]s refuses the key that %[3]s signs with"
	dropsAll          obstacle = "%[1]s is an adversary that drops everything it should forward"
	altersAll         obstacle = "%[1]s is an adversary that alters everything it forwards, so the signature fails"
	noNextHop         obstacle = "%[1]s has no usable next hop"
	linkStalled       obstacle = "the link %[1]s → %[2]s has a rate of 0"
	disconnected      obstacle = "the session between %[3]s and %[4]s is disconnected"
	noReturnRoute     obstacle = "%[3]s can't open a session with %[4]s, because there is no return path"
)

var linkObstacles = [...]obstacle{
	netmodel.Lost:        "the link %[1]s → %[2]s loses every packet",
	netmodel.BurstLost:   "the link %[1]s → %[2]s loses every packet in an endless burst",
	netmodel.Corrupted:   "the link %[1]s → %[2]s corrupts every packet",
	netmodel.LinkDown:    "the link %[1]s → %[2]s is down",
	netmodel.Partitioned: "a partition cuts %[1]s → %[2]s",
	netmodel.Kept:        "%[1]s → %[2]s is held",
}

// forwardingObstacles are the reasons of mesh.Router.WhyNoRoute.
var forwardingObstacles = map[trace.Reason]obstacle{
	trace.HopLimit:    "it reaches the hop limit at %[1]s",
	trace.Blocked:     "%[1]s blocks %[4]s or the next hop towards it",
	trace.UnknownPeer: "%[1]s does not know the peer %[4]s",
}

// routeAdvisor is the built-in node, also inside an adversary or a custom node.
type routeAdvisor interface {
	Blocked(sim.NodeID) bool
	AcceptsKey(mesh.Identity) bool
	WhyNoRoute(*mesh.Envelope) trace.Reason
	SessionState(peer sim.NodeID) string
}

// adaptiveNode is a node under adaptive routing.
type adaptiveNode interface {
	mesh.Wrapper
	FloodProbability(e *mesh.Envelope, next []sim.NodeID) sim.Ratio
}

// RouteUp reports whether a message that a submits now could reach b, if nothing changed. It
// is false if every such message would be lost or wait for a fault to end, and true if that
// depends on chance, on queues or on the message's size.
func (w *World) RouteUp(a, b sim.NodeID) bool { return w.Route(a, b).Up }

// Route returns the path that RouteUp examines. It does not affect the run.
func (w *World) Route(a, b sim.NodeID) Route {
	r := w.envelopeRoute(a, b)
	if r.Up && w.config.Sessions && a != b {
		r.obstacle = w.sessionObstacle(a, b)
		r.Up = r.obstacle == ""
	}
	return r
}

// WhyNotUp explains why a route to node b is not up.
func (w *World) WhyNotUp(r Route, b sim.NodeID) string {
	last, next := r.Path[len(r.Path)-1], ""
	if r.Next != sim.NoNode {
		next = w.names[r.Next]
	}
	return fmt.Sprintf(string(r.obstacle), w.names[last], next, w.names[r.Path[0]], w.names[b])
}

// sessionObstacle returns what keeps a's session from sending to b, if anything.
func (w *World) sessionObstacle(a, b sim.NodeID) obstacle {
	state := func(at, peer sim.NodeID) string {
		if node, ok := ask[routeAdvisor](w, at); ok {
			return node.SessionState(peer)
		}
		return ""
	}
	switch own, peer := state(a, b), state(b, a); {
	case own == "", own == "open" && peer == "open":
	case own == "suspended", peer == "suspended":
		return disconnected
	case !w.envelopeRoute(b, a).Up:
		return noReturnRoute
	}
	return ""
}

// envelopeRoute follows the decisions of the nodes from a to b.
func (w *World) envelopeRoute(a, b sim.NodeID) Route {
	var why obstacle
	switch from, to := &w.nodes[a], &w.nodes[b]; {
	case !from.up:
		why = originDown
	case !to.up:
		why = destinationDown
	case !from.ready:
		why = originPaused
	case !to.ready:
		why = destinationPaused
	default:
		if w.search == nil {
			w.search = &routeSearch{w: w, needsFewer: make([]int32, len(w.nodes))}
		}
		return w.search.run(a, b)
	}
	return Route{Path: []sim.NodeID{a}, Next: sim.NoNode, obstacle: why}
}

// routeSearch follows all copies of a probe, in the order of their earliest arrival. The order
// matters in a flood: a node forwards only the first copy, and if that has taken many fast
// hops, it may reach the hop limit where a slower one would not.
//
// A world reuses its search, since expectations ask for routes at every instant.
type routeSearch struct {
	w      *World
	probe  mesh.Envelope
	all    []visit // storage for the visits
	queue  visits
	failed Route // the last obstacle found

	// needsFewer has, by node, the hops that a later copy must stay below to matter: those of
	// an earlier copy that may fail to come, or 0 if one is sure to come.
	needsFewer []int32

	path, hops []sim.NodeID // buffers
}

// unvisited is routeSearch.needsFewer of a node that no copy has reached.
const unvisited = mesh.MaxHopLimit + 1

// visit is the arrival of a copy at a node.
type visit struct {
	before   *visit
	node     sim.NodeID
	hops     int32
	order    int // breaks ties as the engine does: first sent, first handled
	earliest time.Duration
	certain  bool // it is sure to happen, at that time
	flooded  bool // under adaptive routing, the previous hop may have flooded it
}

// path returns the nodes from the origin to the visit, reusing a buffer.
func (v *visit) path(buf []sim.NodeID) []sim.NodeID {
	path := slices.Grow(buf[:0], int(v.hops)+1)[:v.hops+1]
	for ; v != nil; v = v.before {
		path[v.hops] = v.node
	}
	return path
}

func (s *routeSearch) run(a, b sim.NodeID) Route {
	s.probe, s.failed, s.all, s.queue = mesh.NewProbe(a, b), Route{}, s.all[:0], s.queue[:0]
	needsFewer := s.needsFewer
	for i := range needsFewer {
		needsFewer[i] = unvisited
	}
	s.push(visit{node: a, certain: true})
	for len(s.queue) > 0 {
		v := heap.Pop(&s.queue).(*visit)
		switch {
		case v.node == b:
			return Route{Up: true, Path: v.path(nil), Next: sim.NoNode}
		case v.hops >= needsFewer[v.node]:
			continue
		case !v.certain && !v.flooded && s.passesFloods(v.node): // a flooded copy may still pass
		case v.certain && needsFewer[v.node] == unvisited: // no other copy can come first
			needsFewer[v.node] = 0
		default:
			needsFewer[v.node], v.certain = v.hops, false
		}
		s.forward(v)
	}
	return s.failed
}

func (s *routeSearch) push(v visit) {
	v.order = len(s.all)
	s.all = append(s.all, v)
	heap.Push(&s.queue, &s.all[v.order])
}

// forward queues the copies that a node would send on.
func (s *routeSearch) forward(v *visit) {
	s.path = v.path(s.path)
	now, p := s.w.engine.Now(), &s.w.nodes[v.node]
	s.probe.Flooded = v.flooded
	hops, why := s.nextHopsOf(s.path)
	if why != "" && (why != noNextHop || s.failed.obstacle == "") { // dead ends are normal in a flood
		s.failed = Route{Path: v.path(nil), Next: sim.NoNode, obstacle: why}
	}
	certain := v.certain && s.sendsToAll(p.node, hops)
	a, adaptive := ask[adaptiveNode](s.w, v.node)
	flooded := adaptive && a.FloodProbability(&s.probe, hops) > 0
	for _, next := range hops {
		if v.hops+1 >= s.needsFewer[next] {
			if s.failed.obstacle == "" {
				s.failed = Route{Path: v.path(nil), Next: sim.NoNode, obstacle: noNextHop}
			}
			continue
		}
		link := s.w.net.Forecast(now, v.node, next)
		why := cmp.Or(linkObstacles[link.Fate], s.refusal(v.node, next))
		if link.Stalled {
			why = linkStalled
		}
		if why != "" {
			s.failed = Route{Path: v.path(nil), Next: next, Fate: link.Fate, obstacle: why}
			continue
		}
		s.push(visit{before: v, node: next, hops: v.hops + 1, earliest: v.earliest + link.Earliest, certain: certain && link.Certain, flooded: flooded})
	}
}

// sendsToAll reports whether a node is sure to send a packet to all the next hops of the probe.
func (s *routeSearch) sendsToAll(node mesh.Node, hops []sim.NodeID) bool {
	if a, ok := node.(adaptiveNode); ok {
		_, builtIn := a.Unwrap().(*mesh.Router)
		p := a.FloodProbability(&s.probe, hops)
		return builtIn && (p == 0 || p == sim.One)
	}
	router, builtIn := node.(*mesh.Router)
	return builtIn && router.FloodsAll()
}

// passesFloods reports whether a node is an active sinkhole, which forwards only flooded packets.
func (s *routeSearch) passesFloods(id sim.NodeID) bool {
	a, ok := ask[interface {
		DropsAll(clock.Time) bool
		DropsFloods(clock.Time) bool
	}](s.w, id)
	if !ok {
		return false
	}
	now := s.w.nodes[id].now(s.w.engine.Now())
	return a.DropsAll(now) && !a.DropsFloods(now)
}

// nextHopsOf returns where the last node of a path would send the probe, or why nowhere.
func (s *routeSearch) nextHopsOf(path []sim.NodeID) ([]sim.NodeID, obstacle) {
	at, from := path[len(path)-1], sim.NoNode
	if len(path) > 1 {
		from = path[len(path)-2]
		now := s.w.nodes[at].now(s.w.engine.Now())
		if a, ok := ask[interface{ DropsAll(clock.Time) bool }](s.w, at); ok && a.DropsAll(now) && !(s.probe.Flooded && s.passesFloods(at)) {
			return nil, dropsAll
		}
		if a, ok := ask[interface{ AltersAll(clock.Time) bool }](s.w, at); ok && a.AltersAll(now) {
			return nil, altersAll
		}
	}
	s.probe.Hops = path[1:]
	if router, ok := ask[Router](s.w, at); ok {
		if s.hops = router.Route(&s.probe, from, s.hops[:0]); len(s.hops) > 0 {
			return s.hops, ""
		}
	}
	if node, ok := ask[routeAdvisor](s.w, at); ok {
		return nil, cmp.Or(forwardingObstacles[node.WhyNoRoute(&s.probe)], noNextHop)
	}
	return nil, noNextHop
}

// refusal returns why a node would not handle the probe from a neighbour, if so.
func (s *routeSearch) refusal(from, at sim.NodeID) obstacle {
	node, builtIn := ask[routeAdvisor](s.w, at)
	switch p := &s.w.nodes[at]; {
	case !p.up:
		return nextDown
	case !p.ready:
		return nextPaused
	case !builtIn:
	case node.Blocked(s.probe.Origin):
		return originBlocked
	case node.Blocked(from):
		return senderBlocked
	case !node.AcceptsKey(s.w.envs.identities[s.probe.Origin]):
		return keyRefused
	}
	return ""
}

// visits is a heap with the earliest visit on top.
type visits []*visit

func (q visits) Len() int      { return len(q) }
func (q visits) Swap(i, j int) { q[i], q[j] = q[j], q[i] }
func (q *visits) Push(v any)   { *q = append(*q, v.(*visit)) }

func (q visits) Less(i, j int) bool {
	return cmp.Or(cmp.Compare(q[i].earliest, q[j].earliest), cmp.Compare(q[i].order, q[j].order)) < 0
}

func (q *visits) Pop() any {
	last := (*q)[len(*q)-1]
	*q = (*q)[:len(*q)-1]
	return last
}
