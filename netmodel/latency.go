package netmodel

import (
	"fmt"
	"math"
	"time"

	"meshsim/sim"
)

// Latency is the distribution of a link's propagation delay, in whole nanoseconds, 0 or
// more. The zero Latency is a constant 0.
type Latency struct {
	mean    time.Duration
	shape   shape    // nil: constant
	profile *profile // nil: does not change with time
}

// shape is a kind of random latency, each in a file of its own.
type shape interface {
	// sample turns 64 uniform bits into a latency, in bounded time. It may use only
	// arithmetic that gives the same nanosecond on every architecture: integers, or
	// float64 with every product rounded.
	sample(draw uint64) time.Duration
}

// Constant returns the same latency for every copy. A negative d is refused by New.
func Constant(d time.Duration) Latency { return Latency{mean: d} }

// Mean returns the mean latency, rounded half up: the cost of a link in routing.
func (l Latency) Mean() time.Duration { return l.mean }

// Sample returns the latency for 64 uniform bits. For a profile, which has no randomness,
// it is the mean.
func (l Latency) Sample(draw uint64) time.Duration {
	if l.shape == nil {
		return l.mean
	}
	return l.shape.sample(draw)
}

// random reports whether samples depend on the draw.
func (l Latency) random() bool { return l.shape != nil }

// MaxLatency bounds the samples of all kinds except constant and uniform, whose bounds
// the caller sets.
const MaxLatency = 24 * time.Hour

// Bounds limit samples: smaller ones become Min, larger ones Max. Nothing is drawn again,
// so both limits have a probability above 0. 0 ≤ Min ≤ Max ≤ MaxLatency.
type Bounds struct{ Min, Max time.Duration }

func (b Bounds) check() error {
	if b.Min < 0 || b.Max < b.Min || b.Max > MaxLatency {
		return fmt.Errorf("bounds %v … %v; allowed: 0s ≤ min ≤ max ≤ %v", b.Min, b.Max, MaxLatency)
	}
	return nil
}

// round returns x nanoseconds, clamped, and rounded half up.
func (b Bounds) round(x float64) time.Duration {
	switch {
	case x >= float64(b.Max):
		return b.Max
	case x <= float64(b.Min):
		return b.Min
	}
	return time.Duration(math.Floor(x + 0.5))
}

// These are the ranges of shape parameters: wide enough for every measured network, and
// narrow enough for the accuracy that Mean promises.
const (
	MaxSigma sim.Number = 10_000_000_000  // lognormal: 10
	MinShape sim.Number = 100_000_000     // pareto, weibull: 0.1
	MaxShape sim.Number = 100_000_000_000 // 100
)

// checkRange refuses a parameter that is out of range.
func checkRange(name string, d, least time.Duration) error {
	if d < least || d > MaxLatency {
		return fmt.Errorf("%s is %v; allowed: %v … %v", name, d, least, MaxLatency)
	}
	return nil
}

func checkShape(n sim.Number) error {
	if n < MinShape || n > MaxShape {
		return fmt.Errorf("shape is %v; allowed: %v … %v", n.Float(), MinShape.Float(), MaxShape.Float())
	}
	return nil
}

// firstError returns the first error that is not nil.
func firstError(errs ...error) error {
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}

func kindError(kind string, err error) error { return fmt.Errorf("%s latency: %w", kind, err) }
