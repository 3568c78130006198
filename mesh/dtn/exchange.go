package dtn

import (
	"cmp"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// NewEpidemic returns a carrier that gives every message to every neighbour that lacks it.
func NewEpidemic(c Config) *Carrier {
	x := newExchange(c)
	x.broadcasts = true
	return x.Carrier
}

// NewSprayAndWait returns a carrier that gives half of a message's copies to each neighbour that
// lacks it, and the last copy only to the destination.
func NewSprayAndWait(c Config, copies int32) *Carrier {
	x := newExchange(c)
	x.copies, x.sprays = copies, true
	return x.Carrier
}

// exchange is the strategy in which holders offer messages and their neighbours ask for them. This
// file has its contacts and timers.
type exchange struct {
	*Carrier
	sprays  bool
	prophet *predictabilities // nil unless the strategy is prophet

	starting []bool     // by neighbour index: the link is up, and its contact begins at startTimer
	contacts []*contact // ordered by peer
	turns    []*contact // those that may have something to send, in the order in which they get to

	incarnation uint64
	epochs      map[sim.NodeID]epoch // that neighbours last reported

	seqno      uint64                        // of the latest advert
	asking     map[trace.EnvelopeID]*request // the request that makes other contacts wait for a message
	unfinished map[sim.NodeID][]*request     // those that were open when the latest contact with a peer ended

	timers  map[uint64]func(*mesh.Context) // by tag
	lastTag uint64
	buf     []byte // for rendering payloads
}

// startTimer is the tag of the timer that follows a start. By then the node knows which links are down.
const startTimer = 0

// contact is the state of the exchange with a neighbour, while the link to it is up.
type contact struct {
	link
	peer      sim.NodeID
	mtu       int64
	ended     bool
	restarted bool // it began because the node started, which the peer can't notice
	tables    int  // unanswered parts of prophet's table
	refreshed bool // that table is not the contact's first
	tableSize int  // its entries
	tableAt   clock.Time

	offers
	wants
	sending
}

func newExchange(c Config) *exchange {
	x := &exchange{
		Carrier: newCarrier(c), epochs: map[sim.NodeID]epoch{},
		asking: map[trace.EnvelopeID]*request{}, unfinished: map[sim.NodeID][]*request{}, timers: map[uint64]func(*mesh.Context){},
	}
	x.strategy = x
	return x
}

// Tell implements strategy.
func (x *exchange) Tell(c *mesh.Context, in *mesh.Input) {
	switch in.Kind {
	case mesh.Start:
		x.start(c, in.Tag)
	case mesh.NeighbourUp:
		x.begin(c, in.From, false)
	case mesh.NeighbourDown:
		x.end(c, in.From)
	case mesh.Timer:
		if in.Tag == startTimer {
			x.finishStart(c)
		} else if fire := x.timers[in.Tag]; fire != nil {
			delete(x.timers, in.Tag)
			fire(c)
		}
	}
}

// start forgets all about the neighbours. The timers are gone, and links may have changed unnoticed.
func (x *exchange) start(c *mesh.Context, incarnation uint64) {
	x.contacts, x.turns, x.incarnation = nil, nil, incarnation
	clear(x.epochs)
	clear(x.asking)
	clear(x.unfinished)
	clear(x.timers)
	for it := x.store.oldest; it != nil; it = it.newer {
		it.holders = bitSet{}
	}
	x.starting = slices.Repeat([]bool{true}, len(x.config.Neighbours))
	c.Wake(0, startTimer)
}

// finishStart begins the contacts over the links that were up when the node started.
func (x *exchange) finishStart(c *mesh.Context) {
	starting := x.starting
	x.starting = nil
	for i, up := range starting {
		if up {
			x.begin(c, x.config.Neighbours[i], true)
		}
	}
}

// after calls fire after a wait, unless the contact has ended by then, and returns the timer's tag.
// On a radio it adds up to half of the wait, or packets that collided once would do so again.
func (x *exchange) after(c *mesh.Context, t *contact, wait time.Duration, fire func(*mesh.Context)) uint64 {
	if x.lastTag++; t.Radio {
		wait += time.Duration(sim.Below(x.config.Chance.Draw(sim.Key{N: x.lastTag}, 0), uint64(wait/2)+1))
	}
	x.timers[x.lastTag] = func(c *mesh.Context) {
		if !t.ended {
			fire(c)
		}
	}
	c.Wake(wait, x.lastTag)
	return x.lastTag
}

// patience returns how long a node waits for an answer, if the packets take some time to transmit.
func (x *exchange) patience(t *contact, transmission time.Duration, repeats int) time.Duration {
	return doubled(max(x.config.Retry, 2*(t.RoundTrip+min(transmission, longest))), repeats)
}

// find returns the contact with a peer, or nil, and its place in contacts.
func (x *exchange) find(peer sim.NodeID) (*contact, int) {
	i, found := slices.BinarySearchFunc(x.contacts, peer, func(t *contact, peer sim.NodeID) int { return cmp.Compare(t.peer, peer) })
	if !found {
		return nil, i
	}
	return x.contacts[i], i
}

func (x *exchange) begin(c *mesh.Context, peer sim.NodeID, restarted bool) {
	t, place := x.find(peer)
	if t != nil {
		return
	}
	t = &contact{link: x.openLink(peer), peer: peer, restarted: restarted, wants: wants{droppedBefore: x.dropped.added}}
	t.mtu, t.unanswered = x.config.MTUs[t.index], map[uint64]*advert{}
	x.contacts = slices.Insert(x.contacts, place, t)
	x.rerouted = true
	if x.prophet != nil {
		x.sendTables(c, t, true)
	} else {
		t.adverts = append(t.adverts, &advert{first: true})
		x.offerStore(t)
	}
	x.resumeRequests(c, t)
}

func (x *exchange) end(c *mesh.Context, peer sim.NodeID) {
	if x.starting != nil {
		x.starting[x.indexOf(peer)] = false
	}
	t, place := x.find(peer)
	if t == nil {
		return
	}
	t.ended, x.contacts = true, slices.Delete(x.contacts, place, place+1)
	x.rerouted = true
	t.cut()
	x.suspendRequests(c, t)
	x.abortTransfer(c, t)
	oldest := x.dropped.added
	for _, other := range x.contacts {
		oldest = min(oldest, other.droppedBefore)
	}
	x.dropped.forgetUpTo(oldest)
}

// Take implements strategy. It ignores messages from a neighbour that it can't answer.
func (x *exchange) Take(c *mesh.Context, e *mesh.Envelope, from sim.NodeID) trace.Reason {
	p, ok := e.Payload.(*payload)
	if !ok || !e.Control {
		return trace.UnknownType
	}
	x.finishStart(c)
	t, _ := x.find(from)
	if t == nil {
		return trace.NoReason
	}
	if p.first {
		x.takeFirst(t, p)
	}
	switch e.Type {
	case typeOffer:
		x.takeOffer(c, t, p)
	case typeTable:
		x.takeTable(c, t, p)
	case typeWant:
		x.takeAnswer(t, p)
		x.takeWant(t, p)
	case typeGone:
		x.arrived(c, p.id, from)
	}
	return trace.NoReason
}

// route implements strategy. Under prophet, the neighbours may still decline the message.
func (x *exchange) route(e *mesh.Envelope, buf []sim.NodeID) []sim.NodeID {
	copies := x.copies >> min(len(e.Hops), 31)
	for _, t := range x.contacts {
		if x.mayGive(e, t.peer) && (!x.sprays || copies > 1 || e.Destination == t.peer) {
			buf = append(buf, t.peer)
		}
	}
	return buf
}
