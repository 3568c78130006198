package observe

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// Requests are answered, late or not, or never.
func TestRequests(t *testing.T) {
	o := observe(20, MetricsConfig{To: clock.Never, Entries: []TrafficEntry{{Name: "ask", Request: "ASK", Answer: "ASK_REPLY", Deadline: 50}, {Name: "other"}}})
	emit := func(id byte, from, to sim.NodeID, typ string, n int64, deliver bool, latency time.Duration) {
		m := envelopeEvents{id, from, to, "ask"}
		events := []trace.Event{m.sent(1)}
		if deliver {
			events = append(events, m.transmitted(0, from, to), withLatency(latency, m.delivered(0, from, to)))
		}
		for i := range events {
			events[i].Type, events[i].N = typ, n
		}
		o.emit(events...)
	}
	emit(1, alfa, bravo, "ASK", 0, true, 20)       // sent at 10
	emit(2, bravo, alfa, "ASK_REPLY", 0, true, 20) // there at 60, after exactly 50
	emit(3, alfa, bravo, "ASK", 1, true, 20)       // sent at 70
	emit(4, alfa, bravo, "ASK", 2, true, 20)       // sent at 100
	emit(5, bravo, alfa, "ASK_REPLY", 1, true, 20) // there at 150, after 80
	emit(6, bravo, charlie, "ASK", 1, true, 20)    // sent at 160, by another node
	o.Metrics.Advance(180)
	r := o.Metrics.Summary().Traffic.Requests
	assert.Equal(t, [5]int64{4, 2, 0, 2, 2}, [5]int64{r.Sent, r.Answered, r.Unanswered, r.Undecided, r.TimedOut})
	assert.Equal(t, [2]int64{50, 80}, [2]int64{r.RoundTripNS.Min, r.RoundTripNS.Max})

	o.Metrics.End(190, func(func(trace.EnvelopeID, sim.NodeID, trace.Place)) {})
	r = o.Metrics.Summary().Traffic.Flows["ask"].Requests
	assert.Equal(t, [5]int64{4, 2, 1, 1, 2}, [5]int64{r.Sent, r.Answered, r.Unanswered, r.Undecided, r.TimedOut}, "the last one is 30 old, the one before 90")
	assert.Equal(t, []int64{1, 90}, []int64{r.RoundTripNS.Censored, r.RoundTripNS.Max})
	assert.Zero(t, o.Metrics.Summary().Traffic.Flows["other"])

	// A request whose answer is lost is unanswered at once, and is not merely slow.
	reply := envelopeEvents{7, charlie, bravo, "ask"}
	lost := []trace.Event{reply.sent(0), reply.refused(trace.NoRoute, 0, charlie)}
	for i := range lost {
		lost[i].Type, lost[i].N = "ASK_REPLY", 1
	}
	o.emit(lost...)
	o.Metrics.End(200, func(func(trace.EnvelopeID, sim.NodeID, trace.Place)) {})
	r = o.Metrics.Summary().Traffic.Requests
	assert.Equal(t, []int64{2, 0, 1}, []int64{r.Unanswered, r.Undecided, r.RoundTripNS.Censored})
}

// The drain exists so that measured requests can finish, although their answers are not measured.
func TestAnswerDuringDrain(t *testing.T) {
	ask, reply := envelopeEvents{1, alfa, bravo, "ask"}, envelopeEvents{2, bravo, alfa, "ask"}
	for name, c := range map[string]struct {
		events []trace.Event
		want   [3]int64 // answered, unanswered, censored
	}{
		"arrives":   {[]trace.Event{reply.sent(1), reply.transmitted(0, bravo, alfa), reply.delivered(0, bravo, alfa)}, [3]int64{1, 0, 0}},
		"lost":      {[]trace.Event{reply.sent(0), reply.refused(trace.NoRoute, 0, bravo)}, [3]int64{0, 1, 0}},
		"under way": {[]trace.Event{reply.sent(1), reply.transmitted(0, bravo, alfa)}, [3]int64{0, 1, 1}},
	} {
		o := observe(20, MetricsConfig{To: 15, Entries: []TrafficEntry{{Name: "ask", Request: "ASK", Answer: "ASK_REPLY"}}})
		for _, e := range []trace.Event{ask.sent(1), ask.transmitted(0, alfa, bravo), ask.delivered(0, alfa, bravo)} {
			e.Type = "ASK"
			o.emit(e)
		}
		for _, e := range c.events {
			e.Type = "ASK_REPLY"
			o.emit(e)
		}
		o.Metrics.End(100, func(func(trace.EnvelopeID, sim.NodeID, trace.Place)) {})
		s := o.Metrics.Summary().Traffic
		assert.Equal(t, c.want, [3]int64{s.Requests.Answered, s.Requests.Unanswered, s.Requests.RoundTripNS.Censored}, name)
		assert.EqualValues(t, 1, s.Sent, name)
	}
}
