package rtt

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
)

// sendsAfterOutage runs a session at full speed over a round trip of 100 ms, loses
// all it sends for a while, and returns when it sent each data segment after the outage.
func sendsAfterOutage(t *testing.T, cfg Config, outage time.Duration) (times []clock.Time) {
	cfg.HeartbeatTimeout = time.Minute
	p := openedPair(t, cfg, 50*ms)
	from := at(2 * time.Second)
	until, whole := from.Add(outage), p.carry
	p.carry = func(side int, g *testSegment) []clock.Time {
		if side == 0 && p.now >= from && p.now < until {
			return nil
		}
		if g.Kind == Data && p.now >= until {
			times = append(times, p.now)
		}
		return whole(side, g)
	}
	p.keepQueueFull(cfg.MaxSegment, until.Add(3*time.Second))
	return times
}

// TestSlowStartAfterPersistentCongestion: after the probe, the window doubles in every
// round trip from two segments on (RFC 9002, B.8).
func TestSlowStartAfterPersistentCongestion(t *testing.T) {
	times := sendsAfterOutage(t, noJitter(), 2*time.Second)
	perRoundTrip := make([]int, 40)
	for _, sent := range times {
		perRoundTrip[sent.Sub(times[0])/(100*ms)]++
	}
	assert.Equal(t, []int{2, 4, 8, 16, 32, 64, 128}, perRoundTrip[:7])
}

// TestBursts: the acknowledgement that ends a short outage finds a whole window lost. Only
// an initial window of it is sent at once, unless there is no congestion control.
func TestBursts(t *testing.T) {
	for congestion, want := range map[bool]int{true: 10, false: 255} {
		cfg := noJitter()
		cfg.Congestion = congestion
		burst, largest := map[clock.Time]int{}, 0
		for _, sent := range sendsAfterOutage(t, cfg, 500*ms) {
			burst[sent]++
			largest = max(largest, burst[sent])
		}
		assert.InDelta(t, want, largest, float64(want/100), "congestion control: %v", congestion)
	}
}

// TestPacingRate: after the burst, two congestion windows leave in a round trip.
func TestPacingRate(t *testing.T) {
	s := newPair(t, noJitter(), 0).sides[0].session
	s.rtt.Sample(100 * ms)
	s.window.Size, s.window.InFlight = 50*1200, 1
	now := at(time.Second)
	for range 10 { // the initial window
		assert.Equal(t, now, s.pace(now, 1200))
	}
	for range 100 {
		due := s.pace(now, 1200)
		assert.InDelta(t, ms, due.Sub(now), 1)
		now = due
		assert.Equal(t, now, s.pace(now, 1200))
	}
	s.window.InFlight = 0
	assert.Equal(t, now, s.pace(now, 1<<30), "nothing is in flight")
}
