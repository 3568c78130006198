package rules

import (
	"cmp"
	"strings"

	"github.com/tidwall/gjson"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// records predicts the log of each node and its sync messages. See docs/spec/protocols.md, "Shared memory".
func records(r *replay) *finding {
	settings := r.Scenario.SharedMemory()
	if settings == (schema.Memory{}) {
		return nil
	}
	about := record.Kinds(trace.NodeUp, trace.LinkUp, trace.NodeDown, trace.TrustUpdated, trace.MemoryUpdated) | record.MemoryMessages
	return r.followExactly(about, func(r *replay) stepFunc {
		m := &recordsModel{replay: r, duties: newDuties(r, true), settings: settings, sizes: map[string]int{}, room: r.chunkRoom()}
		m.logs = machine.NewTable(r.Machine, "log", machine.UntilStateLost, func(l *memoryLog, _ struct{}) { l.places = map[string]int{} })
		m.peers = machine.NewTable[sim.NodeID, memoryPeer](r.Machine, "position in the log of", machine.UntilStateLost, nil)
		return m.take
	})
}

type recordsModel struct {
	*replay
	*duties
	settings schema.Memory
	logs     *machine.Table[struct{}, memoryLog]
	peers    *machine.Table[sim.NodeID, memoryPeer]
	sizes    map[string]int // by record

	room int // bytes for the records of a chunk
}

// memoryLog is a node's log, and its schedule of requests.
type memoryLog struct {
	machine.State
	id       uint64 // the incarnation in which it began
	records  []string
	places   map[string]int // by record: the length of the log after it was added
	sum      uint32         // of the hashes of the records
	unpushed string         // a new record of its own

	up         bool
	hasRecords bool // the node knows that records exist
	answered   bool // a peer has sent its whole log since the start, or since a link came up
	reading    *memoryPeer
	progress   bool // that peer has answered since the last scheduled request
	turns      int
	alone      bool // the node may have had nobody to ask, so that its timer fired without a trace

	prompted, timer machine.Timer
	neighbour       neighbourTurn
}

// memoryPeer is what a node knows about a peer's log.
type memoryPeer struct {
	machine.State
	log, next uint64
	blocked   bool
	external  bool // it has sent a full chunk without a position
	turn      int  // number of its latest turn, from 1
	waitsFrom int  // number of turns when the node unblocked it

	asked *trace.Event // the request of its latest turn
}

const memorySettings = "memory.sync_interval memory.chunk_size memory.limit"

// externalChunkSize replaces memory.chunk_size towards a peer that keeps no positions.
const externalChunkSize = 256

func (m *recordsModel) take(e *trace.Event) *finding {
	l := m.logs.At(e.Node, struct{}{})
	switch e.Kind {
	case trace.NodeUp:
		if l.id == 0 {
			l.id = uint64(e.Incarnation)
		}
		l.up, l.reading, l.alone = true, nil, false
		m.prompt(e, l)
	case trace.NodeDown:
		l.up = false
	case trace.LinkUp:
		if l.up && m.ToldAt(e) != clock.Never {
			m.prompt(e, l)
		}
	case trace.TrustUpdated:
		if p := m.peers.Peek(e.Node, e.Peer); p.blocked != (trust.Level(e.To) == trust.Blocked) {
			p.blocked, p.waitsFrom = !p.blocked, l.turns
			l.alone = l.alone || m.isAlone(e)
		}
	case trace.MemoryUpdated:
		if e.Peer == sim.NoNode && l.places[e.Record] == 0 { // a store delays the push until the end of the step
			l.unpushed = e.Record
			m.learns(e, l, e.Peer, e.Record, 0)
			m.owe(&l.State, "M1", "traffic", e, reaction{"PUSH_REFLECTION", sim.Everyone, syncText{Records: e.Record}})
		}
		return m.perform("M4", e, reaction{"memory_updated", e.Peer, syncText{Records: e.Record}})
	default:
		return m.message(e, l)
	}
	return nil
}

func (m *recordsModel) message(e *trace.Event, l *memoryLog) *finding {
	if !record.Concerns(e, record.MemoryMessages) {
		return nil
	}
	from, heard := record.Heard(e)
	to, _ := record.Says(e)
	said := textOf[syncText](m.replay, e)
	switch {
	case said == nil, !heard && !m.PayloadOf(e).BuiltIn: // an operator may submit anything
	case e.Type == "PUSH_REFLECTION" && !heard && said.Records == l.unpushed:
		l.unpushed, m.sizes[said.Records] = "", len(m.PayloadOf(e).Text)
		return m.perform("M1", e, reaction{e.Type, to, *said})
	case e.Type == "PUSH_REFLECTION":
		if !heard && (l.places[said.Records] > 0 || to != sim.Everyone) {
			return l.Violation("M1", e, "%s pushes the record %s to %s, but only broadcasts a new record, once", m.Name(e.Node), said.Records, m.Name(to))
		}
		m.learns(e, l, from, gjson.Get(m.PayloadOf(e).Text, "id").Str, len(m.PayloadOf(e).Text))
	case e.Type == "SYNC_GRAPH_REQUEST" && heard:
		m.answers(e, l, said)
	case e.Type == "SYNC_GRAPH_REQUEST":
		return m.requests(e, l, to, said)
	case heard:
		m.readsChunk(e, l, said)
	default:
		return m.perform("M3", e, reaction{e.Type, to, *said})
	}
	return nil
}

// learns appends a record, unless the node remembers it.
func (m *recordsModel) learns(e *trace.Event, l *memoryLog, from sim.NodeID, id string, size int) {
	if place := l.places[id]; place == 0 || len(l.records)-place >= 2*int(m.settings.Limit) {
		l.records = append(l.records, id)
		l.sum += uint32(sim.Hash(id))
		l.places[id], m.sizes[id], l.hasRecords = len(l.records), size, true
		m.owe(&l.State, "M4", memorySettings, e, reaction{"memory_updated", from, syncText{Records: id}})
		m.arm(e, l)
	}
}

// answers predicts the chunk that a request gets.
func (m *recordsModel) answers(e *trace.Event, l *memoryLog, asked *syncText) {
	want := syncText{Log: l.id, End: uint64(len(l.records))}
	if asked.Log == l.id {
		want.Since = asked.Position
	}
	want.Position = min(max(want.Since, want.End-min(want.End, uint64(m.settings.Limit))), want.End)
	hasSum := asked.Sum != 0 && m.PayloadOf(e).BuiltIn
	if hasSum && asked.Sum == l.sum && asked.End == want.End {
		want.Position = want.End
	}
	most, room := uint64(m.settings.ChunkSize), m.room
	if p := m.PayloadOf(e); !p.BuiltIn && gjson.Get(p.Text, "log").Type == gjson.Null {
		most, room = externalChunkSize, frameRoom
	}
	chunk := l.records[want.Position:min(want.End, want.Position+min(most, max(asked.Limit, 1)))]
	for i, id := range chunk {
		if room -= m.sizes[id] + 1; room < 0 && i > 0 {
			chunk = chunk[:i]
			break
		}
	}
	want.Count, want.Records = uint64(len(chunk)), strings.Join(chunk, " ")
	m.owe(&l.State, "M3", memorySettings, e, reaction{"SYNC_GRAPH_CHUNK", e.Origin, want})
	if asked.End > 0 {
		l.hasRecords = true
		m.arm(e, l)
	}
}

// readsChunk stores a chunk's records, advances the node's position in the peer's log, and predicts a
// request for the rest.
func (m *recordsModel) readsChunk(e *trace.Event, l *memoryLog, chunk *syncText) {
	p, count := m.peers.At(e.Node, e.Origin), int64(0)
	for _, r := range gjson.Get(m.PayloadOf(e).Text, "chunk").Array() {
		if id := r.Get("id").Str; id != "" {
			m.learns(e, l, e.Origin, id, len(r.Raw))
			count++
		}
	}
	switch {
	case chunk.Log == 0 && !p.external && count >= m.settings.ChunkSize && m.settings.ChunkSize < externalChunkSize:
		p.log, p.next, p.external = 0, 0, true
		m.oweRequest(e, l, e.Origin)
		return
	case chunk.Log == 0:
	case chunk.Log > p.log && chunk.Since == 0, chunk.Log == p.log && chunk.Since == p.next:
		p.log, p.next, p.external, l.progress = chunk.Log, chunk.Position+uint64(count), false, l.progress || l.reading == p
		if p.next < chunk.End {
			m.oweRequest(e, l, e.Origin)
			return
		}
	default:
		return // the answer to an earlier request
	}
	if l.answered = true; l.reading == p {
		l.reading = nil
	}
}

func (m *recordsModel) oweRequest(e *trace.Event, l *memoryLog, to sim.NodeID) {
	p := m.peers.At(e.Node, to)
	want := syncText{Log: p.log, Position: p.next, End: uint64(len(l.records)), Limit: uint64(m.settings.ChunkSize), Sum: l.sum}
	if p.external {
		want.Limit = externalChunkSize
	}
	m.owe(&p.State, "M2", memorySettings, e, reaction{"SYNC_GRAPH_REQUEST", to, want})
}

// prompt expects a request at once, after a start or a link that comes up.
func (m *recordsModel) prompt(e *trace.Event, l *memoryLog) {
	l.answered, l.alone = false, l.alone || m.isAlone(e)
	if !m.isAlone(e) {
		l.Expect(&l.prompted, machine.Deadline{Latest: e.T, Then: func() *finding {
			return l.Violation("M2", e, "%s does not ask a peer for records, which is due at %v", m.Name(e.Node), m.Now())
		}})
	}
	m.arm(e, l)
}

// arm expects the next scheduled request, unless one is expected already or there is no need.
func (m *recordsModel) arm(e *trace.Event, l *memoryLog) {
	if l.timer.Pending() || l.answered && !l.hasRecords {
		return
	}
	every := m.settings.Sync
	earliest, latest := e.T.Add(every-every/10-1), e.T.Add(every+every/10+1)
	l.Expect(&l.timer, machine.Deadline{Rule: "M2", Action: "ask a peer for records", Settings: memorySettings, Earliest: earliest, Latest: latest, Then: func() *finding {
		if l.alone {
			return nil
		}
		return l.Violation("M2", e, "%s does not ask a peer for records, which is due by %v", m.Name(e.Node), m.Now()).Given(memorySettings)
	}})
}

// surelyAsks reports whether a peer certainly takes part in a node's turns from an event on.
func (m *recordsModel) surelyAsks(e *trace.Event, peer sim.NodeID) bool {
	p := m.peers.Peek(e.Node, peer)
	if peer == e.Node || p.blocked {
		return false
	}
	return p.turn > 0 && m.Scenario.Registry.Expire == 0 || m.Registered(e, peer)
}

func (m *recordsModel) isAlone(e *trace.Event) bool {
	for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
		if m.surelyAsks(e, peer) {
			return false
		}
	}
	return true
}

// requests checks the time, the peer and the position of a request.
func (m *recordsModel) requests(e *trace.Event, l *memoryLog, to sim.NodeID, said *syncText) *finding {
	got, prompt := reaction{e.Type, to, *said}, m.trigger(e)
	if prompt != nil && prompt.Kind == trace.EnvelopeDelivered {
		return m.perform("M2", e, got)
	}
	if step := l.neighbour.step; step != nil && e.Seq < step.End {
		return m.asksNeighbour(e, l, got)
	}
	m.expectNeighbour(e, l, to)
	f := m.takesTurn(e, l, to)
	switch {
	case prompt != nil && (l.prompted.Pending() || l.alone):
		l.prompted.Cancel()
	case l.alone:
		l.timer.Cancel()
		l.alone = m.isAlone(e)
	case l.timer.Pending():
		f = cmp.Or(l.timer.Meet(e), f)
	default:
		f = l.Violation("M2", e, "%s asks %s for records, although a peer has answered and it knows of none", m.Name(e.Node), m.Name(to))
	}
	m.arm(e, l)
	m.oweRequest(e, l, to)
	return cmp.Or(f, m.perform("M2", e, got))
}

// takesTurn checks that a node stays with a peer while it makes progress, and otherwise asks every other
// peer before it returns to one.
func (m *recordsModel) takesTurn(e *trace.Event, l *memoryLog, to sim.NodeID) *finding {
	who, p, last, stays := m.Name(e.Node), m.peers.At(e.Node, to), l.reading, l.reading != nil && l.progress
	l.reading, l.progress = p, false
	switch {
	case stays && last == p:
		return nil
	case stays && !l.alone:
		return last.Violation("M2", e, "%s turns to %s, although the peer whose log it is reading has answered since the last turn", who, m.Name(to))
	case p.blocked || to == e.Node:
		return p.Violation("M2", e, "%s asks %s for records, which is itself or a peer that it blocks", who, m.Name(to))
	}
	for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
		if other := m.peers.Peek(e.Node, peer); max(other.turn, other.waitsFrom) < p.turn && m.surelyAsks(p.asked, peer) {
			return p.Violation("M2", e, "%s asks %s for records again before %s has had its turn", who, m.Name(to), m.Name(peer))
		}
	}
	l.turns++
	p.turn, p.asked = l.turns, e
	return nil
}
