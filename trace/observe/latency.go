package observe

import (
	"math"
	"math/bits"

	"meshsim/clock"
	"meshsim/trace"
)

// censored describes the unfinished cases of a distribution.
type censored struct {
	n   int64
	sum wideSum
	age func(k int64) int64 // of the kth oldest, from 1
}

// samples are the finished cases of a distribution.
type samples interface {
	total() (count int64, sum wideSum)
	ranked(rank int64) int64 // the value with a rank, from 1
}

// summarize returns the summary of finished and unfinished cases.
func summarize(finished samples, open censored) trace.LatencySummary {
	count, sum := finished.total()
	s := trace.LatencySummary{Count: count, Sum: sum.saturated(), Mean: sum.mean(count), Censored: open.n, CensoredMean: open.sum.mean(open.n)}
	all := count + open.n
	if all == 0 {
		return s
	}
	var longest int64
	if count > 0 {
		s.Min, longest = finished.ranked(1), finished.ranked(count)
	}
	percentile := func(percent int64) int64 {
		rank := trace.NearestRank(all, percent)
		if rank <= count {
			return finished.ranked(rank)
		}
		return max(longest, open.age(all-rank+1))
	}
	s.P50, s.P95, s.P99, s.Max = percentile(50), percentile(95), percentile(99), percentile(100)
	return s
}

// wideSum is a sum of times in 128 bits. 64 bits hold only 292 years, which a few thousand
// messages in a month-long backlog exceed.
type wideSum struct{ hi, lo uint64 }

// product returns the sum of n equal times. A negative n gives its complement.
func product(t clock.Time, n int64) (s wideSum) {
	s.hi, s.lo = bits.Mul64(uint64(t), uint64(n))
	if n < 0 {
		s.hi -= uint64(t)
	}
	return s
}

// add adds a value that is not negative.
func (s *wideSum) add(v int64) { s.plus(wideSum{lo: uint64(v)}) }

func (s *wideSum) plus(o wideSum) {
	var carry uint64
	s.lo, carry = bits.Add64(s.lo, o.lo, 0)
	s.hi += o.hi + carry
}

func (s *wideSum) minus(o wideSum) {
	var borrow uint64
	s.lo, borrow = bits.Sub64(s.lo, o.lo, 0)
	s.hi -= o.hi + borrow
}

// mean returns the sum of n values divided by n and rounded down, or 0 if n is 0.
func (s wideSum) mean(n int64) int64 {
	if n == 0 {
		return 0
	}
	q, _ := bits.Div64(s.hi, s.lo, uint64(n))
	return int64(q)
}

func (s wideSum) float() float64 { return float64(float64(s.hi)*0x1p64) + float64(s.lo) }

func (s wideSum) saturated() int64 {
	if s.hi > 0 || s.lo > math.MaxInt64 {
		return math.MaxInt64
	}
	return int64(s.lo)
}
