package storemodel

import (
	"slices"

	"meshsim/sim"
)

// advert is an offer or a table.
type advert struct {
	typ, rule string
	seqno     uint64
	first     bool
	items     []*item // of an offer
	entries   []entry // of a table
	repeats   int
}

// mayGive reports whether the node may give a message to a neighbour, and notes if a block prevents it.
func (x *exchange) mayGive(t *contact, it *item) bool {
	if it.copies == 0 {
		return false
	}
	o := x.obstacle(it, t.peer)
	if o == heldBack {
		peers := []sim.NodeID{t.peer, it.origin, it.destination}
		t.withheldBy[peers[slices.IndexFunc(peers, func(p sim.NodeID) bool { return x.blocked[p] })]] = true
	}
	return o == nil
}

func (x *exchange) mayOffer(t *contact, it *item) bool {
	return !it.holders[t.peer] && x.mayGive(t, it)
}

// offerAll lines up the whole store for offers.
func (x *exchange) offerAll(t *contact) {
	t.offering, t.withheldBy, t.unoffered = true, map[sim.NodeID]bool{}, [2][]*item{}
	for _, it := range x.byEntry {
		x.lineUp(t, it)
	}
	x.schedule(t)
}

func (x *exchange) lineUp(t *contact, it *item) {
	if !x.mayOffer(t, it) {
		return
	}
	if x.schedule(t); it.destination == t.peer {
		t.unoffered[0] = append(t.unoffered[0], it)
	} else {
		t.unoffered[1] = append(t.unoffered[1], it)
	}
}

func (x *exchange) stored(it *item) {
	r := x.requested[it.message]
	for _, t := range x.open {
		if r != nil && slices.Contains(r.others, t) {
			it.holders[t.peer] = true
		}
		if t.offering {
			x.lineUp(t, it)
		}
	}
}

// trustChanged offers everything again where the peer's block has held a message back.
func (x *exchange) trustChanged(peer sim.NodeID) {
	for _, t := range x.open {
		if t.withheldBy[peer] && !x.blocked[peer] {
			x.offerAll(t)
			t.unblocked = true
		}
	}
}

func (x *exchange) receiveFirst(t *contact, c *control) {
	again := c.restarted || t.acknowledged || !t.offering
	if c.restarted {
		t.pausedUntil, t.pauses = 0, 0
	}
	if x.epochs[t.peer] != c.epoch {
		x.epochs[t.peer] = c.epoch
		clear(t.given)
		for _, it := range x.byEntry {
			again = again || it.holders[t.peer]
			delete(it.holders, t.peer)
		}
	}
	if again {
		x.offerAll(t)
	}
}

// The bytes that a node reserves for the header of a control message, for each entry, and for an id in a want.
const headerBytes, entryBytes, idBytes = 114, 36, 4

// fitting returns how many entries go into the next control message. The first one always does.
func (x *exchange) fitting(t *contact, entries int, size func(int) int) int {
	if x.Mesh.Link(x.id, t.peer).MTU == 0 {
		return entries
	}
	for i, total := 0, headerBytes; i < entries; i++ {
		if total += entryBytes + size(i); x.exceedsMTU(int64(total), t.peer) {
			return max(i, 1)
		}
	}
	return entries
}

// nextOffer takes the messages of the next offer from those that are lined up.
func (x *exchange) nextOffer(t *contact) (items []*item) {
	limit, total := len(t.unoffered[0])+len(t.unoffered[1]), headerBytes
	if each := x.takes(t.direction, 256); each > 0 {
		limit = int(min(max(8, t.roundTrip/each), 128))
	}
	for i := range t.unoffered {
		for ; len(t.unoffered[i]) > 0 && len(items) < limit; t.unoffered[i] = t.unoffered[i][1:] {
			it := t.unoffered[i][0]
			if !x.mayOffer(t, it) {
				continue
			}
			if total += entryBytes + x.summarySize(it.destination, it.size); len(items) > 0 && x.exceedsMTU(int64(total), t.peer) {
				return items
			}
			items = append(items, it)
		}
	}
	return items
}

// advertise predicts the next offer or table. A repeat lists the messages that the node may still offer.
func (x *exchange) advertise(t *contact) {
	a := &advert{typ: offer, rule: ruleOffers}
	if t.unblocked {
		a.rule, t.unblocked = ruleRecipients, false
	}
	if len(t.adverts) > 0 {
		a, t.adverts = t.adverts[0], t.adverts[1:]
	}
	if a.seqno != 0 && t.unanswered[a.seqno] == nil {
		return
	}
	if a.typ == offer {
		if a.items = slices.DeleteFunc(a.items, func(it *item) bool { return !x.mayOffer(t, it) }); a.seqno == 0 {
			a.items = x.nextOffer(t)
		}
		if len(a.items) == 0 && !a.first {
			delete(t.unanswered, a.seqno)
			return
		}
		a.entries = make([]entry, len(a.items))
		for i, it := range a.items {
			a.entries[i] = entry{it.id, it.destination, it.size, x.predictability(it.destination)}
		}
	}
	if a.seqno == 0 {
		x.seqno++
		a.seqno, t.unanswered[x.seqno] = x.seqno, a
	}
	x.sendAdvert(t, a)
}

func (x *exchange) sendAdvert(t *contact, a *advert) {
	c := &control{header{typ: a.typ, seqno: a.seqno}, a.entries}
	if a.first {
		c.first, c.restarted, c.epoch = true, t.restarted, epoch{x.incarnation, x.losses}
	}
	x.sendControl(t, c, a.rule)
	transmission := max(0, t.free.Sub(x.now))
	if t.radio {
		t.pausedUntil, t.pauses = x.now.Add(doubled(3*transmission, t.pauses)), min(t.pauses+1, 5)
	}
	x.after(t, x.patience(t, transmission, a.repeats), ruleRetries, func() {
		if t.unanswered[a.seqno] != nil {
			a.repeats, a.rule, t.adverts = a.repeats+1, ruleRetries, append(t.adverts, a)
			x.schedule(t)
		}
	})
}

// receiveAnswer handles a want that acknowledges an offer or a table.
func (x *exchange) receiveAnswer(t *contact, c *control) {
	a := t.unanswered[c.seqno]
	if a == nil {
		return
	}
	if delete(t.unanswered, c.seqno); a.typ == table {
		t.tables--
	}
	for i, it := range a.items {
		if len(c.held) == len(a.items) && c.held[i] == '1' {
			it.holders[t.peer] = true
		}
	}
	if t.acknowledged, t.pausedUntil, t.pauses = true, 0, 0; !t.offering {
		x.offerAll(t)
	}
}
