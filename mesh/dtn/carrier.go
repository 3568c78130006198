package dtn

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/protocol/msgtype"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// Config configures a Carrier.
type Config struct {
	Self       sim.NodeID
	Names      []string     // node ids by number
	Neighbours []sim.NodeID // in ascending order
	MTUs       []int64      // of the links to Neighbours; 0 means no limit
	Limits     Limits
	SeenMax    int           // ids of finished messages that the node remembers, and likewise of evicted ones
	Retry      time.Duration // until an unanswered offer or want is first repeated

	// Link returns what the node knows of its link to a neighbour. If it is nil, links have no limits.
	Link   func(peer sim.NodeID) Link
	Now    func() clock.Time // true time; if it is nil, the node's clock is used
	Chance sim.Stream        // for the jitter of timers on radios
}

// strategy decides when stored messages go to which neighbours.
type strategy interface {
	// Take handles a control message, as in mesh.Protocol.
	Take(c *mesh.Context, e *mesh.Envelope, from sim.NodeID) trace.Reason
	// Tell handles an input, as in mesh.Protocol. The strategy's timer tags must be below sendTimer.
	Tell(c *mesh.Context, in *mesh.Input)
	// stored is called after a message has entered the store.
	stored(c *mesh.Context, it *item)
	// arrived is called after the node has handled a message from a neighbour, whatever the outcome.
	arrived(c *mesh.Context, id trace.EnvelopeID, from sim.NodeID)
	// send ends each step. It uses the free links, and returns when it can go on, or clock.Never.
	send(c *mesh.Context) clock.Time
	// route appends the neighbours that could get a new message of this node now.
	route(e *mesh.Envelope, buf []sim.NodeID) []sim.NodeID
}

// Carrier is a node's store and the strategy that forwards from it. It must be the policy and one
// of the protocols of a router with mesh.Config.Carries, and wrap that router.
//
// As a policy, it sends every message to the node itself. So the router applies its usual checks,
// and an adversary around the router misbehaves as usual. The wrapper then moves the sends that
// remain into the store.
type Carrier struct {
	config     Config
	strategy   strategy
	copies     int32 // of a new message
	broadcasts bool  // the strategy carries broadcasts

	store    store
	finished history // messages that were delivered here, or whose last copy was passed on
	dropped  history // messages that the store dropped
	losses   uint64  // messages that the node has evicted, or has received and not kept
	drops    uint64  // messages that the store has dropped

	pacer

	rerouted   bool       // see node.Rerouted
	routeUntil clock.Time // see node.RouteUntil

	wakeAt clock.Time // of the current expiry timer, or clock.Never
	wakes  uint64     // number of that timer

	router *mesh.Router
	out    *mesh.Outbox // of the current step
	sends  []mesh.Act   // buffer
}

// expiryTimer marks the tags of the timers for lifetimes.
const expiryTimer = 1 << 55

// newCarrier returns a carrier of unicast messages with one copy each. The caller sets its strategy.
func newCarrier(c Config) *Carrier {
	return &Carrier{
		config: c, copies: 1, wakeAt: clock.Never, pacer: pacer{sendAt: clock.Never},
		store:    store{Limits: c.Limits, byID: map[trace.EnvelopeID]*item{}},
		finished: newHistory(c.SeenMax), dropped: newHistory(c.SeenMax),
	}
}

// Next implements mesh.ForwardingPolicy.
func (k *Carrier) Next(v mesh.View, e *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if e.Broadcast() && !k.broadcasts {
		return buf
	}
	return append(buf, v.Self())
}

// Types implements mesh.Protocol.
func (k *Carrier) Types() []string { return msgtype.Of(msgtype.Store) }

// Take implements mesh.Protocol.
func (k *Carrier) Take(c *mesh.Context, e *mesh.Envelope, from sim.NodeID) trace.Reason {
	return k.strategy.Take(c, e, from)
}

// Tell implements mesh.Protocol.
func (k *Carrier) Tell(c *mesh.Context, in *mesh.Input) {
	if in.Kind == mesh.Start { // a crash has dropped their packets
		k.uplink, k.radio = transmitter{}, transmitter{}
	}
	if in.Kind != mesh.Timer || in.Tag < sendTimer {
		k.strategy.Tell(c, in)
	}
	if in.Kind == mesh.Start || in.Kind == mesh.Timer && in.Tag == expiryTimer|k.wakes {
		k.wakeAt = clock.Never
	}
	if in.Kind == mesh.Start || in.Kind == mesh.Timer && in.Tag == sendTimer|k.sendTimers {
		k.sendAt = clock.Never
	}
}

// TrustChanged implements mesh.TrustListener.
func (k *Carrier) TrustChanged(c *mesh.Context, peer sim.NodeID) {
	if l, ok := k.strategy.(mesh.TrustListener); ok {
		l.TrustChanged(c, peer)
	}
}

// put stores a message that the router has accepted for forwarding, or drops it.
func (k *Carrier) put(c *mesh.Context, send *mesh.Act) {
	e, s := send.Envelope, &k.store
	own := e.Origin == k.config.Self && len(e.Hops) == 0
	if why := s.refusal(c.Now, e); why != trace.NoReason {
		if own || !e.Broadcast() {
			k.out.Drop(e, why)
		} else { // its delivery has ended the copy
			k.out.Suppress(e, why)
		}
		return
	}
	for !s.hasRoom(e) {
		k.drop(s.oldest, trace.BufferFull)
		k.losses++
	}
	it := newItem(e, min(max(1, e.SprayCopies), k.copies))
	if own {
		it.copies = k.copies
	}
	s.add(it)
	k.out.Acts = append(k.out.Acts, mesh.Act{
		Kind: mesh.ActStore, Envelope: &it.envelope, Mark: &it.put, Misdeed: send.Misdeed, Kept: send.Kept, Tag: uint64(len(k.out.Facts)),
	})
	k.out.Facts = append(k.out.Facts, k.putEvent(it))
	k.strategy.stored(c, it)
}

func (k *Carrier) putEvent(it *item) trace.Event {
	return trace.Event{Kind: trace.StorePut, Peer: sim.NoNode, Payload: trace.Payload{ID: it.envelope.ID, Copies: it.copies, Used: k.store.used}}
}

// setCopies changes the copies of a stored message, which leaves the store if none remain. In that
// case passedTo is the neighbour to which it has been transferred, and otherwise NoNode.
func (k *Carrier) setCopies(it *item, copies int32, passedTo sim.NodeID) {
	if it.copies = copies; copies == 0 {
		k.finish(it)
	}
	put := k.putEvent(it)
	put.Peer = passedTo
	k.out.Acts = append(k.out.Acts, mesh.Act{Kind: mesh.ActStore, Mark: &it.put, Tag: uint64(len(k.out.Facts))})
	k.out.Facts = append(k.out.Facts, put)
}

// finish removes a message whose last copy is passed on.
func (k *Carrier) finish(it *item) {
	k.store.remove(it)
	k.finished.add(it.envelope.ID) // or a link's duplicate would be forwarded too
}

// handOver sends the only copy of a message over a link on which that takes no time.
func (k *Carrier) handOver(it *item, to sim.NodeID) {
	k.finish(it)
	k.out.Tell(k.putEvent(it))
	k.transfer(it, to, 0)
}

// transfer sends a stored message to a neighbour, with some of spray_and_wait's copies or none.
func (k *Carrier) transfer(it *item, to sim.NodeID, copies int32) {
	e := &it.envelope
	if copies > 0 { // the same step may give other copies to another neighbour
		e = new(mesh.Envelope)
		e.Become(&it.envelope)
	}
	e.SprayCopies = copies
	k.out.Send(e, []sim.NodeID{to})
	act := &k.out.Acts[len(k.out.Acts)-1]
	act.Kind, act.Mark, act.Tag = mesh.ActSendStored, &it.put, it.tries
	it.tries++
}

// drop removes a message from the store.
func (k *Carrier) drop(it *item, why trace.Reason) {
	k.store.remove(it)
	k.dropped.add(it.envelope.ID)
	k.drops++
	k.out.Acts = append(k.out.Acts, mesh.Act{Kind: mesh.ActDropStored, Envelope: &it.envelope, Mark: &it.put, Reason: why})
}

// mayGive reports whether the rules for all strategies let a message go to a neighbour. The router
// has checked the hop limit before the message was stored.
func (k *Carrier) mayGive(e *mesh.Envelope, to sim.NodeID) bool {
	return to != e.Origin && !slices.Contains(e.Hops, to) && k.firstBlocked(e, to) == sim.NoNode
}

// firstBlocked returns the first of a message's next hop, origin and destination that the node blocks, or NoNode.
func (k *Carrier) firstBlocked(e *mesh.Envelope, to sim.NodeID) sim.NodeID {
	switch r := k.router; {
	case r.Blocked(to):
		return to
	case r.Blocked(e.Origin):
		return e.Origin
	case !e.Broadcast() && r.Blocked(e.Destination):
		return e.Destination
	}
	return sim.NoNode
}

// knows reports whether the node holds a message or has finished with it.
func (k *Carrier) knows(id trace.EnvelopeID) bool {
	return k.store.byID[id] != nil || k.finished.has(id)
}

// expire drops the messages whose lifetime is over.
func (k *Carrier) expire(now clock.Time) {
	for s := &k.store; len(s.expiry) > 0 && s.expired(now, &s.expiry[0].envelope); {
		k.drop(s.expiry[0], trace.Expired)
	}
}

// wakeForExpiry makes sure that a timer fires when the next message expires.
func (k *Carrier) wakeForExpiry(c *mesh.Context) {
	if len(k.store.expiry) == 0 {
		return
	}
	left := k.store.timeLeft(c.Now, &k.store.expiry[0].envelope)
	if at := c.Now.Add(left); at < k.wakeAt {
		k.wakeAt, k.wakes = at, k.wakes+1
		c.Wake(left, expiryTimer|k.wakes)
	}
}
