package observe

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

func TestUndecidedAtTheEnd(t *testing.T) {
	type open struct {
		age time.Duration
		at  trace.Place
	}
	const end = 5000
	for _, tt := range []struct {
		rule      string
		delivered []time.Duration // latencies, over one link of linkDelay = 100
		open      []open
		undecided int64
		waiting   trace.WaitingSummary
	}{
		{"up to the delay without load", []time.Duration{100}, []open{{101, trace.OnLink}, {100, trace.OnLink}, {99, trace.InQueue}, {5, trace.AtNode}}, 3, trace.WaitingSummary{Links: 2, Queues: 1, Nodes: 1}},
		{"or the fastest delivery", []time.Duration{300}, []open{{301, trace.OnLink}, {300, trace.OnLink}, {200, trace.OnLink}}, 2, trace.WaitingSummary{Links: 3}},
		{"but not beyond the slowest one", []time.Duration{50}, []open{{60, trace.OnLink}, {50, trace.OnLink}}, 1, trace.WaitingSummary{Links: 2}},
		{"one in a hundred up to the slowest delivery", []time.Duration{100, 900}, []open{{901, trace.InQueue}, {900, trace.InQueue}, {50, trace.InQueue}}, 2, trace.WaitingSummary{Queues: 3}},
		{"not a backlog", []time.Duration{100, 900}, []open{{800, trace.InQueue}, {700, trace.InQueue}, {50, trace.InQueue}}, 1, trace.WaitingSummary{Queues: 3}},
		{"not if a fault holds it", []time.Duration{100}, []open{{2, trace.AtHeldLink}, {1, trace.AtPausedNode}}, 0, trace.WaitingSummary{Queues: 1, Nodes: 1}},
		{"not if nothing ever arrived", nil, []open{{1, trace.OnLink}, {0, trace.OnLink}}, 0, trace.WaitingSummary{Links: 2}},
	} {
		t.Run(tt.rule, func(t *testing.T) {
			o := observe(10, MetricsConfig{To: clock.Never})
			for i, latency := range tt.delivered {
				m := envelopeEvents{byte(100 + i), alfa, bravo, "t1"}
				o.emit(m.sent(1), m.transmitted(0, alfa, bravo), withLatency(latency, m.delivered(0, alfa, bravo)))
			}
			for i, x := range tt.open {
				e := envelopeEvents{byte(1 + i), alfa, bravo, "t1"}.sent(1)
				e.T = clock.Time(end - x.age)
				o.Emit(&e)
			}
			for range 2 { // a snapshot ends the metrics before the run does
				o.Metrics.End(end, func(f func(trace.EnvelopeID, sim.NodeID, trace.Place)) {
					for i, x := range tt.open {
						f(trace.EnvelopeID{15: byte(1 + i)}, alfa, trace.AtPausedNode) // a copy that moves counts first
						f(trace.EnvelopeID{15: byte(1 + i)}, alfa, x.at)
					}
				})
			}
			s := o.Metrics.Summary().Traffic
			assert.Equal(t, tt.undecided, s.Undecided)
			assert.Equal(t, tt.waiting, s.Waiting)
			assert.Equal(t, int64(len(tt.open))-tt.undecided, s.LatencyNS.Censored)
			assert.Equal(t, trace.Ratio(s.Delivered, s.Expected-tt.undecided), s.DeliveryRatio)
		})
	}
}

// A link that a fault delays does not show how long a route takes without load.
func TestDelayByAFaultIsNoExcuse(t *testing.T) {
	o := observe(10, MetricsConfig{To: clock.Never})
	m := envelopeEvents{1, alfa, bravo, "t1"}
	clogged := m.transmitted(0, alfa, bravo)
	clogged.Because = []uint64{1}
	o.emit(m.sent(1), clogged)
	assert.Zero(t, o.Metrics.Summary().Traffic.Undecided)
}

// A message is late as soon as its deadline has passed, wherever it is.
func TestLateAtTheDeadline(t *testing.T) {
	o := observe(10, MetricsConfig{To: clock.Never, Entries: []TrafficEntry{{Name: "t1", Deadline: 200}}})
	o.emit(envelopeEvents{1, alfa, bravo, "t1"}.sent(1)) // at 10
	for now, late := range map[clock.Time]int64{210: 0, 211: 1} {
		o.Metrics.Advance(now)
		assert.Equal(t, late, o.Metrics.Summary().Traffic.Late, now)
	}
}

func TestStalledSessions(t *testing.T) {
	o := observe(10, MetricsConfig{To: clock.Never})
	o.emit(sessionEvent(trace.SessionOffer, 1), sessionEvent(trace.SessionOffer, 2), sessionEvent(trace.SessionOffer, 3))
	assert.EqualValues(t, 2, o.Metrics.Summary().Sessions.Stalled, "the last one was offered just now")
	o.emit(sessionEvent(trace.SessionDrop, 1, withReason("unread")))
	s := o.Metrics.Summary()
	assert.Equal(t, []int64{2, 1, 1}, []int64{s.Sessions.Stalled, s.Sessions.Lost, s.Traffic.LostBy.Of(trace.SessionEnd)})
}
