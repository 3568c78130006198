package observe

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// referenceLedger is a reference model of the ledger and its metrics: maps, lists, and
// figures that are recomputed each time.
type referenceLedger struct {
	keep     int
	envelope map[byte]*referenceEnvelope
	order    []byte // remembered ids, in order of appearance
	closed   []byte // ids without an open copy, oldest first
	appeared int
	lastPath []sim.NodeID // of the copy transmitted last
	lastID   byte

	created, delivered, dropped, sent, expected, arrived, duplicates int64

	seen map[sim.NodeID][]byte // ids that a real node would remember
}

type referenceEnvelope struct {
	envelopeEvents
	open      []referenceCopy
	taken     *referenceCopy
	measured  bool
	processed map[sim.NodeID]bool
	reached   map[sim.NodeID]bool
}

type referenceCopy struct {
	path []sim.NodeID
	copy int32
}

func (c referenceCopy) key() string      { return fmt.Sprint(c.path, c.copy) }
func (c referenceCopy) node() sim.NodeID { return c.path[len(c.path)-1] }
func (e *referenceEnvelope) end(i int)   { e.open = slices.Delete(e.open, i, i+1) }

func newReferenceLedger(keep int) *referenceLedger {
	return &referenceLedger{keep: keep, envelope: map[byte]*referenceEnvelope{}, seen: map[sim.NodeID][]byte{}}
}

const (
	twinNodes = 4
	keepAll   = 1000 // more ids than any test uses
)

// randomEvent draws a legal event and applies it to the model.
func (w *referenceLedger) randomEvent(t *rapid.T) trace.Event {
	var e trace.Event
	envelope, i := w.pick(t)
	switch {
	case envelope == nil:
		e = w.submit(t)
	case i < 0:
		e = w.inject(t, envelope)
	case envelope.open[i].copy == HandOver:
		e = w.transmit(t, envelope, i)
	default:
		e = w.arrive(t, envelope, i)
	}
	w.settle()
	return e
}

// restart restarts a node after a crash.
func (w *referenceLedger) restart(t *rapid.T) trace.Event {
	e := trace.Event{Kind: trace.NodeUp, Node: drawNode(t)}
	e.Lose = rapid.SampledFrom([]trace.StateLoss{trace.LoseNothing, trace.LoseState, trace.LoseIdentity}).Draw(t, "lose")
	if e.Lose != trace.LoseNothing {
		delete(w.seen, e.Node)
		for _, envelope := range w.envelope {
			delete(envelope.processed, e.Node)
		}
	}
	return e
}

// pick draws an open copy of an envelope. Without a copy the next event is an
// injection, without an envelope a submission.
func (w *referenceLedger) pick(t *rapid.T) (*referenceEnvelope, int) {
	if len(w.order) == 0 || rapid.IntRange(0, 5).Draw(t, "submit") == 0 {
		return nil, 0
	}
	e := w.envelope[rapid.SampledFrom(w.order).Draw(t, "envelope")]
	return e, rapid.IntRange(min(len(e.open), 1)-1, len(e.open)-1).Draw(t, "copy")
}

func (w *referenceLedger) submit(t *rapid.T) trace.Event {
	w.appeared++
	m := envelopeEvents{id: byte(w.appeared), from: drawNode(t), to: rapid.SampledFrom([]sim.NodeID{0, 1, 2, sim.Everyone}).Draw(t, "to")}
	m.flow = rapid.SampledFrom([]string{"", "t1", "t2"}).Draw(t, "flow")
	e := &referenceEnvelope{envelopeEvents: m, measured: m.flow != "", processed: map[sim.NodeID]bool{m.from: true}, reached: map[sim.NodeID]bool{}}
	w.envelope[m.id], w.order = e, append(w.order, m.id)
	w.processed(m.from, m.id)
	k := rapid.Int32Range(0, 3).Draw(t, "k")
	w.openCopies(e, []sim.NodeID{m.from}, k)
	if k == 0 {
		e.open = append(e.open, referenceCopy{[]sim.NodeID{m.from}, 0})
		w.created++
	}
	if e.measured {
		w.sent++
		w.expected += int64(e.wanted())
	}
	return m.sent(k)
}

func (e *referenceEnvelope) wanted() int {
	if e.to == sim.Everyone {
		return twinNodes - 1
	}
	return 1
}

func (w *referenceLedger) openCopies(e *referenceEnvelope, path []sim.NodeID, k int32) {
	for range k {
		e.open = append(e.open, referenceCopy{path, HandOver})
	}
	w.created += int64(k)
}

func (w *referenceLedger) inject(t *rapid.T, e *referenceEnvelope) trace.Event {
	path := []sim.NodeID{e.from, drawNode(t)}
	k := rapid.Int32Range(1, 2).Draw(t, "k")
	w.openCopies(e, path, k)
	return e.injected(k, path...)
}

// transmit makes a link accept or drop copy i, or duplicate the copy that a link
// accepted last. No two copies in flight are identical: nodes share one link and
// forward once.
func (w *referenceLedger) transmit(t *rapid.T, e *referenceEnvelope, i int) trace.Event {
	from := e.open[i].path
	path := append(slices.Clone(from), neighbour(t, from))
	act := rapid.IntRange(0, 4).Draw(t, "link")
	if act == 1 && w.lastID == e.id && !e.has(referenceCopy{w.lastPath, 1}) {
		e.open = append(e.open, referenceCopy{w.lastPath, 1})
		w.created++
		return e.transmitted(1, w.lastPath...)
	}
	e.end(i)
	if act == 0 || e.has(referenceCopy{path, 0}) {
		w.dropped++
		untaken := e.notTaken(from...)
		// An injected copy that returns to the node from which an identical one comes
		// can't be distinguished from that one when a queue is full.
		if back := len(from) > 1 && path[len(path)-1] == from[len(from)-2]; !back || !e.has(referenceCopy{from, 0}) {
			untaken.Peer = path[len(path)-1]
		}
		return untaken
	}
	e.open = append(e.open, referenceCopy{path, 0})
	w.lastPath, w.lastID = path, e.id
	return e.transmitted(0, path...)
}

// has reports whether such a copy is open or was delivered last.
func (e *referenceEnvelope) has(c referenceCopy) bool {
	return e.taken != nil && e.taken.key() == c.key() ||
		slices.ContainsFunc(e.open, func(o referenceCopy) bool { return o.key() == c.key() })
}

// arrive ends copy i in one of the possible ways.
func (w *referenceLedger) arrive(t *rapid.T, e *referenceEnvelope, i int) trace.Event {
	got := e.open[i]
	if e.taken != nil && rapid.Bool().Draw(t, "goes on") {
		from := *e.taken
		e.taken = nil
		w.openCopies(e, from.path, 2)
		return e.forwarded(2, from.copy, from.path...)
	}
	e.end(i)
	switch rapid.IntRange(0, 3).Draw(t, "end") {
	case 0:
		w.dropped++
		if e.measured && (e.to == got.node() || e.to == sim.Everyone) {
			w.duplicates++
		}
		return e.refused(trace.Duplicate, got.copy, got.path...)
	case 1:
		w.visit(e, got)
		w.openCopies(e, got.path, 1)
		w.created-- // one of them is the copy that arrived
		return e.forwarded(1, got.copy, got.path...)
	case 2:
		if len(got.path) > 1 {
			w.dropped++
			return w.dropOnLink(t, e, got)
		}
	}
	w.visit(e, got)
	w.delivered++
	e.taken = &got
	wanted := e.to == got.node() || e.to == sim.Everyone && e.from != got.node()
	if wanted && !e.reached[got.node()] {
		e.reached[got.node()] = true
		if e.measured {
			w.arrived++
		}
	}
	return e.delivered(got.copy, got.path...)
}

// dropOnLink ends a copy at either end of its last link.
func (w *referenceLedger) dropOnLink(t *rapid.T, e *referenceEnvelope, got referenceCopy) trace.Event {
	drop := e.lost(got.copy, got.path...)
	if drop.Reason = rapid.SampledFrom([]trace.Reason{trace.Loss, trace.Corrupt, trace.QueueFull}).Draw(t, "reason"); drop.Reason != trace.Loss {
		drop.Node, drop.Peer = got.node(), got.path[len(got.path)-2]
	}
	return drop
}

func (w *referenceLedger) visit(e *referenceEnvelope, c referenceCopy) {
	if len(c.path) > 1 {
		e.processed[c.node()] = true
		w.processed(c.node(), e.id)
	}
}

func (w *referenceLedger) processed(node sim.NodeID, id byte) {
	if slices.Contains(w.seen[node], id) {
		return
	}
	w.seen[node] = append(w.seen[node], id)
	if len(w.seen[node]) > w.keep {
		w.seen[node] = w.seen[node][1:]
	}
}

// settle maintains the list of closed envelopes and forgets the oldest.
func (w *referenceLedger) settle() {
	for _, id := range w.order {
		i, isOpen := slices.Index(w.closed, id), len(w.envelope[id].open) > 0
		if isOpen && i >= 0 {
			w.closed = slices.Delete(w.closed, i, i+1)
		} else if !isOpen && i < 0 {
			w.closed = append(w.closed, id)
		}
	}
	if len(w.closed) > w.keep {
		id := w.closed[0]
		w.closed = w.closed[1:]
		w.order = slices.DeleteFunc(w.order, func(other byte) bool { return other == id })
		delete(w.envelope, id)
	}
}

// openNow returns the number of open copies, their fingerprint, and the messages in
// flight.
func (w *referenceLedger) openNow() (open int64, fingerprint uint64, inFlight int64) {
	for _, e := range w.envelope {
		open += int64(len(e.open))
		for _, c := range e.open {
			fingerprint += CopyHash(trace.EnvelopeID{15: e.id}, c.path, c.copy)
		}
		if e.measured && len(e.open) > 0 {
			inFlight += int64(e.wanted() - len(e.reached))
		}
	}
	return open, fingerprint, inFlight
}

func drawNode(t *rapid.T) sim.NodeID {
	return sim.NodeID(rapid.IntRange(0, twinNodes-1).Draw(t, "node"))
}

// neighbour draws a node other than the last one of a path.
func neighbour(t *rapid.T, path []sim.NodeID) sim.NodeID {
	return (path[len(path)-1] + sim.NodeID(rapid.IntRange(1, twinNodes-1).Draw(t, "neighbour"))) % twinNodes
}

func TestLedgerAgainstReferenceModel(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		keep := rapid.SampledFrom([]int{1, 2, 5, keepAll}).Draw(t, "keep")
		w, o := newReferenceLedger(keep), observe(keep, MetricsConfig{To: clock.Never})
		for node := range sim.NodeID(twinNodes) {
			o.emit(trace.Event{Kind: trace.NodeUp, Node: node})
		}
		for range rapid.IntRange(1, 150).Draw(t, "steps") {
			if rapid.IntRange(0, 19).Draw(t, "crash") == 0 {
				o.emit(w.restart(t))
			}
			before := w.before()
			e := w.randomEvent(t)
			o.emit(e)
			require.Empty(t, o.flaws, "%s at %d over %v", e.Kind, e.Node, e.Path)
			o.requireSame(t, w)
			w.requireRevisit(t, before, &e, o.Ledger.current.revisit)
		}
		require.Equal(t, "passed", o.Conservation.Result().Verdict)
	})
}

func (o *observerRun) requireSame(t *rapid.T, w *referenceLedger) {
	open, fingerprint, inFlight := w.openNow()
	s := o.Metrics.Summary()
	require.Equal(t, trace.CopySummary{Created: w.created, Delivered: w.delivered, Dropped: w.dropped, InFlight: open}, s.Copies)
	require.Equal(t, w.created, w.delivered+w.dropped+open)
	require.Equal(t, fingerprint, o.Ledger.Fingerprint())
	require.Equal(t, []int64{w.sent, w.expected, w.arrived, w.duplicates, inFlight},
		[]int64{s.Traffic.Sent, s.Traffic.Expected, s.Traffic.Delivered, s.Traffic.Duplicates, s.Traffic.InFlight})
	var drops int64
	for _, n := range s.Drops {
		drops += n
	}
	require.Equal(t, w.dropped, drops)
}

// referenceState is what nodes knew before an event.
type referenceState struct {
	processed, remembered map[[2]int]bool
	goingOn               map[byte]string // the copy that was delivered and not forwarded yet
}

func (w *referenceLedger) before() referenceState {
	was := referenceState{map[[2]int]bool{}, map[[2]int]bool{}, map[byte]string{}}
	for id, e := range w.envelope {
		for node := range e.processed {
			was.processed[[2]int{int(id), int(node)}] = true
		}
		if e.taken != nil {
			was.goingOn[id] = e.taken.key()
		}
	}
	for node, ids := range w.seen {
		for _, id := range ids {
			was.remembered[[2]int{int(id), int(node)}] = true
		}
	}
	return was
}

// requireRevisit compares the ledger's verdict with nodes that remember the expected
// number of ids: a revisit must be reported as long as no id was forgotten, and never
// for a node that forgot the id.
func (w *referenceLedger) requireRevisit(t *rapid.T, was referenceState, e *trace.Event, again bool) {
	id := e.ID[15]
	at := [2]int{int(id), int(e.Node)}
	visit := (e.Kind == trace.EnvelopeDelivered || e.Kind == trace.EnvelopeForwarded && !e.Injected) && len(e.Path) > 1
	if e.Kind == trace.EnvelopeForwarded && was.goingOn[id] == (referenceCopy{e.Path, e.Copy}).key() {
		visit = false
	}
	if !visit {
		require.False(t, again)
		return
	}
	if again {
		require.True(t, was.remembered[at], "node %d had forgotten", e.Node)
	}
	if w.keep == keepAll {
		require.Equal(t, was.processed[at], again)
	}
}
