package observe

import (
	"cmp"
	"slices"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/sim"
	"meshsim/trace"
)

// missSearch finds the cause of each missed delivery of one message. It removes the nodes that got
// the message from the forwarding graph. A receiver's cause is then the nearest stop on a link into
// what remains, so the search spreads the stops over the remaining nodes, breadth first.
//
// A receiver that no stop can reach was cut off by the graph itself. The search then crosses the
// links from mute nodes, and finally those without contact.
type missSearch struct {
	metrics  *Metrics
	graph    *forwarding.Graph
	contacts contactPlan
	open     bool // no barrier or gap lies between any two nodes

	message endedMessage
	head    *int32 // of its stops

	// By node. Stops are given by their indices, and 0 means none.
	state []nodeState
	cause []int32 // why the node missed the message
	exit  []int32 // why the message left the node on no link

	queue  []sim.NodeID // the nodes that have the message or a cause, by distance from the former
	missed []sim.NodeID // the expected receivers that lack the message, in ascending order

	// The result of findDetours: the nodes that it visited, and when the packet would have reached each at the latest, or 0.
	// findStoredDetours gives the earliest times instead.
	detoured []sim.NodeID
	arrivals []clock.Time

	allContacts contactPlan // unlike contacts, it keeps those that have ended; nil until findStoredDetours needs it
}

type nodeState uint8

const (
	lacking nodeState = iota
	holding           // the node could pass the message on, but it was not delivered there
	delivered
)

// barrier is a reason why the graph itself doesn't carry a message over a link.
type barrier uint8

const (
	noBarrier barrier = iota
	muteSender
	noContact
)

// load finds the nodes that got a message.
func (s *missSearch) load(m *Metrics, message endedMessage, past *pastRecord, head *int32) {
	if s.graph == nil {
		n := m.cfg.Nodes
		*s = missSearch{metrics: m, graph: m.cfg.Graph(), state: make([]nodeState, n), cause: make([]int32, n), exit: make([]int32, n)}
		s.contacts = newContactPlan(s.graph, m.cfg.Contacts)
		s.open = s.contacts == nil && s.graph.FloodsEverywhere()
	}
	s.message, s.head = message, head
	s.findHolders(past)
}

// begin gives a cause to the nodes next to those that got the message. It may add derived stops to
// the list.
func (s *missSearch) begin(m *Metrics, message endedMessage, past *pastRecord, head *int32) {
	s.load(m, message, past, head)
	s.placeStops()
	s.crossFromHolders()
}

// commonCause returns a stop whose reason all missed deliveries share, if that is certain without
// visiting them, and otherwise nil. This keeps a local flood cheap in a large mesh.
func (s *missSearch) commonCause() (common *stop) {
	if !s.open || !s.isBoundByGraph() {
		return nil
	}
	for _, from := range s.queue {
		if s.state[from] != delivered && (s.message.destination == sim.Everyone || s.message.destination == from) {
			return nil // it has a cause of its own
		}
		for _, link := range s.graph.Out(from) {
			if s.state[link.To] != lacking {
				continue
			}
			cause := s.stop(s.cause[link.To])
			if cause == nil || common != nil && cause.reason != common.reason {
				return nil
			}
			common = cause
		}
	}
	return common
}

// finish sets missed, and the cause of each of those nodes.
func (s *missSearch) finish(past *pastRecord) {
	if s.findMissed(past); len(s.missed) == 0 {
		return
	}
	holders := len(s.queue)
	for node, cause := range s.cause {
		if cause != 0 && s.state[node] == lacking {
			s.queue = append(s.queue, sim.NodeID(node))
		}
	}
	slices.SortStableFunc(s.queue[holders:], s.compareCauses)
	s.spread(holders, noBarrier)
	if s.isBoundByGraph() {
		s.spread(0, muteSender)
		s.spread(0, noContact)
	}
	s.blameTheRest()
}

// isBoundByGraph reports whether the message would have crossed every usable link at once. A stored
// or routed message might have found a path later.
func (s *missSearch) isBoundByGraph() bool {
	return s.metrics.spreads(s.message) && s.metrics.cfg.Stores == nil
}

func (s *missSearch) stop(i int32) *stop { return s.metrics.misses.lists.at(i) }

// derive adds a stop that has no event.
func (s *missSearch) derive(from, to sim.NodeID, why trace.Reason, layer trace.Layer) int32 {
	return s.metrics.misses.lists.add(s.head, stop{from: from, to: to, reason: why, layer: layer, derived: true})
}

// findHolders sets state, and starts the queue with the nodes that got the message.
func (s *missSearch) findHolders(past *pastRecord) {
	clear(s.state)
	clear(s.cause)
	clear(s.exit)
	s.queue = s.queue[:0]
	raise := func(node sim.NodeID, to nodeState) {
		if s.state[node] == lacking {
			s.queue = append(s.queue, node)
		}
		s.state[node] = max(s.state[node], to)
	}
	for _, stop := range s.metrics.misses.lists.all(*s.head) {
		raise(stop.from, holding) // the ledger has no mark for a node that only stores or drops a message
	}
	broadcast := s.message.destination == sim.Everyone
	if broadcast {
		raise(s.message.origin, delivered)
	}
	past.marks.each(&s.metrics.ledger.table.sets, func(m mark) {
		switch node := m.node(); {
		case m == processedAt(node):
			raise(node, holding)
		case broadcast:
			raise(node, delivered)
		}
	})
	slices.Sort(s.queue)
}

func (s *missSearch) findMissed(past *pastRecord) {
	s.missed = s.missed[:0]
	if s.message.destination != sim.Everyone {
		s.missed = append(s.missed, s.message.destination)
		return
	}
	for node := range sim.NodeID(len(s.state)) {
		if s.state[node] != delivered && s.metrics.roster.wasUp(node, past.message.seq) {
			s.missed = append(s.missed, node)
		}
	}
}

// placeStops gives each node the best stop on its incoming links, and the best one for all its
// outgoing links.
func (s *missSearch) placeStops() {
	stops := s.metrics.misses.lists.all(*s.head)
	for i, stop := range stops {
		if stop.to == sim.Everyone {
			s.offer(&s.exit[stop.from], i)
		}
	}
	for i, stop := range stops {
		switch {
		case stop.to == sim.Everyone, stop.noContact:
		case s.state[stop.to] != lacking && !stop.reason.ByHandler():
		case s.exit[stop.from] != 0 && s.stop(s.exit[stop.from]).outranks(stop): // the sender still had a copy
			s.offer(&s.cause[stop.to], s.exit[stop.from])
		default:
			s.offer(&s.cause[stop.to], i)
		}
	}
}

// offer stores a stop in best if it outranks the one there.
func (s *missSearch) offer(best *int32, stop int32) {
	if s.stop(stop).outranks(s.stop(*best)) {
		*best = stop
	}
}

// crossFromHolders explains the usable links from the nodes that got the message to those that didn't.
func (s *missSearch) crossFromHolders() {
	for _, from := range s.queue {
		for i, link := range s.graph.Out(from) {
			if s.state[link.To] != lacking || s.barrierOn(from, i) != noBarrier {
				continue
			}
			if s.cause[link.To] == 0 && s.metrics.spreads(s.message) && s.metrics.Peers().Level(from, link.To) == trace.TrustBlocked {
				s.cause[link.To] = s.derive(from, sim.Everyone, trace.Blocked, trace.Node)
			} else if s.exit[from] != 0 {
				s.offer(&s.cause[link.To], s.exit[from])
			}
		}
	}
	if !s.metrics.spreads(s.message) {
		return
	}
	for _, from := range s.queue {
		for i, link := range s.graph.Out(from) {
			if s.state[link.To] == lacking && s.cause[link.To] == 0 && s.barrierOn(from, i) == noBarrier {
				s.cause[link.To] = s.derive(from, link.To, trace.NoReason, trace.Wire)
			}
		}
	}
}

// compareCauses orders nodes so that the better cause wins among those equally near to a receiver.
func (s *missSearch) compareCauses(a, b sim.NodeID) int {
	x, y := s.stop(s.cause[a]), s.stop(s.cause[b])
	return cmp.Or(cmp.Compare(y.reason.Weight(), x.reason.Weight()), cmp.Compare(y.seq, x.seq))
}

// barrierOn returns the barrier on the i-th link from a node.
func (s *missSearch) barrierOn(from sim.NodeID, i int) barrier {
	switch {
	case !s.contacts.inContact(from, i, s.message.at):
		return noContact
	case from != s.message.origin && !s.graph.Relays(from):
		return muteSender
	}
	return noBarrier
}

// spread passes causes on from the nodes of the queue, beginning at an index. It crosses barriers
// up to a limit, which then become the cause.
func (s *missSearch) spread(next int, limit barrier) {
	for ; next < len(s.queue) && len(s.queue) < len(s.state); next++ {
		from := s.queue[next]
		for i, link := range s.graph.Out(from) {
			if s.state[link.To] != lacking || s.cause[link.To] != 0 {
				continue
			}
			switch b := s.barrierOn(from, i); {
			case b > limit:
				continue
			case b == noBarrier:
				s.cause[link.To] = s.cause[from]
			case b == muteSender:
				s.cause[link.To] = s.derive(from, sim.Everyone, trace.Mute, trace.Node)
			case link.Radio:
				s.cause[link.To] = s.derive(from, link.To, trace.Unheard, trace.Wire)
			default:
				s.cause[link.To] = s.derive(from, link.To, trace.LinkIsDown, trace.Wire)
			}
			s.queue = append(s.queue, link.To)
		}
	}
}

// blameTheRest gives a cause to the receivers that the search has not reached. A flood had no path
// to them, and any other message is lost to its last drop.
func (s *missSearch) blameTheRest() {
	var cause int32
	if !s.isBoundByGraph() {
		for i := range s.metrics.misses.lists.all(*s.head) {
			s.offer(&cause, i)
		}
	}
	for _, receiver := range s.missed {
		if s.cause[receiver] != 0 {
			continue
		}
		if cause == 0 {
			cause = s.derive(sim.NoNode, sim.NoNode, trace.NoReason, trace.Wire)
		}
		s.cause[receiver] = cause
	}
}
