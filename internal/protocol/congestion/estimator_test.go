package congestion

import (
	"math/big"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const ms = time.Millisecond

var defaults = Limits{Min: time.Second, Max: time.Minute, Granularity: ms}

func newEstimator(cfg Limits) *Estimator {
	e := new(Estimator)
	e.Start(cfg)
	return e
}

func TestEstimator(t *testing.T) {
	cfg := defaults
	e := newEstimator(cfg)
	require.Equal(t, time.Second, e.RTO, "before any sample")
	for _, w := range []struct{ sample, srtt, rttvar, rto time.Duration }{
		{1000 * ms, 1000 * ms, 500 * ms, 3000 * ms},
		{1200 * ms, 1025 * ms, 425 * ms, 2725 * ms},
		{900 * ms, 1009375 * time.Microsecond, 350 * ms, 2409375 * time.Microsecond},
	} {
		e.Sample(w.sample)
		assert.Equal(t, []time.Duration{w.srtt, w.rttvar, w.rto}, []time.Duration{e.SRTT, e.RTTVar, e.RTO}, "after %v", w.sample)
	}
}

// TestEstimatorAgainstExactArithmetic: the estimator is compared with exact rational
// arithmetic, to the microsecond, and with a published trace, whose source rounded up at
// each step.
func TestEstimatorAgainstExactArithmetic(t *testing.T) {
	published := []time.Duration{6000, 5000, 4252, 3692, 3272, 2956, 2720, 2540}
	for _, samples := range [][]time.Duration{{2000 * ms}, {200 * ms, 333333333, 17 * ms, 1}} {
		cfg := defaults
		cfg.Min = 1
		e := newEstimator(cfg)
		srtt, rttvar := new(big.Rat), new(big.Rat)
		for k := range 24 {
			r := samples[k%len(samples)]
			exact := big.NewRat(int64(r), 1)
			if k == 0 {
				srtt.Set(exact)
				rttvar.Mul(exact, big.NewRat(1, 2))
			} else {
				gap := new(big.Rat).Sub(srtt, exact)
				rttvar.Add(rttvar.Mul(rttvar, big.NewRat(3, 4)), gap.Mul(gap.Abs(gap), big.NewRat(1, 4)))
				srtt.Add(srtt.Mul(srtt, big.NewRat(7, 8)), new(big.Rat).Mul(exact, big.NewRat(1, 8)))
			}
			e.Sample(r)
			spread := new(big.Rat).Mul(rttvar, big.NewRat(4, 1))
			if g := big.NewRat(int64(cfg.Granularity), 1); spread.Cmp(g) < 0 {
				spread = g
			}
			rto, _ := new(big.Rat).Add(srtt, spread).Float64()
			require.InDelta(t, rto, float64(e.RTO), float64(time.Microsecond), "step %d", k)
			if len(samples) == 1 && k < len(published) {
				require.InDelta(t, float64(published[k]*ms), float64(e.RTO), float64(12*ms), "step %d", k)
			}
		}
	}
}

func TestEstimatorBounds(t *testing.T) {
	cfg := defaults
	cfg.Min, cfg.Max = 300*ms, 5*time.Second
	e := newEstimator(cfg)
	for _, want := range []time.Duration{2, 4, 5, 5} {
		e.BackOff()
		assert.Equal(t, want*time.Second, e.RTO)
	}
	e.Sample(10 * ms)
	assert.Equal(t, 300*ms, e.RTO, "the floor")
	e.limits.Min = 1
	for range 60 {
		e.Sample(10 * ms)
	}
	assert.Equal(t, 11*ms, e.RTO, "the granularity")
	e.Sample(time.Minute)
	assert.Equal(t, 5*time.Second, e.RTO, "the ceiling")
}

func BenchmarkEstimator(b *testing.B) {
	e := newEstimator(defaults)
	r := 100 * ms
	for b.Loop() {
		e.Sample(r)
		r = 100*ms + (r*7)%ms
	}
}
