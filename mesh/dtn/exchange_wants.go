package dtn

import (
	"bytes"
	"slices"

	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// wants is the receiver's side of a contact.
type wants struct {
	droppedBefore uint64     // messages that had left the store when the contact began
	declined      []declined // under prophet, offered messages whose holder is at least as likely to deliver them

	requests []*request                    // oldest first; may include closed ones
	open     map[trace.EnvelopeID]*request // the others
	unsent   []trace.EnvelopeID            // of the requests that are in no want yet
	largest  int64                         // size of any requested message

	// One timer watches the requests that were open when it began. Their arrivals restart it, but later
	// ones don't, so that steady traffic can't hide a loss.
	timer   uint64 // its tag; 0 if no request is open
	repeats int    // since the latest of these arrivals
}

// request is a message that the node has asked a neighbour for.
type request struct {
	id              trace.EnvelopeID
	size            int64
	others          []*contact // in which it was offered since
	watched, closed bool
}

// lacks reports whether the node needs a message from a contact. Without the check for dropped
// messages, two full stores would swap them for as long as the contact lasts.
func (x *exchange) lacks(t *contact, id trace.EnvelopeID) bool {
	return !x.knows(id) && !x.dropped.addedAfter(t.droppedBefore, id)
}

func (x *exchange) takeOffer(c *mesh.Context, t *contact, p *payload) {
	held := bytes.Repeat([]byte{'0'}, len(p.offered))
	for i, offered := range p.offered {
		e := &offered.envelope
		switch it := x.store.byID[e.ID]; {
		case it != nil:
			held[i] = '1'
			it.holders.add(t.index)
		case x.finished.has(e.ID):
			held[i] = '1'
		case x.dropped.addedAfter(t.droppedBefore, e.ID):
		case x.prophet == nil || e.Destination == x.config.Self || x.prophet.of(c.Now, e.Destination) > p.predicted[i]:
			x.need(t, e.ID, e.Size)
		case len(t.declined) < maxDeclined:
			t.declined = append(t.declined, declined{e.ID, e.Size, e.Destination, p.predicted[i], c.Now})
		}
	}
	if !slices.Contains(held, '1') {
		held = nil
	}
	x.ask(c, t, p.seqno, held)
}

// need requests a message in a contact, or postpones that while another neighbour is being asked.
func (x *exchange) need(t *contact, id trace.EnvelopeID, size int64) {
	switch r := x.asking[id]; {
	case t.open[id] != nil || !x.lacks(t, id):
	case r == nil:
		x.addRequest(t, id, size)
	case !slices.Contains(r.others, t):
		r.others = append(r.others, t)
	}
}

func (x *exchange) addRequest(t *contact, id trace.EnvelopeID, size int64) {
	if t.open == nil {
		t.open = map[trace.EnvelopeID]*request{}
	}
	r := &request{id: id, size: size}
	t.open[id], t.requests, t.unsent, t.largest = r, append(t.requests, r), append(t.unsent, id), max(t.largest, size)
	if x.asking[id] == nil {
		x.asking[id] = r
	}
}

// ask queues the wants for the unsent requests. If answers is the seqno of an advert, there is one in any case.
func (x *exchange) ask(c *mesh.Context, t *contact, answers uint64, held []byte) {
	for ; answers != 0 || len(t.unsent) > 0; answers, held = 0, nil {
		n := fitting(t.mtu, t.unsent, func(trace.EnvelopeID) int { return idOverhead })
		x.reply(t, &payload{typ: typeWant, seqno: answers, held: held, ids: t.unsent[:n]})
		t.unsent = t.unsent[n:]
	}
	if t.timer == 0 && len(t.open) > 0 {
		x.watch(c, t)
	}
}

func (x *exchange) askAll(c *mesh.Context) {
	for _, t := range x.contacts {
		x.ask(c, t, 0, nil)
	}
}

// watch sets the timer for all open requests.
func (x *exchange) watch(c *mesh.Context, t *contact) {
	t.requests = slices.DeleteFunc(t.requests, func(r *request) bool { return r.closed })
	for _, r := range t.requests {
		r.watched = true
	}
	x.restartTimer(c, t)
}

func (x *exchange) restartTimer(c *mesh.Context, t *contact) {
	delete(x.timers, t.timer)
	t.timer = x.after(c, t, x.patience(t, t.In.takes(x.now, t.largest), t.repeats), func(c *mesh.Context) { x.repeatWants(c, t) })
}

// repeatWants asks again for the watched messages. From then on other contacts may ask for them too,
// so that a silent neighbour can't keep them from the node.
func (x *exchange) repeatWants(c *mesh.Context, t *contact) {
	if t.timer = 0; len(t.replies) > 0 { // the wants may not have left yet
		x.restartTimer(c, t)
		return
	}
	for _, r := range t.requests {
		if r.closed || !r.watched {
			continue
		}
		if x.release(r); x.lacks(t, r.id) {
			t.unsent = append(t.unsent, r.id)
		} else {
			t.close(r)
		}
	}
	if len(t.unsent) > 0 {
		t.repeats++
	}
	x.askAll(c)
}

func (t *contact) close(r *request) {
	r.closed = true
	delete(t.open, r.id)
}

// release passes a request on to the other contacts in which its message was offered, if the node
// still needs it. It reports whether there are any.
func (x *exchange) release(r *request) bool {
	if x.asking[r.id] != r {
		return false
	}
	delete(x.asking, r.id)
	for _, t := range r.others {
		if !t.ended {
			x.need(t, r.id, r.size)
		}
	}
	return x.asking[r.id] != nil
}

// arrived implements strategy. Any copy answers a request, even a forged one, and so does STORE_GONE.
func (x *exchange) arrived(c *mesh.Context, id trace.EnvelopeID, from sim.NodeID) {
	t, _ := x.find(from)
	if t == nil || t.open[id] == nil {
		return
	}
	r := t.open[id]
	if t.close(r); len(t.open) == 0 {
		delete(x.timers, t.timer)
		t.timer, t.repeats, t.requests = 0, 0, nil
	} else if r.watched {
		t.repeats = 0
		x.restartTimer(c, t)
	}
	if x.release(r) {
		x.askAll(c)
	}
}

// suspendRequests keeps the open requests of a contact that has ended. The peer may have sent these
// messages, and would then never offer them again.
func (x *exchange) suspendRequests(c *mesh.Context, t *contact) {
	for _, r := range t.requests {
		if !r.closed {
			x.release(r)
			x.unfinished[t.peer] = append(x.unfinished[t.peer], &request{id: r.id, size: r.size})
		}
	}
	x.askAll(c)
}

// resumeRequests asks for what the previous contact with the peer has left unfinished.
func (x *exchange) resumeRequests(c *mesh.Context, t *contact) {
	for _, r := range x.unfinished[t.peer] {
		if x.lacks(t, r.id) {
			x.addRequest(t, r.id, r.size)
		}
	}
	delete(x.unfinished, t.peer)
	x.ask(c, t, 0, nil)
}
