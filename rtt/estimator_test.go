package rtt

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
)

// TestKarn: round trips take 200 and 210 ms; then a message loses its first two copies.
// The acknowledgement of the third copy says which one has arrived: its round trip counts,
// and ends the back-off.
func TestKarn(t *testing.T) {
	cfg := noJitter()
	cfg.Heartbeat, cfg.HeartbeatTimeout = time.Hour, 2*time.Hour
	p := openedPair(t, cfg, 0)
	trip := time.Duration(-1)
	p.carry = func(_ int, g *testSegment) []clock.Time {
		switch {
		case isProbe(g):
			return nil
		case g.Kind != Data:
			return []clock.Time{p.now}
		case trip < 0:
			return nil
		}
		return []clock.Time{p.now.Add(trip)}
	}
	var rtos []time.Duration
	after := func(d time.Duration) {
		p.run(p.now.Add(d))
		rtos = append(rtos, p.sides[0].session.Stats().RTO/time.Second)
	}
	for i, d := range []time.Duration{200 * ms, 210 * ms} {
		trip = d
		p.offer(0, State, 100, i)
		after(d)
	}
	trip = -1
	p.offer(0, State, 100, 2)
	after(time.Second)
	trip = 204 * ms
	after(2 * time.Second)
	after(trip)
	trip = 205 * ms
	p.offer(0, State, 100, 3)
	after(trip)
	assert.Equal(t, []time.Duration{1, 1, 2, 4, 1, 1}, rtos)
	assert.Equal(t, []int{0, 1, 2, 3}, p.sides[1].read)
}
