package observe

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/sim"
	"meshsim/trace"
)

// The hop limit may have kept a packet from a node if a detour leads there from where the limit stopped a copy.
// A detour avoids cut links, and the nodes that have had the packet, because those would drop it as a duplicate.
// This differs from the cause of a miss, which is the nearest obstacle even if a longer path had none.

// findDetours searches for the detours to the message's receivers. It needs the holders of the packet, and avoids
// only the links that have been cut since a time.
func (s *missSearch) findDetours(stoppedAt []sim.NodeID, since clock.Time) {
	m := s.metrics
	isCut := m.cfg.HopLimit.IsCut
	hop := m.longestHop()
	s.startDetours(stoppedAt)
	for next := 0; next < len(s.detoured); next++ {
		from := s.detoured[next]
		arrival := max(s.arrivals[from], s.message.at, 1).Add(hop)
		for i, link := range s.graph.Out(from) {
			if s.hasDetourTo(link.To) || s.state[link.To] != lacking || s.barrierOn(from, i) != noBarrier {
				continue
			}
			if isCut != nil && isCut(from, link.To, since, arrival) {
				continue
			}
			s.arrivals[link.To] = arrival
			s.detoured = append(s.detoured, link.To)
			if link.To == s.message.destination {
				return
			}
		}
	}
}

// startDetours forgets the previous search.
func (s *missSearch) startDetours(stoppedAt []sim.NodeID) {
	if s.arrivals == nil {
		s.arrivals = make([]clock.Time, len(s.state))
	}
	for _, node := range s.detoured {
		s.arrivals[node] = 0
	}
	s.detoured = append(s.detoured[:0], stoppedAt...)
}

func (s *missSearch) hasDetourTo(node sim.NodeID) bool { return s.arrivals[node] != 0 }

// isCutOffDuringAnyDetour reports whether all links into a node are cut for as long as a detour from now could take.
// The search for one would then visit the whole mesh in vain.
func (m *Metrics) isCutOffDuringAnyDetour(node sim.NodeID, now clock.Time) bool {
	isCut := m.cfg.HopLimit.IsCut
	if isCut == nil {
		return false
	}
	nodes := time.Duration(m.cfg.Nodes)
	latest := now.Add(min(m.longestHop(), time.Duration(clock.Never)/nodes) * nodes)
	return !slices.ContainsFunc(m.cfg.Graph().In(node), func(l forwarding.Link) bool { return !isCut(l.From, node, now, latest) })
}

// longestHop returns the longest time that a measured transmission has taken.
func (m *Metrics) longestHop() time.Duration {
	longest := m.opening.longestHop
	for i := range m.entries {
		longest = max(longest, m.entries[i].longestHop)
	}
	return longest
}

// limitStops returns the nodes at which the hop limit stopped a message.
func (m *Metrics) limitStops(head int32) (nodes []sim.NodeID) {
	for _, s := range m.misses.lists.all(head) {
		if s.reason == trace.HopLimit {
			nodes = append(nodes, s.from)
		}
	}
	return nodes
}

// eachDetoured calls f with the receivers that the latest search found missing, and to which a detour leads.
func (m *Metrics) eachDetoured(past *pastRecord, f func(receiver sim.NodeID)) {
	search := &m.misses.search
	stoppedAt := m.limitStops(*search.head)
	if !past.measured || stoppedAt == nil && !past.message.limited {
		return
	}
	isDelayedAnswer := past.message.limited && search.message.destination != sim.Everyone
	switch {
	case m.cfg.Stores == nil:
		search.findDetours(stoppedAt, past.message.sent)
	case isDelayedAnswer: // it might have left at any earlier time
	case past.message.limited: // no stop shows where the broadcast was spent
		search.findStoredDetours(search.holders(), past.message.sent)
	default:
		search.findStoredDetours(stoppedAt, past.message.sent)
	}
	for _, receiver := range search.missed {
		if isDelayedAnswer || search.hasDetourTo(receiver) {
			f(receiver)
		}
	}
}

// countDelayedAnswer counts a lost answer that inherits the limit from its request, and has only one stop.
func (m *Metrics) countDelayedAnswer(past *pastRecord, only *stop, receiver sim.NodeID) {
	if only != nil && only.reason != trace.HopLimit {
		m.blame(&only.detoured, past, receiver)
		m.countDetoured(past, only.detoured, +1)
	}
}

// countDetoured adds lost deliveries of a message to out_of_hops, or takes them back if sign is −1.
func (m *Metrics) countDetoured(past *pastRecord, n blamedDeliveries, sign int64) {
	if n != (blamedDeliveries{}) {
		m.addOutOfHops(owner{past.entry, past.message.origin, true, past.message.cutOff}, sign*int64(n.honest))
		m.addOutOfHops(owner{past.entry, past.message.origin, false, false}, sign*int64(n.others))
	}
}

// countOverdueDetours adds the overdue deliveries to which a detour leads. A flood never ends while a fault
// holds one of its copies, so these get no cause.
func (m *Metrics) countOverdueDetours(places map[int32]trace.Place) {
	if m.ledger.reasons[trace.HopLimit] == 0 && !m.stranding.hasSpentBroadcast {
		return
	}
	m.attributePending() // the contacts can only be read in the order of time
	lists, search := &m.misses.lists, &m.misses.search
	for i := range m.ledger.table.records {
		r := &m.ledger.table.records[i]
		if r.open == 0 || r.contributes <= 0 {
			continue
		}
		past := pastRecord{account: r.account, message: *m.messageOf(r)}
		head := lists.head(&r.account)
		if m.limitStops(*head) == nil && !past.message.limited {
			continue
		}
		if !places[r.place].IsHeld() && past.message.sent >= m.messageCutoff(&m.entries[r.entry], nil) {
			continue // it is undecided
		}
		search.load(m, endedMessage{r.id, past.message.origin, lists.heads[r.place].destination, m.now}, &past, head)
		search.findMissed(&past)
		m.eachDetoured(&past, func(receiver sim.NodeID) {
			of := m.ownerOf(r.entry, past.message.origin, receiver)
			of.cutOff = past.message.cutOff
			m.each(of, func(t *tally, _ *window) { t.outOfHopsAtEnd++ })
		})
	}
}
