package sweep

import (
	"math"
	"slices"
)

// relativeError exceeds the rounding error of a ratio or a formula, relative to its value.
const relativeError = 1e-12

// roundingError returns how far rounding may have moved the difference of two values.
// Whole numbers, such as counts and nanoseconds, are exact.
func roundingError(x, y float64) float64 {
	if x == math.Trunc(x) && y == math.Trunc(y) {
		return 0
	}
	return float64(relativeError * max(math.Abs(x), math.Abs(y)))
}

// pairedChanges collects the changes from one value to another, without the noise of rounding.
// A t test would take that noise for a tiny variance, and find any change significant.
type pairedChanges struct {
	changes   []float64
	low, high float64 // the range of numbers that lie within the rounding error of every change
}

// add records a pair, and returns its change.
func (p *pairedChanges) add(before, after float64) float64 {
	change := after - before
	margin := roundingError(before, after)
	if len(p.changes) == 0 {
		p.low = math.Inf(-1)
		p.high = math.Inf(1)
	}
	p.low = max(p.low, change-margin)
	p.high = min(p.high, change+margin)
	if math.Abs(change) <= margin {
		change = 0
	}
	p.changes = append(p.changes, change)
	return change
}

// values returns the changes. They are equal if only rounding tells them apart.
func (p *pairedChanges) values() []float64 {
	if len(p.changes) == 0 || p.low > p.high {
		return p.changes
	}
	common := min(max(p.changes[0], p.low), p.high)
	return slices.Repeat([]float64{common}, len(p.changes))
}
