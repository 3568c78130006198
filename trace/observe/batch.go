package observe

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// Batch is a part of a backlog. The zero Batch is empty.
type Batch struct {
	len      int
	paths    []sim.NodeID      // of plain entries, one after the other
	events   []trace.Event     // of the form wholeEvent
	calls    []func(*Recorder) // of the form laterCall
	follower *follower
	entries  [batchLen]batchEntry
}

const batchLen = 1 << 11

type entryForm uint8

const (
	plainEvent entryForm = iota // of an envelope
	plainHop                    // the two events of Recorder.EmitHop
	wholeEvent
	laterCall
)

// batchEntry has the fields that most events of envelopes need, in a quarter of the memory of an
// Event.
type batchEntry struct {
	id                  trace.EnvelopeID
	typ, flow           string
	t, start, arrive    clock.Time
	latency             time.Duration
	cause               uint64
	size, n, header     int64
	node, peer, to      sim.NodeID
	origin, destination sim.NodeID
	copy, copies, hint  int32
	rssi, file          int32
	pathLen             uint16
	form                entryForm
	kind                trace.Kind
	reason              trace.Reason
	layer               trace.Layer
	control, isRow      bool
}

// fitsEntry reports whether a batchEntry has room for an event of an envelope.
func fitsEntry(e *trace.Event) bool {
	return len(e.Because) == 0 && e.Misdeed == trace.NoMisdeed && !e.Injected && e.Skew == 0
}

func (n *batchEntry) pack(e *trace.Event) {
	n.id = e.ID
	n.typ, n.flow, n.file = e.Type, e.Flow.Name, e.Flow.File
	n.t, n.cause, n.size, n.n = e.T, e.Cause, e.Size, e.N
	n.node, n.peer, n.origin, n.destination = e.Node, e.Peer, e.Origin, e.Destination
	n.copy, n.copies, n.hint, n.pathLen = e.Copy, e.Copies, e.Hint, uint16(len(e.Path))
	n.kind, n.reason, n.layer, n.control, n.isRow = e.Kind, e.Reason, e.Layer, e.Control, e.Flow.IsRow
}

func (n *batchEntry) unpack(e *trace.Event) {
	e.ID = n.id
	e.Type, e.Flow.Name, e.Flow.File = n.typ, n.flow, n.file
	e.T, e.Cause, e.Size, e.N = n.t, n.cause, n.size, n.n
	e.Node, e.Peer, e.Origin, e.Destination = n.node, n.peer, n.origin, n.destination
	e.Copy, e.Copies, e.Hint = n.copy, n.copies, n.hint
	e.Kind, e.Reason, e.Layer, e.Control, e.Flow.IsRow = n.kind, n.reason, n.layer, n.control, n.isRow
}

// follower is the side of a backlog that records. It shares no memory with the run.
type follower struct {
	recorder Recorder
	event    trace.Event
	header   int64          // of the current transmission
	hints    [1 << 16]int32 // of the ledger, by the lowest bits of the backlog's
}

// Record records the batch, and empties it.
func (b *Batch) Record() {
	f, paths, events, calls := b.follower, b.paths, b.events, b.calls
	for i := range b.entries[:b.len] {
		switch n := &b.entries[i]; n.form {
		case laterCall:
			calls[0](&f.recorder)
			calls = calls[1:]
		case wholeEvent:
			f.record(n, &events[0])
			events = events[1:]
		default:
			n.unpack(&f.event)
			f.event.Path, paths = append(f.event.Path[:0], paths[:n.pathLen]...), paths[n.pathLen:]
			f.record(n, &f.event)
		}
	}
	b.len, b.paths, b.events, b.calls = 0, b.paths[:0], b.events[:0], b.calls[:0]
}

func (f *follower) record(n *batchEntry, e *trace.Event) {
	hint := &f.hints[uint16(e.Hint)]
	f.header, e.Hint = n.header, *hint
	switch n.form {
	case plainHop:
		e.Start, e.Arrive, e.Latency, e.RSSI = 0, 0, 0, 0
		f.recorder.EmitHop(e, trace.Transmission{To: n.to, Start: n.start, Arrive: n.arrive, Header: n.header})
	case plainEvent:
		e.Start, e.Arrive, e.Latency, e.RSSI = n.start, n.arrive, n.latency, n.rssi
		fallthrough
	default:
		f.recorder.Emit(e)
	}
	*hint = e.Hint
}
