package observe

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/tests/testmem"
	"meshsim/trace"
)

// envelopeEvents builds the events of one envelope as the world emits them.
type envelopeEvents struct {
	id       byte
	from, to sim.NodeID
	flow     string // "": control traffic
}

func (m envelopeEvents) event(k trace.Kind, node sim.NodeID, path []sim.NodeID) trace.Event {
	return trace.Event{Kind: k, Node: node, Peer: sim.NoNode, Payload: trace.Payload{
		ID: trace.EnvelopeID{15: m.id}, Origin: m.from, Destination: m.to, Path: path, Size: 100,
		Flow: trace.Flow{Name: m.flow}, Control: m.flow == "",
	}}
}

func (m envelopeEvents) sent(copies int32) trace.Event {
	e := m.event(trace.EnvelopeSent, m.from, []sim.NodeID{m.from})
	e.Peer, e.Copies = m.to, copies
	return e
}

// transmitted returns the event that a link accepts a copy; its duplicate has number 1.
func (m envelopeEvents) transmitted(copy int32, path ...sim.NodeID) trace.Event {
	e := m.event(trace.EnvelopeTransmitted, path[len(path)-2], path)
	e.Peer, e.Copy = path[len(path)-1], copy
	return e
}

// lost returns the event that a copy is lost on a link.
func (m envelopeEvents) lost(copy int32, path ...sim.NodeID) trace.Event {
	e := m.event(trace.EnvelopeDropped, path[len(path)-2], path)
	e.Copy, e.Reason, e.Layer = copy, trace.Loss, trace.Wire
	return e
}

// notTaken returns the event that no link accepts a copy.
func (m envelopeEvents) notTaken(path ...sim.NodeID) trace.Event {
	e := m.event(trace.EnvelopeDropped, path[len(path)-1], path)
	e.Reason, e.Layer = trace.QueueFull, trace.Wire
	return e
}

// queueFull returns the event that a queue has no room for a copy to or from a peer.
func (m envelopeEvents) queueFull(copy int32, peer sim.NodeID, path ...sim.NodeID) trace.Event {
	e := m.notTaken(path...)
	e.Copy, e.Peer = copy, peer
	return e
}

func (m envelopeEvents) refused(r trace.Reason, copy int32, path ...sim.NodeID) trace.Event {
	e := m.event(trace.EnvelopeDropped, path[len(path)-1], path)
	e.Copy, e.Reason, e.Layer = copy, r, trace.Node
	return e
}

func (m envelopeEvents) forwarded(copies, copy int32, path ...sim.NodeID) trace.Event {
	e := m.event(trace.EnvelopeForwarded, path[len(path)-1], path)
	e.Copies, e.Copy = copies, copy
	return e
}

func (m envelopeEvents) injected(copies int32, path ...sim.NodeID) trace.Event {
	e := m.forwarded(copies, 0, path...)
	e.Injected = true
	return e
}

func (m envelopeEvents) delivered(copy int32, path ...sim.NodeID) trace.Event {
	e := m.event(trace.EnvelopeDelivered, path[len(path)-1], path)
	e.Copy = copy
	return e
}

// observerRun passes events to all observers; event i has seq i + 1 and t = 10·seq.
// Like the world, it copies hints, including outdated ones.
type observerRun struct {
	*Observers
	flaws []violation
	seq   uint64
	hints map[trace.EnvelopeID]int32
}

var fourNames = []string{"alfa", "bravo", "charlie", "delta"}

func observe(seenMax int, cfg MetricsConfig) *observerRun {
	l := NewLedger(len(fourNames), seenMax)
	cfg.Nodes = len(fourNames)
	cfg.Header = func(from, to sim.NodeID) int64 { return int64(10*from + to) }
	return &observerRun{hints: map[trace.EnvelopeID]int32{}, Observers: &Observers{
		Ledger: l, Metrics: NewMetrics(l, cfg), Conservation: NewConservation(l, fourNames),
		HopLimit: NewHopLimitCheck(2, fourNames), NoRevisit: NewNoRevisit(l, fourNames, 3), Effects: NewEffects(),
	}}
}

// linkDelay is the time that a copy takes on a link, unless its event says otherwise.
const linkDelay = 100

func (o *observerRun) emit(story ...trace.Event) {
	for _, e := range story {
		o.seq++
		e.Seq, e.T, e.Hint = o.seq, clock.Time(10*o.seq), o.hints[e.ID]
		if e.Kind == trace.EnvelopeTransmitted && e.Arrive == 0 {
			e.Start, e.Arrive = e.T, e.T+linkDelay
		}
		o.Emit(&e)
		o.hints[e.ID] = e.Hint
		if f := o.Ledger.current.violation; f != noViolation {
			o.flaws = append(o.flaws, f)
		}
	}
}

const alfa, bravo, charlie, delta = sim.NodeID(0), sim.NodeID(1), sim.NodeID(2), sim.NodeID(3)

func TestLedgerFollowsCopies(t *testing.T) {
	one := envelopeEvents{1, alfa, charlie, "t1"}
	all := envelopeEvents{2, alfa, sim.Everyone, "t1"}
	for _, tt := range []struct {
		rule                              string
		story                             []trace.Event
		created, delivered, dropped, open int64
		held                              []uint64 // hashes of the open copies
	}{
		{"a submission without a neighbour is held", []trace.Event{one.sent(0)}, 1, 0, 0, 1,
			[]uint64{CopyHash(trace.EnvelopeID{15: 1}, []sim.NodeID{alfa}, 0)}},
		{"and ends when it is delivered", []trace.Event{one.sent(0), one.delivered(0, alfa)}, 1, 1, 0, 0, nil},
		{"or dropped", []trace.Event{one.sent(0), one.refused(trace.NoRoute, 0, alfa)}, 1, 0, 1, 0, nil},
		{"or goes on later", []trace.Event{one.sent(0), one.forwarded(2, 0, alfa), one.transmitted(0, alfa, bravo)}, 2, 0, 0, 2,
			[]uint64{CopyHash(trace.EnvelopeID{15: 1}, []sim.NodeID{alfa, bravo}, 0), CopyHash(trace.EnvelopeID{15: 1}, []sim.NodeID{alfa}, HandOver)}},
		{"k neighbours are k copies", []trace.Event{one.sent(3), one.transmitted(0, alfa, bravo), one.transmitted(0, alfa, charlie), one.transmitted(0, alfa, delta)}, 3, 0, 0, 3,
			[]uint64{
				CopyHash(trace.EnvelopeID{15: 1}, []sim.NodeID{alfa, bravo}, 0), CopyHash(trace.EnvelopeID{15: 1}, []sim.NodeID{alfa, charlie}, 0),
				CopyHash(trace.EnvelopeID{15: 1}, []sim.NodeID{alfa, delta}, 0),
			}},
		{"a copy that no link accepts ends", []trace.Event{one.sent(2), one.notTaken(alfa), one.transmitted(0, alfa, bravo)}, 2, 0, 1, 1,
			[]uint64{CopyHash(trace.EnvelopeID{15: 1}, []sim.NodeID{alfa, bravo}, 0)}},
		{"a copy that a link loses ends", []trace.Event{one.sent(1), one.transmitted(0, alfa, bravo), one.lost(0, alfa, bravo)}, 1, 0, 1, 0, nil},
		{"a duplicate is created, also of a lost copy", []trace.Event{one.sent(1), one.transmitted(0, alfa, bravo), one.lost(0, alfa, bravo), one.transmitted(1, alfa, bravo)}, 2, 0, 1, 1,
			[]uint64{CopyHash(trace.EnvelopeID{15: 1}, []sim.NodeID{alfa, bravo}, 1)}},
		{"a forward ends what was held", []trace.Event{one.sent(1), one.transmitted(0, alfa, bravo), one.forwarded(1, 0, alfa, bravo), one.transmitted(0, alfa, bravo, charlie), one.delivered(0, alfa, bravo, charlie)},
			1, 1, 0, 0, nil},
		{"a forward of a duplicate", []trace.Event{one.sent(1), one.transmitted(0, alfa, bravo), one.transmitted(1, alfa, bravo), one.forwarded(2, 1, alfa, bravo)}, 3, 0, 0, 3,
			[]uint64{
				CopyHash(trace.EnvelopeID{15: 1}, []sim.NodeID{alfa, bravo}, 0), CopyHash(trace.EnvelopeID{15: 1}, []sim.NodeID{alfa, bravo}, HandOver),
				CopyHash(trace.EnvelopeID{15: 1}, []sim.NodeID{alfa, bravo}, HandOver),
			}},
		{"a copy waiting to be sent differs from one that found a full downlink", []trace.Event{
			one.sent(1), one.transmitted(0, alfa, bravo), one.transmitted(1, alfa, bravo), one.forwarded(1, 0, alfa, bravo), one.queueFull(1, alfa, alfa, bravo),
		}, 2, 0, 1, 1, []uint64{CopyHash(trace.EnvelopeID{15: 1}, []sim.NodeID{alfa, bravo}, HandOver)}},
		{"nor in the other direction", []trace.Event{
			one.sent(1), one.transmitted(0, alfa, bravo), one.transmitted(1, alfa, bravo), one.forwarded(1, 0, alfa, bravo), one.queueFull(1, charlie, alfa, bravo),
		}, 2, 0, 1, 1, []uint64{CopyHash(trace.EnvelopeID{15: 1}, []sim.NodeID{alfa, bravo}, 1)}},
		{"a delivered broadcast is forwarded", []trace.Event{all.sent(1), all.transmitted(0, alfa, bravo), all.delivered(0, alfa, bravo), all.forwarded(2, 0, alfa, bravo)}, 3, 1, 0, 2,
			[]uint64{CopyHash(trace.EnvelopeID{15: 2}, []sim.NodeID{alfa, bravo}, HandOver), CopyHash(trace.EnvelopeID{15: 2}, []sim.NodeID{alfa, bravo}, HandOver)}},
		{"a copy that was not held is created", []trace.Event{one.injected(2, alfa, bravo), one.transmitted(0, alfa, bravo, charlie), one.transmitted(0, alfa, bravo, delta)}, 2, 0, 0, 2,
			[]uint64{CopyHash(trace.EnvelopeID{15: 1}, []sim.NodeID{alfa, bravo, charlie}, 0), CopyHash(trace.EnvelopeID{15: 1}, []sim.NodeID{alfa, bravo, delta}, 0)}},
	} {
		t.Run(tt.rule, func(t *testing.T) {
			o := observe(10, MetricsConfig{})
			o.emit(tt.story...)
			assert.Empty(t, o.flaws)
			assert.Equal(t, trace.CopySummary{Created: tt.created, Delivered: tt.delivered, Dropped: tt.dropped, InFlight: tt.open}, o.Metrics.Summary().Copies)
			assert.Equal(t, tt.open, o.Ledger.Open())
			var sum uint64
			for _, h := range tt.held {
				sum += h
			}
			assert.Equal(t, sum, o.Ledger.Fingerprint())
		})
	}
}

func TestLedgerDetectsViolations(t *testing.T) {
	one := envelopeEvents{1, alfa, charlie, "t1"}
	all := envelopeEvents{2, alfa, sim.Everyone, "t1"}
	for _, tt := range []struct {
		name  string
		story []trace.Event
		want  violation
	}{
		{"one id twice", []trace.Event{one.sent(1), one.sent(1)}, sentTwice},
		{"one id twice, the first closed", []trace.Event{one.sent(0), one.delivered(0, alfa), one.sent(1)}, sentTwice},
		{"delivered without a copy", []trace.Event{one.delivered(0, alfa, bravo)}, unknownID},
		{"dropped without a copy", []trace.Event{one.lost(0, alfa, bravo)}, unknownID},
		{"delivered twice", []trace.Event{one.sent(1), one.transmitted(0, alfa, charlie), one.delivered(0, alfa, charlie), one.delivered(0, alfa, charlie)}, notOpen},
		{"delivered with the wrong copy number", []trace.Event{one.sent(1), one.transmitted(0, alfa, charlie), one.delivered(1, alfa, charlie)}, notOpen},
		{"delivered over another path", []trace.Event{one.sent(1), one.transmitted(0, alfa, charlie), one.delivered(0, alfa, bravo, charlie)}, notOpen},
		{"dropped before a link took it", []trace.Event{one.sent(1), one.lost(0, alfa, bravo)}, notOpen},
		{"two copies on links for one handed over", []trace.Event{one.sent(1), one.transmitted(0, alfa, bravo), one.transmitted(0, alfa, charlie)}, notHandedOver},
		{"forwarded on another path", []trace.Event{one.sent(1), one.transmitted(0, alfa, bravo), one.forwarded(1, 0, alfa, delta)}, notHeldForward},
		{"forwarded twice", []trace.Event{all.sent(1), all.transmitted(0, alfa, bravo), all.delivered(0, alfa, bravo), all.forwarded(1, 0, alfa, bravo), all.forwarded(1, 0, alfa, bravo)}, notHeldForward},
	} {
		t.Run(tt.name, func(t *testing.T) {
			o := observe(10, MetricsConfig{})
			o.emit(tt.story...)
			require.Equal(t, []violation{tt.want}, o.flaws)
			got := o.Conservation.Result()
			assert.Equal(t, "failed", got.Verdict)
			assert.Equal(t, int64(1), got.Violations)
			assert.Equal(t, uint64(len(tt.story)), got.FirstSeq)
			assert.Equal(t, int64(10*len(tt.story)), got.AtNS)
			assert.Contains(t, got.Detail, (trace.EnvelopeID{15: tt.story[0].ID[15]}).String())
		})
	}
}

func TestLedgerForgetsTheOldestFirst(t *testing.T) {
	o := observe(2, MetricsConfig{})
	for id := byte(1); id <= 3; id++ {
		o.emit(envelopeEvents{id, alfa, bravo, "t1"}.sent(0), envelopeEvents{id, alfa, bravo, "t1"}.refused(trace.NoRoute, 0, alfa))
	}
	require.Empty(t, o.flaws)
	o.emit(envelopeEvents{2, alfa, bravo, "t1"}.sent(1))
	assert.Equal(t, []violation{sentTwice}, o.flaws, "one of the two newest is remembered")
	o.emit(envelopeEvents{1, alfa, bravo, "t1"}.sent(1))
	assert.Equal(t, []violation{sentTwice}, o.flaws, "the third is not")
}

func TestLedgerForgetsForOneThatComesBack(t *testing.T) {
	one, two := envelopeEvents{1, alfa, charlie, "t1"}, envelopeEvents{2, alfa, charlie, "t1"}
	o := observe(1, MetricsConfig{})
	o.emit(one.sent(0), one.refused(trace.NoRoute, 0, alfa))
	o.emit(two.sent(0), two.delivered(0, alfa), two.injected(1, alfa, bravo))
	o.emit(one.sent(1))
	assert.Empty(t, o.flaws, "both had ended, which was one too many")
}

func TestLedgerNeedsHistory(t *testing.T) {
	assert.Panics(t, func() { NewLedger(3, 0) })
}

func TestCopyHashDistinguishesCopies(t *testing.T) {
	id := trace.EnvelopeID{1, 2, 3}
	base := CopyHash(id, []sim.NodeID{1, 2}, 0)
	for name, other := range map[string]uint64{
		"id":               CopyHash(trace.EnvelopeID{1, 2, 4}, []sim.NodeID{1, 2}, 0),
		"id's second half": CopyHash(trace.EnvelopeID{1, 2, 3, 15: 1}, []sim.NodeID{1, 2}, 0),
		"order":            CopyHash(id, []sim.NodeID{2, 1}, 0),
		"length":           CopyHash(id, []sim.NodeID{1, 2, 0}, 0),
		"copy number":      CopyHash(id, []sim.NodeID{1, 2}, 1),
		"not judged yet":   CopyHash(id, []sim.NodeID{1, 2}, HandOver),
	} {
		assert.NotEqual(t, base, other, name)
	}
}

// TestCopyHashOfAllShortPaths checks that copies on short paths in a small mesh have
// distinct hashes.
func TestCopyHashOfAllShortPaths(t *testing.T) {
	const nodes, hops = 6, 5
	all := map[uint64]bool{}
	count := 0
	var visit func(path []sim.NodeID)
	visit = func(path []sim.NodeID) {
		for copy := HandOver; copy <= 2; copy++ {
			all[CopyHash(trace.EnvelopeID{7}, path, copy)] = true
			count++
		}
		for node := sim.NodeID(0); len(path) < hops && node < nodes; node++ {
			visit(append(path, node))
		}
	}
	visit(nil)
	assert.Len(t, all, count)
}

func TestObserversDoNotAllocate(t *testing.T) {
	o := observers(make([]string, streamNodes), 100)
	s := newUnicastStream(20)
	for range 50_000 {
		s.step(o.Emit)
	}
	assert.Zero(t, testmem.AllocsPerRun(10, func() {
		for range 5_000 {
			s.step(o.Emit)
		}
	}))
	assert.Empty(t, o.Conservation.Result().Detail)
}
