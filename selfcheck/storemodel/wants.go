package storemodel

import (
	"slices"
	"strings"

	"meshsim/sim"
)

// request is a message that the node has asked a neighbour for.
type request struct {
	*message
	others  []*contact // that have offered it since
	watched bool       // by the contact's timer
}

func (t *contact) indexOfRequest(m *message) int {
	return slices.IndexFunc(t.requests, func(r *request) bool { return r.message == m })
}

// lacks reports whether the node may ask a neighbour for a message.
func (x *exchange) lacks(t *contact, m *message) bool {
	return m != nil && !x.knows(m) && !x.remembers(&x.dropped, m, t.droppedBefore)
}

// maxDeclined is the number of declined offers that a node remembers in a contact.
const maxDeclined = 65536

func (x *exchange) receiveOffer(t *contact, c *control) {
	held := []byte(strings.Repeat("0", len(c.entries)))
	for i, e := range c.entries {
		switch m := x.byID[e.id]; {
		case x.knows(m):
			if held[i] = '1'; x.held[m] != nil {
				x.held[m].holders[t.peer] = true
			}
		case !x.lacks(t, m):
		case m.destination == x.id || x.strategy != "prophet" || x.predictability(m.destination) > e.ppb:
			x.need(t, m)
		case len(t.declined) < maxDeclined:
			t.declined = append(t.declined, declined{m, e.ppb, x.local()})
		}
	}
	if !slices.Contains(held, '1') {
		held = nil
	}
	x.want(t, c.seqno, string(held))
}

// need requests a message, unless the node must wait for another neighbour.
func (x *exchange) need(t *contact, m *message) {
	if t.indexOfRequest(m) >= 0 || !x.lacks(t, m) {
		return
	}
	if r := x.requested[m]; r != nil {
		r.others = append(r.others, t)
	} else {
		x.request(t, m)
	}
}

func (x *exchange) request(t *contact, m *message) {
	r := &request{message: m}
	t.requests, t.unsent, t.largest = append(t.requests, r), append(t.unsent, m), max(t.largest, m.size)
	if x.requested[m] == nil {
		x.requested[m] = r
	}
}

// want queues the wants for the unsent requests. The first acknowledges a seqno, unless that is 0.
func (x *exchange) want(t *contact, seqno uint64, held string) {
	for ; seqno != 0 || len(t.unsent) > 0; seqno, held = 0, "" {
		c, rule := &control{header: header{typ: want, seqno: seqno, held: held}}, ruleRetries
		for _, m := range t.unsent[:x.fitting(t, len(t.unsent), func(int) int { return idBytes })] {
			c.entries = append(c.entries, entry{id: m.id, destination: sim.Everyone})
			switch {
			case x.requested[m] == nil: // a repeat
			case x.strategy == "prophet" && m.destination != x.id:
				rule = ruleProphet
			default:
				rule = ruleWants
			}
		}
		t.unsent = t.unsent[len(c.entries):]
		x.reply(t, c, rule)
	}
	if t.repeat == nil && len(t.requests) > 0 {
		for _, r := range t.requests {
			r.watched = true
		}
		x.awaitAnswers(t)
	}
}

func (x *exchange) wantFromAll() {
	for _, t := range x.open {
		x.want(t, 0, "")
	}
}

// awaitAnswers starts the timer for the watched requests anew.
func (x *exchange) awaitAnswers(t *contact) {
	t.repeat.cancel()
	t.repeat = x.after(t, x.patience(t, x.takes(x.direction(t.peer, x.id), t.largest), t.repeats), ruleRetries, func() {
		if t.repeat = nil; len(t.replies) > 0 {
			x.awaitAnswers(t)
			return
		}
		for _, r := range slices.Clone(t.requests) {
			if !r.watched {
				continue
			}
			if x.release(r); x.lacks(t, r.message) {
				t.unsent = append(t.unsent, r.message)
			} else {
				t.requests = without(t.requests, t.indexOfRequest(r.message))
			}
		}
		t.repeats += min(len(t.unsent), 1)
		x.wantFromAll()
	})
}

// release lets the contacts that wait for a request ask for its message.
func (x *exchange) release(r *request) {
	if x.requested[r.message] != r {
		return
	}
	delete(x.requested, r.message)
	for _, t := range r.others {
		if !t.ended {
			x.need(t, r.message)
		}
	}
}

// answered handles a STORE_GONE, or any packet with a message, even one that the node drops.
func (x *exchange) answered(from sim.NodeID, m *message) {
	t, _ := x.find(from)
	if t == nil || t.indexOfRequest(m) < 0 {
		return
	}
	t.Note(x.trigger)
	i := t.indexOfRequest(m)
	r := t.requests[i]
	if t.requests = without(t.requests, i); len(t.requests) == 0 {
		t.repeat.cancel()
		t.repeat, t.repeats = nil, 0
	} else if r.watched {
		t.repeats = 0
		x.awaitAnswers(t)
	}
	x.release(r)
	x.wantFromAll()
}

// latestContact returns the node's latest contact with a peer, or nil.
func (n *node) latestContact(peer sim.NodeID) *contact {
	if known := n.contacts.Find(n.id, peer); known != nil {
		return known.latest
	}
	return nil
}

// repeats reports whether the node has sent a control message before.
func (n *node) repeats(to sim.NodeID, c *control) bool {
	if t := n.latestContact(to); c.typ == want {
		return len(c.entries) == 0 || t != nil && t.indexOfRequest(n.byID[c.entries[0].id]) >= 0
	}
	return c.typ != gone && c.seqno <= n.seqno
}
