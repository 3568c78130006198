package oracle

import (
	"fmt"
	"math/big"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// rateCurve gives a rate at a time, and a later time until which it certainly holds.
type rateCurve func(clock.Time) (schema.BitRate, clock.Time)

func constantRate(rate schema.BitRate) rateCurve {
	return func(clock.Time) (schema.BitRate, clock.Time) { return rate, clock.Never }
}

// nanobits converts bytes to the unit in which a rate in bit/s is an amount per nanosecond.
func nanobits(bytes int64) *big.Int { return times(bytes, 8e9) }

func times(a, b int64) *big.Int { return new(big.Int).Mul(big.NewInt(a), big.NewInt(b)) }

// finish returns the first nanosecond at which the integral of the rate from t on reaches an
// amount, and by how much it exceeds it then.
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

// rateAt is the link's rateCurve as far as it is known: faults that are still to begin or end
// are not part of it.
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

// carried is a copy that reached the end of a link.
type carried struct {
	event *trace.Event // its envelope_transmitted
	ready clock.Time   // when it was handed to the link
	wire  int64
}

// checkCapacity checks the conservation law: in no span of time does a link carry more bits
// than the integral of its rate. It uses only the recorded times and the rates. An ideal link,
// which sends the same copies without loss or latency, must have sent each when it arrives.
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
		e, end := c.event, &w.outcomes[c.event.Seq]
		if !end.intact && !end.corrupt {
			continue
		}
		if c.ready > free {
			free, excess = c.ready, 0
		}
		need := nanobits(c.wire)
		if free, excess = curve.finish(free, need.Sub(need, big.NewInt(excess))); free > end.handled {
			return fmt.Sprintf("a link exceeds its bandwidth: a packet that can't be transmitted before %v is received at %v: %s", free, end.handled, w.cite(e))
		}
	}
	return ""
}
