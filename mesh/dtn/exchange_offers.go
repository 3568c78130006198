package dtn

import (
	"slices"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
)

// offers is the holder's side of a contact, until the peer asks for a message.
type offers struct {
	offering bool // the node has offered its store, and offers each new message
	answered bool // the peer has answered an advert

	withheldBy []sim.NodeID // blocked peers that have kept messages from being offered

	unoffered  [2][]*item         // first those for the peer, then the others
	adverts    []*advert          // that are due before any further offer
	unanswered map[uint64]*advert // by seqno

	// A radio can't hear an answer while it sends, so it pauses after each advert.
	pausedUntil clock.Time
	pauses      int // since the latest answer
}

// mostPauses bounds the doublings of a pause, because the end of a partition is silent.
const mostPauses = 5

// advert is an offer or a table. The peer answers it with a want.
type advert struct {
	seqno   uint64  // 0 until it is sent
	first   bool    // of the contact
	items   []*item // of an offer
	table   []prediction
	isTable bool
	repeats int
}

// epoch changes whenever a node may have lost a message that its neighbours believe it to have.
type epoch struct{ incarnation, losses uint64 }

// mayTransfer reports whether the node may give a message to the peer of a contact.
func (x *exchange) mayTransfer(t *contact, it *item) bool {
	e := &it.envelope
	lastCopy := x.sprays && it.copies == 1 && e.Destination != t.peer && it.givenIn(t) == 0
	if it.copies == 0 || lastCopy || t.mtu > 0 && e.Size > t.mtu || it.visited(t.peer) {
		return false
	}
	blocked := x.firstBlocked(e, t.peer)
	if blocked != sim.NoNode && !slices.Contains(t.withheldBy, blocked) {
		t.withheldBy = append(t.withheldBy, blocked)
	}
	return blocked == sim.NoNode
}

func (x *exchange) mayOffer(t *contact, it *item) bool {
	return !it.holders.has(t.index) && x.mayTransfer(t, it)
}

// offerStore begins to offer all that the peer may get.
func (x *exchange) offerStore(t *contact) {
	t.offering, t.withheldBy, t.unoffered = true, nil, [2][]*item{1: make([]*item, 0, len(x.store.byID))}
	for it := x.store.oldest; it != nil; it = it.newer {
		if x.mayOffer(t, it) {
			t.lineUp(it)
		}
	}
	x.schedule(t)
}

func (t *contact) lineUp(it *item) {
	queue := &t.unoffered[1]
	if it.envelope.Destination == t.peer {
		queue = &t.unoffered[0]
	}
	*queue = append(*queue, it)
}

// stored implements strategy.
func (x *exchange) stored(_ *mesh.Context, it *item) {
	if r := x.asking[it.envelope.ID]; r != nil {
		for _, t := range r.others {
			if !t.ended {
				it.holders.add(t.index)
			}
		}
	}
	for _, t := range x.contacts {
		if t.offering && x.mayOffer(t, it) {
			t.lineUp(it)
			x.schedule(t)
		}
	}
}

// TrustChanged implements mesh.TrustListener. It offers the messages that a block held back.
func (x *exchange) TrustChanged(c *mesh.Context, peer sim.NodeID) {
	for _, t := range x.contacts {
		if slices.Contains(t.withheldBy, peer) && !c.Blocked(peer) {
			x.offerStore(t)
		}
	}
}

// takeFirst handles the peer's first advert of a contact. It offers the store again if the peer has
// lost messages, or has missed or forgotten the earlier offers.
func (x *exchange) takeFirst(t *contact, p *payload) {
	forgot := false
	if p.restarted { // it was silent because it was down
		t.pausedUntil, t.pauses = 0, 0
	}
	if x.epochs[t.peer] != p.epoch {
		x.epochs[t.peer] = p.epoch
		for it := x.store.oldest; it != nil; it = it.newer {
			forgot = forgot || it.holders.has(t.index)
			it.holders.remove(t.index)
			it.gifts = slices.DeleteFunc(it.gifts, func(g gift) bool { return g.contact == t })
		}
	}
	if forgot || p.restarted || t.answered || !t.offering {
		x.offerStore(t)
	}
}

// Bounds of the entries in an offer over a link with a limited rate. Between them, an offer takes
// about a third of a round trip, so that few offers are sent before the first want arrives.
const (
	leastEntries, mostEntries = 8, 128
	threeEntries              = 256 // bytes
)

// nextOffered removes the entries of the next offer from the unoffered messages.
func (x *exchange) nextOffered(t *contact) (items []*item) {
	limit := len(t.unoffered[0]) + len(t.unoffered[1])
	if each := t.Out.takes(x.now, threeEntries); each > 0 {
		limit = min(limit, int(min(max(leastEntries, t.RoundTrip/each), mostEntries)))
	}
	items = make([]*item, 0, limit)
	room := roomIn(t.mtu)
	for i := range t.unoffered {
		for queue := &t.unoffered[i]; len(*queue) > 0 && len(items) < limit; *queue = (*queue)[1:] {
			if it := (*queue)[0]; x.mayOffer(t, it) {
				if !room.take(len(x.summarize(it))) {
					return items
				}
				items = append(items, it)
			}
		}
	}
	return items
}

// advertise sends the next advert, unless it has become needless. The first offer of a contact is
// sent even if it is empty, because the peer may not know that the contact is new.
func (x *exchange) advertise(c *mesh.Context, t *contact) {
	var a *advert
	if len(t.adverts) > 0 {
		a = pop(&t.adverts)
	} else {
		a = new(advert)
	}
	switch {
	case a.seqno != 0 && t.unanswered[a.seqno] == nil: // the answer came while the repeat waited
		return
	case a.isTable:
	case a.seqno == 0:
		a.items = x.nextOffered(t)
	default: // the earlier offer may still be on its way, so it keeps its list
		a.items = slices.DeleteFunc(slices.Clone(a.items), func(it *item) bool { return !x.mayOffer(t, it) })
	}
	if len(a.items) == 0 && !a.first && !a.isTable {
		delete(t.unanswered, a.seqno)
		return
	}
	if a.seqno == 0 {
		x.seqno++
		a.seqno, t.unanswered[x.seqno] = x.seqno, a
	}
	x.sendAdvert(c, t, a)
}

func (x *exchange) sendAdvert(c *mesh.Context, t *contact, a *advert) {
	p := &payload{typ: typeOffer, seqno: a.seqno, offered: a.items}
	if a.first {
		p.first, p.restarted, p.epoch = true, t.restarted, epoch{x.incarnation, x.losses}
	}
	if a.isTable {
		p.typ, p.table, p.names = typeTable, a.table, x.config.Names
	}
	if x.prophet != nil {
		for _, it := range a.items {
			p.predicted = append(p.predicted, x.prophet.of(c.Now, it.envelope.Destination))
		}
	}
	x.sendControl(c, t, p)
	transmission := max(0, t.free.Sub(x.now))
	if t.Radio {
		t.pausedUntil = x.now.Add(doubled(3*transmission, t.pauses))
		t.pauses = min(t.pauses+1, mostPauses)
	}
	x.after(c, t, x.patience(t, transmission, a.repeats), func(*mesh.Context) {
		if t.unanswered[a.seqno] != nil {
			a.repeats++
			t.adverts = append(t.adverts, a)
			x.schedule(t)
		}
	})
}

// takeAnswer handles the part of a want that answers an advert.
func (x *exchange) takeAnswer(t *contact, p *payload) {
	a := t.unanswered[p.seqno]
	if a == nil {
		return
	}
	delete(t.unanswered, p.seqno)
	if a.isTable {
		t.tables--
		x.rerouted = x.rerouted || !t.refreshed
	}
	if len(p.held) == len(a.items) { // otherwise it answers an earlier try, with more entries
		for i, it := range a.items {
			if p.held[i] == '1' {
				it.holders.add(t.index)
			}
		}
	}
	t.answered, t.pausedUntil, t.pauses = true, 0, 0
	if !t.offering { // the peer's table is lost, or was sent before this node restarted
		x.offerStore(t)
	}
}
