package memory

import (
	"time"

	"meshsim/internal/protocol/jitter"
	"meshsim/internal/protocol/msgtype"
	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/mesh/internal/recent"
	"meshsim/sim"
	"meshsim/trace"
)

// Config configures the shared memory of a node. All fields but MTU are required.
type Config struct {
	Registry  *mesh.PeerRegistry // peers to ask
	Sync      time.Duration      // between two requests to peers
	ChunkSize int                // most records in an answer, 1 or more; small answers are slow under loss
	Limit     int                // records kept, 1 or more; the oldest is dropped first
	Chance    sim.Stream         // of this node, for the choice of peers and jitter
	Quiet     bool               // it asks nobody until it knows that records exist

	MTU int64 // bytes of the largest answer with several records; 0: no limit
}

// Replica is one node's replica of the shared memory (docs/spec/protocols.md, "Shared
// memory"). New records are broadcast once. To catch up on records that it missed, a
// node asks one peer after the other for what was added to that peer's log since its
// last request.
type Replica struct {
	Config
	logID   uint64     // the incarnation in which this log began
	records []*Record  // the log, in order of arrival; chunks share it
	dropped uint64     // number of dropped records: the log position of records[0]
	known   recent.Set // ids of all records, dropped ones included
	cursors map[sim.NodeID]cursor

	hasRecords bool       // records exist, here or at a peer
	answered   bool       // a peer sent its whole log since the latest start or link up
	armed      bool       // a timer is set
	current    sim.NodeID // the peer being read, or NoNode
	progress   bool       // it has answered since the latest timer
	lastTurn   uint64     // position in the drawn order of the peer asked last
	timers     uint64     // number of timers set

	sum           uint32              // of the hashes of all ids in the log
	lastNeighbour uint64              // like lastTurn
	down          map[sim.NodeID]bool // neighbours whose links are down

	writer   payload.Writer
	requests payload.Slab[syncRequest]
	chunks   payload.Slab[syncChunk]
}

// cursor is how far a node has read the log of a peer.
type cursor struct {
	log, next uint64
	whole     bool // the peer knows no positions, so it is asked for as much as it will send
}

// New returns the protocol of one node.
func New(c Config) *Replica {
	if c.Sync <= 0 || c.ChunkSize < 1 || c.Limit < 1 {
		panic("mesh: shared memory out of range")
	}
	return &Replica{
		Config: c, known: recent.Set{Limit: 2 * c.Limit}, cursors: make(map[sim.NodeID]cursor), current: sim.NoNode,
		down: make(map[sim.NodeID]bool),
	}
}

// Types implements mesh.Protocol.
func (m *Replica) Types() []string { return msgtype.Of(msgtype.SharedMemory) }

// Tell implements mesh.Protocol.
func (m *Replica) Tell(c *mesh.Context, in *mesh.Input) {
	switch in.Kind {
	case mesh.Start:
		if m.logID == 0 { // otherwise it restarts with its log
			m.logID = in.Tag
		}
		m.armed, m.current, m.answered = false, sim.NoNode, false
		clear(m.down)
		m.sync(c)
	case mesh.NeighbourDown:
		m.down[in.From] = true
	case mesh.NeighbourUp:
		delete(m.down, in.From)
		m.answered = false
		m.sync(c)
	case mesh.Timer:
		m.armed = false
		m.sync(c)
		m.askNeighbour(c)
	}
}

// Take implements mesh.Protocol.
func (m *Replica) Take(c *mesh.Context, e *mesh.Envelope, from sim.NodeID) trace.Reason {
	switch p := e.Payload.(type) {
	case *Record:
		sender := e.Origin
		if from == sim.NoNode {
			sender = sim.NoNode
		}
		m.add(c, p, sender)
	case *syncRequest:
		m.answer(c, e.Origin, p)
	case *syncChunk:
		m.takeChunk(c, e.Origin, p)
	default:
		return trace.UnknownType
	}
	return trace.NoReason
}

// end returns the position after the last record of the log.
func (m *Replica) end() uint64 { return m.dropped + uint64(len(m.records)) }

// add appends a record to the log, unless it is known.
func (m *Replica) add(c *mesh.Context, r *Record, sender sim.NodeID) {
	if m.known.Has(r.id) {
		return
	}
	m.known.Add(r.id)
	m.sum += uint32(sim.Hash(r.name)) // a program's ids may be consecutive, so their own sums would collide
	if len(m.records) == m.Limit {
		m.records = m.records[1:]
		m.dropped++
	}
	m.records = append(m.records, r)
	c.Tell(trace.Event{Kind: trace.MemoryUpdated, Peer: sender, Payload: trace.Payload{Record: r.name}})
	m.noteRecords(c)
}

// noteRecords notes that records exist, which makes the node keep synchronizing.
func (m *Replica) noteRecords(c *mesh.Context) {
	m.hasRecords = true
	m.arm(c)
}

// sync requests new records: from the current peer if it has answered, otherwise from
// the next one.
func (m *Replica) sync(c *mesh.Context) {
	if m.Quiet && !m.hasRecords {
		return
	}
	if m.current == sim.NoNode || !m.progress {
		m.current = m.nextPeer(c, &m.lastTurn, func(sim.NodeID) bool { return true })
	}
	m.progress = false
	if m.current != sim.NoNode {
		m.ask(c, m.current)
	}
	m.arm(c)
}

// askNeighbour asks the next neighbour too, whose answers are the least likely to be lost. By radio,
// a second request costs more than it gains.
func (m *Replica) askNeighbour(c *mesh.Context) {
	if c.Router().RadioStream() != nil {
		return
	}
	works := func(id sim.NodeID) bool { return id != m.current && c.Router().IsNeighbour(id) && !m.down[id] }
	if id := m.nextPeer(c, &m.lastNeighbour, works); id != sim.NoNode {
		m.ask(c, id)
	}
}

// arm sets the timer for the next request, as long as records exist or nobody has
// answered yet.
func (m *Replica) arm(c *mesh.Context) {
	if m.armed || m.answered && !m.hasRecords {
		return
	}
	m.armed = true
	m.timers++
	c.Wake(jitter.Around(m.Sync, m.Chance.Draw(sim.Key{N: m.timers}, 1)), 0)
}

// nextPeer returns the eligible peer to ask next, or NoNode. Peers take turns in a drawn order,
// so that none is left out for long.
func (m *Replica) nextPeer(c *mesh.Context, lastTurn *uint64, eligible func(sim.NodeID) bool) sim.NodeID {
	first, later := sim.NoNode, sim.NoNode
	var least, after uint64
	for id := range sim.NodeID(m.Registry.Nodes()) {
		if !eligible(id) || !m.Registry.Has(id) || c.Blocked(id) {
			continue
		}
		place := m.Chance.Draw(sim.Key{Source: sim.Hash(c.Router().NodeKey(id)), N: m.logID}, 0)
		if first == sim.NoNode || place < least {
			first, least = id, place
		}
		if place > *lastTurn && (later == sim.NoNode || place < after) {
			later, after = id, place
		}
	}
	if later == sim.NoNode {
		later, after = first, least
	}
	*lastTurn = after
	return later
}

// ask requests the records that a peer added since the last request.
func (m *Replica) ask(c *mesh.Context, peer sim.NodeID) {
	at := m.cursors[peer]
	q := m.requests.Take()
	*q = syncRequest{log: at.log, since: at.next, limit: uint64(m.ChunkSize), end: m.end(), sum: m.sum}
	if at.whole {
		q.limit = maxOutsideChunk
	}
	q.render(&m.writer)
	q.Seal = m.writer.Seal()
	c.Send(typeSyncRequest, q, peer)
}

// answer sends one chunk. A position in an earlier log of this node is void, so the
// chunk then starts from the beginning.
func (m *Replica) answer(c *mesh.Context, peer sim.NodeID, q *syncRequest) {
	since := q.since
	if q.log != m.logID {
		since = 0
	}
	first := min(max(since, m.dropped), m.end())
	if sameRecords := q.sum != 0 && q.sum == m.sum && q.end == m.end(); sameRecords {
		first = m.end()
	}
	most, room := uint64(m.ChunkSize), int64(maxFrame-frameHead)
	if q.fromOutside { // it can't ask for the rest
		most = maxOutsideChunk
	} else if m.MTU > 0 {
		room = min(room, m.MTU-chunkHead)
	}
	n := min(max(q.limit, 1), most, m.end()-first)
	p := m.chunks.Take()
	*p = syncChunk{log: m.logID, since: since, first: first, end: m.end(), records: inFrame(m.records[first-m.dropped:][:n:n], room)}
	p.render(&m.writer)
	p.Seal = m.writer.Seal()
	c.Send(typeSyncChunk, p, peer)
	if q.end > 0 {
		m.noteRecords(c)
	}
}

// What programs ask for and take at most.
const (
	maxOutsideChunk = 256     // records in a chunk
	maxFrame        = 1 << 20 // bytes of a message
	frameHead       = 1 << 10 // bytes for all but the records
)

// chunkHead bounds the bytes of a chunk besides its records.
const chunkHead = 100

// inFrame returns as many of the records as fit into so many bytes, but at least one.
func inFrame(records []*Record, room int64) []*Record {
	for i, r := range records {
		if room -= r.Size() + 1; room < 0 && i > 0 {
			return records[:i:i]
		}
	}
	return records
}

// takeChunk adds the records of a chunk, and requests the next one until the log ends.
func (m *Replica) takeChunk(c *mesh.Context, peer sim.NodeID, p *syncChunk) {
	for _, r := range p.records {
		m.add(c, r, peer)
	}
	if p.log == 0 { // a program that keeps no positions, and always begins with its first record
		if !m.cursors[peer].whole && len(p.records) >= m.ChunkSize && m.ChunkSize < maxOutsideChunk {
			m.cursors[peer] = cursor{whole: true}
			m.ask(c, peer)
			return
		}
		m.endTurn(peer)
		return
	}
	at := m.cursors[peer]
	if p.log > at.log {
		at = cursor{log: p.log} // the peer lost its earlier log
	}
	if p.log != at.log || p.since != at.next {
		return // the answer to an earlier request
	}
	at.next = p.first + uint64(len(p.records))
	m.cursors[peer] = at
	if peer == m.current {
		m.progress = true
	}
	if at.next < p.end {
		m.ask(c, peer)
		return
	}
	m.endTurn(peer)
}

// endTurn notes that a peer has sent all that it has.
func (m *Replica) endTurn(peer sim.NodeID) {
	m.answered = true
	if peer == m.current {
		m.current = sim.NoNode
	}
}
