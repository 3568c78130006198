package sweep

import (
	"math"
	"slices"
	"strconv"

	"gonum.org/v1/gonum/stat/distuv"
)

// Confidence is that of the intervals in tables, plots and comparisons.
const Confidence = 0.95

// Summary describes a sample. Without two values there is no deviation and no interval:
// they are NaN; without one, so is all but N.
type Summary struct {
	N                  int
	Mean, StdDev       float64
	HalfWidth          float64 // of the confidence interval of the mean, by Student's t
	Min, P50, P95, Max float64 // percentiles are nearest-rank
}

// Summarize describes the values, whose order matters to the last bits only.
func Summarize(values []float64) Summary {
	s := Summary{N: len(values), Mean: math.NaN(), Min: math.NaN(), P50: math.NaN(), P95: math.NaN(), Max: math.NaN()}
	s.StdDev, s.HalfWidth = math.NaN(), math.NaN()
	if s.N == 0 {
		return s
	}
	var m moments
	for _, v := range values {
		m.add(v)
	}
	s.Mean = m.mean
	if s.N > 1 {
		s.StdDev, s.HalfWidth = m.stdDev(), m.halfWidth(Confidence)
	}
	sorted := slices.Sorted(slices.Values(values))
	s.Min, s.P50, s.P95, s.Max = sorted[0], nearestRank(sorted, 50), nearestRank(sorted, 95), sorted[s.N-1]
	return s
}

func nearestRank(sorted []float64, percent int) float64 {
	return sorted[(len(sorted)*percent+99)/100-1]
}

// moments adds up values one by one, by Welford's method. The conversion keeps compilers
// from fusing the product with the sum, which would change the last bits on some machines.
type moments struct {
	n         int
	sum, mean float64
	squares   float64 // sum of squared distances from the mean
}

func (m *moments) add(v float64) {
	m.n++
	before := v - m.mean
	m.sum += v
	if before == 0 { // dividing the sum could round the mean of equal values
		return
	}
	m.mean = m.sum / float64(m.n)
	m.squares += float64(before * (v - m.mean))
}

func (m *moments) stdDev() float64 { return math.Sqrt(m.squares / float64(m.n-1)) }

// halfWidth is half the width of the confidence interval of the mean of two values or
// more. It is rounded, as the quantile may differ in its last bits between machines.
func (m *moments) halfWidth(confidence float64) float64 {
	t := distuv.StudentsT{Sigma: 1, Nu: float64(m.n - 1)}.Quantile((1 + confidence) / 2)
	width, _ := strconv.ParseFloat(strconv.FormatFloat(t*m.stdDev()/math.Sqrt(float64(m.n)), 'g', 10, 64), 64)
	return width
}
