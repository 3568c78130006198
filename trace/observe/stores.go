package observe

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// Stores follows the contents of the nodes' stores, from events alone. It provides the store
// metrics and checks the invariant "store". It is a sink of its own, so that runs without stores
// don't pay for it.
type Stores struct {
	trace.ViolationLog
	cfg     *StoreConfig
	metrics *Metrics

	used     []StoreSize // by node
	received []int       // by node: messages that it has finished with; a loss of state counts as many as it can remember
	messages map[trace.EnvelopeID]*storedMessage
	ids      []trace.EnvelopeID // the keys of messages, oldest first
	sweepAt  int                // number of messages at which finished ones are forgotten

	sum      trace.StoreSummary
	measures bool // the warm-up is over
}

// storedMessage is an envelope that stores may hold.
type storedMessage struct {
	size                int64
	origin              sim.NodeID
	measured, broadcast bool
	sent, last          clock.Time           // of its first and its latest event
	holders             map[sim.NodeID]int64 // with their numbers of copies
	copies              int64                // the sum of these
	receivers           map[sim.NodeID]int   // with their Stores.received at the delivery

	// multiplied is true if an adversary sent a packet, or a link duplicated one. Honest nodes
	// can then store more copies than the origin had.
	multiplied bool

	surplus  int64                  // copies that may exist twice, because a holder wrongly took their transfer for failed
	setAside map[sim.NodeID]int64   // copies that holders have parted with, and may take back
	crossed  map[[2]sim.NodeID]bool // under spray_and_wait, the links that its packets have taken
	resentTo []sim.NodeID           // the receivers of the links that they have taken again
	former   []sim.NodeID           // the nodes that have dropped it from their stores
	cutAt    clock.Time             // of the latest drop on a link
}

// NewStores returns the checker of "store", and makes it the source of m's store metrics. The
// configuration of m must have Stores.
func NewStores(m *Metrics, names []string) *Stores {
	m.stores = &Stores{
		ViolationLog: trace.NewViolationLog("store", names), cfg: m.cfg.Stores, metrics: m,
		used: make([]StoreSize, len(names)), received: make([]int, len(names)), messages: map[trace.EnvelopeID]*storedMessage{},
	}
	return m.stores
}

// Reads implements Selective.
func (s *Stores) Reads(k trace.Kind) bool {
	return k.OfEnvelope() || k == trace.StorePut || k == trace.NodeUp
}

// Emit implements Sink. The observers must have seen the event.
func (s *Stores) Emit(e *trace.Event) {
	if !s.Reads(e.Kind) || e.OfStoreProtocol() {
		return
	}
	if e.Kind == trace.NodeUp {
		if e.Lose >= trace.LoseState {
			s.received[e.Node] += s.metrics.ledger.table.keep
		}
		return
	}
	s.advance(e.T)
	m := s.message(e)
	switch e.Kind {
	case trace.StorePut:
		s.put(e, m)
	case trace.EnvelopeForwarded:
		if e.Copies > 0 {
			s.checkLifetime(e, m)
		}
	case trace.EnvelopeTransmitted:
		m.multiplied = m.multiplied || e.Copy != 0 || s.metrics.isDishonest(e.Node)
		if s.cfg.Copies > 0 {
			m.cross(e.Node, e.Peer)
		}
	case trace.EnvelopeDelivered:
		s.countTransfer(e, m)
		s.checkDelivery(e, m)
	case trace.EnvelopeDropped:
		s.drop(e, m)
	}
}

// message returns the state of an event's envelope, and creates it if needed.
func (s *Stores) message(e *trace.Event) *storedMessage {
	m := s.messages[e.ID]
	if m == nil {
		if len(s.messages) >= s.sweepAt {
			s.forgetFinished(e.T)
		}
		m = &storedMessage{size: e.Size, origin: e.Origin, broadcast: e.Destination == sim.Everyone, sent: e.T}
		m.measured = e.Kind == trace.EnvelopeSent && isApplication(e) && s.metrics.within(s.metrics.latestDue)
		m.multiplied = e.Kind != trace.EnvelopeSent // only an adversary revives a message
		s.messages[e.ID], s.ids = m, append(s.ids, e.ID)
	}
	m.last = e.T
	return m
}

// forgetFinished removes the messages of which no copy is left.
func (s *Stores) forgetFinished(now clock.Time) {
	table := &s.metrics.ledger.table
	s.ids = slices.DeleteFunc(s.ids, func(id trace.EnvelopeID) bool {
		m, place := s.messages[id], table.place(&id, uint32(id.Hash()))
		finished := len(m.holders) == 0 && m.last < now && (place < 0 || table.pastAt(place).record < 0)
		if finished {
			delete(s.messages, id)
		}
		return finished
	})
	s.sweepAt = max(2*len(s.messages), 1<<10)
}

// put follows a message into a store, or a change of its copies there.
func (s *Stores) put(e *trace.Event, m *storedMessage) {
	before, held := m.holders[e.Node]
	if !held && !m.broadcast { // the delivery of a broadcast was counted
		s.countTransfer(e, m)
	}
	if held && s.cfg.Copies > 0 {
		m.recount(e, int64(e.Copies)-before)
	} else if slices.Contains(m.resentTo, e.Node) && slices.Contains(m.former, e.Node) { // they arrive twice
		m.surplus += int64(e.Copies)
	}
	if s.remove(e.Node, m); e.LeavesStore() {
		s.received[e.Node]++ // the node remembers it as if it was delivered
		return
	}
	if m.holders == nil {
		m.holders = map[sim.NodeID]int64{}
	}
	copies := int64(e.Copies)
	m.holders[e.Node] = copies
	m.copies += copies
	used := &s.used[e.Node]
	used.Messages++
	used.Bytes += m.size
	s.sum.Held++
	s.notePeak(*used)
	s.checkLimits(e, m)
}

// recount follows a change of a holder's copies. A holder can take back only those that it has set aside.
func (m *storedMessage) recount(e *trace.Event, change int64) {
	if m.setAside == nil {
		m.setAside = map[sim.NodeID]int64{}
	}
	change = min(change, m.setAside[e.Node])
	if m.setAside[e.Node] -= change; change > 0 && m.cutAt != e.T { // no link has dropped them
		m.surplus += change
	}
}

func (m *storedMessage) cross(from, to sim.NodeID) {
	link := [2]sim.NodeID{from, to}
	if m.crossed == nil {
		m.crossed = map[[2]sim.NodeID]bool{}
	} else if m.crossed[link] && !slices.Contains(m.resentTo, to) {
		m.resentTo = append(m.resentTo, to)
	}
	m.crossed[link] = true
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

func (s *Stores) drop(e *trace.Event, m *storedMessage) {
	switch {
	case e.LeavesStore():
		if _, held := m.holders[e.Node]; !held && !m.broadcast && e.Reason != trace.NodeIsDown {
			s.countTransfer(e, m) // an adversary has delayed the packet, so it never entered the store
		}
		if s.remove(e.Node, m); s.cfg.Copies > 0 && !slices.Contains(m.former, e.Node) {
			m.former = append(m.former, e.Node)
		}
	case e.Layer == trace.Wire:
		m.cutAt = e.T
	case e.Layer == trace.Node && e.Reason != trace.NodeIsDown:
		s.countTransfer(e, m)
	}
	if e.Reason.ByHandler() { // the node remembers it as if it was delivered
		s.received[e.Node]++
	}
}

// countTransfer counts the first event of a packet at a node that it has reached.
func (s *Stores) countTransfer(e *trace.Event, m *storedMessage) {
	if m.measured && e.Node != m.origin {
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
	s.sum = trace.StoreSummary{Held: s.sum.Held}
	for _, used := range s.used {
		s.notePeak(used)
	}
}

func (m *Metrics) fillStore(sum *trace.Summary) {
	s := m.stores
	if s == nil {
		return
	}
	if !s.measures {
		s.discardWarmUp()
	}
	if sum.Store == nil {
		sum.Store = new(trace.StoreSummary)
	}
	*sum.Store = s.sum
	sent, delivered := m.messageTotals()
	sum.Store.TransfersPerMessage = trace.Ratio(s.sum.Transfers, sent)
	sum.Store.OverheadRatio = trace.Ratio(max(s.sum.Transfers-delivered, 0), delivered) // a message to its own origin needs no transfer
}
