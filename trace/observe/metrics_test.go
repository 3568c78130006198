package observe

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/tests/testmem"
	"meshsim/trace"
)

func up(node sim.NodeID) trace.Event   { return trace.Event{Kind: trace.NodeUp, Node: node} }
func down(node sim.NodeID) trace.Event { return trace.Event{Kind: trace.NodeDown, Node: node} }

// withLatency sets the latency of a delivery.
func withLatency(latency time.Duration, e trace.Event) trace.Event {
	e.Latency = latency
	return e
}

func TestMetricsOfTraffic(t *testing.T) {
	web := envelopeEvents{1, alfa, charlie, "web"}
	news := envelopeEvents{2, alfa, sim.Everyone, "news"}
	hello := envelopeEvents{3, alfa, bravo, ""}
	ups := []trace.Event{up(alfa), up(bravo), up(charlie), up(charlie)}
	arrival := trace.LatencySummary{Count: 1, Sum: 70, Min: 70, Mean: 70, P50: 70, P95: 70, P99: 70, Max: 70}

	for _, tt := range []struct {
		rule  string
		story []trace.Event
		want  trace.ClassSummary
	}{
		{"a unicast under way", []trace.Event{web.sent(1), web.transmitted(0, alfa, bravo)},
			trace.ClassSummary{Sent: 1, Expected: 1, InFlight: 1, Undecided: 1}},
		{"a unicast that arrives", []trace.Event{web.sent(1), web.transmitted(0, alfa, charlie), withLatency(70, web.delivered(0, alfa, charlie))},
			trace.ClassSummary{Sent: 1, Expected: 1, Delivered: 1, DeliveryRatio: 1, LastDeliveryNS: 70, LatencyNS: arrival, Hops: trace.HopSummary{Mean: 1, Max: 1}}},
		{"a unicast that is lost", []trace.Event{web.sent(1), web.transmitted(0, alfa, bravo), web.lost(0, alfa, bravo)},
			trace.ClassSummary{Sent: 1, Expected: 1, Lost: 1, Loss: 1, LostBy: trace.Losses{trace.Loss: 1}}},
		{"only the first arrival counts; the second is a duplicate", []trace.Event{
			web.sent(1), web.transmitted(0, alfa, charlie), web.transmitted(1, alfa, charlie), withLatency(70, web.delivered(0, alfa, charlie)), web.refused(trace.Duplicate, 1, alfa, charlie),
		}, trace.ClassSummary{Sent: 1, Expected: 1, Delivered: 1, DeliveryRatio: 1, Duplicates: 1, LastDeliveryNS: 80, LatencyNS: arrival, Hops: trace.HopSummary{Mean: 1, Max: 1}}},
		{"delivered twice counts once", []trace.Event{
			web.sent(1), web.transmitted(0, alfa, charlie), web.transmitted(1, alfa, charlie), withLatency(70, web.delivered(0, alfa, charlie)), withLatency(90, web.delivered(1, alfa, charlie)),
		}, trace.ClassSummary{Sent: 1, Expected: 1, Delivered: 1, DeliveryRatio: 1, Redelivered: 1, LastDeliveryNS: 80, LatencyNS: arrival, Hops: trace.HopSummary{Mean: 1, Max: 1}}},
		{"a duplicate at a forwarder does not count", []trace.Event{web.sent(1), web.transmitted(0, alfa, bravo), web.refused(trace.Duplicate, 0, alfa, bravo)},
			trace.ClassSummary{Sent: 1, Expected: 1, Lost: 1, Loss: 1, LostBy: trace.Losses{trace.Duplicate: 1}}},
		{"delivery at another node does not count", []trace.Event{web.sent(1), web.transmitted(0, alfa, bravo), web.delivered(0, alfa, bravo)},
			trace.ClassSummary{Sent: 1, Expected: 1, Lost: 1, Loss: 1, LostBy: trace.Losses{trace.Duplicate: 1}}},
		{"a broadcast expects the other nodes that are up", []trace.Event{
			news.sent(1), news.transmitted(0, alfa, charlie), withLatency(70, news.delivered(0, alfa, charlie)), news.forwarded(1, 0, alfa, charlie), news.transmitted(0, alfa, charlie, bravo),
		}, trace.ClassSummary{Sent: 1, Expected: 2, Delivered: 1, DeliveryRatio: 1, InFlight: 1, Undecided: 1, LastDeliveryNS: 70, LatencyNS: arrival, Hops: trace.HopSummary{Mean: 1, Max: 1}}},
		{"its duplicates count anywhere", []trace.Event{news.sent(1), news.transmitted(0, alfa, bravo), news.refused(trace.Duplicate, 0, alfa, bravo)},
			trace.ClassSummary{Sent: 1, Expected: 2, Duplicates: 1, Lost: 2, Loss: 1, LostBy: trace.Losses{trace.Unreached: 2}}},
		{"a node that is down is not expected", []trace.Event{down(bravo), down(bravo), news.sent(1), up(bravo), news.transmitted(0, alfa, bravo)},
			trace.ClassSummary{Sent: 1, Expected: 1, InFlight: 1, Undecided: 1}},
		{"if it gets the broadcast anyway, it does not make up for another node", []trace.Event{
			down(bravo), news.sent(1), up(bravo), news.transmitted(0, alfa, bravo), withLatency(70, news.delivered(0, alfa, bravo)),
		}, trace.ClassSummary{Sent: 1, Expected: 2, Delivered: 1, DeliveryRatio: 0.5, Lost: 1, Loss: 0.5, LostBy: trace.Losses{trace.Unreached: 1}, LastDeliveryNS: 90, LatencyNS: arrival, Hops: trace.HopSummary{Mean: 1, Max: 1}}},
		{"a node that restarts meanwhile is expected once", []trace.Event{
			news.sent(1), down(bravo), up(bravo), news.transmitted(0, alfa, bravo), withLatency(70, news.delivered(0, alfa, bravo)),
		}, trace.ClassSummary{Sent: 1, Expected: 2, Delivered: 1, DeliveryRatio: 0.5, Lost: 1, Loss: 0.5, LostBy: trace.Losses{trace.Unreached: 1}, LastDeliveryNS: 90, LatencyNS: arrival, Hops: trace.HopSummary{Mean: 1, Max: 1}}},
		{"at its origin it does not arrive", []trace.Event{news.sent(0), news.delivered(0, alfa)},
			trace.ClassSummary{Sent: 1, Expected: 2, Lost: 2, Loss: 1, LostBy: trace.Losses{trace.Unreached: 2}}},
		{"control does not count", []trace.Event{hello.sent(1), hello.transmitted(0, alfa, bravo), hello.delivered(0, alfa, bravo)},
			trace.ClassSummary{}},
	} {
		t.Run(tt.rule, func(t *testing.T) {
			o := observe(10, MetricsConfig{To: clock.Never})
			o.emit(ups...)
			o.emit(tt.story...)
			require.Empty(t, o.flaws)
			got := o.Metrics.Summary().Traffic
			tt.want.Due = tt.want.Sent
			if tt.story[len(tt.story)-1].Destination == sim.Everyone {
				tt.want.Due = 3 // all other nodes, whether up or not
			}
			tt.want.Availability = trace.Ratio(tt.want.Delivered, tt.want.Due-tt.want.Undecided)
			assert.Equal(t, tt.want, got.ClassSummary)
			assert.Empty(t, got.Classes)
		})
	}
}

func TestMetricsWindowIncludesItsEnds(t *testing.T) {
	o := observe(10, MetricsConfig{From: 20, To: 40})
	for id := byte(1); id <= 5; id++ { // at 10, 20, … 50
		o.emit(envelopeEvents{id, alfa, bravo, "t1"}.sent(1))
	}
	s := o.Metrics.Summary()
	assert.Equal(t, int64(3), s.Traffic.Sent)
	assert.Equal(t, int64(3), s.Traffic.InFlight)
	assert.Equal(t, int64(5), s.Copies.InFlight, "those of the warm-up are carried in")

	o = observe(10, MetricsConfig{From: 0, To: -1})
	o.emit(envelopeEvents{1, alfa, bravo, "t1"}.sent(1))
	assert.Zero(t, o.Metrics.Summary().Traffic.Sent)
}

func TestMetricsPerClass(t *testing.T) {
	o := observe(10, MetricsConfig{To: clock.Never, Classes: []FlowClass{
		{trace.Flow{Name: "1"}, "web"}, {trace.Flow{Name: "1", IsRow: true}, "bulk"}, {trace.Flow{Name: "2"}, "web"},
	}})
	row := envelopeEvents{2, alfa, bravo, "1"}.sent(1)
	row.Flow.IsRow = true
	o.emit(
		envelopeEvents{1, alfa, bravo, "1"}.sent(1), row, envelopeEvents{3, alfa, bravo, "2"}.sent(1), envelopeEvents{4, alfa, bravo, "3"}.sent(1),
		envelopeEvents{1, alfa, bravo, "1"}.transmitted(0, alfa, bravo), withLatency(9, envelopeEvents{1, alfa, bravo, "1"}.delivered(0, alfa, bravo)),
	)
	s := o.Metrics.Summary()
	assert.Equal(t, int64(4), s.Traffic.Sent)
	assert.Equal(t, map[string]trace.ClassSummary{
		"bulk": {Sent: 1, Due: 1, Expected: 1, InFlight: 1, LatencyNS: trace.LatencySummary{Censored: 1, CensoredMean: 40, P50: 40, P95: 40, P99: 40, Max: 40}},
		"web": {
			Sent: 2, Due: 2, Expected: 2, Delivered: 1, DeliveryRatio: 0.5, Availability: 0.5, InFlight: 1, LastDeliveryNS: 60, Hops: trace.HopSummary{Mean: 1, Max: 1},
			LatencyNS: trace.LatencySummary{Count: 1, Sum: 9, Min: 9, Mean: 9, P50: 9, P95: 30, P99: 30, Max: 30, Censored: 1, CensoredMean: 30},
		},
	}, s.Traffic.Classes)
}

func TestMetricsOfLinksControlAndDrops(t *testing.T) {
	app, hello := envelopeEvents{1, alfa, bravo, "t1"}, envelopeEvents{2, bravo, charlie, ""}
	o := observe(10, MetricsConfig{To: clock.Never})
	o.emit(
		app.sent(1), app.transmitted(0, alfa, bravo), app.transmitted(1, alfa, bravo), app.lost(0, alfa, bravo),
		hello.sent(2), hello.transmitted(0, bravo, charlie), hello.notTaken(bravo), hello.refused(trace.BadSignature, 0, bravo, charlie),
	)
	s := o.Metrics.Summary()
	assert.Equal(t, trace.LinkSummary{Transmissions: 2, Bytes: 101 + 112}, s.Links, "headers of 1 and 12 bytes; a duplicate takes no transmitter")
	assert.Equal(t, trace.ControlSummary{Envelopes: 1, Transmissions: 1, Bytes: 112, Drops: 2}, s.Control)
	require.Len(t, s.Drops, int(trace.RateLimited))
	for _, r := range trace.Reasons() {
		want := int64(0)
		if r == trace.Loss || r == trace.QueueFull || r == trace.BadSignature {
			want = 1
		}
		assert.Equal(t, want, s.Drops[r.String()], r)
	}
}

// Counters leave out the warm-up, also while it lasts. Copies that outlast it count as created.
func TestWarmUp(t *testing.T) {
	early, slow := envelopeEvents{1, alfa, bravo, ""}, envelopeEvents{2, alfa, bravo, ""}
	o := observe(10, MetricsConfig{From: 70, To: clock.Never})
	o.emit(early.sent(1), early.transmitted(0, alfa, bravo), early.lost(0, alfa, bravo), sessionEvent(trace.SessionOpen, 0), slow.sent(1), slow.transmitted(0, alfa, bravo))
	s := o.Metrics.Summary()
	assert.Equal(t, trace.CopySummary{Created: 1, InFlight: 1}, s.Copies)
	assert.Equal(t, []int64{0, 0, 0, 0}, []int64{s.Links.Bytes, s.Control.Envelopes, s.Drops["loss"], s.Sessions.Opened})

	o = observe(10, MetricsConfig{From: 70, To: clock.Never}) // not read during the warm-up
	o.emit(early.sent(1), early.transmitted(0, alfa, bravo), early.lost(0, alfa, bravo), sessionEvent(trace.SessionOpen, 0), slow.sent(1), slow.transmitted(0, alfa, bravo))
	o.emit(slow.lost(0, alfa, bravo))
	s = o.Metrics.Summary()
	assert.Equal(t, trace.CopySummary{Created: 1, Dropped: 1}, s.Copies)
	assert.Equal(t, trace.ControlSummary{Drops: 1}, s.Control)
	assert.Equal(t, []int64{0, 1, 0}, []int64{s.Links.Bytes, s.Drops["loss"], s.Sessions.Opened})
}

// Honest traffic leaves out what adversaries send, and what they miss of a broadcast.
func TestHonestTraffic(t *testing.T) {
	o := observe(10, MetricsConfig{To: clock.Never, Dishonest: []sim.NodeID{delta}})
	o.emit(up(alfa), up(bravo), up(charlie), up(delta))
	news, from, to := envelopeEvents{1, alfa, sim.Everyone, "t1"}, envelopeEvents{2, delta, alfa, "t1"}, envelopeEvents{3, alfa, delta, "t1"}
	o.emit(news.sent(1), news.transmitted(0, alfa, bravo), news.delivered(0, alfa, bravo))
	o.emit(from.sent(0), from.refused(trace.Blocked, 0, delta), to.sent(0), to.refused(trace.Blocked, 0, alfa))
	s := o.Metrics.Summary().Traffic
	counts := func(c *trace.ClassSummary) []int64 {
		return []int64{c.Sent, c.Expected, c.Delivered, c.Lost, c.InFlight}
	}
	assert.Equal(t, []int64{3, 5, 1, 4, 0}, counts(&s.ClassSummary))
	assert.Equal(t, []int64{1, 2, 1, 1, 0}, counts(s.Honest))
	assert.Nil(t, observe(10, MetricsConfig{}).Metrics.Summary().Traffic.Honest)
}

func TestMetricsFillsInPlace(t *testing.T) {
	m := envelopeEvents{1, alfa, bravo, "t1"}
	o := observe(10, MetricsConfig{To: clock.Never, Classes: []FlowClass{{trace.Flow{Name: "t1"}, "web"}}})
	o.emit(m.sent(1), m.transmitted(0, alfa, bravo))
	s := o.Metrics.Summary()
	o.emit(withLatency(9, m.delivered(0, alfa, bravo)))

	o.Metrics.FillCounts(&s)
	assert.Equal(t, int64(1), s.Traffic.Delivered)
	assert.Equal(t, int64(1), s.Traffic.Classes["web"].Delivered)
	assert.Zero(t, s.Traffic.LatencyNS.Count)
	o.Metrics.FillLatency(&s)
	assert.Equal(t, int64(9), s.Traffic.LatencyNS.P99)
	assert.Equal(t, int64(9), s.Traffic.Classes["web"].LatencyNS.P99)
	assert.Equal(t, int64(1), s.Traffic.Classes["web"].Delivered, "the counts stay")
	assert.Equal(t, o.Metrics.Summary(), s)
	assert.Zero(t, testmem.AllocsPerRun(10, func() { o.Metrics.Fill(&s) }))
}
