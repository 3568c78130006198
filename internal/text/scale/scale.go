// Package scale chooses round numbers for axes and scale bars, and formats times and distances. Sweeps,
// reports and maps all use it, so that their figures look alike.
package scale

import (
	"math"
	"strconv"
	"time"
)

// RoundUp returns the smallest 1, 2 or 5 · 10ⁿ that is not below v.
func RoundUp(v float64) float64 {
	power := math.Pow10(int(math.Floor(math.Log10(v))))
	for _, digit := range []float64{1, 2, 5} {
		if digit*power >= v*(1-1e-12) {
			return digit * power
		}
	}
	return 10 * power
}

// RoundDown returns the largest 1, 2 or 5 · 10ⁿ that is not above v.
func RoundDown(v float64) float64 {
	power := math.Pow10(int(math.Floor(math.Log10(v))))
	for _, digit := range []float64{5, 2} {
		if digit*power <= v {
			return digit * power
		}
	}
	return power
}

// RoundTime returns the shortest round time that is not below d. Above 20 s, it follows the clock's units.
func RoundTime(d time.Duration) time.Duration {
	const m, h = time.Minute, time.Hour
	if d <= 20*time.Second {
		return time.Duration(RoundUp(float64(max(d, 1))))
	}
	for _, round := range []time.Duration{m / 2, m, 2 * m, 5 * m, 10 * m, 20 * m, 30 * m, h, 2 * h, 6 * h, 12 * h} {
		if round >= d {
			return round
		}
	}
	return Day * time.Duration(RoundUp(float64((d-1)/Day+1)))
}

// Ticks returns about five round values from low or below to high. The last may be slightly below high.
// Whatever the range, there are at least two, and they are finite and ascending.
func Ticks(low, high float64) (ticks []float64) {
	const (
		minStep         = 1e-307 // smaller powers of ten are subnormal, and so imprecise
		minRelativeStep = 1e-10  // ticks must differ within 12 digits
		maxStart        = 1e308  // leaves room for a second tick
	)
	low, high = min(finite(low), maxStart), max(finite(high), -maxStart)
	step := RoundUp(max(high/5-low/5, minStep, minRelativeStep*max(math.Abs(low), math.Abs(high))))
	for i, last := math.Floor(low/step), math.Ceil(high/step-0.05); i <= last || len(ticks) < 2; i++ {
		ticks = append(ticks, significant(finite(i*step), 12)+0) // adding 0 turns −0 into 0
	}
	return ticks
}

// Fraction returns the position of v on an axis from low (0) to high (1). It is finite even if they are not.
func Fraction(v, low, high float64) float64 {
	v, low, high = finite(v)/2, finite(low)/2, finite(high)/2 // the differences of halves can't overflow
	return finite((v - low) / (high - low))
}

// finite returns the finite number that is nearest to v, or 0 for NaN.
func finite(v float64) float64 {
	if math.IsNaN(v) {
		return 0
	}
	return max(-math.MaxFloat64, min(v, math.MaxFloat64))
}

func significant(v float64, digits int) float64 {
	v, _ = strconv.ParseFloat(strconv.FormatFloat(v, 'g', digits, 64), 64)
	return v
}

// Distance formats metres with three significant digits, as "250 m" or "1.25 km".
func Distance(metres float64) string {
	if metres = significant(metres, 3); metres >= 1000 {
		return strconv.FormatFloat(metres/1000, 'f', -1, 64) + " km"
	}
	return strconv.FormatFloat(metres, 'f', -1, 64) + " m"
}
