package report

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

func frameEvent(from sim.NodeID, start, end time.Duration) *trace.Event {
	return &trace.Event{Kind: trace.RadioFrame, T: clock.Time(start), Node: from, Peer: sim.Everyone, Payload: trace.Payload{Start: clock.Time(start), Arrive: clock.Time(end)}}
}

// hiddenPair is a mesh in which b hears a and c, and d has no radio.
func hiddenPair(duration time.Duration) *Run {
	radio := &Radio{Links: []RadioLink{{From: 0, To: 1}, {From: 2, To: 1}}, Without: []int{3}, DutyCycle: 0.01}
	return &Run{Collector: NewCollector(Mesh{Names: []string{"a", "b", "c", "d"}, Duration: duration, Radio: radio}), Compare: strings.Compare}
}

func TestChannelUse(t *testing.T) {
	const ms = time.Millisecond
	r := hiddenPair(100 * time.Second)
	r.Emit(frameEvent(0, 700*ms, 1300*ms))
	r.Emit(frameEvent(2, 1000*ms, 1600*ms))
	r.Emit(frameEvent(2, 99_700*ms, 101*time.Second))
	r.channel.finish()
	peak, mean := r.channel.use()
	assert.InDeltaSlice(t, []float64{0.3, 0.6, 0, 0.3}, append(peak[:3:3], peak[99]), 1e-9, "overlapping frames count once, and the run cuts the last one")
	assert.InDeltaSlice(t, []float64{0.2, 0.5, 0}, mean[:3], 1e-9)
}

func TestDutyCycleIsThatOfTheBusiestHour(t *testing.T) {
	r := hiddenPair(3 * time.Hour)
	for _, start := range []time.Duration{0, 30 * time.Minute, time.Hour - 4*time.Second, 2 * time.Hour} {
		r.Emit(frameEvent(0, start, start+10*time.Second))
	}
	assert.Equal(t, 24*time.Second, r.channel.radios[0].peakHour)
	r.channel.finish()
	s, _ := r.airSide()
	assert.Equal(t, []string{"a", "66.7" + nbsp + "%"}, []string{s.Table.Rows[0].Name, s.Table.Rows[0].Cells[4].Text})
	assert.Len(t, s.Table.Rows, 3, "d has no radio")
}

func TestDropAfterTheLastTryIsNoFurtherCollision(t *testing.T) {
	r := hiddenPair(time.Second)
	for _, e := range []struct {
		kind trace.Kind
		t    clock.Time
	}{{trace.RadioMissed, 1}, {trace.RadioMissed, 2}, {trace.EnvelopeDropped, 2}, {trace.EnvelopeDropped, 3}} {
		r.channel.emit(&trace.Event{Kind: e.kind, T: e.t, Node: 0, Peer: 1, Payload: trace.Payload{Reason: trace.Collision}})
	}
	assert.EqualValues(t, 3, r.channel.radios[1].collisions)
}

func TestOutlineTellsRadioLinksFromWires(t *testing.T) {
	o := NewOutline([]string{"a", "b", "c"})
	o.Emit(&trace.Event{Kind: trace.EnvelopeTransmitted, Node: 1, Peer: 0, Payload: trace.Payload{RSSI: -90_000}})
	o.Emit(&trace.Event{Kind: trace.EnvelopeTransmitted, Node: 1, Peer: 2})
	o.Emit(&trace.Event{Kind: trace.EnvelopeDropped, Node: 0, Peer: 2, Payload: trace.Payload{Layer: trace.Wire, Reason: trace.Unheard}})
	m := o.Mesh()
	assert.Equal(t, [][2]int{{0, 1}, {1, 2}}, m.Links)
	assert.Equal(t, &Radio{Observed: true, Links: []RadioLink{{From: 1, To: 0}}}, m.Radio)
	assert.Empty(t, NewCollector(m).channel.oneWay(false), "the link back may only be unused")
}
