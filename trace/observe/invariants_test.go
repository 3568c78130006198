package observe

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

func TestConservationAudit(t *testing.T) {
	one := envelopeEvents{1, alfa, charlie, "t1"}
	hash := func(path ...sim.NodeID) uint64 { return CopyHash(trace.EnvelopeID{15: 1}, path, 0) }
	for _, tt := range []struct {
		name        string
		held        int64
		fingerprint uint64
		detail      string
	}{
		{"consistent with the events", 2, hash(alfa, bravo) + hash(alfa, charlie), ""},
		{"one is missing", 1, hash(alfa, bravo), "1 packets are in flight, but the events account for 2"},
		{"one more that adds nothing", 3, hash(alfa, bravo) + hash(alfa, charlie), "3 packets are in flight, but the events account for 2"},
		{"one is elsewhere", 2, hash(alfa, bravo) + hash(alfa, delta), "2 packets are in flight; the events account for as many, but for different packets"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			o := observe(10, MetricsConfig{})
			o.emit(one.sent(2), one.transmitted(0, alfa, bravo), one.transmitted(0, alfa, charlie))
			o.Conservation.Audit(77, tt.held, tt.fingerprint)
			want := trace.Invariant{Name: "conservation", Evaluations: 4, Verdict: "passed"}
			if tt.detail != "" {
				want.Violations, want.FirstSeq, want.AtNS, want.Verdict, want.Detail = 1, 3, 77, "failed", tt.detail
			}
			assert.Equal(t, want, o.Conservation.Result())
		})
	}
}

// TestConservationDetectsMiscount plants a wrong count in the ledger.
func TestConservationDetectsMiscount(t *testing.T) {
	one := envelopeEvents{1, alfa, charlie, "t1"}
	o := observe(10, MetricsConfig{})
	o.emit(one.sent(1))
	o.Ledger.dropped++
	o.emit(one.transmitted(0, alfa, bravo), one.lost(0, alfa, bravo))
	assert.Equal(t, trace.Invariant{
		Name: "conservation", Evaluations: 3, Violations: 1, FirstSeq: 2, AtNS: 20, Verdict: "failed",
		Detail: "1 packets created, but 0 delivered + 1 dropped + 1 in flight",
	}, o.Conservation.Result(), "counted where it happened, not at every event after it")
}

func TestHopLimit(t *testing.T) {
	one := envelopeEvents{1, alfa, delta, "t1"}
	o := observe(10, MetricsConfig{}) // at most 2 hops
	o.emit(one.delivered(0, alfa), one.delivered(0, alfa, bravo, charlie), one.refused(trace.HopLimit, 0, alfa, bravo, charlie, delta))
	assert.Equal(t, trace.Invariant{Name: "hop_limit", Evaluations: 2, Verdict: "passed"}, o.HopLimit.Result())
	o.emit(one.delivered(0, alfa, bravo, charlie, delta), one.delivered(0, alfa, bravo, charlie, alfa))
	assert.Equal(t, trace.Invariant{
		Name: "hop_limit", Evaluations: 4, Violations: 2, FirstSeq: 4, AtNS: 40, Verdict: "failed",
		Detail: "delta accepts envelope 00000000-0000-0000-0000-000000000001 after 3 hops (path alfa → bravo → charlie → delta); the limit is 2",
	}, o.HopLimit.Result())
}

func restart(node sim.NodeID, lose trace.StateLoss) trace.Event {
	return trace.Event{Kind: trace.NodeUp, Node: node, Payload: trace.Payload{Incarnation: 2, Lose: lose}}
}

func TestNoRevisit(t *testing.T) {
	one := envelopeEvents{1, alfa, charlie, "t1"}
	all := envelopeEvents{2, alfa, sim.Everyone, "t1"}
	news := envelopeEvents{1, alfa, sim.Everyone, "t1"}
	for _, tt := range []struct {
		name       string
		story      []trace.Event
		violations int64
	}{
		{"a path without a loop", []trace.Event{
			one.sent(1), one.transmitted(0, alfa, bravo), one.forwarded(1, 0, alfa, bravo), one.transmitted(0, alfa, bravo, charlie), one.delivered(0, alfa, bravo, charlie),
		}, 0},
		{"delivered and sent on is one visit", []trace.Event{all.sent(1), all.transmitted(0, alfa, bravo), all.delivered(0, alfa, bravo), all.forwarded(1, 0, alfa, bravo)}, 0},
		{"an origin may deliver its own message", []trace.Event{one.sent(0), one.delivered(0, alfa)}, 0},
		{"an origin may forward later what it held", []trace.Event{one.sent(0), one.forwarded(1, 0, alfa)}, 0},
		{"dropping a second copy is no visit", []trace.Event{
			one.sent(1), one.transmitted(0, alfa, charlie), one.transmitted(1, alfa, charlie), one.delivered(0, alfa, charlie), one.refused(trace.Duplicate, 1, alfa, charlie),
		}, 0},
		{"sending an envelope that it does not hold is no visit", []trace.Event{one.sent(1), one.transmitted(0, alfa, bravo), one.forwarded(1, 0, alfa, bravo), one.injected(1, alfa, bravo)}, 0},
		{"back at the origin", []trace.Event{
			one.sent(1), one.transmitted(0, alfa, bravo), one.forwarded(1, 0, alfa, bravo), one.transmitted(0, alfa, bravo, alfa), one.forwarded(1, 0, alfa, bravo, alfa),
		}, 1},
		{"delivered twice", []trace.Event{
			one.sent(1), one.transmitted(0, alfa, charlie), one.transmitted(1, alfa, charlie), one.delivered(0, alfa, charlie), one.delivered(1, alfa, charlie),
		}, 1},
		{"delivered again after all copies had ended", []trace.Event{
			one.sent(1), one.transmitted(0, alfa, charlie), one.delivered(0, alfa, charlie), one.injected(1, alfa, bravo), one.transmitted(0, alfa, bravo, charlie), one.delivered(0, alfa, bravo, charlie),
		}, 1},
		{"delivered again after a crash that lost nothing", []trace.Event{
			one.sent(1), one.transmitted(0, alfa, charlie), one.transmitted(1, alfa, charlie), one.delivered(0, alfa, charlie),
			restart(charlie, trace.LoseNothing), one.delivered(1, alfa, charlie),
		}, 1},
		{"delivered again after a crash that lost the state", []trace.Event{
			one.sent(1), one.transmitted(0, alfa, charlie), one.transmitted(1, alfa, charlie), one.delivered(0, alfa, charlie),
			restart(charlie, trace.LoseState), one.delivered(1, alfa, charlie),
		}, 0},
		{"delivered again after a crash that lost the identity", []trace.Event{
			one.sent(1), one.transmitted(0, alfa, charlie), one.transmitted(1, alfa, charlie), one.delivered(0, alfa, charlie),
			restart(charlie, trace.LoseIdentity), one.delivered(1, alfa, charlie),
		}, 0},
		{"delivered again after a crash of another node", []trace.Event{
			one.sent(1), one.transmitted(0, alfa, charlie), one.transmitted(1, alfa, charlie), one.delivered(0, alfa, charlie),
			restart(bravo, trace.LoseState), one.delivered(1, alfa, charlie),
		}, 1},
		{"delivered again after a crash, twice", []trace.Event{
			one.sent(1), one.transmitted(0, alfa, charlie), one.transmitted(1, alfa, charlie), one.delivered(0, alfa, charlie),
			restart(charlie, trace.LoseState), one.delivered(1, alfa, charlie), one.injected(1, alfa, bravo), one.transmitted(0, alfa, bravo, charlie), one.delivered(0, alfa, bravo, charlie),
		}, 1},
		{"delivered again after all copies had ended and a crash", []trace.Event{
			one.sent(1), one.transmitted(0, alfa, charlie), one.delivered(0, alfa, charlie), restart(charlie, trace.LoseState),
			one.injected(1, alfa, bravo), one.transmitted(0, alfa, bravo, charlie), one.delivered(0, alfa, bravo, charlie),
		}, 0},
		{"a broadcast refused by its handler is forwarded", []trace.Event{
			news.sent(1), news.transmitted(0, alfa, charlie), news.refused(trace.UnknownType, 0, alfa, charlie), news.forwarded(1, 0, alfa, charlie),
			news.transmitted(0, alfa, charlie, bravo), news.refused(trace.UnknownType, 0, alfa, charlie, bravo),
		}, 0},
		{"refused by its handler, twice", []trace.Event{
			news.sent(1), news.transmitted(0, alfa, charlie), news.transmitted(1, alfa, charlie), news.refused(trace.UnknownType, 0, alfa, charlie),
			news.refused(trace.UnknownType, 1, alfa, charlie),
		}, 1},
		{"a dishonest node may", []trace.Event{
			one.sent(1), one.transmitted(0, alfa, delta), one.transmitted(1, alfa, delta), one.forwarded(1, 0, alfa, delta), one.forwarded(1, 1, alfa, delta),
		}, 0},
	} {
		t.Run(tt.name, func(t *testing.T) {
			o := observe(10, MetricsConfig{})
			o.emit(tt.story...)
			assert.Empty(t, o.flaws)
			got := o.NoRevisit.Result()
			assert.Equal(t, tt.violations, got.Violations, got.Detail)
			if tt.violations > 0 {
				assert.Equal(t, uint64(len(tt.story)), got.FirstSeq)
				assert.Contains(t, got.Detail, "processes envelope 00000000-0000-0000-0000-000000000001 again (path alfa → ")
			}
		})
	}
}

func TestNoRevisitAllowsOneRepeatOfADuplicatedDatagram(t *testing.T) {
	for _, tt := range []struct {
		name, typ, flow string
		copies          []int32 // that the link transmits
		violations      int64
	}{
		{"duplicate", "UDP", "", []int32{0, 1}, 0},
		{"third copy", "UDP", "", []int32{0, 1, 1}, 1},
		{"sent twice", "UDP", "", []int32{0, 0}, 1},
		{"segment", "TCP", "", []int32{0, 1}, 1},
		{"traffic", "UDP", "t1", []int32{0, 1}, 1},
	} {
		packet := envelopeEvents{1, alfa, charlie, tt.flow}
		story := []trace.Event{packet.sent(1)}
		for _, n := range tt.copies {
			story = append(story, packet.transmitted(n, alfa, charlie), packet.delivered(n, alfa, charlie))
		}
		for i := range story {
			story[i].Type = tt.typ
		}
		o := observe(10, MetricsConfig{})
		o.emit(story...)
		assert.Equal(t, tt.violations, o.NoRevisit.Result().Violations, tt.name)
	}
}

func TestNoRevisitRejectsAFloodsCopyOfADuplicatedDatagram(t *testing.T) {
	packet := envelopeEvents{1, alfa, charlie, ""}
	story := []trace.Event{
		packet.sent(2), packet.transmitted(0, alfa, charlie), packet.transmitted(1, alfa, charlie),
		packet.delivered(0, alfa, charlie), packet.delivered(0, alfa, bravo, charlie),
	}
	for i := range story {
		story[i].Type = "UDP"
	}
	o := observe(10, MetricsConfig{})
	o.emit(story...)
	assert.EqualValues(t, 1, o.NoRevisit.Result().Violations)
}

// TestNoRevisitAllowsForgottenIDs lets exactly as many newer ids pass as a node
// remembers.
func TestNoRevisitAllowsForgottenIDs(t *testing.T) {
	const seenMax = 5
	for newer := range byte(8) {
		slow := envelopeEvents{100, alfa, charlie, "t1"}
		o := observe(seenMax, MetricsConfig{To: clock.Never})
		o.emit(slow.sent(1), slow.transmitted(0, alfa, charlie), slow.transmitted(1, alfa, charlie), slow.delivered(0, alfa, charlie))
		for id := byte(1); id <= newer; id++ {
			m := envelopeEvents{id, alfa, charlie, "t1"}
			o.emit(m.sent(1), m.transmitted(0, alfa, charlie), m.delivered(0, alfa, charlie))
		}
		o.emit(slow.delivered(1, alfa, charlie))
		assert.Empty(t, o.flaws)
		assert.Equal(t, newer < seenMax, o.NoRevisit.Result().Violations == 1, "%d newer ids", newer)
	}
}

// TestNoRevisitAllowsLateArrivals lets a node forget an id because it learns an older
// one late.
func TestNoRevisitAllowsLateArrivals(t *testing.T) {
	old, slow := envelopeEvents{1, alfa, charlie, "t1"}, envelopeEvents{2, alfa, charlie, "t1"}
	slowly := []trace.Event{slow.sent(1), slow.transmitted(0, alfa, charlie), slow.transmitted(1, alfa, charlie), slow.delivered(0, alfa, charlie)}
	for _, tt := range []struct {
		name            string
		before, between []trace.Event
		violations      int64
	}{
		{"nothing else", nil, nil, 1},
		{"the other was under way", []trace.Event{old.sent(1), old.transmitted(0, alfa, charlie)}, []trace.Event{old.delivered(0, alfa, charlie)}, 0},
		{"the other had ended and came back", []trace.Event{old.sent(1), old.notTaken(alfa)},
			[]trace.Event{old.injected(1, alfa, bravo), old.transmitted(0, alfa, bravo, charlie), old.delivered(0, alfa, bravo, charlie)}, 0},
		{"the other had ended for good", []trace.Event{old.sent(1), old.notTaken(alfa)}, nil, 1},
	} {
		t.Run(tt.name, func(t *testing.T) {
			o := observe(1, MetricsConfig{})
			o.emit(tt.before...)
			o.emit(slowly...)
			o.emit(tt.between...)
			o.emit(slow.delivered(1, alfa, charlie))
			assert.Empty(t, o.flaws)
			assert.Equal(t, tt.violations, o.NoRevisit.Result().Violations)
		})
	}
}
