package rtt

import (
	"time"

	"meshsim/clock"
	"meshsim/internal/protocol/congestion"
	"meshsim/sim"
)

// pacingGain is N of RFC 9002, section 7.7: how many congestion windows may be sent in a
// round trip. With 2, pacing does not hold back slow start.
const pacingGain = 2

// pacer is the leaky bucket of RFC 9002, section 7.7. It holds an initial congestion
// window, which is therefore the largest burst, and drains at the pacing rate.
type pacer struct {
	level int        // bytes in the bucket
	at    clock.Time // when it had that level
}

// pace returns when a segment may be sent. If that is now, it charges the segment to the
// bucket. As with the congestion window, one segment may always be in flight.
func (s *Session[K, M]) pace(now clock.Time, size int) clock.Time {
	if !s.cfg.Congestion || s.rtt.SRTT == 0 {
		return now
	}
	p, burst := &s.pacer, congestion.InitialWindow(s.cfg.MaxSegment)
	srtt, perRoundTrip := uint64(s.rtt.SRTT), uint64(pacingGain*s.window.Size)
	drained := func(bytes int) clock.Time {
		return p.at.Add(time.Duration(sim.ScaleHalfUp(uint64(bytes), srtt, perRoundTrip)) + 1)
	}
	size = min(size, burst)
	if excess := p.level + size - burst; excess > 0 && s.window.InFlight > 0 {
		if due := drained(excess); due > now {
			return due
		}
	}
	left := 0
	if now < drained(p.level) {
		left = max(0, p.level-int(sim.ScaleHalfUp(uint64(now.Sub(p.at)), perRoundTrip, srtt)))
	}
	*p = pacer{min(left+size, burst), now}
	return now
}
