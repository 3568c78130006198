package memory

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/tests/nodetest"
	"meshsim/trace"
)

// memoryNode is a node of a full mesh that speaks only the shared memory protocol.
type memoryNode struct {
	*mesh.Router
	config mesh.Config
	memory *Replica
	out    mesh.Outbox
}

func newMemoryNode(t *testing.T, self sim.NodeID, n, chunk, limit int, start mesh.RegistryStart) *memoryNode {
	t.Helper()
	var others []sim.NodeID
	for id := range sim.NodeID(n) {
		if id != self {
			others = append(others, id)
		}
	}
	c := nodetest.Config(t, self, n, others...)
	var err error
	c.Registry, err = mesh.NewPeerRegistry(self, nodetest.Peers(n), start, others)
	require.NoError(t, err)
	m := New(Config{Registry: c.Registry, Sync: time.Second, ChunkSize: chunk, Limit: limit, Chance: sim.Seed(1).Stream(nodetest.Keys(n)[self])})
	c.Protocols = []mesh.Protocol{m}
	return &memoryNode{Router: nodetest.NewRouter(t, c), config: c, memory: m}
}

// step runs one step and returns what it sent, and whether it set the timer.
func (r *memoryNode) step(in mesh.Input) (sent []*mesh.Envelope, woken bool) {
	r.out.Reset()
	r.Step(0, &in, &r.out)
	for _, a := range r.out.Acts {
		switch a.Kind {
		case mesh.ActSend:
			e := *a.Envelope
			e.Hops = []sim.NodeID{e.Destination}
			sent = append(sent, &e)
		case mesh.ActWake:
			woken = true
		}
	}
	return sent, woken
}

func (r *memoryNode) start(incarnation uint64) *mesh.Envelope {
	sent, _ := r.step(mesh.Input{Kind: mesh.Start, From: sim.NoNode, Tag: incarnation})
	if len(sent) == 0 {
		return nil
	}
	return sent[0]
}

// replyTo delivers an envelope and returns the one answer, or nil.
func (r *memoryNode) replyTo(e *mesh.Envelope) *mesh.Envelope {
	sent, _ := r.step(mesh.Input{Kind: mesh.Arrive, Envelope: e, From: e.Origin})
	if len(sent) == 0 {
		return nil
	}
	return sent[0]
}

var recordCodec = mesh.NewCodec(nodetest.Keys(9), nodetest.Epoch)

var newRecord = Records(recordCodec, false)

func recordOf(n uint64, author sim.NodeID) *Record {
	return newRecord(nodetest.ID(n), author, 10).(*Record)
}

// publish makes the application publish the records from … to − 1.
func (r *memoryNode) publish(from, to uint64) {
	for n := from; n < to; n++ {
		p := recordOf(n, r.config.Self)
		r.step(mesh.Input{Kind: mesh.Submit, From: sim.NoNode, Envelope: &mesh.Envelope{ID: p.id, Type: TypePushReflection, Origin: r.config.Self, Destination: sim.Everyone, Payload: p, Size: p.Size()}})
	}
}

func (r *memoryNode) log() (ids []trace.EnvelopeID) {
	for _, record := range r.memory.records {
		ids = append(ids, record.id)
	}
	return ids
}

// exchange lets two nodes answer each other, beginning with a request, and returns the
// chunks.
func exchange(asker, asked *memoryNode, question *mesh.Envelope) (chunks []*syncChunk) {
	for question != nil {
		answer := asked.replyTo(question)
		chunks = append(chunks, answer.Payload.(*syncChunk))
		question = asker.replyTo(answer)
	}
	return chunks
}

// A program that is a node may ask as well, in JSON.
func TestMemoryAnswersPrograms(t *testing.T) {
	node := newMemoryNode(t, 0, 2, 2, 9, mesh.RegistryAll)
	node.start(1)
	node.publish(1, 4)
	author := newMemoryNode(t, 1, 2, 2, 9, mesh.RegistryAll).config.Author
	ask := func(typ, text string) *mesh.Envelope {
		p, err := mesh.ParseOpenPayload([]byte(text), -1)
		require.NoError(t, err)
		e := author.Write(0, nil, typ, 0, p)
		e.Hops = []sim.NodeID{0}
		return node.replyTo(e)
	}
	first := ask(typeSyncRequest, `{"since":null,"limit":9,"log":0}`).Payload.(*syncChunk)
	assert.EqualValues(t, []uint64{0, 2, 3}, []uint64{first.first, uint64(len(first.records)), first.end})
	rest := ask(typeSyncRequest, `{"position":2,"log":1}`).Payload.(*syncChunk)
	assert.EqualValues(t, []uint64{2, 1, 3}, []uint64{rest.first, uint64(len(rest.records)), rest.end})
	all := ask(typeSyncRequest, `{"since":null,"limit":256}`).Payload.(*syncChunk)
	assert.Len(t, all.records, 3, "who names no log asks once for everything")
}

func TestMemoryPayloadsAreCanonical(t *testing.T) {
	chunk := &syncChunk{first: 7, end: 9, log: 2, since: 5, records: []*Record{recordOf(1, 0), recordOf(2, 1)}}
	request := &syncRequest{end: 1, limit: 2, log: 3, since: 4}
	var s payload.Writer
	chunk.render(&s)
	chunk.Seal = s.Seal()
	request.render(&s)
	request.Seal = s.Seal()
	for want, p := range map[string]mesh.SealedPayload{
		`{"author":"n003","id":"` + nodetest.ID(1).String() + `","text":"xx"}`: newRecord(nodetest.ID(1), 3, 2),
		`{"end":1,"limit":2,"log":3,"position":4,"since":null}`:                request,
		`{"chunk":[{"author":"n000","id":"` + nodetest.ID(1).String() + `","text":"xxxxxxxxxx"},{"author":"n001","id":"` + nodetest.ID(2).String() +
			`","text":"xxxxxxxxxx"}],"chunk_size":2,"end":9,"log":2,"position":7,"since":5}`: chunk,
	} {
		text := p.AppendJSON(nil)
		assert.Equal(t, want, string(text))
		nodetest.CheckSealed(t, p)
	}
	for _, length := range []int64{0, 1, 4095, 4096, 4097, 10_000, MaxRecord, MaxRecord + 1} {
		p := newRecord(nodetest.ID(1), 0, length)
		nodetest.CheckSealed(t, p)
		assert.Equal(t, newRecord(nodetest.ID(1), 0, 0).Size()+min(length, MaxRecord), p.Size())
	}
}

func TestCatchUpIsInBoundedChunks(t *testing.T) {
	for _, c := range []struct {
		rule                   string
		made                   uint64
		chunk, askers, limit   int
		sizes                  []int
		first                  uint64
		keeps                  []uint64 // numbers of the records that the requester ends with
		again                  uint64   // records published after it caught up
		chunksAgain            int
		firstOfAgain, lastSeen uint64
	}{
		{rule: "an empty log", chunk: 2, askers: 2, limit: 99, sizes: []int{0}, again: 1, chunksAgain: 1, lastSeen: 1},
		{rule: "one chunk", made: 2, chunk: 2, askers: 2, limit: 99, sizes: []int{2}, again: 1, chunksAgain: 1, firstOfAgain: 2, lastSeen: 3},
		{rule: "the last one is smaller", made: 5, chunk: 2, askers: 2, limit: 99, sizes: []int{2, 2, 1}, again: 3, chunksAgain: 2, firstOfAgain: 5, lastSeen: 8},
		{rule: "as small as the asker wants", made: 5, chunk: 9, askers: 3, limit: 99, sizes: []int{3, 2}, chunksAgain: 1, firstOfAgain: 5, lastSeen: 5},
		{rule: "the oldest are gone", made: 5, chunk: 2, askers: 2, limit: 3, sizes: []int{2, 1}, first: 2, again: 1, chunksAgain: 1, firstOfAgain: 5, lastSeen: 6},
	} {
		t.Run(c.rule, func(t *testing.T) {
			asked := newMemoryNode(t, 0, 2, c.chunk, c.limit, mesh.RegistryAll)
			asker := newMemoryNode(t, 1, 2, c.askers, c.limit, mesh.RegistryAll)
			asked.start(1)
			asked.publish(0, c.made)
			chunks := exchange(asker, asked, asker.start(1))
			var sizes []int
			for _, p := range chunks {
				sizes = append(sizes, len(p.records))
			}
			assert.Equal(t, c.sizes, sizes)
			assert.Equal(t, c.first, chunks[0].first)
			assert.Equal(t, asked.log(), asker.log(), "all of them, in the order of their coming")
			asked.publish(c.made, c.made+c.again)
			sent, _ := asker.step(mesh.Input{Kind: mesh.Timer})
			chunks = exchange(asker, asked, sent[0])
			require.Len(t, chunks, c.chunksAgain, "only what is new")
			assert.Equal(t, c.firstOfAgain, chunks[0].since)
			assert.Equal(t, c.lastSeen, asker.memory.cursors[0].next)
			assert.Equal(t, asked.log(), asker.log())
		})
	}
}

// TestCursorOfLostLogIsReset checks that a position in a lost log is not used in the
// next one.
func TestCursorOfLostLogIsReset(t *testing.T) {
	asker := newMemoryNode(t, 1, 2, 2, 99, mesh.RegistryAll)
	asked := newMemoryNode(t, 0, 2, 2, 99, mesh.RegistryAll)
	asked.start(1)
	asked.publish(0, 5)
	exchange(asker, asked, asker.start(1))
	require.Equal(t, cursor{log: 1, next: 5}, asker.memory.cursors[0])

	asked.start(2) // it lost nothing
	sent, _ := asker.step(mesh.Input{Kind: mesh.Timer})
	exchange(asker, asked, sent[0])
	require.Equal(t, cursor{log: 1, next: 5}, asker.memory.cursors[0])

	author := asked.config.Author
	asked = newMemoryNode(t, 0, 2, 2, 99, mesh.RegistryAll)
	*asked.config.Author = *author // the Author survives, so no key is reused
	asked.start(3)
	asked.publish(100, 107)
	sent, _ = asker.step(mesh.Input{Kind: mesh.Timer})
	chunks := exchange(asker, asked, sent[0])
	require.Len(t, chunks, 4)
	require.Equal(t, cursor{log: 3, next: 7}, asker.memory.cursors[0])
	require.Len(t, asker.log(), 12)
}

// TestLateChunksAreIgnored checks that repeated and late chunks add nothing and trigger
// no request.
func TestLateChunksAreIgnored(t *testing.T) {
	asked := newMemoryNode(t, 0, 2, 2, 99, mesh.RegistryAll)
	asker := newMemoryNode(t, 1, 2, 2, 99, mesh.RegistryAll)
	asked.start(1)
	asked.publish(0, 6)
	first := asked.replyTo(asker.start(1))
	require.NotNil(t, asker.replyTo(first))
	late := *first
	late.ID = nodetest.ID(1000)
	asked.config.Identity.Sign(&late)
	require.Nil(t, asker.replyTo(&late), "this one was answered")
	require.Len(t, asker.log(), 2)
}

func TestKnownIdsAreNotTakenAgain(t *testing.T) {
	r := newMemoryNode(t, 0, 2, 2, 3, mesh.RegistryAll)
	r.start(1)
	r.publish(0, 5)
	count := func() int { return len(r.out.Facts) }
	r.publish(4, 5)
	assert.Zero(t, count(), "it is kept")
	r.publish(0, 1)
	assert.Zero(t, count(), "the record was dropped, but its id is known")
	r.publish(5, 8)
	r.publish(0, 1)
	assert.Equal(t, 1, count(), "forgotten: six newer ids came")
	assert.Equal(t, []trace.EnvelopeID{nodetest.ID(6), nodetest.ID(7), nodetest.ID(0)}, r.log())
}

// TestSyncStopsWithoutRecords checks that a node stops asking after an empty answer,
// until it learns that records exist.
func TestSyncStopsWithoutRecords(t *testing.T) {
	asker := newMemoryNode(t, 1, 3, 2, 99, mesh.RegistryAll)
	asked := newMemoryNode(t, 0, 3, 2, 99, mesh.RegistryAll)
	third := newMemoryNode(t, 2, 3, 2, 99, mesh.RegistryAll)
	asked.start(1)
	third.start(1)
	all := []*memoryNode{asked, asker, third}
	question, woken := asker.step(mesh.Input{Kind: mesh.Start, From: sim.NoNode, Tag: 1})
	require.True(t, woken, "until somebody answers")
	require.Len(t, question, 1)
	exchange(asker, all[question[0].Destination], question[0])
	_, woken = asker.step(mesh.Input{Kind: mesh.Timer})
	require.False(t, woken)
	asked.publish(0, 1)
	sent, woken := asked.step(mesh.Input{Kind: mesh.Timer})
	require.True(t, woken)
	for sent[0].Destination != 1 {
		sent, _ = asked.step(mesh.Input{Kind: mesh.Timer})
	}
	_, woken = asker.step(mesh.Input{Kind: mesh.Arrive, Envelope: sent[0], From: 0})
	require.True(t, woken, "the request reveals that records exist")
}

// TestNodeWithoutPeersWaits checks that a node that knows nobody waits to be asked.
func TestNodeWithoutPeersWaits(t *testing.T) {
	r := newMemoryNode(t, 1, 3, 2, 99, mesh.RegistryNone)
	for _, in := range []mesh.Input{{Kind: mesh.Start, Tag: 1}, {Kind: mesh.Timer}} {
		sent, woken := r.step(in)
		require.Empty(t, sent)
		require.True(t, woken)
	}
	r.config.Registry.Hear(nodetest.Peers(3)[2], 0)
	sent, _ := r.step(mesh.Input{Kind: mesh.Timer})
	require.Len(t, sent, 1)
}

// TestPeersTakeTurns checks that each peer is asked once per turn, in an order specific
// to the node, and that a peer that began to answer is asked again until its log ends.
func TestPeersTakeTurns(t *testing.T) {
	r := newMemoryNode(t, 1, 9, 2, 99, mesh.RegistryAll)
	asks := func(kind mesh.InputKind) sim.NodeID {
		sent, _ := r.step(mesh.Input{Kind: kind, From: sim.NoNode, Tag: 1})
		return sent[0].Destination
	}
	order := []sim.NodeID{asks(mesh.Start)}
	for range 15 {
		order = append(order, asks(mesh.Timer))
	}
	require.Equal(t, order[:8], order[8:])
	once := slices.Clone(order[:8])
	slices.Sort(once)
	require.Equal(t, []sim.NodeID{0, 2, 3, 4, 5, 6, 7, 8}, once)
	require.NotEqual(t, once, order[:8], "it is drawn")

	begun := asks(mesh.NeighbourUp)
	require.Equal(t, order[0], begun)
	peer := newMemoryNode(t, begun, 9, 2, 99, mesh.RegistryAll)
	peer.start(1)
	peer.publish(0, 3)
	sent, _ := r.step(mesh.Input{Kind: mesh.NeighbourUp, From: 0}) // asks the next one
	require.Equal(t, order[1], sent[0].Destination)
	r.memory.lastTurn = 0
	for sent[0].Destination != begun {
		sent, _ = r.step(mesh.Input{Kind: mesh.Timer})
	}
	require.NotNil(t, r.replyTo(peer.replyTo(sent[0])), "the next question is lost")
	require.Equal(t, begun, asks(mesh.Timer))
	require.NotEqual(t, begun, asks(mesh.Timer), "now the peer is silent")
}

func TestNewSharedMemoryPanicsOnBadConfig(t *testing.T) {
	for _, c := range []Config{{Sync: 1, ChunkSize: 1}, {Sync: 1, Limit: 1}, {ChunkSize: 1, Limit: 1}} {
		assert.Panics(t, func() { New(c) })
	}
}

// TestProgramsShareMemory checks that records, questions and chunks of programs are
// understood.
func TestProgramsShareMemory(t *testing.T) {
	node := newMemoryNode(t, 0, 2, 2, 999, mesh.RegistryAll)
	node.start(1)
	node.publish(0, 300)
	say := func(typ, text string) *mesh.Envelope {
		payload, err := mesh.ParsePayload([]byte(text))
		require.NoError(t, err)
		e := &mesh.Envelope{ID: nodetest.ID(uint64(9000 + len(text))), Type: typ, Origin: 1, Destination: 0, Payload: payload, Size: int64(len(payload)), Hops: []sim.NodeID{0}}
		nodetest.Identity(2, 1).Sign(e)
		return node.replyTo(e)
	}
	chunk := say("SYNC_GRAPH_REQUEST", `{"since": null, "limit": 256, "transport_sent_at": 1.5}`).Payload.(*syncChunk)
	assert.Len(t, chunk.records, 256, "programs ask once")

	say("PUSH_REFLECTION", `{"id": "any form", "text": "déjà vu", "author": "somebody"}`)
	say("PUSH_REFLECTION", `{"id": "any form", "text": "another", "author": "somebody"}`)
	say("SYNC_GRAPH_CHUNK", `{"chunk": [{"id": "any form", "text": "x"}, {"id": "", "text": "none"}, {"id": "second", "text": "y", "author": "n001"}], "chunk_size": 3}`)
	require.Len(t, node.memory.records, 302)
	r := node.memory.records[300]
	nodetest.CheckSealed(t, r)
	assert.Equal(t, `{"author":"somebody","id":"any form","text":"déjà vu"}`, string(r.AppendJSON(nil)), "the first version stays")
	assert.False(t, node.memory.answered, "the chunk was full, so the node asks for more")
	say("SYNC_GRAPH_CHUNK", `{"chunk": [{"id": "any form"}, {"id": "second"}], "chunk_size": 2}`)
	assert.True(t, node.memory.answered)
}

// TestChunksFitIntoFrames checks that a chunk with large records is no larger than what
// programs take.
func TestChunksFitIntoFrames(t *testing.T) {
	large, small := newRecord(nodetest.ID(1), 0, MaxRecord).(*Record), newRecord(nodetest.ID(2), 0, 400_000).(*Record)
	assert.Len(t, inFrame([]*Record{large, small}, maxFrame-frameHead), 1, "at least one")
	alone := &syncChunk{records: []*Record{Records(recordCodec, true)(nodetest.ID(1), 0, MaxRecord).(*Record)}}
	text := recordCodec.AppendEnvelope(nil, &mesh.Envelope{Type: typeSyncChunk, Payload: alone, Hops: []sim.NodeID{1, 2}})
	assert.InDelta(t, maxFrame, len(text), frameHead)
	assert.LessOrEqual(t, len(text), maxFrame)
	assert.Len(t, inFrame([]*Record{small, small, small}, maxFrame-frameHead), 2)
	assert.Empty(t, inFrame(nil, maxFrame-frameHead))
}
