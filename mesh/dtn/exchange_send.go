package dtn

import (
	"slices"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// sending is what a contact has to send before any advert.
//
// Adverts only use the time that is left, so they never delay a transfer by more than one packet.
// While the first wants are on their way, that is all the time. So the offers of one round trip
// line up enough transfers for many, and no window is needed.
type sending struct {
	scheduled bool       // the contact is in turns
	replies   []*payload // wants and STORE_GONE
	requested []*item

	splitting *item      // the latest message of which the peer got copies
	splitAt   clock.Time // when that transfer is complete
}

// gift is the copies of a message that a neighbour got in a contact.
type gift struct {
	contact *contact
	copies  int32
}

func (it *item) givenIn(t *contact) int32 {
	for _, g := range it.gifts {
		if g.contact == t {
			return g.copies
		}
	}
	return 0
}

func pop[T any](queue *[]T) T {
	first := (*queue)[0]
	*queue = (*queue)[1:]
	return first
}

// schedule gives a contact a turn after all others, unless it has one.
func (x *exchange) schedule(t *contact) {
	if !t.scheduled {
		t.scheduled, x.turns = true, append(x.turns, t)
	}
}

// reply queues a want or STORE_GONE. The peer waits for it, so the contact gets the next turn.
func (x *exchange) reply(t *contact, p *payload) {
	t.replies, t.scheduled = append(t.replies, p), true
	x.turns = slices.Insert(slices.DeleteFunc(x.turns, func(other *contact) bool { return other == t }), 0, t)
}

// readyAt returns when a contact can send its next packet, and whether it has one.
func (t *contact) readyAt() (clock.Time, bool) {
	if len(t.replies)+len(t.requested) > 0 {
		return t.freeAt(), !t.ended
	}
	return max(t.freeAt(), t.pausedUntil), !t.ended && len(t.adverts)+len(t.unoffered[0])+len(t.unoffered[1]) > 0
}

// send implements strategy. Contacts that share a transmitter take turns, one packet each.
func (x *exchange) send(c *mesh.Context) clock.Time {
	next := clock.Never
	for i := 0; i < len(x.turns); {
		t := x.turns[i]
		at, pending := t.readyAt()
		if pending && at > x.now {
			next = min(next, at)
			i++
			continue
		}
		if t.scheduled, x.turns = false, slices.Delete(x.turns, i, i+1); pending {
			x.sendNext(c, t)
			x.schedule(t)
		}
	}
	return next
}

func (x *exchange) sendNext(c *mesh.Context, t *contact) {
	switch {
	case len(t.replies) > 0:
		x.sendControl(c, t, pop(&t.replies))
	case len(t.requested) > 0:
		x.serve(c, t, pop(&t.requested))
	default:
		x.advertise(c, t)
	}
}

// sendControl sends a control message, unless the peer is blocked.
func (x *exchange) sendControl(c *mesh.Context, t *contact, p *payload) {
	if !c.Blocked(t.peer) {
		x.buf = p.seal(x.buf)
		c.SendControl(p.typ, p, []sim.NodeID{t.peer})
		t.occupy(x.now, p.size)
	}
}

// takeWant lines up the messages that a want asks for.
func (x *exchange) takeWant(t *contact, p *payload) {
	for _, id := range p.ids {
		switch it := x.store.byID[id]; {
		case it == nil:
			x.reply(t, gone(id))
		case !slices.Contains(it.requestedIn, t):
			it.holders.remove(t.index)
			it.requestedIn = append(slices.DeleteFunc(it.requestedIn, func(t *contact) bool { return t.ended }), t)
			t.requested = append(t.requested, it)
			x.schedule(t)
		}
	}
}

func gone(id trace.EnvelopeID) *payload { return &payload{typ: typeGone, id: id} }

// serve transfers a requested message, if the node still may.
func (x *exchange) serve(c *mesh.Context, t *contact, it *item) {
	it.requestedIn = slices.DeleteFunc(it.requestedIn, func(other *contact) bool { return other == t })
	if !x.mayTransfer(t, it) {
		x.sendControl(c, t, gone(it.envelope.ID))
		return
	}
	t.occupy(x.now, it.envelope.Size)
	copies := it.givenIn(t) // if the peer asks again, it hasn't got them
	if x.sprays && it.envelope.Destination != t.peer && copies == 0 {
		copies = it.copies / 2
		it.gifts, t.splitting, t.splitAt = append(it.gifts, gift{t, copies}), it, t.free
		x.setCopies(it, it.copies-copies, sim.NoNode)
	}
	it.holders.add(t.index) // if the packet is lost, the peer asks again
	x.transfer(it, t.peer, copies)
}

// abortTransfer takes back the copies of a transfer that the end of its contact has cut short.
func (x *exchange) abortTransfer(c *mesh.Context, t *contact) {
	if it := t.splitting; it != nil && x.now < t.splitAt && it.copies > 0 && it.givenIn(t) > 0 {
		wasLast := it.copies == 1
		if x.setCopies(it, it.copies+it.givenIn(t), sim.NoNode); wasLast {
			x.stored(c, it)
		}
	}
}
