package rtt

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
)

// TestRestartAfterReconnects: when the peer restarts, only the message in flight is lost, and
// what happened before the restart has no further effect: each queued message takes one round trip.
func TestRestartAfterReconnects(t *testing.T) {
	cfg := noJitter()
	cfg.Window = 1
	p := openedPair(t, cfg, 10*ms)
	for range 3 {
		p.call(1, func(s *testSession) { s.Disconnect(p.now) })
		p.call(1, func(s *testSession) { s.Connect(p.now) })
		p.run(p.now.Add(time.Second))
	}
	p.start(1)
	for m := range 3 {
		p.offer(0, State, 100, m)
	}
	p.run(p.now.Add(30 * ms))
	require.Equal(t, map[int]LossReason{0: Lost}, p.sides[0].lost)
	p.offer(0, State, 100, 3)
	p.run(p.now.Add(60 * ms))
	assert.Equal(t, []int{1, 2, 3}, p.sides[1].read)
}

// TestRestartedPeerGetsCredit: one side closes without the other noticing, and then opens
// a session with a peer that has just restarted: the peer's first data wait for credit
// for only one round trip.
func TestRestartedPeerGetsCredit(t *testing.T) {
	p := openedPair(t, noJitter(), 10*ms)
	whole := p.carry
	p.carry = dropAll
	p.run(p.now.Add(1050 * ms)) // the first Open has not been sent yet
	require.False(t, p.sides[0].session.IsOpen())
	p.start(1)
	p.carry = whole
	for !p.sides[1].session.IsOpen() {
		require.True(t, p.step(p.now.Add(time.Second)))
	}
	p.offer(1, State, 100, 1)
	p.run(p.now.Add(30 * ms))
	assert.Equal(t, []int{1}, p.sides[0].read)
}

// TestPeerOpensAgain: one side closes without the other noticing, and opens again: the
// other one retransmits at once what was lost.
func TestPeerOpensAgain(t *testing.T) {
	p := openedPair(t, noJitter(), 10*ms)
	p.carry = dropAll
	p.call(1, func(s *testSession) { s.Disconnect(p.now) })
	p.offer(0, State, 100, 1)
	p.carry = func(int, *testSegment) []clock.Time { return []clock.Time{p.now.Add(10 * ms)} }
	p.call(1, func(s *testSession) { s.Connect(p.now) })
	p.run(p.now.Add(30 * ms))
	assert.Equal(t, []int{1}, p.sides[1].read)
	assert.Len(t, p.sides[0].events, 2, "this side never closed")
}

// TestAcknowledgedIsRead: an acknowledged message is always read, even if a new session
// has started.
func TestAcknowledgedIsRead(t *testing.T) {
	cfg := noJitter()
	cfg.Clear, cfg.ReadInterval = true, time.Second
	p := openedPair(t, cfg, 10*ms)
	for m := range 3 {
		p.offer(0, Channel(m), 100, m)
	}
	p.run(p.now.Add(50 * ms))
	require.Equal(t, uint64(3), p.sides[0].session.Stats().Sent)
	p.call(0, func(s *testSession) { s.Disconnect(p.now) })
	p.call(0, func(s *testSession) { s.Connect(p.now) })
	p.run(p.now.Add(50 * ms))
	assert.Equal(t, []int{0, 1, 2}, p.sides[1].read)
	assert.Equal(t, uint64(2), p.sides[1].session.Name().Number)
}

// TestLostClose: if a Close is lost, the peer gets another one in reply to its next
// segment.
func TestLostClose(t *testing.T) {
	for _, final := range []bool{false, true} {
		p := openedPair(t, noJitter(), 10*ms)
		whole := p.carry
		p.carry = dropAll
		p.call(0, func(s *testSession) {
			if s.Disconnect(p.now); final {
				s.Close(p.now, ReasonBlocked)
			}
		})
		p.carry = whole
		p.offer(1, State, 100, 1)
		p.run(p.now.Add(20 * ms))
		require.Equal(t, "40ms session_close peer", p.sides[1].events[1])
		assert.Equal(t, !final, len(p.sides[1].lost) == 0)
	}
}

// TestOpenOfOldNumber: a peer that opens a session number that has ended gets the next
// number.
func TestOpenOfOldNumber(t *testing.T) {
	p := newPair(t, noJitter(), 10*ms)
	p.carry = dropAll
	p.call(0, func(s *testSession) { s.Connect(p.now) })
	p.call(0, func(s *testSession) { s.Close(p.now, ReasonBlocked) })
	p.carry = func(int, *testSegment) []clock.Time { return []clock.Time{p.now.Add(10 * ms)} }
	p.offer(1, State, 100, 1)
	p.run(p.now.Add(40 * ms))
	assert.Equal(t, []int{1}, p.sides[0].read)
	assert.Equal(t, uint64(2), p.sides[1].session.Name().Number)
}

// TestOldAnswer: an answer to an earlier attempt does not open the session.
func TestOldAnswer(t *testing.T) {
	p := openedPair(t, noJitter(), 10*ms)
	answer := testSegment{Kind: Ack, Name: p.sides[1].session.Name(), Attempt: 1, Echo: 1}
	p.call(0, func(s *testSession) { s.Disconnect(p.now) })
	p.call(0, func(s *testSession) { s.Connect(p.now) })
	p.call(0, func(s *testSession) { require.Equal(t, Stale, s.Take(p.now, &answer)) })
	require.False(t, p.sides[0].session.IsOpen())
	answer.Echo = 2
	p.call(0, func(s *testSession) { require.Equal(t, Accepted, s.Take(p.now, &answer)) })
	require.True(t, p.sides[0].session.IsOpen())
}

// TestInvalidAcknowledgements: unlimited credit, and acknowledgements of segments that
// were never sent, do no harm.
func TestInvalidAcknowledgements(t *testing.T) {
	cfg := noJitter()
	cfg.Congestion, cfg.Window, cfg.MaxQueue = false, 4, 20
	p := openedPair(t, cfg, 10*ms)
	invalid := testSegment{Kind: Ack, Name: p.sides[1].session.Name(), Attempt: 1, Echo: 1, Credit: math.MaxUint64}
	p.call(0, func(s *testSession) { s.Take(p.now, &invalid) })
	for m := range 20 {
		p.offer(0, State, 100, m)
	}
	require.Equal(t, 16, p.sides[0].session.queue.len)
	for _, change := range []func(*testSegment){
		func(g *testSegment) { g.Ack = 5 },
		func(g *testSegment) { g.Ack, g.RetryEcho = 1, 5 },
		func(g *testSegment) { g.Sack[0] = Range{2, math.MaxUint64}; g.Sack[1] = Range{9, 3} },
		func(g *testSegment) { g.Kind, g.Seq, g.Channel = Data, 0, channelCount },
	} {
		g := invalid
		change(&g)
		p.call(0, func(s *testSession) { s.Take(p.now, &g) })
	}
	require.Zero(t, p.sides[0].session.Stats().Sent)
	require.Empty(t, p.sides[0].read)
}

// TestClearBeforeFirstOpen: a session that was never open has nothing to clear.
func TestClearBeforeFirstOpen(t *testing.T) {
	cfg := noJitter()
	cfg.Clear = true
	p := newPair(t, cfg, 10*ms)
	p.offer(0, State, 100, 1)
	p.call(0, func(s *testSession) { s.Disconnect(p.now) })
	p.call(0, func(s *testSession) { s.Connect(p.now) })
	p.run(p.now.Add(time.Second))
	assert.Equal(t, []int{1}, p.sides[1].read)
}

// TestLateArrivalIsNotRetransmitted: segments that count as lost, but still wait for the
// congestion window before they are sent again, arrive after all.
func TestLateArrivalIsNotRetransmitted(t *testing.T) {
	cfg := noJitter()
	cfg.MaxSegment = 3680 // four fill the initial window
	cfg.HeartbeatTimeout = time.Hour
	p := openedPair(t, cfg, 10*ms)
	p.carry = func(from int, g *testSegment) []clock.Time {
		switch {
		case isProbe(g):
			return nil
		case from == 1 && (g.Ack == 2 || g.Ack == 3):
			return nil // only the answer to the time-out and the last acknowledgement arrive
		case g.Kind == Data && g.Retry == 0:
			return []clock.Time{p.now.Add(1020 * ms)}
		}
		return []clock.Time{p.now.Add(10 * ms)}
	}
	for m := range 4 {
		p.offer(0, State, cfg.MaxSegment, m)
	}
	p.run(p.now.Add(1025 * ms)) // the time-out was answered after 1020 ms
	require.Equal(t, uint64(3), p.sides[0].session.Stats().Retransmits, "half a window")
	require.Equal(t, 1, p.sides[0].session.send.lost)
	p.run(p.now.Add(100 * ms))
	require.Equal(t, uint64(4), p.sides[0].session.Stats().Sent)
	assert.Equal(t, uint64(3), p.sides[0].session.Stats().Retransmits)
}
