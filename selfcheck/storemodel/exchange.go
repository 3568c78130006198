package storemodel

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
)

// exchange is the router of the strategies that offer messages and ask for them.
type exchange struct {
	*node
	starting   []sim.NodeID // neighbours whose contacts begin once the node has started
	open       []*contact   // by peer
	turns      []*contact
	epochs     map[sim.NodeID]epoch
	requested  map[*message]*request // the request for which other contacts wait
	unfinished map[sim.NodeID][]*message
}

// neighbour holds the latest contact with a neighbour.
type neighbour struct {
	machine.State
	latest *contact
}

// contact is the state of the exchange with one neighbour.
type contact struct {
	*machine.State
	line
	peer             sim.NodeID
	roundTrip        time.Duration
	ended, restarted bool

	offering, acknowledged bool
	withheldBy             map[sim.NodeID]bool // blocked peers
	unblocked              bool                // the next offer results from the end of such a block
	unoffered              [2][]*item          // for the peer, and for others
	adverts                []*advert           // that wait for the link
	unanswered             map[uint64]*advert  // by seqno
	tables                 int                 // parts that are unsent or unanswered
	tableSize              int
	tableAt                clock.Time
	pausedUntil            clock.Time
	pauses                 int

	replies []action
	toSend  []*item
	given   map[*item]int32 // copies
	split   *item           // the latest of these
	splitAt clock.Time

	droppedBefore int64
	requests      []*request // the open ones, oldest first
	unsent        []*message
	largest       int64
	repeat        *input
	repeats       int
	declined      []declined
}

func newExchange(n *node) *exchange {
	x := &exchange{
		node: n, starting: slices.Clone(n.links),
		epochs: map[sim.NodeID]epoch{}, requested: map[*message]*request{}, unfinished: map[sim.NodeID][]*message{},
	}
	for _, it := range n.byEntry {
		clear(it.holders)
	}
	n.setTimer(0, ruleOffers, x.finishStart)
	return x
}

func (x *exchange) finishStart() {
	for _, peer := range x.starting {
		x.begin(peer, true)
	}
	x.starting = nil
}

// find returns the contact with a peer, or nil, and its place in open.
func (x *exchange) find(peer sim.NodeID) (*contact, int) {
	i, found := slices.BinarySearchFunc(x.open, peer, func(t *contact, peer sim.NodeID) int { return int(t.peer - peer) })
	if !found {
		return nil, i
	}
	return x.open[i], i
}

func (x *exchange) begin(peer sim.NodeID, restarted bool) {
	t, i := x.find(peer)
	if t != nil {
		return
	}
	known, out := x.contacts.Peek(x.id, peer), x.direction(x.id, peer)
	known.Note(x.trigger)
	t = &contact{
		State: &known.State, line: line{direction: out}, peer: peer, roundTrip: out.latency + x.direction(peer, x.id).latency,
		restarted: restarted, droppedBefore: x.dropped.count, unanswered: map[uint64]*advert{}, given: map[*item]int32{},
		withheldBy: map[sim.NodeID]bool{},
	}
	if known.latest, x.open = t, slices.Insert(x.open, i, t); x.strategy == "prophet" {
		x.sendTables(t, true)
	} else {
		t.adverts = []*advert{{typ: offer, first: true, rule: ruleOffers}}
		x.offerAll(t)
	}
	for _, m := range x.unfinished[peer] {
		if x.lacks(t, m) {
			x.request(t, m)
		}
	}
	delete(x.unfinished, peer)
	x.want(t, 0, "")
}

func (x *exchange) linkChanged(peer sim.NodeID, up bool) {
	if up {
		x.begin(peer, false)
		return
	}
	x.starting = slices.DeleteFunc(x.starting, func(other sim.NodeID) bool { return other == peer })
	t, i := x.find(peer)
	if t == nil {
		return
	}
	t.Note(x.trigger)
	t.ended, x.open = true, slices.Delete(x.open, i, i+1)
	x.cut(&t.line)
	for _, r := range t.requests {
		x.release(r)
		x.unfinished[peer] = append(x.unfinished[peer], r.message)
	}
	x.wantFromAll()
	if it := t.split; it != nil && x.now < t.splitAt && it.copies > 0 && t.given[it] > 0 {
		wasLast := it.copies == 1
		if x.setCopies(it, it.copies+t.given[it]); wasLast {
			x.stored(it)
		}
	}
}

// after sets a timer of a contact, with jitter if that is between radios.
func (x *exchange) after(t *contact, wait time.Duration, rule string, fire func()) *input {
	if x.timers++; t.radio {
		draw := x.Scenario.Seed.Stream("node/"+x.Mesh.Nodes[x.id].Key+"/store").Draw(sim.Key{N: x.timers}, 0)
		wait += time.Duration(sim.Below(draw, uint64(wait/2)+1))
	}
	return x.setTimer(wait, rule, func() {
		if !t.ended {
			fire()
		}
	})
}

// patience returns the time until a repeat.
func (x *exchange) patience(t *contact, transmission time.Duration, repeats int) time.Duration {
	return doubled(max(x.Retry, 2*(t.roundTrip+min(transmission, longest))), repeats)
}

func doubled(wait time.Duration, times int) time.Duration {
	for ; times > 0 && wait < longest; times-- {
		wait *= 2
	}
	return min(wait, longest)
}

// receive handles a control message. Without a link back, the node ignores it.
func (x *exchange) receive(from sim.NodeID, c *control) {
	x.finishStart()
	t, _ := x.find(from)
	if t == nil {
		return
	}
	if t.Note(x.trigger); c.first {
		x.receiveFirst(t, c)
	}
	switch c.typ {
	case offer:
		x.receiveOffer(t, c)
	case table:
		x.receiveTable(t, c)
	case want:
		x.receiveAnswer(t, c)
		x.receiveWant(t, c)
	case gone:
		x.answered(from, x.byID[c.id])
	}
}

func (x *exchange) schedule(t *contact) {
	if !slices.Contains(x.turns, t) {
		x.turns = append(x.turns, t)
	}
}

// reply queues a want or STORE_GONE, and gives its contact the next turn.
func (x *exchange) reply(t *contact, c *control, rule string) {
	t.replies = append(t.replies, action{control: c, rule: rule})
	x.turns = slices.Insert(slices.DeleteFunc(x.turns, func(other *contact) bool { return other == t }), 0, t)
}

func (x *exchange) send() clock.Time {
	next, turns := clock.Never, x.turns
	for x.turns = nil; len(turns) > 0; turns = turns[1:] {
		t := turns[0]
		at, urgent := x.freeAt(&t.line), len(t.replies)+len(t.toSend) > 0
		if !urgent {
			at = max(at, t.pausedUntil)
		}
		switch {
		case t.ended || !urgent && len(t.adverts)+len(t.unoffered[0])+len(t.unoffered[1]) == 0:
			continue
		case at > x.now:
			next, x.turns = min(next, at), append(x.turns, t)
			continue
		case len(t.replies) > 0:
			x.sendControl(t, t.replies[0].control, t.replies[0].rule)
			t.replies = t.replies[1:]
		case urgent:
			x.serve(t, t.toSend[0])
			t.toSend = t.toSend[1:]
		default:
			x.advertise(t)
		}
		turns = append(turns, t)
	}
	return next
}

// sendControl predicts a control message. A blocked neighbour gets none.
func (x *exchange) sendControl(t *contact, c *control, rule string) {
	settings := "routing.strategy"
	if rule == ruleRetries {
		settings = "store.retry"
	}
	if x.blocked[t.peer] {
		return
	}
	if x.expect(action{verb: sends, control: c, to: t.peer, rule: rule, settings: settings, state: t.State}); t.limited {
		x.occupy(&t.line, x.sizeOf(c))
	}
}

func (x *exchange) receiveWant(t *contact, c *control) {
	for _, e := range c.entries {
		if it := x.held[x.byID[e.id]]; it == nil {
			x.reply(t, &control{header: header{typ: gone, id: e.id}}, ruleAnswers)
		} else if !slices.Contains(t.toSend, it) {
			delete(it.holders, t.peer)
			t.toSend = append(t.toSend, it)
			x.schedule(t)
		}
	}
}

// serve predicts the answer to a request.
func (x *exchange) serve(t *contact, it *item) {
	if !x.mayGive(t, it) {
		x.sendControl(t, &control{header: header{typ: gone, id: it.id}}, ruleAnswers)
		return
	}
	rule := ruleAnswers
	if t.free == x.now { // it has waited for the link
		rule = rulePacing
	}
	x.occupy(&t.line, it.size)
	if x.strategy == "spray_and_wait" && it.destination != t.peer && t.given[it] == 0 {
		t.given[it], t.split, t.splitAt = it.copies/2, it, t.free
		x.setCopies(it, it.copies-t.given[it])
	}
	it.holders[t.peer] = true
	x.expect(action{verb: sends, message: it.message, copies: t.given[it], to: t.peer, rule: rule, state: t.State})
}
