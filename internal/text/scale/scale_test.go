package scale

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestEveryRangeHasAnAxis(t *testing.T) {
	check := func(t require.TestingT, a, b float64) {
		low, high := min(a, b), max(a, b)
		ticks := Ticks(low, high)
		require.True(t, len(ticks) >= 2 && len(ticks) <= 8, "%v to %v: %v", low, high, ticks)
		require.IsIncreasing(t, ticks)
		require.False(t, math.IsInf(ticks[0], 0) || math.IsInf(ticks[len(ticks)-1], 0), ticks)
		for _, v := range []float64{low, high} {
			require.InDelta(t, 0.5, Fraction(v, ticks[0], ticks[len(ticks)-1]), 0.56, "%v on %v", v, ticks)
		}
	}
	extremes := []float64{0, 5e-324, 1e-317, 1e-308, 1, 1 << 53, 1<<53 + 2, 1e308, math.MaxFloat64, math.Inf(1), math.NaN()}
	for _, a := range extremes {
		for _, b := range extremes {
			check(t, a, b)
			check(t, -a, b)
			check(t, -a, -b)
		}
	}
	rapid.Check(t, func(t *rapid.T) {
		a := rapid.Float64().Draw(t, "a")
		check(t, a, rapid.Float64().Draw(t, "b"))
		check(t, a, math.Nextafter(a, 0))
	})
}
