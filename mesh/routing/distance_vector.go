package routing

import (
	"slices"
	"time"

	"meshsim/internal/protocol/msgtype"
	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/trace"
)

// DistanceVector is the strategy distance_vector and its protocol: neighbours tell each
// other their distance to every destination, as in Babel (RFC 8966). A node uses only
// feasible routes, so that next hops never form a loop, whatever is lost, late or
// reordered. If that leaves no route, a request makes the destination raise its
// sequence number, which makes new routes feasible.
//
// Unlike Babel, it advertises every change of a route at once, even one of the sequence
// number alone, and sends requests to all neighbours rather than along a route that may
// be stale: both bound the time to converge. What was learnt does not survive a crash;
// StableStorage does.
//
// Routes don't expire, because a long, lossy path can lose any number of refreshes in a row. Instead, every
// full advertisement repeats the retractions, and every hop repeats a request until it is answered.
//
// Once nothing changes any more, no link loses or reorders copies, and everything in
// flight has arrived, all routes are correct within
//
//	1.1 · (Dead + (3 + r) · Hello) + 4 · n · (settleDelay + l)
//
// with n, l and r as for LinkState: a lost retraction is repeated within r ticks. After n
// rounds of one settleDelay and one link each, routes that lead nowhere are gone. After n
// more, each node has its shortest path or has requested a sequence number, which takes n
// rounds to get there and n to come back.
type DistanceVector struct {
	neighbourTable
	stable         *durable
	received       [][]vector // latest advertisement, by index of the neighbour and destination; nil if there is none
	senders        []int      // the indexes in received that are not nil, ascending; few of a moving node's neighbours are near
	spare          [][]vector // cleared rows of received
	routes         []vectorRoute
	requested      []request // latest request, by destination
	changed        sparseSet // destinations to advertise after settleDelay
	starved        sparseSet // destinations whose only or shortest route is infeasible (RFC 8966, section 3.8.2)
	lastAdvertised uint64    // tick of the latest full advertisement
	vectors        payload.Slab[vectorPayload]
	requests       payload.Slab[requestPayload]
	entries        []vectorEntry // buffer for those of coming payloads
	single         []sim.NodeID  // scratch: one neighbour

	forging           bool // see ForgeRoutes
	ignoreFeasibility bool // set by a test to produce a count to infinity
}

// durable is what a node keeps in its mesh.StableStorage; the proof that there are no loops needs it.
type durable struct {
	seqno    uint64     // the node's own
	feasible []distance // by destination: the best distance that this node ever advertised
}

// distance orders advertisements of a destination: newer before older, then nearer
// before farther. The zero value is worse than all others.
type distance struct {
	seqno  uint64
	metric time.Duration
}

// better is the feasibility condition of RFC 8966, section 3.5.1: newer, or equally new
// and strictly nearer.
func (d distance) better(than distance) bool {
	return d.seqno > than.seqno || d.seqno == than.seqno && d.metric < than.metric
}

// vector is a neighbour's latest advertisement of a destination.
type vector struct {
	distance
	reachable bool
}

// vectorRoute is the selected route to a destination.
type vectorRoute struct {
	distance       // of this node: the metric includes the link to the next hop
	place    int32 // index of the next hop among the neighbours; −1: no route
}

var noRoute = vectorRoute{place: -1}

// shorter reports whether this route exists and is shorter than the other one, if that
// exists.
func (r vectorRoute) shorter(than vectorRoute) bool {
	return r.place >= 0 && (than.place < 0 || r.metric < than.metric)
}

// request is the latest request for a destination that this node sent or forwarded.
type request struct{ seqno, tick uint64 }

// NewDistanceVector returns the protocol of one node. It keeps stable and writes to it.
func NewDistanceVector(c Config, stable *mesh.StableStorage) *DistanceVector {
	nodes := len(c.Names)
	if stable.Routing == nil {
		stable.Routing = &durable{feasible: make([]distance, nodes)}
	}
	d := &DistanceVector{
		neighbourTable: newNeighbourTable(c), stable: stable.Routing.(*durable), received: make([][]vector, len(c.Neighbours)),
		routes: make([]vectorRoute, nodes), requested: make([]request, nodes), changed: newSparseSet(nodes), starved: newSparseSet(nodes),
	}
	d.reset()
	return d
}

// Policy returns the forwarding policy that follows the selected routes.
func (d *DistanceVector) Policy() *mesh.SinglePath {
	return &mesh.SinglePath{Rule: func(_ mesh.View, e *mesh.Envelope) (sim.NodeID, bool) {
		if uint(e.Destination) >= uint(len(d.routes)) {
			return sim.NoNode, false
		}
		next := d.next(e.Destination)
		return next, next != sim.NoNode
	}}
}

// next returns the next hop to a destination, or NoNode.
func (d *DistanceVector) next(to sim.NodeID) sim.NodeID {
	if place := d.routes[to].place; place >= 0 {
		return d.Neighbours[place]
	}
	return sim.NoNode
}

// Types implements mesh.Protocol.
func (d *DistanceVector) Types() []string {
	return slices.Concat(msgtype.Of(msgtype.Neighbours), msgtype.Of(msgtype.DistanceVector))
}

// Take implements mesh.Protocol.
func (d *DistanceVector) Take(c *mesh.Context, e *mesh.Envelope, from sim.NodeID) trace.Reason {
	switch p := e.Payload.(type) {
	case *helloPayload:
		d.takeHello(c, p, from)
		d.updateAdjacencies(c)
	case *vectorPayload:
		if place := d.index(from); place >= 0 {
			d.takeVectors(c, p, place)
		}
	case *requestPayload:
		d.takeRequest(c, p, from)
	default:
		return trace.UnknownType // an application that uses the name of a control message
	}
	return trace.NoReason
}

// Tell implements mesh.Protocol.
func (d *DistanceVector) Tell(c *mesh.Context, in *mesh.Input) {
	switch {
	case in.Kind == mesh.Start:
		d.reset()
		d.stable.seqno = max(d.stable.seqno, 1)
		d.lastAdvertised = d.ticks
		d.startHellos(c, in.Tag)
	case in.Kind == mesh.Timer && in.Tag == tagTick:
		d.tick(c)
		d.updateAdjacencies(c)
		d.repeatRequests(c)
		d.retransmitRequests(c)
		if d.ticks-d.lastAdvertised >= d.refreshTicks() {
			d.lastAdvertised = d.ticks
			d.advertiseAll(c, d.adjacentExcept(sim.NoNode))
		}
	case in.Kind == mesh.Timer && in.Tag == tagSettle:
		d.settling = false
		d.advertiseChanges(c)
	default:
		d.updateLink(c, in)
		d.updateAdjacencies(c)
		if in.Kind == mesh.LinkCost {
			d.selectRoutes(c)
		}
	}
}

// reset discards all routes and advertisements, as after a crash.
func (d *DistanceVector) reset() {
	for len(d.senders) > 0 {
		d.forget(d.senders[0])
	}
	for i := range d.routes {
		d.routes[i] = noRoute
	}
	clear(d.requested)
	d.changed.clear()
	d.starved.clear()
}

// updateAdjacencies handles adjacencies that came or went: a new neighbour gets a full
// advertisement, and what a lost one advertised is forgotten.
func (d *DistanceVector) updateAdjacencies(c *mesh.Context) {
	d.updateAdjacent(c, func(i int) {
		if link := &d.links[i]; link.adjacent {
			d.single = append(d.single[:0], link.to)
			d.advertiseAll(c, d.single)
		} else {
			d.forget(i)
		}
		d.selectRoutes(c)
	})
}

// forget discards all that a neighbour has advertised.
func (d *DistanceVector) forget(place int) {
	if i, found := slices.BinarySearch(d.senders, place); found {
		clear(d.received[place])
		d.senders, d.spare, d.received[place] = slices.Delete(d.senders, i, i+1), append(d.spare, d.received[place]), nil
	}
}

// takeVectors stores a neighbour's advertisement, whether it is feasible or not.
func (d *DistanceVector) takeVectors(c *mesh.Context, p *vectorPayload, place int) {
	if i, found := slices.BinarySearch(d.senders, place); !found {
		if len(d.spare) == 0 {
			d.spare = append(d.spare, make([]vector, len(d.routes)))
		}
		last := len(d.spare) - 1
		d.senders, d.received[place], d.spare = slices.Insert(d.senders, i, place), d.spare[last], d.spare[:last]
	}
	for _, e := range p.entries {
		if e.destination == d.Self {
			continue
		}
		v := &d.received[place][e.destination]
		repeated := v.distance == e.distance && v.reachable == e.reachable
		*v = vector{e.distance, e.reachable}
		if !repeated { // every other change has been selected from already
			d.selectRoute(c, e.destination)
		}
	}
}

// takeRequest handles a request: the destination raises its sequence number by one, a
// node with a route that is new enough advertises it, and all others forward the
// request once. Only nodes that have a route forward it.
func (d *DistanceVector) takeRequest(c *mesh.Context, p *requestPayload, from sim.NodeID) {
	to := p.destination
	switch {
	case to == d.Self:
		if p.seqno > d.stable.seqno {
			d.stable.seqno++
		}
		d.markChanged(c, to)
	case d.routes[to].place >= 0 && d.routes[to].seqno >= p.seqno:
		d.markChanged(c, to)
	case d.routes[to].place < 0: // requests for a lost node would circle for ever
	case d.isNewRequest(to, p.seqno):
		c.BroadcastControl(typeSeqnoRequest, p, d.adjacentExcept(from))
	}
}

// isNewRequest records a request and reports true, unless an equally new one was sent
// since the last tick.
func (d *DistanceVector) isNewRequest(to sim.NodeID, seqno uint64) bool {
	if r := d.requested[to]; seqno <= r.seqno && d.ticks <= r.tick {
		return false
	}
	d.requested[to] = request{seqno, d.ticks}
	return true
}

// requestSeqno asks neighbours for a sequence number of a destination, unless that was just
// done.
func (d *DistanceVector) requestSeqno(c *mesh.Context, to sim.NodeID, seqno uint64, neighbours []sim.NodeID) {
	if !d.isNewRequest(to, seqno) {
		return
	}
	p := d.requests.Take()
	*p = requestPayload{names: d.Names, destination: to, seqno: seqno}
	d.buf = payload.Finish(p, d.buf)
	c.BroadcastControl(typeSeqnoRequest, p, neighbours)
}

// repeatRequests requests a new sequence number for every starved destination.
func (d *DistanceVector) repeatRequests(c *mesh.Context) {
	for _, to := range d.starved.ranked(c.Router().Ranking()) {
		d.requestSeqno(c, to, d.stable.feasible[to].seqno+1, d.adjacentExcept(sim.NoNode))
	}
}

// retransmitRequests repeats each unanswered request to the next hop. If only the starved node
// repeated it, a request would have to cross a long path without a single loss.
func (d *DistanceVector) retransmitRequests(c *mesh.Context) {
	for _, to := range c.Router().RankedNodes(len(d.routes)) {
		next := d.next(to)
		unanswered := d.routes[to].seqno < d.requested[to].seqno
		if unanswered && next != sim.NoNode && retransmitsTo(c, next) {
			d.single = append(d.single[:0], next)
			d.requestSeqno(c, to, d.requested[to].seqno, d.single)
		}
	}
}

func (d *DistanceVector) selectRoutes(c *mesh.Context) {
	for to := range d.routes {
		if sim.NodeID(to) != d.Self {
			d.selectRoute(c, sim.NodeID(to))
		}
	}
}

// selectRoute selects the shortest feasible route to a destination. On a tie it keeps
// the current next hop, otherwise it takes the neighbour that the node ranks first.
//
// If no route is feasible, or a shorter one is infeasible, the destination is starved
// and gets a request (RFC 8966, section 3.8.2). There is no request if the shorter
// route has an older sequence number than this node advertised: the latest number is
// still on its way, and asking for the next one could go on forever.
func (d *DistanceVector) selectRoute(c *mesh.Context, to sim.NodeID) {
	was, best, infeasible := d.routes[to], noRoute, noRoute
	for _, i := range d.senders {
		v, link := &d.received[i][to], &d.links[i]
		if !v.reachable || !link.adjacent {
			continue
		}
		metric := v.metric + max(link.cost, 1) // a link without cost would not lead nearer
		route := vectorRoute{distance{v.seqno, metric}, int32(i)}
		switch {
		case !d.ignoreFeasibility && !v.better(d.stable.feasible[to]):
			if route.shorter(infeasible) || d.winsTie(c, route, infeasible) {
				infeasible = route
			}
		case route.shorter(best), route.metric == best.metric && route.place == was.place,
			best.place != was.place && d.winsTie(c, route, best):
			best = route
		}
	}
	if best.place >= 0 && best.better(d.stable.feasible[to]) {
		d.stable.feasible[to] = best.distance
	}
	starved := infeasible.shorter(best) && (best.place < 0 || infeasible.seqno == d.stable.feasible[to].seqno)
	if d.starved.set(to, starved) && starved {
		d.scheduleSettle(c)
	}
	if best == was {
		return
	}
	d.routes[to] = best
	d.markChanged(c, to)
	if best.place != was.place || best.metric != was.metric {
		c.RouteChanged(to, d.next(to), best.metric, best.seqno)
	}
}

// winsTie reports whether a route is as short as another one, and the node ranks its next hop
// first.
func (d *DistanceVector) winsTie(c *mesh.Context, route, other vectorRoute) bool {
	return route.metric == other.metric && c.Router().Ranking().Less(d.Neighbours[route.place], d.Neighbours[other.place])
}

// markChanged schedules an advertisement of a destination.
func (d *DistanceVector) markChanged(c *mesh.Context, to sim.NodeID) {
	d.changed.set(to, true)
	d.scheduleSettle(c)
}
