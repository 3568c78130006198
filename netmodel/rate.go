package netmodel

import (
	"math"
	"math/bits"
	"time"

	"meshsim/clock"
)

// Stalled is the bandwidth of a link that sends nothing. A bandwidth of 0 is unlimited.
const Stalled int64 = math.MinInt64

const byteNS = 8 * int64(time.Second) // ns for a byte at 1 bit/s

// rate is the speed of a transmitter.
type rate struct {
	bits    int64    // bit/s; 0: unlimited; or Stalled
	perByte int64    // ns, if that is a whole number; otherwise 0
	profile *profile // if not nil, its rows give the rate
}

func rateOf(bits int64) rate {
	r := rate{bits: bits}
	if bits > 0 && byteNS%bits == 0 {
		r.perByte = byteNS / bits
	}
	return r
}

// rate returns the speed of the link's transmitter.
func (s *LinkSpec) rate() rate {
	if p := s.Latency.profile; p != nil && p.Bandwidth && !s.ownRate {
		return rate{profile: p}
	}
	return rateOf(s.Bandwidth)
}

// isZero reports whether nothing is sent at a time.
func (r *rate) isZero(now clock.Time) bool {
	if r.profile == nil {
		return r.bits == Stalled
	}
	bandwidth, _ := r.profile.rateAt(now)
	return bandwidth == 0
}

// finish returns when a transmission of so many bytes ends, rounded up to a nanosecond.
// spare is the capacity that the previous transmission of the busy period left unused in
// its last nanosecond; finish updates it, so that rounding errors don't add up.
func (r *rate) finish(start clock.Time, bytes int64, spare *uint64) clock.Time {
	if need := workOf(bytes); !need.less(work{lo: *spare}) {
		end, _ := r.send(start, clock.Never, need.minus(work{lo: *spare}), spare)
		return end
	}
	*spare -= workOf(bytes).lo
	return start
}

// send integrates the rate from a time on, until the work is done or the deadline is
// reached. It returns that time and the remaining work, and sets spare as finish does.
func (r *rate) send(t, deadline clock.Time, left work, spare *uint64) (clock.Time, work) {
	*spare = 0
	if r.profile != nil {
		t, left = r.profile.skipPeriods(t, deadline, left)
	} else if r.bits == 0 {
		return t, work{}
	}
	for t < deadline {
		speed, until := uint64(max(r.bits, 0)), deadline
		if r.profile != nil {
			bandwidth, next := r.profile.rateAt(t)
			speed, until = uint64(bandwidth), min(next, deadline)
		}
		capacity := product(speed, uint64(until-t))
		if speed > 0 && !capacity.less(left) {
			ns, rest := bits.Div64(left.hi, left.lo, speed)
			if rest > 0 {
				ns, *spare = ns+1, speed-rest
			}
			return t + clock.Time(ns), work{}
		}
		t, left = until, left.minus(capacity)
	}
	return deadline, left
}

// work is an amount of data in nanobits, as a 128-bit number. A rate in bit/s sends a
// whole number of them in each nanosecond, so no rounding is needed.
type work struct{ hi, lo uint64 }

func workOf(bytes int64) work { return product(uint64(bytes), uint64(byteNS)) }

func product(a, b uint64) work {
	hi, lo := bits.Mul64(a, b)
	return work{hi, lo}
}

func (w work) less(v work) bool { return w.hi < v.hi || w.hi == v.hi && w.lo < v.lo }

func (w work) plus(v work) work {
	lo, carry := bits.Add64(w.lo, v.lo, 0)
	return work{w.hi + v.hi + carry, lo}
}

func (w work) minus(v work) work {
	lo, borrow := bits.Sub64(w.lo, v.lo, 0)
	return work{w.hi - v.hi - borrow, lo}
}
