package storemodel

import (
	"fmt"
	"slices"
	"sort"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/machine"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// message is an envelope that stores may hold.
type message struct {
	id                  string
	origin, destination sim.NodeID
	size                int64
	created             clock.Time // by the origin's clock
}

// String implements fmt.Stringer.
func (m *message) String() string { return fmt.Sprintf("message %.8s", m.id) }

// messageOf returns the message of an event. A new message's event must be its envelope_sent.
func (m *model) messageOf(e *trace.Event) *message {
	known := &m.messages[m.envelope(e)]
	if *known == nil {
		*known = &message{e.ID.String(), e.Origin, e.Destination, e.Size, e.T.Add(e.Skew)}
		m.byID[(*known).id] = *known
	}
	return *known
}

// item is a message in a store.
type item struct {
	*message
	path    []sim.NodeID
	expires clock.Time
	copies  int32 // 0 once it has left
	put     *trace.Event
}

// store holds all that a node keeps across a crash that loses nothing.
type store struct {
	machine.State
	held              map[*message]*item
	byEntry, byExpiry []*item
	used              int64
	finished, dropped history
	blocked           map[sim.NodeID]bool
	routedAround      map[sim.NodeID]bool // the blocks at contact_graph's last search
	seqno             uint64              // number of offers, tables and wants so far
	predictabilities

	expiry   *timer
	expiryAt clock.Time // by the node's clock
}

func (s *store) init(struct{}) {
	s.held, s.blocked, s.routedAround = map[*message]*item{}, map[sim.NodeID]bool{}, map[sim.NodeID]bool{}
}

// history numbers the additions to a set of messages.
type history struct {
	latest map[*message]int64
	count  int64
}

func (h *history) add(m *message) {
	if h.count++; h.latest == nil {
		h.latest = map[*message]int64{}
	}
	h.latest[m] = h.count
}

// remembers reports whether a message was added after the first additions, and not yet forgotten.
func (n *node) remembers(h *history, m *message, first int64) bool {
	return h.latest[m] > max(first, h.count-n.Scenario.Routing.SeenMax)
}

// knows reports whether a message is a duplicate.
func (n *node) knows(m *message) bool { return n.held[m] != nil || n.remembers(&n.finished, m, 0) }

func (n *node) weight(m *message) int64 {
	if n.size.Unit == schema.QueueBytes {
		return m.size
	}
	return 1
}

func (n *node) fits(weight int64) bool {
	return n.size.Unit == schema.Unlimited || weight <= n.size.Max
}

func (n *node) expiryOf(m *message) clock.Time {
	if n.Lifetime == 0 {
		return clock.Never
	}
	return m.created.Add(n.Lifetime)
}

// refusal returns why the store must refuse a message, if it must.
func (n *node) refusal(m *message, expires clock.Time) trace.Reason {
	switch {
	case n.held[m] != nil:
		return trace.Duplicate
	case n.local() >= expires:
		return trace.Expired
	case !n.fits(n.weight(m)), n.Drop == "newest" && !n.fits(n.used+n.weight(m)):
		return trace.BufferFull
	}
	return trace.NoReason
}

// refusals has the rule and the settings behind each refusal.
var refusals = map[trace.Reason]struct{ rule, settings string }{
	trace.Duplicate:  {"B3", "routing.seen_max"},
	trace.Expired:    {"B2", "store.lifetime"},
	trace.BufferFull: {"B1", "store.size store.drop"},
}

// wrongRefusal reports that a node refuses a message or accepts it by mistake.
func (n *node) wrongRefusal(e *trace.Event, reason trace.Reason, format string, args ...any) {
	n.fail(n.store.Violation(refusals[reason].rule, e, "%s %s", n.name(), fmt.Sprintf(format, args...)).Given(refusals[reason].settings))
}

// arrive begins the step in which a packet with a message arrives. e is its first event at the node.
func (n *node) arrive(e, packet *trace.Event) {
	n.endStep()
	m := n.messageOf(packet)
	duplicate := n.knows(m) && !n.blocked[packet.Node] && !n.blocked[m.origin]
	if duplicate && e.Reason != trace.Duplicate {
		n.wrongRefusal(e, trace.Duplicate, "does not drop %s as a duplicate, although it holds it or has finished with it", m)
	} else if !duplicate && e.Reason == trace.Duplicate {
		n.wrongRefusal(e, trace.Duplicate, "drops %s as a duplicate, although it neither holds nor remembers it, or blocks its sender", m)
	}
	if n.arrival, n.admitted = e, false; e.Kind == trace.EnvelopeDelivered || e.Reason.ByHandler() {
		n.finished.add(m)
		n.store.Note(e)
		if n.PayloadOf(e).IsCIP {
			n.mayReview()
		}
	}
}

// finishArrival ends the step in which a message arrived, if there is one.
func (n *node) finishArrival() {
	e := n.arrival
	if e == nil {
		return
	}
	n.arrival = nil
	m, packet := n.messageOf(e), n.cause(e)
	for packet.Kind != trace.EnvelopeTransmitted {
		packet = n.cause(packet)
	}
	passesOn := m.destination == sim.Everyone && (e.Kind == trace.EnvelopeDelivered || e.Reason.ByHandler()) &&
		e.Misdeed == trace.NoMisdeed && !n.delays && int64(len(e.Path)) <= n.Scenario.Routing.MaxHops
	if passesOn && !n.admitted && n.refusal(m, n.expiryOf(m)) == trace.NoReason {
		n.fail(n.store.Violation("B10", e, "%s does not store the broadcast %s, although its store can take it", n.name(), m).Given("store.size store.lifetime"))
	}
	if x, ok := n.router.(*exchange); ok && !n.opaque() {
		n.trigger = e
		x.answered(packet.Node, m)
	}
}

// refused checks the drop of a message that would otherwise enter the store.
func (n *node) refused(e *trace.Event) {
	switch m := n.messageOf(e); {
	case e.Reason == trace.NoRoute && n.carries(m):
		n.fail(n.store.Violation("B10", e, "%s drops %s as no_route, although %s carries it", n.name(), m, n.strategy).Given("routing.strategy"))
	case e.Reason == trace.Expired, e.Reason == trace.BufferFull:
		if n.refusal(m, n.expiryOf(m)) != e.Reason {
			n.wrongRefusal(e, e.Reason, "refuses %s as %v, although %s", m, e.Reason, n.condition(m))
		}
	}
}

func (n *node) carries(m *message) bool {
	return m.destination != sim.Everyone || n.strategy == "epidemic"
}

// condition describes the facts that decide whether a message may enter the store.
func (n *node) condition(m *message) string {
	return fmt.Sprintf("its age is %v, it needs %d of the store, and %d are used", n.local().Sub(m.created), n.weight(m), n.used)
}

// put handles a store_put, which either adds a message or reduces its copies.
func (n *node) put(e *trace.Event) {
	m, verb := n.messageOf(e), stores
	if e.Copies == 0 || n.cause(e).ID != e.ID {
		verb = forwards
		if it := n.held[m]; it != nil && n.opaque() {
			n.carried[e.Seq+1], it.copies = it.copies-e.Copies, e.Copies
			return
		}
	} else if len(n.expected) == 0 || n.expected[0].verb == sends {
		n.admit(e)
	}
	n.observe(e, step{verb: verb, message: m, copies: e.Copies, used: e.Used})
}

// admit predicts the steps by which the message of a store_put enters the store.
func (n *node) admit(put *trace.Event) {
	packet := n.cause(put)
	m := n.messageOf(packet)
	it := &item{message: m, path: packet.Path, expires: n.expiryOf(m), copies: n.copiesOf(packet), put: put}
	if packet.Misdeed == trace.Altered && n.Lifetime > 0 {
		it.expires++ // a tamperer adds a nanosecond to created_at
	}
	switch {
	case packet.Kind == trace.EnvelopeTransmitted:
		n.input(put)
		n.arrive(put, packet)
	case packet.Misdeed == trace.Altered && m.destination != sim.Everyone:
		n.input(packet)
		n.arrive(packet, n.cause(packet))
	default:
		n.input(packet)
	}
	for len(n.reviews) > 0 {
		n.review()
	}
	if reason := n.refusal(m, it.expires); reason != trace.NoReason {
		n.wrongRefusal(put, reason, "stores %s, but must refuse it as %v: %s", m, reason, n.condition(m))
		return
	} else if m.destination == n.id {
		n.wrongRefusal(put, trace.Duplicate, "stores %s, although it is the destination", m)
	} else if !n.carries(m) {
		n.fail(n.store.Violation("B10", put, "%s stores the broadcast %s, which %s does not carry", n.name(), m, n.strategy).Given("routing.strategy"))
	}
	n.trigger, n.admitted = put, n.admitted || n.arrival != nil && n.arrival.ID == put.ID
	for !n.fits(n.used + n.weight(m)) {
		n.expect(step{verb: drops, message: n.byEntry[0].message, reason: trace.BufferFull, rule: "B1", settings: "store.size store.drop"})
		n.drop(n.byEntry[0])
	}
	i := sort.Search(len(n.byExpiry), func(i int) bool { return n.byExpiry[i].expires > it.expires })
	n.held[m], n.byEntry, n.byExpiry, n.used = it, append(n.byEntry, it), slices.Insert(n.byExpiry, i, it), n.used+n.weight(m)
	n.expect(step{verb: stores, message: m, copies: it.copies, used: n.used, rule: "B1", settings: "store.size store.copies"})
	if n.router != nil { // otherwise the node is down, which the oracle outages reports
		n.router.stored(it)
	}
}

// copiesOf returns the copies that a new message has, or that a packet brings.
func (n *node) copiesOf(packet *trace.Event) int32 {
	switch {
	case n.strategy != "spray_and_wait":
		return 1
	case packet.Kind == trace.EnvelopeSent:
		return int32(n.Copies)
	}
	for packet != &noEvent && !n.FromStore(packet) {
		packet = n.cause(packet)
	}
	return max(1, n.carried[packet.Seq])
}

func (n *node) ruleOfCopies() string {
	if n.strategy == "contact_graph" {
		return "B13"
	}
	return "B11"
}

// transfer predicts that the node sends a stored message, with some of its copies or none.
func (n *node) transfer(it *item, copies int32, s step) {
	if copies > 0 {
		if it.copies -= copies; it.copies == 0 {
			n.remove(it)
			n.finished.add(it.message)
		}
		n.expect(step{verb: forwards, message: it.message, copies: it.copies, used: n.used, rule: n.ruleOfCopies(), settings: "routing.strategy"})
	}
	s.verb, s.message, s.copies = sends, it.message, copies
	n.expect(s)
}

func (n *node) remove(it *item) {
	n.byEntry, n.byExpiry = without(n.byEntry, slices.Index(n.byEntry, it)), without(n.byExpiry, slices.Index(n.byExpiry, it))
	delete(n.held, it.message)
	it.copies, n.used = 0, n.used-n.weight(it.message)
}

// without is like slices.Delete for one element, but takes constant time for the first.
func without[T any](items []T, i int) []T {
	if i == 0 {
		return items[1:]
	}
	return slices.Delete(items, i, i+1)
}

func (n *node) drop(it *item) {
	n.remove(it)
	n.dropped.add(it.message)
}

// left handles the drop of a stored message.
func (n *node) left(e *trace.Event) {
	m := n.messageOf(e)
	switch {
	case e.Reason == trace.Expired:
		n.expire(e, n.held[m])
		return
	case len(n.expected) > 0:
	case e.Reason == trace.BufferFull: // the message that needs the room follows
		for i := int(e.Seq); i < len(n.Events) && n.Events[i].Node == n.id && n.Events[i].T == e.T; i++ {
			if put := &n.Events[i]; put.Kind == trace.StorePut && n.cause(put).ID == put.ID {
				n.admit(put)
				break
			}
		}
	case !n.up: // a second crash begins, or an adversary abandons its id during a crash
		if e.T == n.Mesh.Nodes[n.id].Leaves || slices.ContainsFunc(e.Because, func(seq uint64) bool { return n.losesState(&n.Events[seq-1]) }) {
			n.loseStore(e)
		}
	}
	n.observe(e, step{verb: drops, message: m, reason: e.Reason})
}

// losesState reports whether a fault event belongs to a crash that loses the store.
func (s *setting) losesState(e *trace.Event) bool {
	switch kind := s.faults[e.Name].(type) {
	case schema.NodeCrash:
		return kind.Lose != "nothing"
	case schema.Churn:
		return kind.Lose != "nothing"
	}
	return false
}

func (n *node) loseStore(e *trace.Event) {
	for n.trigger = e; len(n.byEntry) > 0; n.remove(n.byEntry[0]) {
		n.expect(step{verb: drops, message: n.byEntry[0].message, reason: trace.NodeIsDown, rule: "B5", settings: "fault"})
	}
}

// expire checks that a message expires on time and in order.
func (n *node) expire(e *trace.Event, it *item) {
	switch {
	case it == nil:
		n.wrongRefusal(e, trace.Expired, "drops %s as expired, although it doesn't hold it", n.messageOf(e))
	case n.local() < it.expires:
		n.wrongRefusal(e, trace.Expired, "drops %s as expired at the age of %v", it, n.local().Sub(it.created))
	case n.byExpiry[0].expires < it.expires:
		n.wrongRefusal(e, trace.Expired, "drops %s as expired before the older %s", it, n.byExpiry[0])
	default:
		n.drop(it)
		n.store.Note(e)
	}
}

// checkExpiry checks that a step begins without expired messages. Any step notices a jump of the clock.
func (n *node) checkExpiry() {
	if len(n.byExpiry) > 0 && n.local() >= n.byExpiry[0].expires {
		it := n.byExpiry[0]
		n.wrongRefusal(it.put, trace.Expired, "does not drop %s as expired at %v, when its age is %v", it, n.now, n.local().Sub(it.created))
	}
}

// awaitExpiry sets the deadline for the next expiry, unless an earlier one is set.
func (n *node) awaitExpiry() {
	if n.router == nil || n.Lifetime == 0 || len(n.byExpiry) == 0 || n.expiry != nil && n.expiryAt <= n.byExpiry[0].expires {
		return
	}
	n.expiry.cancel()
	n.expiryAt = n.byExpiry[0].expires
	n.expiry = n.after(n.expiryAt.Sub(n.local()), func() { n.expiry = nil })
}

// obstacle is a reason not to give a message to a neighbour.
type obstacle struct{ rule, text string }

var (
	onPath   = &obstacle{"B4", "has already visited that neighbour"}
	heldBack = &obstacle{"B4", "must wait while the neighbour, its origin or its destination is blocked"}
	tooLarge = &obstacle{"B6", "exceeds the link's mtu"}
	lastCopy = &obstacle{"B11", "has one copy left, which is for the destination"}
)

// obstacle returns why the node must not give a message to a peer, or nil.
func (n *node) obstacle(it *item, to sim.NodeID) *obstacle {
	switch {
	case slices.Contains(it.path, to):
		return onPath
	case n.strategy == "spray_and_wait" && it.copies == 1 && it.destination != to:
		return lastCopy
	case n.strategy != "contact_graph" && n.exceedsMTU(it.size, to):
		return tooLarge
	case len(n.blocked) > 0 && (n.blocked[to] || n.blocked[it.origin] || n.blocked[it.destination]):
		return heldBack
	}
	return nil
}

func (n *node) exceedsMTU(size int64, to sim.NodeID) bool {
	l := n.Mesh.Link(n.id, to)
	return l != nil && l.MTU > 0 && size > l.MTU
}
