package trace

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
)

// Most collisions of a flood are harmless, because their receiver gets the message from another
// frame. Blaming them would hide that a node is out of range or beyond the hop limit. So they are
// kept apart from the other drops until the broadcast has no copy left.

// MissesReceiver reports whether the event drops a broadcast by a collision or half duplex. Such a
// drop is the cause of a loss if, and only if, its peer is a receiver that never gets the message.
func (e *Event) MissesReceiver() bool {
	return (e.Reason == Collision || e.Reason == HalfDuplex) && e.Kind == EnvelopeDropped && e.Destination == sim.Everyone
}

type miss struct {
	receiver sim.NodeID
	reason   Reason
}

// missLog holds the misses of the broadcasts in flight.
type missLog struct {
	of map[EnvelopeID][]miss

	// A broadcast may have no copy between its delivery and its forwarding, so its misses are
	// kept until the instant is over.
	closed   []EnvelopeID
	closedAt clock.Time
}

func (l *Ledger) hasReached(r *record, node sim.NodeID) bool {
	return r.marks.has(deliveredAt(node), &l.table.sets)
}

// noteMiss remembers a drop for which MissesReceiver holds.
func (m *Metrics) noteMiss(e *Event, r *record) {
	if m.misses.of == nil {
		m.misses.of = map[EnvelopeID][]miss{}
	}
	if e.Peer != e.Origin && !m.ledger.hasReached(r, e.Peer) {
		m.misses.of[r.id] = append(m.misses.of[r.id], miss{e.Peer, e.Reason})
	}
}

// lastMiss is called when an envelope has no copy left. It returns the reason of the last miss of
// a node that still lacks it, or NoReason.
func (m *Metrics) lastMiss(e *Event, r *record) Reason {
	log := &m.misses
	if log.closedAt != e.T {
		m.forgetMisses()
		log.closedAt = e.T
	}
	misses := slices.DeleteFunc(log.of[r.id], func(x miss) bool { return m.ledger.hasReached(r, x.receiver) })
	if len(misses) == 0 {
		delete(log.of, r.id)
		return NoReason
	}
	log.of[r.id], log.closed = misses, append(log.closed, r.id)
	return misses[len(misses)-1].reason
}

// forgetMisses ends the lists of the broadcasts that have stayed without a copy. Each keeps its
// cause, in case an adversary replays it.
func (m *Metrics) forgetMisses() {
	log, table := &m.misses, &m.ledger.table
	for _, id := range log.closed {
		place, misses := table.place(&id, uint32(id.Hash())), log.of[id]
		if place >= 0 && len(misses) > 0 {
			past := table.pastAt(place)
			if past.record >= 0 {
				continue
			}
			past.dropped = misses[len(misses)-1].reason
		}
		delete(log.of, id)
	}
	log.closed = log.closed[:0]
}
