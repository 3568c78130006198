package rules

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// settledAfter exceeds the time for which nodes batch changes before they compute routes.
const settledAfter = 21 * time.Millisecond

// routes checks the routing messages that nodes send, and the routes that they compute, against the
// messages that they have received. See docs/protocols.md, "Routing strategies".
func routes(r *replay) *finding {
	if !r.Scenario.Routing.Learns() {
		return nil
	}
	m := &routesModel{forwardingModel: newForwardingModel(r), nodes: make([]*learner, len(r.Mesh.Nodes))}
	about := record.Kinds(trace.FaultBegin, trace.NodeUp, trace.TrustUpdated, trace.LinkDown, trace.LinkUp, trace.RouteChanged) | record.RoutingMessages
	return r.followAll(about, func(e *trace.Event) *finding {
		if m.changesLatency(e) {
			m.means = nil
		}
		if e.Node < 0 || !r.Honest(e.Node) || !r.Steady(e.Node) {
			return nil
		}
		return m.take(e)
	})
}

// learner holds the routing information that a node has received.
type learner struct {
	hello      clock.Time // when it last sent a hello; 0 if never
	seqno      uint64
	cutOff     bool // a link or trust level changed since then, so there may be no neighbour to send to
	neighbours map[sim.NodeID]*heardHello
	adverts    map[sim.NodeID]*heardAdvert
	changed    clock.Time                               // when an advertised link last changed
	shortest   map[sim.NodeID]time.Duration             // path costs according to the adverts; nil if not yet recomputed
	costs      map[sim.NodeID]time.Duration             // from its route_changed events
	vectors    map[sim.NodeID]map[sim.NodeID]vectorText // by neighbour and destination
}

type heardHello struct {
	at    clock.Time // arrival of the last hello; 0 if none since the link last changed
	since clock.Time // when the neighbour's status last changed
	late  clock.Time // last out-of-order hello, which counts if the neighbour has timed out
	lists bool       // the hello lists this node
	seqno uint64
}

type heardAdvert struct {
	advertText
	at clock.Time // when its origin created it
}

type routesModel struct {
	*forwardingModel
	nodes []*learner // nil until the node starts
}

func newLearner() *learner {
	return &learner{neighbours: map[sim.NodeID]*heardHello{}, adverts: map[sim.NodeID]*heardAdvert{}, costs: map[sim.NodeID]time.Duration{}, vectors: map[sim.NodeID]map[sim.NodeID]vectorText{}}
}

func (m *routesModel) take(e *trace.Event) *finding {
	n := m.nodes[e.Node]
	switch e.Kind {
	case trace.NodeUp:
		m.nodes[e.Node] = newLearner()
		m.forgetBlocked(e)
		return nil
	case trace.TrustUpdated:
		mark(m.blocked, pair{e.Node, e.Peer}, trust.Level(e.To) == trust.Blocked)
		if n != nil && n.neighbours[e.Peer] == nil && m.blocked[pair{e.Node, e.Peer}] && slices.Contains(m.links[e.Node], e.Peer) {
			n.neighbours[e.Peer] = &heardHello{} // an operator can block a neighbour before its first hello
		}
		if n != nil && n.neighbours[e.Peer] != nil {
			n.neighbours[e.Peer].since, n.cutOff = e.T, true
			if trust.Level(e.From) == trust.Blocked { // meanwhile it may have made an advert with no neighbour to send it to
				delete(n.adverts, e.Node)
				n.shortest = nil
			}
		}
	case trace.LinkDown, trace.LinkUp:
		mark(m.down, topology.Ends{From: e.Node, To: e.Peer}, e.Kind == trace.LinkDown)
		if n != nil && (e.Kind == trace.LinkDown || n.neighbours[e.Peer] == nil) {
			n.neighbours[e.Peer] = &heardHello{}
		}
		if n != nil {
			n.neighbours[e.Peer].since, n.cutOff = e.T, true
		}
	}
	if n == nil {
		return nil
	}
	switch e.Kind {
	case trace.RouteChanged:
		return m.takesRoute(e, n)
	case trace.EnvelopeSent:
		return m.tells(e, n)
	case trace.EnvelopeDelivered:
		return m.learns(e, n)
	}
	return nil
}

func (m *routesModel) tells(e *trace.Event, n *learner) *finding {
	switch e.Type {
	case "ROUTE_HELLO":
		if said := textOf[helloText](m.replay, e); said != nil && e.Flow == (trace.Flow{}) {
			return m.tellsHello(e, n, said)
		}
	case "DISTANCE_VECTOR":
		return m.tellsVector(e, n)
	case "LINK_STATE":
		said := textOf[advertText](m.replay, e)
		if said == nil {
			return nil
		}
		if said.Origin == m.Name(e.Node) {
			return m.advertises(e, n, said)
		}
		if r := &m.Scenario.Routing; said.Age > 5*(r.Advertise+r.Hello) {
			return object(e, "%s forwards an advert from %s that is %v old; adverts expire after 4 × %v", m.Name(e.Node), said.Origin, said.Age, r.Advertise)
		}
	}
	return nil
}

// tellsVector checks that the routes and metrics that a node advertises match its table.
func (m *routesModel) tellsVector(e *trace.Event, n *learner) *finding {
	said := textOf[vectorsText](m.replay, e)
	if said == nil {
		return nil
	}
	for _, v := range said.Routes {
		to, _ := m.Mesh.Lookup(v.Destination)
		if cost, has := n.costs[to]; v.Offered && (cost != v.Metric || !has && to != e.Node) {
			return object(e, "%s advertises metric %v to %s, which does not match its table (has a route: %v, metric %v)", m.Name(e.Node), v.Metric, v.Destination, has, cost)
		}
	}
	return nil
}

// tellsHello checks a hello's timing, sequence number and list of neighbours.
func (m *routesModel) tellsHello(e *trace.Event, n *learner, said *helloText) *finding {
	hello := m.Scenario.Routing.Hello
	if since := e.T.Sub(n.hello); n.seqno > 0 && !n.cutOff && since > hello+hello/10+1 {
		return object(e, "%s sends no hello to its neighbours for %v; expected: at most %v", m.Name(e.Node), since, hello+hello/10)
	}
	if said.Seqno <= n.seqno {
		return object(e, "%s sends a hello with sequence number %d after %d", m.Name(e.Node), said.Seqno, n.seqno)
	}
	n.hello, n.seqno, n.cutOff = e.T, said.Seqno, false
	for _, to := range m.links[e.Node] {
		h, says := n.neighbours[to], slices.Contains(said.Heard, m.Name(to))
		if h == nil || h.at == 0 {
			continue
		}
		if !says && m.surelyHeard(h, e.T) || says && m.surelyGivenUp(h, e.T) {
			return object(e, "%s lists %s as a neighbour: %v, but its last hello arrived %v ago", m.Name(e.Node), m.Name(to), says, e.T.Sub(h.at))
		}
	}
	return nil
}

// surelyHeard reports whether a neighbour's last hello came less than four intervals ago.
// One that came at time 0 is recorded a nanosecond late.
func (m *routesModel) surelyHeard(h *heardHello, now clock.Time) bool {
	return h.at > 0 && now.Sub(h.at)+1 < 4*m.Scenario.Routing.Hello
}

// surelyGivenUp reports whether a neighbour has sent no hello for more than four intervals.
func (m *routesModel) surelyGivenUp(h *heardHello, now clock.Time) bool {
	return h.at == 0 || now.Sub(max(h.at, h.late)) > 4*m.Scenario.Routing.Hello
}

// advertises checks which links a node advertises, and at which cost.
func (m *routesModel) advertises(e *trace.Event, n *learner, said *advertText) *finding {
	self := e.Node
	if last := n.adverts[self]; last != nil && said.Seqno < last.Seqno {
		return object(e, "%s sends an advert with sequence number %d after %d", m.Name(self), said.Seqno, last.Seqno)
	}
	for _, to := range m.links[self] {
		i := slices.IndexFunc(said.Links, func(l advertLink) bool { return l.To == m.Name(to) })
		if m.means != nil && i >= 0 && said.Links[i].Cost != m.means[topology.Ends{From: self, To: to}] {
			return object(e, "%s advertises cost %v to %s; the mean latency is %v", m.Name(self), said.Links[i].Cost, m.Name(to), m.means[topology.Ends{From: self, To: to}])
		}
		h := n.neighbours[to]
		if h == nil || e.T.Sub(h.since) < m.Scenario.Routing.Hello*11/10+settledAfter || !m.surelyHeard(h, e.T) && !m.surelyGivenUp(h, e.T.Add(-settledAfter)) {
			continue // it may have changed since the node last checked
		}
		if want := m.surelyHeard(h, e.T) && h.lists && m.mayUse(self, to); want != (i >= 0) {
			return object(e, "%s advertises a link to %s: %v; expected: %v", m.Name(self), m.Name(to), i >= 0, want)
		}
	}
	m.keep(n, self, said, e.T)
	return nil
}

// surelyKept is the minimum time for which a node keeps an advert. That is four advert intervals,
// counted in hellos. The first hello may come immediately, and the others 10 % early.
func (m *routesModel) surelyKept() time.Duration {
	r := &m.Scenario.Routing
	hellos := 4*((r.Advertise+r.Hello-1)/r.Hello) - 1
	return hellos * r.Hello * 9 / 10
}

// keep stores an advert as the latest from its origin. The node may have expired the previous one.
func (m *routesModel) keep(n *learner, origin sim.NodeID, said *advertText, now clock.Time) {
	if last := n.adverts[origin]; last == nil || !slices.Equal(last.Links, said.Links) || now.Sub(last.at) > m.surelyKept() {
		n.changed, n.shortest = now, nil
	}
	n.adverts[origin] = &heardAdvert{*said, now.Add(-said.Age)}
}

func (m *routesModel) learns(e *trace.Event, n *learner) *finding {
	from := e.Origin
	switch e.Type {
	case "ROUTE_HELLO":
		said := textOf[helloText](m.replay, e)
		if e.Flow != (trace.Flow{}) || said == nil || !slices.Contains(m.links[e.Node], from) {
			return nil
		}
		if n.neighbours[from] == nil {
			n.neighbours[from] = &heardHello{since: e.T}
		}
		h, lists := n.neighbours[from], slices.Contains(said.Heard, m.Name(e.Node))
		if h.at > 0 && said.Seqno <= h.seqno {
			h.late = e.T
			return nil // overtaken by a later hello
		}
		if !m.surelyHeard(h, e.T) || h.lists != lists {
			h.since = e.T
		}
		h.at, h.lists, h.seqno = max(e.T, 1), lists, said.Seqno // 0 would mean none
	case "LINK_STATE":
		said := textOf[advertText](m.replay, e)
		if said == nil {
			return nil
		}
		origin, ok := m.Mesh.Lookup(said.Origin)
		if !ok || origin == e.Node || n.adverts[origin] != nil && said.Seqno <= n.adverts[origin].Seqno {
			return nil
		}
		o := m.checkRoutes(e, n)
		m.keep(n, origin, said, e.T)
		return o
	case "DISTANCE_VECTOR":
		said := textOf[vectorsText](m.replay, e)
		if said == nil {
			return nil
		}
		if n.vectors[from] == nil {
			n.vectors[from] = map[sim.NodeID]vectorText{}
		}
		for _, v := range said.Routes {
			if to, ok := m.Mesh.Lookup(v.Destination); ok {
				n.vectors[from][to] = v
			}
		}
	}
	return nil
}

// takesRoute records a route, and checks that a neighbour advertised it.
func (m *routesModel) takesRoute(e *trace.Event, n *learner) *finding {
	delete(n.costs, e.Destination)
	if e.Next < 0 {
		return nil
	}
	n.costs[e.Destination] = time.Duration(e.Metric)
	if m.Scenario.Routing.Strategy != "distance_vector" {
		return nil
	}
	v, ok := n.vectors[e.Next][e.Destination]
	if !ok || !v.Offered {
		return object(e, "%s routes via %s to %s, but that neighbour advertised no such route", m.Name(e.Node), m.Name(e.Next), m.Name(e.Destination))
	}
	if m.means == nil {
		return nil
	}
	if want := v.Metric + max(1, m.means[topology.Ends{From: e.Node, To: e.Next}]); want != time.Duration(e.Metric) {
		return object(e, "%s routes to %s via %s with metric %v; expected: %v", m.Name(e.Node), m.Name(e.Destination), m.Name(e.Next), time.Duration(e.Metric), want)
	}
	return nil
}

// checkRoutes compares a node's link_state routes with the shortest paths over links that both ends
// advertise, once the node has had time to compute them.
func (m *routesModel) checkRoutes(e *trace.Event, n *learner) *finding {
	if e.T.Sub(n.changed) < settledAfter {
		return nil
	}
	for _, a := range n.adverts {
		if e.T.Sub(a.at) > m.surelyKept() { // it may have expired
			return nil
		}
	}
	if !m.isSettled(e, n) {
		return nil
	}
	if n.shortest == nil {
		n.shortest = m.shortest(e.Node, n)
	}
	for to := range sim.NodeID(len(m.Mesh.Nodes)) {
		want, reached := n.shortest[to]
		got, has := n.costs[to]
		if to != e.Node && (reached != has || want != got) {
			return object(e, "%s has metric %v to %s (reachable: %v); its adverts imply %v (reachable: %v)", m.Name(e.Node), got, m.Name(to), has, want, reached)
		}
	}
	return nil
}

// isSettled reports whether a node still hears all neighbours in its last advert. A node that loses
// its last neighbour sends no new advert.
func (m *routesModel) isSettled(e *trace.Event, n *learner) bool {
	own := n.adverts[e.Node]
	return own != nil && !slices.ContainsFunc(own.Links, func(l advertLink) bool {
		to, _ := m.Mesh.Lookup(l.To)
		h := n.neighbours[to]
		return h == nil || !m.surelyHeard(h, e.T) || !h.lists || !m.mayUse(e.Node, to)
	})
}

// mayUse reports whether a node's link to a neighbour is up and the neighbour is not blocked.
func (m *routesModel) mayUse(from, to sim.NodeID) bool {
	return !m.down[topology.Ends{From: from, To: to}] && !m.blocked[[2]sim.NodeID{from, to}]
}

// shortest returns the path costs from a node to all nodes that it can reach.
func (m *routesModel) shortest(from sim.NodeID, n *learner) map[sim.NodeID]time.Duration {
	costs := map[sim.NodeID]time.Duration{from: 0}
	for changed := true; changed; {
		changed = false
		for at := range sim.NodeID(len(m.Mesh.Nodes)) {
			so, reached := costs[at]
			if !reached || n.adverts[at] == nil {
				continue
			}
			for _, l := range n.adverts[at].Links {
				to, _ := m.Mesh.Lookup(l.To)
				back := n.adverts[to]
				if back == nil || !slices.ContainsFunc(back.Links, func(l advertLink) bool { return l.To == m.Name(at) }) {
					continue
				}
				if cost, known := costs[to]; !known || so+l.Cost < cost {
					costs[to], changed = so+l.Cost, true
				}
			}
		}
	}
	return costs
}
