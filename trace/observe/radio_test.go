package observe

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/sim"
	"meshsim/trace"
)

// channel records events as a world with radios does. Time passes only when a test sets now.
type channel struct {
	*Observers
	radios *Radios
	now    clock.Time
	seq    uint64
}

func newChannel(c RadioConfig, warmUp clock.Time) *channel {
	c.Nodes = slices.Repeat([]bool{true}, len(fourNames))
	o := observe(8, MetricsConfig{Radio: &c, From: warmUp, To: clock.Never}).Observers
	ch := &channel{Observers: o, radios: NewRadios(o.Metrics, fourNames)}
	for node := range sim.NodeID(len(fourNames)) {
		ch.emit(trace.Event{Kind: trace.NodeUp, Node: node, Peer: sim.NoNode}, 0)
	}
	return ch
}

func (c *channel) emit(e trace.Event, cause uint64) uint64 {
	c.seq++
	e.Seq, e.T, e.Cause = c.seq, c.now, cause
	c.Emit(&e)
	c.radios.Emit(&e)
	return c.seq
}

// frame commits a frame for the copy that waits at the end of path, and returns the numbers of
// its transmissions by receiver.
func (c *channel) frame(m envelopeEvents, act uint64, air Interval, path []sim.NodeID, to ...sim.NodeID) map[sim.NodeID]uint64 {
	e := m.event(trace.RadioFrame, path[len(path)-1], path)
	e.Peer, e.Copies, e.Start, e.Arrive = sim.Everyone, int32(len(to)), air.Start, air.End
	frame, sent := c.emit(e, act), map[sim.NodeID]uint64{}
	c.radios.Occupy(e.Node, c.now, air)
	for _, node := range to {
		t := m.transmitted(0, append(slices.Clip(path), node)...)
		t.Start, t.Arrive, t.RSSI = air.Start, air.End, -90_000
		sent[node] = c.emit(t, frame)
		c.radios.Occupy(node, c.now, air)
	}
	return sent
}

// send submits a message and commits its frame.
func (c *channel) send(m envelopeEvents, air Interval, to ...sim.NodeID) map[sim.NodeID]uint64 {
	return c.frame(m, c.emit(m.sent(1), 0), air, []sim.NodeID{m.from}, to...)
}

func (c *channel) ack(node sim.NodeID, air Interval) {
	c.emit(trace.Event{Kind: trace.RadioFrame, Node: node, Peer: alfa, Payload: trace.Payload{Ack: true, Start: air.Start, Arrive: air.End}}, 0)
	c.radios.Occupy(node, c.now, air)
}

func (m envelopeEvents) lostTo(why trace.Reason, path ...sim.NodeID) trace.Event {
	e := m.lost(0, path...)
	e.Peer, e.Reason = path[len(path)-1], why
	return e
}

func (m envelopeEvents) missed(why trace.Reason, path ...sim.NodeID) trace.Event {
	e := m.lostTo(why, path...)
	e.Kind, e.Layer, e.Copies = trace.RadioMissed, trace.NoLayer, 1
	return e
}

func TestRadioInvariant(t *testing.T) {
	const hour = clock.Time(time.Hour)
	m := envelopeEvents{1, alfa, bravo, "f"}
	frames := func(all ...Interval) func(*channel) {
		return func(c *channel) {
			for _, air := range all {
				c.ack(bravo, air)
			}
		}
	}
	// bravo sends own frames, and receives one of alfa from 100 to 200.
	receives := func(own ...Interval) func(*channel) {
		return func(c *channel) {
			sent := c.send(m, Interval{100, 200}, bravo)
			frames(own...)(c)
			c.now = 200
			c.emit(m.delivered(0, alfa, bravo), sent[bravo])
		}
	}
	halfDuplex, limited := RadioConfig{HalfDuplex: true}, RadioConfig{PerHour: 100}
	for name, c := range map[string]struct {
		config RadioConfig
		story  func(*channel)
		want   string
	}{
		"frames overlap": {halfDuplex, frames(Interval{10, 20}, Interval{19, 30}), "bravo starts a frame at 19ns, but its previous frame ends at 20ns"},
		"frames touch":   {halfDuplex, frames(Interval{10, 20}, Interval{20, 30}), ""},

		"sends into the start":          {halfDuplex, receives(Interval{50, 101}), "bravo receives envelope"},
		"sends into the end":            {halfDuplex, receives(Interval{199, 250}), "although it was sending"},
		"sends, and then acknowledges":  {halfDuplex, receives(Interval{120, 130}, Interval{210, 220}), "although it was sending"},
		"sends just before and after":   {halfDuplex, receives(Interval{50, 100}, Interval{200, 250}), ""},
		"sends without half duplex too": {RadioConfig{}, receives(Interval{120, 130}), ""},

		"above the duty cycle":    {limited, frames(Interval{0, 60}, Interval{100, 141}), "bravo sends for 101ns in the hour before 141ns"},
		"at the duty cycle":       {limited, frames(Interval{0, 60}, Interval{100, 140}), ""},
		"part of an old frame":    {limited, frames(Interval{0, 100}, Interval{hour - 1, hour + 50}), "sends for 101ns"},
		"as the old frame leaves": {limited, frames(Interval{0, 100}, Interval{hour, hour + 50}), ""},
		"a later hour":            {limited, frames(Interval{0, 100}, Interval{2 * hour, 2*hour + 101}), "sends for 101ns"},
	} {
		ch := newChannel(c.config, 0)
		c.story(ch)
		got := ch.radios.Result()
		assert.Positive(t, got.Evaluations, name)
		assert.Equal(t, c.want == "", got.Violations == 0, "%s: %s", name, got.Detail)
		assert.Contains(t, got.Detail, c.want, name)
	}
}

func TestLedgerFollowsFrames(t *testing.T) {
	m, atAlfa, air := envelopeEvents{1, alfa, bravo, "f"}, []sim.NodeID{alfa}, Interval{10, 20}
	for name, c := range map[string]struct {
		story func(*channel)
		open  int64
		want  string
	}{
		"a frame fans out": {func(c *channel) { c.send(m, air, bravo, charlie, delta) }, 3, ""},
		"a try fails, and the next one arrives": {func(c *channel) {
			c.send(m, air, bravo)
			c.emit(m.missed(trace.Collision, alfa, bravo), 0)
			c.frame(m, 0, air, atAlfa, bravo)
			c.emit(m.delivered(0, alfa, bravo), 0)
		}, 0, ""},
		"a try without a miss": {func(c *channel) {
			c.send(m, air, bravo)
			c.frame(m, 0, air, atAlfa, bravo)
		}, 2, "radio_frame at alfa for a packet"},
		"a miss without a try": {func(c *channel) {
			c.emit(m.sent(1), 0)
			c.emit(m.missed(trace.Collision, alfa, bravo), 0)
		}, 2, "radio_missed at alfa for a packet"},
		"a frame after a drop": {func(c *channel) {
			c.emit(m.sent(1), 0)
			c.emit(m.notTaken(alfa), 0)
			c.frame(m, 0, air, atAlfa, bravo)
		}, 1, "which has no packet in flight"},
	} {
		ch := newChannel(RadioConfig{}, 0)
		c.story(ch)
		got := ch.Conservation.Result()
		assert.Equal(t, c.want == "", got.Violations == 0, "%s: %s", name, got.Detail)
		assert.Contains(t, got.Detail, c.want, name)
		assert.Equal(t, c.open, ch.Ledger.Open(), name)
	}
}

func TestCauseOfLostBroadcast(t *testing.T) {
	m := envelopeEvents{1, alfa, sim.Everyone, "f"}
	// alfa's frame reaches bravo and misses charlie. bravo queues a relay. delta is out of range.
	begin := func() (*channel, uint64) {
		c := newChannel(RadioConfig{}, 0)
		c.Metrics.cfg.Graph = func() *forwarding.Graph {
			return forwarding.New(forwarding.Config{Nodes: len(fourNames), Links: []forwarding.Link{
				{From: alfa, To: bravo}, {From: alfa, To: charlie}, {From: bravo, To: alfa}, {From: bravo, To: charlie},
			}})
		}
		c.send(m, Interval{10, 20}, bravo, charlie)
		c.now = 20
		c.emit(m.lostTo(trace.Collision, alfa, charlie), 0)
		c.emit(m.delivered(0, alfa, bravo), 0)
		relay := c.emit(m.forwarded(1, 0, alfa, bravo), 0)
		c.now = 40
		return c, relay
	}
	lostTo := func(c *channel, cause trace.LossCause) int64 {
		require.Zero(t, c.Conservation.Violations, c.Conservation.Detail)
		s := c.Metrics.Summary()
		return s.Traffic.LostBy.Of(cause)
	}

	c, relay := begin()
	cancelled := m.notTaken(alfa, bravo)
	cancelled.Reason = trace.Cancelled
	c.emit(cancelled, relay)
	assert.EqualValues(t, 1, lostTo(c, trace.Collision.LossCause()), "a later cancelled relay does not hide the collision")
	assert.EqualValues(t, 1, lostTo(c, trace.Unreached), "no link leads to delta")

	c, relay = begin()
	c.frame(m, relay, Interval{50, 60}, []sim.NodeID{alfa, bravo}, alfa, charlie)
	c.now = 60
	c.emit(m.delivered(0, alfa, bravo, charlie), 0)
	c.emit(m.lostTo(trace.HalfDuplex, alfa, bravo, alfa), 0)
	assert.EqualValues(t, 1, lostTo(c, trace.Unreached), "the collisions were harmless")
}

func TestRadioMetrics(t *testing.T) {
	a, b := envelopeEvents{1, alfa, bravo, "f"}, envelopeEvents{2, charlie, bravo, "f"}
	run := func(warmUp clock.Time) (trace.RadioSummary, map[string]trace.RadioDetail) {
		c := newChannel(RadioConfig{Access: 10}, warmUp)
		c.send(a, Interval{10, 110}, bravo)
		c.send(b, Interval{50, 150}, bravo)
		c.now = 110
		c.emit(a.missed(trace.Collision, alfa, bravo), 0)
		c.now = 150
		c.emit(b.delivered(0, charlie, bravo), 0)
		c.ack(bravo, Interval{160, 170})
		c.emit(envelopeEvents{3, delta, bravo, "f"}.sent(1), 0) // waits until the end
		c.now = 180
		c.frame(a, 0, Interval{190, 290}, []sim.NodeID{alfa}, bravo) // still on the air at the end
		c.Metrics.Advance(250)
		return *c.Metrics.Summary().Radio, c.Metrics.RadioDetails()
	}
	got, by := run(0)
	assert.Equal(t, []int64{2, 1, 100}, []int64{got.WaitNS.Count, got.WaitNS.Censored, got.WaitNS.Max})
	got.WaitNS = trace.LatencySummary{}
	assert.Equal(t, trace.RadioSummary{
		Frames: 3, Acks: 1, FramesPerMessage: 1, AirNS: 270, Heard: 2, CollisionRatio: 0.5,
		Duty: trace.FractionSummary{Mean: 0.27, Max: 0.64}, Busy: trace.FractionSummary{Mean: 0.47, Max: 0.84}, WorstHourDuty: 200 / 3600e9, HourLeft: time.Hour - 250,
	}, got)
	assert.Equal(t, trace.RadioDetail{TxNS: 10, RxNS: 200}, by["bravo"], "overlapping frames count once")

	got, by = run(130)
	assert.Equal(t, []int64{1, 1, 90, 1}, []int64{got.Frames, got.Acks, got.AirNS, got.Heard}, "after a warm-up")
	assert.Zero(t, got.CollisionRatio)
	assert.Equal(t, trace.RadioDetail{TxNS: 10, RxNS: 80}, by["bravo"])
	assert.Nil(t, observe(8, MetricsConfig{}).Metrics.Summary().Radio)
}

func TestAirTimeAgreesWithTicks(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var a airTime
		var busy [300]bool
		now := 0
		for range rapid.IntRange(0, 20).Draw(t, "frames") {
			now += rapid.IntRange(0, 10).Draw(t, "pause")
			start := now + rapid.IntRange(0, 20).Draw(t, "turnaround")
			end := start + rapid.IntRange(0, 10).Draw(t, "length")
			a.add(clock.Time(now), clock.Time(start), clock.Time(end))
			for i := start; i < end; i++ {
				busy[i] = true
			}
			until := now + rapid.IntRange(0, 30).Draw(t, "read")
			ticks := slices.DeleteFunc(slices.Clone(busy[:until]), func(b bool) bool { return !b })
			require.EqualValues(t, len(ticks), a.until(clock.Time(until)))
		}
	})
}
