package rtt

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/tests/testsize"
)

// limitRate lets the link send Data at a fixed rate, one segment after the other. Other
// segments take no time.
func (p *pair) limitRate(bitsPerSecond int, delay time.Duration, header int) {
	idleAt := clock.Time(0)
	p.carry = func(_ int, g *testSegment) []clock.Time {
		if g.Kind != Data {
			return []clock.Time{p.now.Add(delay)}
		}
		idleAt = max(idleAt, p.now).Add(time.Duration((g.Size + header) * 8 * int(time.Second) / bitsPerSecond))
		return []clock.Time{idleAt.Add(delay)}
	}
}

// keepQueueFull keeps the queue of the first side full until a time.
func (p *pair) keepQueueFull(size int, until clock.Time) {
	for m := 0; p.now < until; {
		for p.sides[0].session.queue.len < p.cfg.MaxQueue {
			p.offer(0, Knowledge, size, m)
			m++
		}
		if !p.step(until) {
			p.now = until
		}
	}
}

// TestWindowOfOne: a window of one packet of 1000 bytes over 1 Mbit/s with a round trip
// of 100 ms gives 8000 bits every 108 ms: 74 074 bit/s.
func TestWindowOfOne(t *testing.T) {
	cfg := noJitter()
	cfg.Window = 1
	p := openedPair(t, cfg, 50*ms)
	p.limitRate(1_000_000, 50*ms, 0)
	start := p.now
	p.keepQueueFull(1000, start.Add(1000*108*ms))
	require.Len(t, p.sides[1].read, 1000)
	assert.EqualValues(t, 74_074, 1000*8000*time.Second/p.now.Sub(start))
}

// TestThroughput: a link without loss is fully used: within 2 % of its bandwidth, minus
// the headers.
func TestThroughput(t *testing.T) {
	for _, congestion := range []bool{false, true} {
		cfg := noJitter()
		cfg.Congestion = congestion
		p := openedPair(t, cfg, 20*ms)
		p.limitRate(10_000_000, 20*ms, 60)
		start := p.now
		p.keepQueueFull(940, start.Add(4*time.Second))
		got := float64(len(p.sides[1].read)*940*8) / 4
		assert.InEpsilon(t, 10_000_000*940./1000, got, 0.02)
		assert.Zero(t, p.sides[0].session.Stats().Retransmits)
	}
}

// TestSlowReader: a reader of 20 messages a second slows the writer down. Nothing is lost
// or sent twice.
func TestSlowReader(t *testing.T) {
	cfg := noJitter()
	cfg.Window, cfg.ReadInterval, cfg.Overflow = 8, 50*ms, FailFast
	p := openedPair(t, cfg, 20*ms)
	p.keepQueueFull(100, at(10*time.Second))
	n := p.sides[0].session.Stats()
	assert.InDelta(t, 200, len(p.sides[1].read), 4)
	assert.Zero(t, n.Retransmits)
	assert.Zero(t, n.OverflowEvents)
	for i, m := range p.sides[1].read {
		require.Equal(t, i, m)
	}
}

// TestLostCredit: if the update that grants credit is lost, the next heartbeat repeats
// it.
func TestLostCredit(t *testing.T) {
	cfg := noJitter()
	cfg.Window, cfg.ReadInterval = 2, ReadOnDemand
	p := openedPair(t, cfg, 10*ms)
	for m := range 4 {
		p.offer(0, State, 100, m)
	}
	p.run(p.now.Add(50 * ms))
	p.call(1, func(s *testSession) { require.True(t, s.Read(p.now)) })
	p.run(p.now.Add(30 * ms))
	require.Equal(t, 1, p.sides[0].session.Stats().Queued, "half of the window is granted at once")
	whole := p.carry
	p.carry = dropAll
	p.call(1, func(s *testSession) { require.True(t, s.Read(p.now)) })
	p.carry = whole
	p.run(p.now.Add(30 * ms))
	require.Equal(t, 1, p.sides[0].session.Stats().Queued)
	p.carry = whole
	p.run(p.now.Add(cfg.Heartbeat + 30*ms))
	require.Zero(t, p.sides[0].session.Stats().Queued)
}

// TestMeanTransmissions: without fast retransmit, and with a share p of Data lost, a
// message takes 1/(1−p) transmissions on average.
func TestMeanTransmissions(t *testing.T) {
	const share, messages = 0.2, 4000
	cfg := noJitter()
	cfg.FastRetransmit, cfg.Window, cfg.RTOMax = false, 1, time.Second
	cfg.HeartbeatTimeout = time.Hour
	p := openedPair(t, cfg, ms)
	rng := rand.New(rand.NewPCG(1, 2))
	p.carry = func(_ int, g *testSegment) []clock.Time {
		if g.Kind == Data && rng.Float64() < share {
			return nil
		}
		return []clock.Time{p.now.Add(ms)}
	}
	for m := range messages {
		p.offer(0, State, 100, m)
		for p.sides[0].session.Stats().Queued > 0 {
			require.True(t, p.step(clock.Never-1))
		}
	}
	transmissions := float64(p.sides[0].sent[Data]) / messages
	se := math.Sqrt(share) / (1 - share) / math.Sqrt(messages)
	assert.InDelta(t, 1/(1-share), transmissions, 4*se)
}

// TestFastRetransmit: a single loss is detected through the segments that overtake it,
// well before the time-out. Without fast retransmit, only the time-out detects it.
func TestFastRetransmit(t *testing.T) {
	for _, fast := range []bool{false, true} {
		cfg := noJitter()
		cfg.FastRetransmit = fast
		p := openedPair(t, cfg, 10*ms)
		whole := p.carry
		p.carry = func(from int, g *testSegment) []clock.Time {
			if g.Kind == Data && g.Seq == 1 && p.sides[0].session.Stats().Retransmits == 0 {
				return nil
			}
			return whole(from, g)
		}
		start := p.now
		for m := range 6 {
			p.offer(0, State, 100, m)
			p.run(p.now.Add(ms))
		}
		p.run(start.Add(5 * time.Second))
		assert.Equal(t, []int{0, 1, 2, 3, 4, 5}, p.sides[1].read)
		// Seq 4 leaves 4 ms after the first one. Its acknowledgement 20 ms later is the
		// third for a segment sent after the lost one. The time-out counts from the last
		// acknowledgement, that of seq 5.
		want := "44ms session_retransmit 1 2"
		if !fast {
			want = "1.045s session_retransmit 1 2"
		}
		assert.Equal(t, []string{want}, p.sides[0].events[1:])
	}
}

// TestNoHeadOfLineBlockingBetweenChannels: a loss in one channel does not delay the
// others.
func TestNoHeadOfLineBlockingBetweenChannels(t *testing.T) {
	p := openedPair(t, noJitter(), 10*ms)
	whole := p.carry
	p.carry = dropAll
	p.offer(0, Knowledge, 100, 1)
	p.carry = whole
	p.offer(0, Control, 100, 2)
	p.offer(0, Knowledge, 100, 3)
	p.run(p.now.Add(20 * ms))
	assert.Equal(t, []int{2}, p.sides[1].read)
	p.run(p.now.Add(2 * time.Second))
	assert.Equal(t, []int{2, 1, 3}, p.sides[1].read)
}

// TestHeartbeatDetection: a crash is detected between L + τ − T and L + τ after it, for
// latency L, heartbeat time-out τ and heartbeat interval T.
func TestHeartbeatDetection(t *testing.T) {
	const latency = 30 * ms
	cfg := noJitter()
	least, most := time.Hour, time.Duration(0)
	for k := range 100 {
		p := openedPair(t, cfg, latency)
		crash := at(2*time.Second + time.Duration(k)*cfg.Heartbeat/100)
		p.run(crash)
		whole := p.carry
		p.carry = func(from int, g *testSegment) []clock.Time {
			if from == 1 {
				return nil
			}
			return whole(from, g)
		}
		for p.sides[0].session.IsOpen() {
			require.True(t, p.step(crash.Add(time.Minute)))
		}
		took := p.now.Sub(crash)
		least, most = min(least, took), max(most, took)
	}
	bound := latency + cfg.HeartbeatTimeout
	assert.GreaterOrEqual(t, least, bound-cfg.Heartbeat)
	assert.LessOrEqual(t, most, bound)
	assert.Less(t, least, bound-cfg.Heartbeat*9/10)
	assert.Greater(t, most, bound-cfg.Heartbeat/10)
}

// TestHeartbeatsUntilSilence: the mean number of heartbeats until k in a row are lost is
// (1−p^k)/(p^k(1−p)), if losses alone end the session.
func TestHeartbeatsUntilSilence(t *testing.T) {
	testsize.FullOnly(t)
	const share, runs = 0.1, 400
	cfg := noJitter()
	cfg.HeartbeatTimeout = 2*cfg.Heartbeat + cfg.Heartbeat/2 // two in a row
	rng := rand.New(rand.NewPCG(3, 4))
	var sum, squares float64
	for range runs {
		p := openedPair(t, cfg, ms)
		beats := 0
		p.carry = func(from int, g *testSegment) []clock.Time {
			if from == 0 && g.Kind == Heartbeat {
				if beats++; rng.Float64() < share {
					return nil
				}
			}
			return []clock.Time{p.now.Add(ms)}
		}
		for p.sides[1].session.IsOpen() {
			require.True(t, p.step(clock.Never-1))
		}
		sum += float64(beats)
		squares += float64(beats) * float64(beats)
	}
	mean := sum / runs
	se := math.Sqrt((squares/runs - mean*mean) / runs)
	assert.InDelta(t, 110, mean, 4*se)
}
