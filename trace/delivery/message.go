package delivery

import (
	"iter"
	"math/bits"
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
)

// Message is an application message and what has happened to it so far.
type Message[T any] struct {
	ID          trace.EnvelopeID
	Type        string
	Flow        trace.Flow
	N, Size     int64
	Origin      sim.NodeID
	Destination sim.NodeID // sim.Everyone for a broadcast
	Sent        clock.Time
	InSession   bool // a session carries it, and counts as its only copy
	Carried     bool // it counts as InSession, but custom nodes carry it in envelopes of their own

	// Expected is 1 for a unicast message. A broadcast is expected at the other nodes that
	// run when it is sent, and at any further node that receives it.
	Expected   int64
	Delivered  int64 // receivers that it has reached
	Repeats    int64 // further deliveries to those receivers
	Copies     int64 // copies made
	Duplicates int64 // copies that a receiver dropped as duplicates; those of session segments don't count

	// DropSeq is the number of the message's last drop that can explain a loss, or 0.
	DropSeq uint64

	Data T // for the user of the tracker

	order    int             // of submission
	ended    int64           // copies delivered or dropped
	dropped  drop            // the last one that outranked those before it
	misses   []drop          // of a broadcast by radio, at nodes that still lack it; for older traces
	givenUp  trace.LossCause // by a session
	consumed uint64          // hash of the copy that a node took last, and may still forward
	retired  bool            // it is in Tracker.retired

	missed map[sim.NodeID]*trace.Event // the latest delivery_missed of each receiver

	awaited, reached nodeSet // of a broadcast; disjoint
	stores           Holdings
}

// InFlight returns the number of missing deliveries if a copy is still under way, or else 0.
func (m *Message[T]) InFlight() int64 {
	if !m.Open() {
		return 0
	}
	return m.Expected - m.Delivered
}

// Lost returns the number of missing deliveries if no copy is under way, or else 0.
func (m *Message[T]) Lost() int64 { return m.Expected - m.Delivered - m.InFlight() }

// Cause returns the key of traffic.lost_by under which the lost delivery to a receiver counts.
func (m *Message[T]) Cause(receiver sim.NodeID) trace.LossCause {
	if m.givenUp != 0 {
		return m.givenUp
	}
	if e := m.Miss(receiver); e != nil {
		return e.MissCause()
	}
	return m.decisive().reason.CauseOfLoss(m.Destination)
}

// Miss returns the delivery_missed event of a receiver. It returns nil if the message took a single
// path, or if the trace is older than these events. The cause is then the drop DropSeq.
func (m *Message[T]) Miss(receiver sim.NodeID) *trace.Event { return m.missed[receiver] }

// LacksMisses reports whether a lost message took several paths, but has no delivery_missed event.
func (m *Message[T]) LacksMisses() bool {
	return m.missed == nil && !m.InSession && (m.Destination == sim.Everyone || m.ended-m.Duplicates > 1)
}

// MainCause returns the cause of most of the lost deliveries.
func (m *Message[T]) MainCause() trace.LossCause {
	if m.missed == nil {
		return m.Cause(m.Destination)
	}
	var main trace.LossCause
	counts := map[trace.LossCause]int{}
	for receiver := range m.Missing() {
		cause := m.Cause(receiver)
		if counts[cause]++; counts[cause] > counts[main] {
			main = cause
		}
	}
	return main
}

// noteMiss remembers a delivery_missed event.
func (m *Message[T]) noteMiss(e *trace.Event) {
	if m.missed == nil {
		m.missed = map[sim.NodeID]*trace.Event{}
	}
	kept := e.Clone()
	for _, receiver := range e.Voices {
		m.missed[receiver] = &kept
	}
}

// HasMisses reports whether a frame with the broadcast was lost at a node that still lacks it. If
// that node gets it after all, DropSeq may return to an earlier event.
func (m *Message[T]) HasMisses() bool { return len(m.misses) > 0 }

// drop is an envelope_dropped event.
type drop struct {
	seq    uint64
	reason trace.Reason
	peer   sim.NodeID
}

// decisive returns the drop that explains a loss best.
func (m *Message[T]) decisive() drop {
	if n := len(m.misses); n > 0 {
		return m.misses[n-1]
	}
	if m.Destination == sim.Everyone && m.dropped.reason == trace.Cancelled {
		return drop{}
	}
	return m.dropped
}

// Missing yields the expected receivers that the message has not reached, in order.
func (m *Message[T]) Missing() iter.Seq[sim.NodeID] {
	return func(yield func(sim.NodeID) bool) {
		if m.Destination != sim.Everyone && m.Delivered == 0 {
			yield(m.Destination)
		}
		for i, word := range m.awaited {
			for ; word != 0; word &= word - 1 {
				if !yield(sim.NodeID(64*i + bits.TrailingZeros64(word))) {
					return
				}
			}
		}
	}
}

// Stored returns the number of stores that hold the message.
func (m *Message[T]) Stored() int { return m.stores.Len() }

// Open reports whether a copy is under way.
// It also looks at the stores, because a trace below the level "all" has no event for a new copy.
func (m *Message[T]) Open() bool { return m.Copies > m.ended || m.Stored() > 0 }

// follow counts the copies that an event creates and ends, as observe.Ledger does. It
// reports whether the event is the first arrival at a receiver.
func (m *Message[T]) follow(e *trace.Event) bool {
	m.stores.Apply(e)
	switch e.Kind {
	case trace.SessionDeliver: // possibly after the sender gave up
		isFirst := m.arrive(e.Node)
		if m.awaited.size() == 0 {
			m.ended = 1
		}
		return isFirst
	case trace.SessionDrop:
		m.giveUp(e, trace.LostIn(e.Why))
	case trace.EnvelopeTransmitted:
		if e.Copy != 0 { // a duplicate that the link made
			m.Copies++
		}
	case trace.EnvelopeForwarded:
		m.Copies += int64(e.Copies)
		switch {
		case e.Copies == 0: // to the node's store
			if e.Injected || m.consumed == copyHash(e) { // its delivery had ended the copy
				m.Copies, m.consumed = m.Copies+1, 0
			}
		case e.Injected, m.stores.Has(e):
		case m.consumed != 0 && m.consumed == copyHash(e):
			m.consumed = 0
		default:
			m.Copies-- // the copy that arrived travels on
		}
	case trace.StorePut:
		if e.EndsTransfer() { // the copy on the link has taken its place
			m.Copies--
		}
	case trace.RadioFrame:
		m.Copies += max(int64(e.Copies)-1, 0) // the waiting copy fans out
	case trace.EnvelopeDelivered:
		m.ended++
		m.consumed = copyHash(e)
		return m.arrive(e.Node)
	case trace.EnvelopeDropped:
		m.drop(e)
	}
	return false
}

func copyHash(e *trace.Event) uint64 { return observe.CopyHash(e.ID, e.Path, e.Copy) }

// arrive counts an arrival if it is the first one at a receiver, and reports whether it is.
func (m *Message[T]) arrive(node sim.NodeID) bool {
	broadcast := m.Destination == sim.Everyone
	switch {
	case broadcast && node == m.Origin, !broadcast && node != m.Destination:
		return false
	case broadcast && m.reached.has(node), !broadcast && m.Delivered > 0:
		m.Repeats++
		return false
	case broadcast:
		if !m.awaited.has(node) {
			m.Expected++
		}
		m.awaited.remove(node)
		m.reached.add(node)
		m.misses = slices.DeleteFunc(m.misses, func(d drop) bool { return d.peer == node })
		m.DropSeq = m.decisive().seq
	}
	m.Delivered++
	return true
}

// drop ends a copy.
func (m *Message[T]) drop(e *trace.Event) {
	m.ended++
	if e.Reason.ByHandler() {
		m.consumed = copyHash(e)
	}
	switch {
	case e.Reason == trace.Duplicate:
		if m.Destination == e.Node || m.Destination == sim.Everyone {
			m.Duplicates++
		}
	case e.MissesReceiver() && m.reached != nil:
		if e.Peer >= 0 && e.Peer != m.Origin && !m.reached.has(e.Peer) {
			m.misses = append(m.misses, drop{e.Seq, e.Reason, e.Peer})
		}
	case e.Reason.Outranks(m.dropped.reason):
		m.dropped = drop{e.Seq, e.Reason, e.Peer}
	}
	m.DropSeq = m.decisive().seq
}

// giveUp takes a message out of its session, unless it has left already.
func (m *Message[T]) giveUp(e *trace.Event, cause trace.LossCause) {
	if m.Open() {
		m.ended, m.givenUp, m.DropSeq = 1, cause, e.Seq
	}
}

// nodeSet has a bit for each node.
type nodeSet []uint64

func (s nodeSet) has(n sim.NodeID) bool { return s[n/64]&(1<<(n%64)) != 0 }
func (s nodeSet) add(n sim.NodeID)      { s[n/64] |= 1 << (n % 64) }
func (s nodeSet) remove(n sim.NodeID)   { s[n/64] &^= 1 << (n % 64) }

func (s nodeSet) size() (n int64) {
	for _, word := range s {
		n += int64(bits.OnesCount64(word))
	}
	return n
}
