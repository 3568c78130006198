package observe

import (
	"slices"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/internal/protocol/msgtype"
	"meshsim/sim"
	"meshsim/trace"
)

// Sessions and protocols send a message again if its packet runs out of hops, so it is lost later, to another cause.
// A pair of nodes is therefore stranded from when the hop limit keeps a packet from one to the other until the next
// one arrives. Only the messages that wait in that time may be lost because of the limit.

// stranding is the part of Metrics that follows such pairs. Its maps have at most one entry for each pair or asker,
// and are nil until a packet meets the limit.
type stranding struct {
	until map[nodePair]clock.Time // by the direction of the packet; Never while the pair is stranded

	// awaitsRetry has the time of the first protocol packet that the limit has stopped since the last one arrived.
	// Other packets don't make up for it, because they may have a higher limit.
	awaitsRetry map[nodePair]clock.Time

	// lastCarrier is when the limit last stopped a packet of a custom type. A whole node may carry any message in it.
	lastCarrier clock.Time

	// delayedAskers have had a copy of a request stopped in a mesh with stores. The request may then arrive
	// by a later contact, and its answer go missing although the limit never stops it.
	delayedAskers map[asker]bool

	hasSpentBroadcast bool // see noteSpentBroadcast
	mayHaveStranded   bool // the limit has stopped a packet that would strand its pair if it had a detour

	// The lost and the overdue facts, claims, handshakes and answers to them, which belong to no tally.
	protocolsLost, protocolsOverdue int64
}

// asker is a node that sends the requests of a traffic entry.
type asker struct {
	entry int32
	node  sim.NodeID
}

// causesWhileKept are the ways to lose a message that a session or store can't pass on.
var causesWhileKept = []trace.LossCause{
	trace.Overflow, trace.SessionEnd, trace.Unreached,
	trace.NoRoute.LossCause(), trace.NodeIsDown.LossCause(), trace.Expired.LossCause(), trace.BufferFull.LossCause(),
}

// outOfHops returns s.OutOfHops. tallied is what the part's tallies add to lost_by.hop_limit.
func (p *TrafficPart) outOfHops(s *trace.ClassSummary, tallied int64) int64 {
	m := p.metrics
	n := s.LostBy[trace.HopLimit]
	if isTotal := p.entry < 0 && p.class == 0 && !p.ofNode; isTotal {
		n += m.stranding.protocolsLost + m.stranding.protocolsOverdue
	}
	if !m.cfg.PlansWithinLimit {
		return n + tallied
	}
	for _, cause := range causesWhileKept { // no drop shows which messages the planner has refused
		n += s.LostBy.Of(cause)
	}
	return n + s.InFlight - s.Undecided
}

func (m *Metrics) addOutOfHops(of owner, n int64) {
	if n != 0 {
		m.each(of, func(t *tally, _ *window) { t.outOfHops += n })
	}
}

// onHopLimit follows a packet that the limit has dropped. It doesn't wait for the other copies of a flood,
// since a fault may hold them for ever. If one of them arrives, that ends the stranding.
func (m *Metrics) onHopLimit(e *trace.Event, r *record) {
	switch {
	case isApplication(e) && !e.Segment(): // nobody sends it again
		m.noteDelayedAsker(e)
	case msgtype.Lookup(e.Type) == nil && !m.isDishonest(e.Origin):
		m.stranding.lastCarrier = e.T
	case e.Destination == sim.Everyone, r.arrived, r.stranded:
	case m.mayStrand(e):
		m.stranding.mayHaveStranded = true
		if m.hasDetour(e, r) {
			m.strand(e, r)
		}
	}
}

// noteDelayedAsker follows a copy of an application's message that the limit has stopped.
func (m *Metrics) noteDelayedAsker(e *trace.Event) {
	if m.cfg.Stores == nil {
		return
	}
	entry := m.entryOf(e.Flow)
	if e.Type != m.entries[entry].Request {
		return
	}
	if m.stranding.delayedAskers == nil {
		m.stranding.delayedAskers = map[asker]bool{}
	}
	m.stranding.delayedAskers[asker{entry, e.Origin}] = true
}

// inheritLimit marks a new message if it answers a delayed asker.
func (m *Metrics) inheritLimit(e *trace.Event, r *record) {
	if e.Type != m.entries[r.entry].Answer || !m.stranding.delayedAskers[asker{r.entry, e.Destination}] {
		return
	}
	m.markLimited(r, e.Destination)
}

// markLimited makes the missed deliveries of a message count, although it may have no stop at the limit.
func (m *Metrics) markLimited(r *record, destination sim.NodeID) {
	m.messageOf(r).limited = true
	m.misses.lists.open(&r.account, destination) // it may become overdue without a stop
}

// noteSpentBroadcast marks a delivered broadcast if the limit keeps its receiver from storing it for a later
// contact. No event shows that, unless the receiver has such a contact already.
func (m *Metrics) noteSpentBroadcast(e *trace.Event, r *record) {
	if len(e.Path)-1 < m.cfg.HopLimit.Lowest || !m.attributes(e) {
		return
	}
	graph := m.cfg.Graph()
	leadsOn := func(l forwarding.Link) bool { return !slices.Contains(e.Path, l.To) }
	if !graph.Relays(e.Node) || !slices.ContainsFunc(graph.Out(e.Node), leadsOn) {
		return
	}
	m.stranding.hasSpentBroadcast = true
	m.noteDelayedAsker(e)
	m.markLimited(r, e.Destination)
}

// mayStrand reports whether a packet's loss to the limit would change anything. That saves most searches for a detour.
func (m *Metrics) mayStrand(e *trace.Event) bool {
	return m.stranding.until[nodePair{e.Origin, e.Destination}] != clock.Never || m.isProtocolTraffic(e, e.Origin, e.Destination)
}

// hasDetour reports whether a dropped packet might have reached its destination with more hops.
func (m *Metrics) hasDetour(e *trace.Event, r *record) bool {
	if m.cfg.Graph == nil {
		return true
	}
	if m.cfg.Stores == nil && m.isCutOffDuringAnyDetour(e.Destination, e.T) {
		return false
	}
	search := &m.misses.search
	var noStops int32
	search.load(m, endedMessage{e.ID, e.Origin, e.Destination, e.T}, &pastRecord{account: r.account}, &noStops)
	if m.cfg.Stores == nil {
		search.findDetours([]sim.NodeID{e.Node}, e.T)
	} else {
		search.findStoredDetours([]sim.NodeID{e.Node}, e.T)
	}
	return search.hasDetourTo(e.Destination)
}

// strand records that the hop limit keeps a packet from its destination.
func (m *Metrics) strand(e *trace.Event, r *record) {
	s := &m.stranding
	if s.until == nil {
		s.until = map[nodePair]clock.Time{}
		s.awaitsRetry = map[nodePair]clock.Time{}
	}
	pair := nodePair{e.Origin, e.Destination}
	s.until[pair] = clock.Never
	r.stranded = true
	if !m.isProtocolTraffic(e, e.Origin, e.Destination) {
		return
	}
	isClaim := m.transit.meetLimit(e.ID)
	if isClaim { // its own retries are known, so other packets need not stand in for them
		return
	}
	if _, isRepeated := s.awaitsRetry[pair]; isRepeated {
		r.outOfHops = true
		s.protocolsLost++
	} else {
		s.awaitsRetry[pair] = e.T
	}
}

// endStranding follows a packet that has been delivered.
func (m *Metrics) endStranding(e *trace.Event, r *record) {
	if e.Destination != e.Node {
		return
	}
	s := &m.stranding
	pair := nodePair{e.Origin, e.Node}
	if s.until[pair] == clock.Never {
		s.until[pair] = e.T
	}
	if slices.Contains(m.cfg.HopLimit.ProtocolTypes, e.Type) {
		delete(s.awaitsRetry, pair)
	}
	if r.outOfHops { // the limit had stopped only a spare copy
		r.outOfHops = false
		s.protocolsLost--
	}
}

// isProtocolTraffic reports whether an event is about a measured fact, claim or handshake between honest nodes.
func (m *Metrics) isProtocolTraffic(e *trace.Event, from, to sim.NodeID) bool {
	isHonest := !m.isDishonest(from) && !m.isDishonest(to)
	return slices.Contains(m.cfg.HopLimit.ProtocolTypes, e.Type) && m.within(e.T) && isHonest
}

// isStranded reports whether a session has lacked either direction while it held a message.
func (s *stranding) isStranded(h *heldMessage) bool {
	return max(s.until[nodePair{h.origin, h.peer}], s.until[nodePair{h.peer, h.origin}], s.lastCarrier) > h.sent
}

// giveUpStranded counts a message that its session has given up, if the limit may be why. It reports whether it did.
func (m *Metrics) giveUpStranded(h *heldMessage, why trace.LossCause) bool {
	switch {
	case !m.stranding.isStranded(h) || !slices.Contains(causesWhileKept, why):
		return false
	case h.measured:
		m.addOutOfHops(h.owner, 1)
	case h.ofProtocol:
		m.stranding.protocolsLost++
	}
	return true
}

// countOverdueOutOfHops counts the unfinished work that the limit may have stopped. It starts anew, because End
// may be called again.
func (m *Metrics) countOverdueOutOfHops(places map[int32]trace.Place) {
	s := &m.stranding
	m.transit.countDropped()
	m.matureClaims()
	s.protocolsOverdue = m.transit.outOfHops.olderThan(m.cfg.Grace, m.now)
	m.everyTally(func(t *tally) { t.outOfHopsAtEnd = 0 })
	m.countOverdueDetours(places)
	protocolCutoff := m.now - clock.Time(m.cfg.Grace)
	for i := range m.sessions.held {
		switch h := &m.sessions.held[i]; {
		case !h.present || !s.isStranded(h):
		case h.measured && h.sent < m.messageCutoff(&m.entries[h.entry], nil):
			m.each(h.owner, func(t *tally, _ *window) { t.outOfHopsAtEnd++ })
		case h.ofProtocol && h.sent < protocolCutoff:
			s.protocolsOverdue++
		}
	}
	for _, lostAt := range s.awaitsRetry { //meshsim:allow maprange: a count doesn't depend on the order
		if lostAt < protocolCutoff {
			s.protocolsOverdue++
		}
	}
}
