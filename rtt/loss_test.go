package rtt

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
)

// retransmissions returns the events of a side that report one.
func (x *side) retransmissions() []string {
	var events []string
	for _, e := range x.events {
		if strings.Contains(e, Retransmitted.String()) {
			events = append(events, e)
		}
	}
	return events
}

// TestOneTimeoutForAllLosses: the first flight is lost. The time-out sends only the
// earliest segment again, and its answer, a round trip later, shows that the others are
// lost too.
func TestOneTimeoutForAllLosses(t *testing.T) {
	for _, fast := range []bool{false, true} {
		for _, n := range []int{1, 2, 5, 10} {
			cfg := noJitter()
			cfg.FastRetransmit = fast
			p := openedPair(t, cfg, 10*ms)
			whole := p.carry
			p.carry = dropAll
			var all []int
			for m := range n {
				p.offer(0, State, 1000, m)
				all = append(all, m)
			}
			p.carry = whole
			p.run(at(1030 * ms))
			require.Equal(t, []string{"1.02s session_retransmit 0 2"}, p.sides[0].retransmissions())
			p.run(at(1100 * ms))
			assert.Equal(t, all, p.sides[1].read)
			assert.Len(t, p.sides[0].retransmissions(), n)
		}
	}
}

// TestLostProbe: the answer to anything sent after a time-out shows what is lost, even if
// the segment that the time-out sent is lost as well.
func TestLostProbe(t *testing.T) {
	cfg := noJitter()
	cfg.HeartbeatTimeout = time.Hour
	p := openedPair(t, cfg, 10*ms)
	whole := p.carry
	p.carry = dropAll
	p.offer(0, State, 100, 0)
	p.offer(0, State, 100, 1)
	p.run(at(1020 * ms))
	require.Len(t, p.sides[0].retransmissions(), 1)
	p.carry = whole
	p.run(at(1025 * ms))
	p.offer(0, State, 100, 2)
	p.run(at(1100 * ms))
	assert.Equal(t, []int{0, 1, 2}, p.sides[1].read)
}

// TestWholeTimeoutAfterLoss: the retransmission timer starts anew when a segment counts as
// lost, so what is sent again then does not find it nearly run out.
func TestWholeTimeoutAfterLoss(t *testing.T) {
	cfg := noJitter()
	cfg.RTOMin = 1
	p := openedPair(t, cfg, 10*ms)
	for m := range 60 { // round trips of 20 ms make a time-out of 21 ms
		p.offer(0, State, 100, m)
		p.run(p.now.Add(25 * ms))
	}
	p.carry = func(_ int, g *testSegment) []clock.Time {
		switch {
		case g.Kind == Data && g.Retry > 0:
			return []clock.Time{p.now.Add(10*ms + ms/2)}
		case g.Kind == Data && g.Seq == 60:
			return nil
		}
		return []clock.Time{p.now.Add(10 * ms)}
	}
	p.offer(0, State, 100, 60)
	p.offer(0, State, 100, 61)
	p.run(p.now.Add(time.Second))
	assert.Equal(t, []string{"1.541s session_retransmit 60 2"}, p.sides[0].retransmissions())
}

// TestLateIsNotLost: a link that keeps the order and loses nothing becomes slower and
// faster at will. Only time-outs send anything again: one segment at a time, and never two
// within the least time-out.
func TestLateIsNotLost(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		cfg := noJitter()
		cfg.FastRetransmit = rapid.Bool().Draw(t, "fast")
		cfg.Congestion = rapid.Bool().Draw(t, "congestion")
		cfg.HeartbeatTimeout, cfg.MaxQueue = time.Hour, 1000
		cfg.RTOMin = time.Duration(rapid.SampledFrom([]int{50, 200, 1000}).Draw(t, "rto_min")) * ms
		p := newPair(t, cfg, 0)
		var delay time.Duration
		var last [2]clock.Time
		p.carry = func(from int, _ *testSegment) []clock.Time {
			last[from] = max(last[from], p.now.Add(delay))
			return []clock.Time{last[from]}
		}
		var again []clock.Time
		messages := 0
		for range rapid.IntRange(1, 12).Draw(t, "phases") {
			delay = time.Duration(rapid.IntRange(1, 3000).Draw(t, "delay")) * ms
			for range rapid.IntRange(0, 40).Draw(t, "messages") {
				p.offer(0, State, 1200, messages)
				messages++
				until := p.now.Add(time.Duration(rapid.IntRange(0, 50).Draw(t, "gap")) * ms)
				for n := p.sides[0].session.Stats().Retransmits; p.step(until); {
					if r := p.sides[0].session.Stats().Retransmits; r > n {
						require.Equal(t, n+1, r, "a burst")
						again, n = append(again, p.now), r
					}
				}
				p.now = until
			}
		}
		for i := 1; i < len(again); i++ {
			require.GreaterOrEqual(t, again[i].Sub(again[i-1]), cfg.RTOMin)
		}
		for p.sides[0].session.Stats().Queued > 0 {
			require.True(t, p.step(at(time.Hour)), "messages that never arrive")
		}
		require.Len(t, p.sides[1].read, messages)
	})
}

// TestLinkTurnsFast: a link is slow for two seconds. When it is fast again, later segments
// overtake those that are still on the way: none of them is sent again either.
func TestLinkTurnsFast(t *testing.T) {
	cfg := noJitter()
	cfg.HeartbeatTimeout, cfg.MaxQueue = 10*time.Second, 1000
	p := openedPair(t, cfg, 20*ms)
	p.carry = func(int, *testSegment) []clock.Time {
		if p.now >= at(500*ms) && p.now < at(2500*ms) {
			return []clock.Time{p.now.Add(1500 * ms)}
		}
		return []clock.Time{p.now.Add(20 * ms)}
	}
	for m := range 900 {
		p.offer(0, State, 1200, m)
		p.run(p.now.Add(2 * ms))
	}
	p.run(at(20 * time.Second))
	require.Len(t, p.sides[1].read, 900)
	assert.Len(t, p.sides[0].retransmissions(), 1)
}

// TestTimeoutAndCongestionWindow: a time-out alone leaves the window as it is. It shrinks
// when the answer shows a loss, and to the least if that lasted for several time-outs.
func TestTimeoutAndCongestionWindow(t *testing.T) {
	for _, c := range []struct {
		name         string
		slow, broken time.Duration // how long the link is slow or loses everything
		size         int
	}{
		{"late", 1500 * ms, 0, 12_000},
		{"one time-out", 0, 500 * ms, 6000},
		{"two time-outs", 0, 1500 * ms, 2400},
	} {
		cfg := noJitter()
		cfg.HeartbeatTimeout = time.Hour
		p := openedPair(t, cfg, 10*ms)
		p.offer(0, State, 100, 0) // a round trip is measured
		p.run(p.now.Add(100 * ms))
		start := p.now
		p.carry = func(_ int, g *testSegment) []clock.Time {
			switch since := p.now.Sub(start); {
			case since < c.broken, isProbe(g):
				return nil
			case since < c.slow:
				return []clock.Time{p.now.Add(600 * ms)}
			}
			return []clock.Time{p.now.Add(10 * ms)}
		}
		p.offer(0, State, 100, 1)
		p.run(start.Add(1010 * ms))
		require.Len(t, p.sides[0].retransmissions(), 1, c.name)
		require.Equal(t, 12_000, p.sides[0].session.window.Size, c.name)
		p.run(start.Add(5 * time.Second))
		require.Equal(t, []int{0, 1}, p.sides[1].read, c.name)
		assert.Equal(t, c.size, p.sides[0].session.window.Size, c.name)
	}
}

// TestRoundTripOfRetransmissions: the peer says which transmission has arrived, so both
// that of a late original and that of a retransmission give a sample.
func TestRoundTripOfRetransmissions(t *testing.T) {
	for _, c := range []struct {
		original, again time.Duration // one-way delays; below 0: lost
		want            time.Duration
	}{{1190 * ms, 10 * ms, 20 * ms}, {1190 * ms, 500 * ms, 1200 * ms}, {-1, 30 * ms, 40 * ms}} {
		cfg := noJitter()
		cfg.HeartbeatTimeout = time.Hour
		p := openedPair(t, cfg, 10*ms)
		p.carry = func(from int, g *testSegment) []clock.Time {
			delay := 10 * ms
			if g.Kind == Data {
				if delay = c.original; g.Retry > 0 {
					delay = c.again
				}
			}
			if delay < 0 {
				return nil
			}
			return []clock.Time{p.now.Add(delay)}
		}
		p.offer(0, State, 100, 0)
		p.run(at(3 * time.Second))
		require.Len(t, p.sides[0].retransmissions(), 1)
		assert.Equal(t, c.want, p.sides[0].session.Stats().SRTT)
	}
}
