package linkmodel

import (
	"fmt"
	"math/big"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// rateCurve returns the rate at a time, and a later time until which that rate is certain to hold.
type rateCurve func(clock.Time) (schema.BitRate, clock.Time)

func constantRate(rate schema.BitRate) rateCurve {
	return func(clock.Time) (schema.BitRate, clock.Time) { return rate, clock.Never }
}

// nanobits converts bytes to nanobits. A rate in bit/s is the same number in nanobits per nanosecond.
func nanobits(bytes int64) *big.Int { return times(bytes, 8e9) }

func times(a, b int64) *big.Int { return new(big.Int).Mul(big.NewInt(a), big.NewInt(b)) }

// finish returns the first nanosecond at which the integral of the rate from t reaches amount, and
// the excess at that point.
func (curve rateCurve) finish(t clock.Time, amount *big.Int) (end clock.Time, excess int64) {
	left := new(big.Int).Set(amount)
	if left.Sign() < 0 {
		return t, -left.Int64()
	}
	for t < clock.Never {
		rate, until := curve(t)
		if rate == 0 { // unlimited
			return t, 0
		}
		if rate != schema.ZeroBitRate {
			capacity := times(int64(rate), int64(until-t))
			if capacity.Cmp(left) >= 0 {
				ns, rest := left.DivMod(left.Neg(left), big.NewInt(int64(rate)), new(big.Int))
				return t - clock.Time(ns.Int64()), rest.Int64()
			}
			left.Sub(left, capacity)
		}
		t = until
	}
	return clock.Never, 0
}

// rateStep is the rate of a link from a time on.
type rateStep struct {
	from clock.Time
	rate schema.BitRate
}

// rateAt is the link's rateCurve as known so far. It ignores the future starts and ends of faults.
func (l *referenceLink) rateAt(t clock.Time) (schema.BitRate, clock.Time) {
	if l.isProfile() && l.rows[0].rate != nil {
		row, until := l.rowAt(t)
		return *row.rate, until
	}
	until := clock.Never
	for i := len(l.rates) - 1; ; i-- {
		if l.rates[i].from <= t {
			return l.rates[i].rate, until
		}
		until = l.rates[i].from
	}
}

// carried is a packet that a link accepted.
type carried struct {
	event *trace.Event // its envelope_transmitted event
	ready clock.Time   // when it was enqueued
	wire  int64
}

// checkCapacity checks a conservation law: in any interval, a link carries no more bits than the
// integral of its rate. It uses only the recorded times and the rates. An ideal link, sending the
// same packets without loss or latency, must have finished each packet by the time it was received.
func (w *referenceLinks) checkCapacity(l *referenceLink) string {
	curve := rateCurve(func(t clock.Time) (schema.BitRate, clock.Time) {
		rate, until := l.rateAt(t)
		for _, step := range l.rates { // an unlimited rate needs only an instant
			if step.from == t && step.rate == 0 && !l.isProfile() {
				return 0, until
			}
		}
		return rate, until
	})
	free, excess := clock.Time(0), int64(0)
	for _, c := range l.carried {
		e, end := c.event, &w.Outcomes[c.event.Seq]
		if !end.Intact && !end.Corrupt {
			continue
		}
		if c.ready > free {
			free, excess = c.ready, 0
		}
		need := nanobits(c.wire)
		if free, excess = curve.finish(free, need.Sub(need, big.NewInt(excess))); free > end.Handled {
			return fmt.Sprintf("a link exceeds its bandwidth: a packet that can't be transmitted before %v is received at %v: %s", free, end.Handled, w.Cite(e))
		}
	}
	return ""
}
