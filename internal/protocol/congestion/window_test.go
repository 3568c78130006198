package congestion

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
)

// TestCongestionWindow: each step is checked against RFC 9002, section 7, with segments
// of 1000 bytes.
func TestCongestionWindow(t *testing.T) {
	var w Window
	w.Start(1000)
	send := func(n int) { w.InFlight += n * 1000; w.Limited = true }
	assert.Equal(t, 10_000, w.Size, "7.2: ten segments")
	send(10)
	assert.False(t, w.CanSend(1))
	w.OnAcked(1, 1000)
	assert.Equal(t, 11_000, w.Size, "7.3.1: slow start grows by the bytes acknowledged")
	assert.True(t, w.CanSend(2000))
	assert.False(t, w.CanSend(2001))

	w.OnLost(100, 2, 1000, 0)
	assert.Equal(t, 5500, w.Size, "7.3.2: a loss halves it")
	w.OnLost(101, 100, 1000, 0)
	w.OnAcked(100, 1000)
	assert.Equal(t, 5500, w.Size, "segments sent before recovery neither halve the window again nor let it grow")
	w.OnAcked(101, 3000)
	assert.Equal(t, 5500, w.Size, "7.3.3: congestion avoidance")
	w.OnAcked(101, 2500)
	assert.Equal(t, 6500, w.Size, "one more segment per acknowledged window")

	w.Limited = false
	w.OnAcked(102, 500)
	w.InFlight = 0
	for range 20 {
		w.InFlight += 1000
		w.OnAcked(103, 1000)
	}
	assert.Equal(t, 6500, w.Size, "7.8: a window that is not fully used does not grow")

	w.Start(1000)
	send(4)
	w.OnLost(50, 10, 1000, 30*time.Nanosecond)
	w.OnLost(60, 40, 1000, 30*time.Nanosecond)
	assert.Equal(t, 5000, w.Size, "losses over exactly 30 ns are not yet persistent")
	w.OnLost(99, 41, 1000, 30*time.Nanosecond)
	assert.Equal(t, 2000, w.Size, "7.6: persistent congestion")
	w.OnLost(99, 42, 1000, 30*time.Nanosecond)
	assert.Equal(t, 5000, w.threshold, "B.8: losses that are found together are one congestion event")
	w.OnAcked(99, 1000)
	assert.Equal(t, 3000, w.Size, "slow start follows")
	w.Start(1000)
	send(4)
	w.OnLost(50, 10, 1000, 30*time.Nanosecond)
	w.OnAcked(20, 1000)
	w.OnLost(99, 41, 1000, 30*time.Nanosecond)
	assert.Equal(t, 5000, w.Size, "an acknowledgement came between them")
	for now := clock.Time(100); now < 120; now++ {
		w.OnLost(now, now-1, 0, 0)
	}
	assert.Equal(t, 2000, w.Size, "7.2: never below two segments")

	w.Start(1500)
	assert.Equal(t, 14_720, w.Size, "7.2: but 14 720 bytes")
	w.Start(9000)
	assert.Equal(t, 18_000, w.Size, "7.2: or two segments")
}

func TestPersistentSpan(t *testing.T) {
	cfg := defaults
	e := newEstimator(cfg)
	assert.Zero(t, e.PersistentSpan(), "no round-trip sample yet")
	e.Sample(100 * ms)
	assert.Equal(t, 900*ms, e.PersistentSpan())
}
