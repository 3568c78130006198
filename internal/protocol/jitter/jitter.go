package jitter

import (
	"time"

	"meshsim/sim"
)

// Retry returns the wait before a retry: the time-out, and up to half as much again. It is never
// shorter, so that an answer has all of its time.
func Retry(radio *sim.Stream, serial uint64, timeout time.Duration) time.Duration {
	if radio == nil {
		return timeout
	}
	return timeout + upTo(radio, serial, timeout/2)
}

// Heartbeat returns the wait before a heartbeat: the interval, less up to a tenth. It is never
// longer, because the peer relies on the interval.
func Heartbeat(radio *sim.Stream, serial uint64, interval time.Duration) time.Duration {
	if radio == nil {
		return interval
	}
	return interval - upTo(radio, serial, interval/10)
}

// upTo draws from copy 1, because the delays of relays use copy 0 of the same stream.
func upTo(s *sim.Stream, serial uint64, most time.Duration) time.Duration {
	return time.Duration(sim.Below(s.Draw(sim.Key{Source: uint64(most), N: serial}, 1), uint64(most)+1))
}

// Around returns a span ± 10 %, by a random draw, so that nodes don't act in step.
func Around(span time.Duration, draw uint64) time.Duration {
	spread := span / 5
	return span - spread/2 + time.Duration(draw%uint64(spread+1))
}
