package observe

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// The rows of a flow file belong to its entry. One that no file has is not listed.
func TestEntriesWithFlowFiles(t *testing.T) {
	o := observe(10, MetricsConfig{To: clock.Never, Entries: []TrafficEntry{{Name: "first", Rows: 3}, {Name: "second", Rows: 1}}})
	for row := range 4 {
		sent := envelopeEvents{byte(row + 1), alfa, bravo, ""}.sent(1)
		sent.Flow = trace.RowFlow(row)
		o.emit(sent)
	}
	ofSecond := envelopeEvents{8, alfa, bravo, ""}.sent(1)
	ofSecond.Flow = trace.Flow{Name: "0", IsRow: true, File: 1}
	o.emit(ofSecond)
	o.emit(envelopeEvents{9, alfa, bravo, "2"}.sent(1))
	sent := map[string]int64{}
	for name, c := range o.Metrics.Summary().Traffic.Flows {
		sent[name] = c.Sent
	}
	assert.Equal(t, map[string]int64{"first": 3, "second": 1, "2": 1}, sent)
}

// A broadcast that ends at one node and goes on from there is lost only in between.
func TestLossIsTakenBack(t *testing.T) {
	o := observe(10, MetricsConfig{To: clock.Never})
	o.emit(up(alfa), up(bravo), up(charlie))
	m := envelopeEvents{1, alfa, sim.Everyone, "t1"}
	lost := func() trace.ClassSummary { return o.Metrics.Summary().Traffic.ClassSummary }
	o.emit(m.sent(1), m.transmitted(0, alfa, bravo), m.delivered(0, alfa, bravo))
	assert.Equal(t, trace.Losses{trace.Unreached: 1}, lost().LostBy)
	o.emit(m.forwarded(1, 0, alfa, bravo))
	assert.Equal(t, trace.Losses{}, lost().LostBy)
	assert.EqualValues(t, 1, lost().InFlight)
	o.emit(m.transmitted(0, alfa, bravo, charlie), m.lost(0, alfa, bravo, charlie))
	assert.Equal(t, trace.Losses{trace.Loss: 1}, lost().LostBy)
	assert.Equal(t, 0.5, lost().Loss)
}

// What a session gave up may still arrive.
func TestLossesOfSessions(t *testing.T) {
	for why, want := range map[string]trace.LossCause{
		"lost": trace.SessionEnd, "disconnected": trace.Overflow, "unread": trace.SessionEnd, "error": trace.Overflow, "drop_newest": trace.Overflow, "timeout": trace.Overflow,
		"blocked": trace.LossCause(trace.Blocked), "stale": trace.LossCause(trace.Stale),
	} {
		o := observe(10, MetricsConfig{To: clock.Never})
		o.emit(sessionEvent(trace.SessionOffer, 1), sessionEvent(trace.SessionOffer, 2), sessionEvent(trace.SessionDrop, 1, withReason(why)))
		s := o.Metrics.Summary().Traffic
		assert.Equal(t, [3]int64{2, 1, 1}, [3]int64{s.Expected, s.Lost, s.InFlight}, why)
		assert.EqualValues(t, 1, s.LostBy.Of(want), why)
		if want != trace.Overflow {
			o.emit(sessionEvent(trace.SessionDeliver, 1))
			s = o.Metrics.Summary().Traffic
			assert.Equal(t, [3]int64{1, 0, 1}, [3]int64{s.Delivered, s.Lost, s.InFlight}, why)
		}
	}
}

func TestLossesAsJSON(t *testing.T) {
	text, err := json.Marshal(trace.Losses{trace.BurstLoss: 3, trace.SessionEnd: 1})
	require.NoError(t, err)
	assert.Equal(t, `{"burst_loss":3,"session_end":1}`, string(text))
	var back trace.Losses
	require.NoError(t, json.Unmarshal(text, &back))
	assert.Equal(t, trace.Losses{trace.BurstLoss: 3, trace.SessionEnd: 1}, back)
	assert.ErrorContains(t, json.Unmarshal([]byte(`{"los":3}`), &back), "los:3")
	for _, c := range trace.LossCauses() {
		assert.NotEmpty(t, c.String())
	}
}
