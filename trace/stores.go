package trace

import (
	"maps"
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/sim"
)

// Stores follows the contents of the nodes' stores, from events alone. It provides the store
// metrics and checks the invariant "store". It is a sink of its own, so that runs without stores
// don't pay for it.
type Stores struct {
	violationLog
	cfg     *StoreConfig
	metrics *Metrics

	used     []StoreSize // by node
	losses   []int       // by node: crashes in which it lost its state
	messages map[EnvelopeID]*storedMessage
	sweepAt  int // number of messages at which finished ones are forgotten

	sum      StoreSummary
	sent     int64 // application messages since the warm-up
	measures bool  // the warm-up is over
}

// storedMessage is an envelope that stores may hold.
type storedMessage struct {
	size        int64
	application bool
	sent, last  clock.Time           // of its first and its latest event
	holders     map[sim.NodeID]int64 // with their numbers of copies
	copies      int64                // the sum of these
	arriving    []arrivingCopy
	receivers   map[sim.NodeID]int // with their Stores.losses at the delivery

	// multiplied is true if an adversary sent a packet, or a link duplicated one. Honest nodes
	// can then store more copies than the origin had.
	multiplied bool
}

// arrivingCopy is a packet on a link.
type arrivingCopy struct {
	to   sim.NodeID
	hash uint64 // see CopyHash
}

// NewStores returns the checker of "store", and makes it the source of m's store metrics. The
// configuration of m must have Stores.
func NewStores(m *Metrics, names []string) *Stores {
	m.stores = &Stores{
		violationLog: newViolationLog("store", names), cfg: m.cfg.Stores, metrics: m,
		used: make([]StoreSize, len(names)), losses: make([]int, len(names)), messages: map[EnvelopeID]*storedMessage{},
	}
	return m.stores
}

// OfStoreProtocol reports whether the event is about one of the control messages with which
// neighbours compare their stores. These are never stored.
func (e *Event) OfStoreProtocol() bool {
	return e.Flow.Name == "" && strings.HasPrefix(e.Type, "STORE_")
}

// Reads implements Selective.
func (s *Stores) Reads(k Kind) bool { return k.OfEnvelope() || k == StorePut || k == NodeUp }

// Emit implements Sink. The observers must have seen the event.
func (s *Stores) Emit(e *Event) {
	if !s.Reads(e.Kind) || e.OfStoreProtocol() {
		return
	}
	if e.Kind == NodeUp {
		if e.Lose >= LoseState {
			s.losses[e.Node]++
		}
		return
	}
	s.advance(e.T)
	m := s.message(e)
	switch e.Kind {
	case EnvelopeSent:
		if isApplication(e) {
			s.sent++
		}
	case StorePut:
		s.put(e, m)
	case EnvelopeForwarded:
		s.checkLifetime(e, m)
		if s.cfg.Moves {
			s.remove(e.Node, m)
		}
	case EnvelopeTransmitted:
		s.transmit(e, m)
	case EnvelopeDelivered:
		s.arrive(e, m)
		s.checkDelivery(e, m)
	case EnvelopeDropped:
		switch {
		case e.Layer == Wire:
			m.leaveLink(CopyHash(e.ID, e.Path, e.Copy))
		case !s.arrive(e, m):
			s.remove(e.Node, m)
		}
	}
}

// message returns the state of an event's envelope, and creates it if needed.
func (s *Stores) message(e *Event) *storedMessage {
	m := s.messages[e.ID]
	if m == nil {
		if len(s.messages) >= s.sweepAt {
			s.forgetFinished(e.T)
		}
		m = &storedMessage{size: e.Size, application: isApplication(e), sent: e.T, multiplied: e.Kind != EnvelopeSent}
		s.messages[e.ID] = m
	}
	m.last = e.T
	return m
}

// forgetFinished removes the messages of which no copy is left.
func (s *Stores) forgetFinished(now clock.Time) {
	table := &s.metrics.ledger.table
	maps.DeleteFunc(s.messages, func(id EnvelopeID, m *storedMessage) bool {
		place := table.place(&id, uint32(id.Hash()))
		return len(m.holders) == 0 && m.last < now && (place < 0 || table.pastAt(place).record < 0)
	})
	s.sweepAt = max(2*len(s.messages), 1<<10)
}

func (s *Stores) put(e *Event, m *storedMessage) {
	if i := slices.IndexFunc(m.arriving, func(c arrivingCopy) bool { return c.to == e.Node }); i >= 0 {
		m.arriving = slices.Delete(m.arriving, i, i+1)
		s.countTransfer(m)
	}
	s.remove(e.Node, m)
	if m.holders == nil {
		m.holders = map[sim.NodeID]int64{}
	}
	copies := max(int64(e.Copies), 1)
	m.holders[e.Node] = copies
	m.copies += copies
	used := &s.used[e.Node]
	used.Messages++
	used.Bytes += m.size
	s.sum.Held++
	s.notePeak(*used)
	s.checkLimits(e, m)
}

// remove takes a message out of a node's store, if it is there.
func (s *Stores) remove(node sim.NodeID, m *storedMessage) {
	if copies, held := m.holders[node]; held {
		delete(m.holders, node)
		m.copies -= copies
		s.used[node].Messages--
		s.used[node].Bytes -= m.size
		s.sum.Held--
	}
}

// transmit follows a packet onto a link. No event reports that a holder gives away half of its
// copies, so the rule of spray_and_wait is applied here.
func (s *Stores) transmit(e *Event, m *storedMessage) {
	m.arriving = append(m.arriving, arrivingCopy{e.Peer, CopyHash(e.ID, e.Path, e.Copy)})
	if e.Copy != 0 || s.metrics.isDishonest(e.Node) {
		m.multiplied = true
	} else if given := m.holders[e.Node] / 2; given > 0 && e.Peer != e.Destination {
		m.holders[e.Node] -= given
		m.copies -= given
	}
}

// arrive reports whether an event at a node is about a packet that has just arrived, rather
// than about the node's stored copy. If so, it counts the transfer.
func (s *Stores) arrive(e *Event, m *storedMessage) bool {
	arrived := m.leaveLink(CopyHash(e.ID, e.Path, e.Copy))
	if arrived && !(e.Kind == EnvelopeDropped && e.Reason == NodeIsDown) {
		s.countTransfer(m)
	}
	return arrived
}

// leaveLink removes a packet from those on links, and reports whether it was among them.
func (m *storedMessage) leaveLink(hash uint64) bool {
	i := slices.IndexFunc(m.arriving, func(c arrivingCopy) bool { return c.hash == hash })
	if i >= 0 {
		m.arriving = slices.Delete(m.arriving, i, i+1)
	}
	return i >= 0
}

func (s *Stores) countTransfer(m *storedMessage) {
	if m.application {
		s.sum.Transfers++
	}
}

func (s *Stores) notePeak(used StoreSize) {
	s.sum.Peak, s.sum.PeakBytes = max(s.sum.Peak, used.Messages), max(s.sum.PeakBytes, used.Bytes)
}

// advance restarts the counters until the warm-up is over.
func (s *Stores) advance(now clock.Time) {
	if !s.measures && now >= s.metrics.cfg.From {
		s.measures = true
		s.discardWarmUp()
	}
}

func (s *Stores) discardWarmUp() {
	s.sum, s.sent = StoreSummary{Held: s.sum.Held}, 0
	for _, used := range s.used {
		s.notePeak(used)
	}
}

func (m *Metrics) fillStore(sum *Summary) {
	s := m.stores
	if s == nil {
		return
	}
	if !s.measures {
		s.discardWarmUp()
	}
	if sum.Store == nil {
		sum.Store = new(StoreSummary)
	}
	*sum.Store = s.sum
	sum.Store.TransfersPerMessage = ratio(s.sum.Transfers, s.sent)
}
