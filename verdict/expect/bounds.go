package expect

import (
	"fmt"
	"math"

	"meshsim/trace"
)

// bound says what is known about a metric while work is unfinished.
type bound struct {
	work   string       // what is unfinished
	count  func() int64 // how much of it; if 0, the metric is exact
	limits func(count float64) (lo, hi float64)

	counted int64 // the count that cause names
	cause   *doubt
	result  number
}

// value returns the bounds of the metric, or nil if there is no unfinished work.
func (b *bound) value() any {
	n := b.count()
	if n <= 0 {
		return nil
	}
	if n != b.counted {
		b.counted, b.cause = n, &doubt{fmt.Sprintf("%s: %d", b.work, n), unfinished}
	}
	lo, hi := b.limits(float64(n))
	return b.result.of(interval{lo, hi, b.cause})
}

// overdueInFlight returns how many overdue claims may be in flight. The others are lost.
func overdueInFlight(c *trace.ClaimSummary) int64 { return min(c.Overdue, c.InFlight) }

const notYetDue = "overdue messages whose deadline has not passed"

func (m *metrics) boundTraffic(path string, c *trace.ClassSummary) {
	const work = "overdue messages"
	overdue := func() int64 { return c.InFlight - c.Undecided }
	m.boundCount(join(path, "lost"), work, overdue)
	m.boundCount(join(path, "late"), notYetDue, func() int64 { return c.NotYetDue })
	m.boundCount(join(path, "requests.timed_out"), "missing requests whose deadline has not passed", func() int64 { return c.Requests.NotYetDue })
	m.byPath[join(path, "loss")].bound = &bound{work: work, count: overdue, limits: func(n float64) (lo, hi float64) {
		return c.Loss, (float64(c.Lost) + n) / (float64(c.Delivered+c.Lost) + n)
	}}
	m.boundTimes(join(path, "latency_ns"), "messages that have not arrived", &c.LatencyNS, true)
	m.boundTimes(join(path, "requests.round_trip_ns"), "overdue requests", &c.Requests.RoundTripNS, true)
}

// boundCount bounds a count of bad outcomes, each of which overdue work may still have.
func (m *metrics) boundCount(path, work string, overdue func() int64) {
	l := m.byPath[path]
	l.bound = &bound{work: work, count: overdue, limits: func(n float64) (lo, hi float64) {
		known := l.get().(float64)
		return known, known + n
	}}
}

// boundTimes bounds a distribution with censored cases. A percentile that falls on such a
// case has no upper bound, and neither has the mean, except that of traffic: under load
// some messages are always overdue, so it lies between the means without and with them.
func (m *metrics) boundTimes(path, work string, s *trace.LatencySummary, ofTraffic bool) {
	set := func(key string, limits func() (lo, hi float64)) {
		m.byPath[join(path, key)].bound = &bound{
			work: work, count: func() int64 { return s.Censored }, limits: func(float64) (lo, hi float64) { return limits() },
		}
	}
	for _, p := range []struct {
		key     string
		percent int64
		value   *int64
	}{{"p50", 50, &s.P50}, {"p95", 95, &s.P95}, {"p99", 99, &s.P99}, {"max", 100, &s.Max}} {
		set(p.key, func() (lo, hi float64) {
			if s.Known(p.percent) {
				return float64(*p.value), float64(*p.value)
			}
			return float64(*p.value), infinity
		})
	}
	set("mean", func() (lo, hi float64) {
		finished, open := float64(s.Count), float64(s.Censored)
		mean := float64(s.Mean)
		all := (float64(mean*finished) + float64(float64(s.CensoredMean)*open)) / (finished + open)
		switch {
		case !ofTraffic || s.Count == 0:
			return all, infinity
		case s.Max == math.MaxInt64: // a window with lost messages
			return mean, infinity
		}
		return min(mean, all), max(mean, all)
	})
}

// value returns the value of a metric in an expression: a number, an interval or a doubt.
func (l *metric) value() any {
	if l.bound != nil {
		if v := l.bound.value(); v != nil {
			return v
		}
	}
	if !l.undefined() {
		return l.get()
	}
	if why := l.whyUndefined(); l.absent == nil || l.absent.why != why {
		l.absent = &doubt{why, missing}
		if l.ofWindow {
			l.absent.weight = idle
		}
	}
	return l.absent
}
