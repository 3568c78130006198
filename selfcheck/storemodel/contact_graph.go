package storemodel

import (
	"slices"

	"meshsim/clock"
	"meshsim/selfcheck/contactmodel"
	"meshsim/sim"
)

// contactGraph is the router of contact_graph.
type contactGraph struct {
	*node
	hops  map[sim.NodeID]*nextHop
	turns []*nextHop
}

// nextHop has the messages that are routed to a neighbour.
type nextHop struct {
	line
	peer    sim.NodeID
	down    bool
	booked  map[clock.Time]clock.Time // by the start of a contact
	waiting []*item                   // for a later contact
	wake    *input                    // for the first of these contacts
	wakeAt  clock.Time
	queue   []*item // for the current contact
	endsAt  clock.Time
	sending *item
}

func newContactGraph(n *node) *contactGraph {
	g := &contactGraph{node: n, hops: map[sim.NodeID]*nextHop{}}
	if len(n.byEntry) > 0 {
		n.setTimer(0, ruleEarliest, g.searchAll)
	}
	return g
}

func (g *contactGraph) hop(peer sim.NodeID) *nextHop {
	if g.hops[peer] == nil {
		g.hops[peer] = &nextHop{line: line{direction: g.direction(g.id, peer)}, peer: peer, booked: map[clock.Time]clock.Time{}}
	}
	return g.hops[peer]
}

func (g *contactGraph) linkChanged(peer sim.NodeID, up bool) {
	h := g.hop(peer)
	if h.down = !up; h.down {
		g.finishTransfer(h)
		g.cut(&h.line)
	}
	if h.down && h.sending != nil {
		h.sending = nil
		g.searchAll()
	} else if up || len(h.queue) > 0 {
		g.searchAgain(h)
	}
}

func (g *contactGraph) trustChanged(peer sim.NodeID) {
	if g.routedAround[peer] != g.blocked[peer] {
		g.routedAround[peer] = g.blocked[peer]
		g.searchAll()
	}
}

// afterBookings and afterTransfers return when a contact of the node is free.
func (g *contactGraph) afterBookings(c *contactmodel.Contact) clock.Time {
	return max(g.afterTransfers(c), g.hop(c.To).booked[c.Start])
}

func (g *contactGraph) afterTransfers(c *contactmodel.Contact) clock.Time {
	return g.freeAt(&g.hop(c.To).line)
}

func (g *contactGraph) stored(it *item) {
	c, arrival := g.firstContact(query{it, g.afterBookings})
	if c == nil {
		if c, arrival = g.firstContact(query{it, g.afterTransfers}); c == nil {
			return
		}
	}
	h := g.hop(c.To)
	h.booked[c.Start] = max(h.booked[c.Start], arrival.sent)
	switch {
	case c.Start > g.now || h.down:
		g.await(h, it, c)
	case !h.limited:
		g.setCopies(it, 0)
		g.transfer(h, it)
	default:
		if h.queue, h.endsAt = append(h.queue, it), c.End; !slices.Contains(g.turns, h) {
			g.turns = append(g.turns, h)
		}
	}
}

func (g *contactGraph) await(h *nextHop, it *item, c *contactmodel.Contact) {
	at := c.End
	if c.Start > g.now && h.radio { // the link back may come up last, which the node can't see
		at = c.Start
	}
	if at != clock.Never && (h.wake == nil || at < h.wakeAt) {
		h.wake.cancel()
		h.wake, h.wakeAt = g.setTimer(at.Sub(g.now), ruleEarliest, func() { g.searchAgain(h) }), at
	}
	h.waiting = append(h.waiting, it)
}

func (g *contactGraph) transfer(h *nextHop, it *item) {
	g.expect(action{verb: sends, message: it.message, to: h.peer, rule: ruleEarliest, settings: "routing.max_hops"})
}

func (g *contactGraph) finishTransfer(h *nextHop) {
	if h.sending == nil || h.free > g.now {
		return
	}
	if h.sending.copies > 0 {
		g.setCopies(h.sending, 0)
	}
	h.sending = nil
}

func (g *contactGraph) send() clock.Time {
	next := clock.Never
	for i := 0; i < len(g.turns); {
		h := g.turns[i]
		if g.finishTransfer(h); h.sending != nil {
			next, i = min(next, h.free), i+1
			continue
		}
		if at := g.freeAt(&h.line); len(h.queue) > 0 && at > g.now {
			next, i = min(next, at), i+1
			continue
		}
		if g.turns = slices.Delete(g.turns, i, i+1); len(h.queue) == 0 {
			continue
		}
		it := h.queue[0]
		if h.queue, g.turns = h.queue[1:], append(g.turns, h); it.copies == 0 {
			continue
		}
		if _, done := g.finishNow(h.direction, it.size); done > h.endsAt {
			g.stored(it)
			continue
		}
		h.sending = it
		g.occupy(&h.line, it.size)
		g.transfer(h, it)
	}
	return next
}

func (h *nextHop) cancelBookings() {
	h.wake.cancel()
	h.queue, h.waiting, h.wake = nil, nil, nil
	clear(h.booked)
}

// searchAgain routes the messages that wait for a neighbour.
func (g *contactGraph) searchAgain(h *nextHop) {
	items := slices.Concat(h.queue, h.waiting)
	h.cancelBookings()
	for _, it := range items {
		if it.copies > 0 {
			g.stored(it)
		}
	}
}

func (g *contactGraph) searchAll() {
	sending := map[*item]bool{}
	for _, h := range g.hops {
		h.cancelBookings()
		sending[h.sending] = true
	}
	for _, it := range slices.Clone(g.byEntry) {
		if !sending[it] {
			g.stored(it)
		}
	}
}
