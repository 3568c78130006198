package routing

import (
	"slices"
	"strconv"
	"time"

	"meshsim/internal/protocol/msgtype"
	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/trace"
)

// LinkState is the strategy link_state and its protocol, modelled on OSPF (RFC 2328):
// every node advertises its adjacencies, adverts are flooded, and each node computes
// shortest paths over what it has learnt. A link is used only if both ends advertise
// it.
//
// Sequence numbers tell new adverts from old ones, which ends each flood. A neighbour
// that has just become adjacent gets everything that the node knows. Adverts are
// repeated every Advertise, retransmitted if they are lost, and never forgotten. They carry
// their age along. What was learnt does not survive a crash.
//
// With Periodic, a change waits for the next repetition, and a new neighbour gets no adverts. On a shared
// channel, such bursts destroy hellos, which causes more changes. OLSR is similar, but section 9.3 of
// RFC 3626 recommends an earlier advert after a link fails.
//
// Once nothing changes any more, no link loses anything, and everything in flight has
// arrived, all routes are correct within
//
//	1.1 · (Dead + (1 + r) · Hello) + 2 · settleDelay + (n + 1) · l
//
// where n is the number of nodes, l the latency of the slowest link, well below Hello,
// and r = Advertise / Hello, rounded up: silent neighbours are given up after Dead,
// and their neighbours learn that at the next tick; every node advertises within r
// ticks; then each link adds its latency.
type LinkState struct {
	neighbourTable
	database       []advertEntry // the latest advert of each origin
	incomplete     []*advert     // by origin, the latest advert of which parts are missing; nil until needed
	seqno          uint64        // of this node's latest advert
	lastAdvertised uint64        // tick of the latest one that it sent; may wrap around
	advertStale    bool          // the latest advert does not match this node's adjacencies any more
	linksChanged   bool          // known links changed since routes were computed
	resending      bool          // the resend timer is set
	resendGap      time.Duration // between the resends of a round
	paths          pathFinder
	adverts        payload.Slab[advertPayload]
	ownAdverts     payload.Slab[advert]
	current        []adjacency // scratch: this node's adjacencies

	forging     bool         // see ForgeRoutes
	accomplices []sim.NodeID // the other sinkholes
}

// advertEntry is the latest advert of an origin. born is the tick of this node at which
// it was made; it may be negative.
type advertEntry struct {
	advert  *advert
	seqno   uint64 // of advert, which most messages only repeat, and which lies elsewhere in memory
	born    int64
	changed uint64 // tick at which this node last stored different links
}

// NewLinkState returns the protocol of one node.
func NewLinkState(c Config) *LinkState {
	return &LinkState{neighbourTable: newNeighbourTable(c), database: make([]advertEntry, len(c.Names)), paths: newPathFinder(len(c.Names))}
}

// Policy returns the forwarding policy that follows the computed routes.
func (l *LinkState) Policy() *mesh.SinglePath {
	return &mesh.SinglePath{Rule: func(_ mesh.View, e *mesh.Envelope) (sim.NodeID, bool) { return l.paths.next(e.Destination) }}
}

// Types implements mesh.Protocol.
func (l *LinkState) Types() []string {
	return slices.Concat(msgtype.Of(msgtype.Neighbours), msgtype.Of(msgtype.LinkState))
}

// Take implements mesh.Protocol.
func (l *LinkState) Take(c *mesh.Context, e *mesh.Envelope, from sim.NodeID) trace.Reason {
	switch p := e.Payload.(type) {
	case *helloPayload:
		l.takeHello(c, p, from)
		l.updateAdjacencies(c)
	case *advertPayload:
		l.takeAdvert(c, p, from)
	default:
		return trace.UnknownType // an application that uses the name of a control message
	}
	return trace.NoReason
}

// Tell implements mesh.Protocol.
func (l *LinkState) Tell(c *mesh.Context, in *mesh.Input) {
	switch {
	case in.Kind == mesh.Start:
		clear(l.database)
		clear(l.incomplete)
		l.paths.reset()
		l.seqno = max(l.seqno, in.Tag<<32)
		l.advertStale, l.linksChanged = true, false
		l.resending = false
		l.sum = checksum{used: slices.ContainsFunc(c.Router().CurrentNeighbours(), func(n sim.NodeID) bool { return retransmitsTo(c, n) })}
		if l.Periodic { // otherwise nodes that start together would all flood at the same tick
			l.lastAdvertised = l.ticks - sim.Below(l.Chance.Draw(sim.Key{N: in.Tag << 32}, 1), l.refreshTicks())
		}
		l.startHellos(c, in.Tag)
		l.scheduleSettle(c)
	case in.Kind == mesh.Timer && in.Tag == tagTick:
		l.tick(c)
		l.updateAdjacencies(c)
		if l.ticks-l.lastAdvertised >= l.refreshTicks() {
			l.advertise(c)
		}
		l.retransmit(c)
	case in.Kind == mesh.Timer && in.Tag == tagResend:
		l.resending = false
		l.resendNext(c)
	case in.Kind == mesh.Timer && in.Tag == tagSettle:
		l.settling = false
		if l.advertStale && l.Periodic {
			l.renewAdvert(c) // for its own routes
		} else if l.advertStale {
			l.advertise(c)
		}
		if l.linksChanged {
			l.computeRoutes(c)
			l.updateChecksum()
		}
	default:
		if in.Kind == mesh.NeighbourUp && !l.sum.used && retransmitsTo(c, in.From) {
			l.sum.used = true
			l.updateChecksum()
		}
		l.updateLink(c, in)
		l.updateAdjacencies(c)
		if in.Kind == mesh.LinkCost {
			l.advertStale = true
			l.scheduleSettle(c)
		}
	}
}

// updateAdjacencies handles adjacencies that came or went. A new neighbour gets all
// known adverts, unless they are periodic.
func (l *LinkState) updateAdjacencies(c *mesh.Context) {
	l.updateAdjacent(c, func(i int) {
		l.advertStale = true
		l.scheduleSettle(c)
		if link := &l.links[i]; link.adjacent {
			link.joined = l.ticks
			if !l.Periodic {
				l.sendDatabase(c, link.to)
			}
		}
	})
}

// sendDatabase sends a neighbour all known adverts.
func (l *LinkState) sendDatabase(c *mesh.Context, to sim.NodeID) {
	for _, origin := range c.Router().RankedNodes(len(l.database)) {
		if l.database[origin].advert != nil {
			l.sendStored(c, origin, to)
		}
	}
}

// sendStored sends a neighbour the latest advert of an origin.
func (l *LinkState) sendStored(c *mesh.Context, origin, to sim.NodeID) {
	l.to = append(l.to[:0], to)
	l.sendAdvert(c, l.agedAdvert(&l.database[origin]), l.to, false)
}

// advertise creates an advert of this node's adjacencies and sends it to all of them.
func (l *LinkState) advertise(c *mesh.Context) {
	l.renewAdvert(c)
	l.lastAdvertised = l.ticks
	l.sendAdvert(c, l.agedAdvert(&l.database[l.Self]), l.adjacentExcept(sim.NoNode), true)
}

// renewAdvert stores a new advert of this node's adjacencies.
func (l *LinkState) renewAdvert(c *mesh.Context) {
	l.seqno++
	a := l.ownAdverts.Take()
	*a = advert{names: l.Names, origin: l.Self, seqno: l.seqno, links: l.adjacencies()}
	l.advertStale = false
	l.store(c, a, int64(l.ticks))
}

// adjacencies returns what to advertise now. It returns the previous slice if nothing
// changed, so that adverts can share it.
func (l *LinkState) adjacencies() []adjacency {
	l.current = l.current[:0]
	for i := range l.links {
		if link := &l.links[i]; link.adjacent {
			l.current = append(l.current, adjacency{link.to, link.cost})
		}
	}
	if before := l.database[l.Self].advert; before != nil && slices.Equal(before.links, l.current) {
		return before.links
	}
	return slices.Clone(l.current)
}

// takeAdvert stores an advert that is newer than the known one of its origin, and
// forwards the same message, whose age has not changed.
func (l *LinkState) takeAdvert(c *mesh.Context, p *advertPayload, from sim.NodeID) {
	a := p.advert
	if known := &l.database[a.origin]; a.origin == l.Self || known.advert != nil && a.seqno <= known.seqno {
		return
	}
	age := int64((p.age + l.Hello - 1) / l.Hello)
	if p.total > 0 {
		if p = l.reassemble(p); p == nil {
			return
		}
	}
	l.store(c, p.advert, int64(l.ticks)-age)
	l.sendAdvert(c, p, l.adjacentExcept(from), true)
}

// store makes an advert the latest of its origin.
func (l *LinkState) store(c *mesh.Context, a *advert, born int64) {
	entry := &l.database[a.origin]
	if entry.advert == nil || !slices.Equal(entry.advert.links, a.links) {
		entry.changed = l.ticks
		l.linksChanged = true
		l.scheduleSettle(c)
	}
	*entry = advertEntry{a, a.seqno, born, entry.changed}
}

// agedAdvert returns the payload that carries an advert with its current age.
func (l *LinkState) agedAdvert(entry *advertEntry) *advertPayload {
	p := l.adverts.Take()
	*p = advertPayload{advert: entry.advert, age: time.Duration(int64(l.ticks)-entry.born) * l.Hello}
	if l.forging && entry.advert.origin == l.Self {
		p.advert = l.forge(entry.advert)
	}
	l.buf = payload.Finish(p, l.buf)
	return p
}

// computeRoutes computes the routes and records those that changed.
func (l *LinkState) computeRoutes(c *mesh.Context) {
	l.linksChanged = false
	l.paths.find(l.database, l.Self, c.Router().Ranking())
	for d := range l.paths.routes {
		if was, now := l.paths.before[d], l.paths.routes[d]; was.next != now.next || was.cost != now.cost {
			c.RouteChanged(sim.NodeID(d), now.next, now.cost, 0)
		}
	}
}

// advert lists one node's adjacencies. It is immutable.
type advert struct {
	names  []string
	origin sim.NodeID
	seqno  uint64
	links  []adjacency // in ascending order of to
}

// adjacency is a link that both ends can use, as seen by one of them.
type adjacency struct {
	to   sim.NodeID
	cost time.Duration
}

// leadsTo reports whether the advert has a link to the node.
func (a *advert) leadsTo(id sim.NodeID) bool {
	return slices.ContainsFunc(a.links, func(l adjacency) bool { return l.to == id })
}

// advertPayload is the payload of a LINK_STATE message:
// {"age_ns":0,"links":[{"cost_ns":20000000,"to":"n2"}],"origin":"n1","seqno":7}.
type advertPayload struct {
	payload.Seal
	advert *advert
	age    time.Duration // in whole hello intervals
	total  int           // in a part, the number of links of the whole advert; otherwise 0
}

// AppendJSON implements mesh.Payload.
func (p *advertPayload) AppendJSON(b []byte) []byte {
	a := p.advert
	b = append(b, `{"age_ns":`...)
	b = strconv.AppendInt(b, int64(p.age), 10)
	b = append(b, `,"links":[`...)
	for i, l := range a.links {
		if i > 0 {
			b = append(b, ',')
		}
		b = append(b, `{"cost_ns":`...)
		b = strconv.AppendInt(b, int64(l.cost), 10)
		b = append(b, `,"to":`...)
		b = trace.AppendJSONString(b, a.names[l.to])
		b = append(b, '}')
	}
	b = append(b, `],"origin":`...)
	b = trace.AppendJSONString(b, a.names[a.origin])
	b = append(b, `,"seqno":`...)
	b = strconv.AppendUint(b, a.seqno, 10)
	if p.total > 0 {
		b = append(b, `,"total":`...)
		b = strconv.AppendInt(b, int64(p.total), 10)
	}
	return append(b, '}')
}

// largestAdvert returns the size in bytes of a node's first advert when all its
// neighbours are adjacent.
func largestAdvert(c Config) int64 { return int64(len(fullAdvert(c).AppendJSON(nil))) }

func fullAdvert(c Config) *advertPayload {
	a := &advert{names: c.Names, origin: c.Self, seqno: 1 << 32}
	for i, to := range c.Neighbours {
		a.links = append(a.links, adjacency{to, c.Costs[i]})
	}
	return &advertPayload{advert: a}
}
