package sweep

import (
	"math"
	"slices"
	"strconv"

	"gonum.org/v1/gonum/stat/distuv"
)

// Confidence is that of the intervals in tables, plots and comparisons.
const Confidence = 0.95

// minReliable is the smallest sample whose t interval can be reliable. The skewness of a
// smaller one says too little about that of the population.
const minReliable = 20

// Summary describes a sample. A number that the sample is too small for is NaN.
type Summary struct {
	N                  int // values
	Mean, StdDev       float64
	HalfWidth          float64 // Mean ± HalfWidth contains the confidence interval of the mean
	Min, P50, P95, Max float64 // percentiles are nearest-rank

	// Low and High are the confidence interval of the mean: Wilson's for booleans, otherwise
	// Student's t, clipped to the range of the metric. Equal numbers give no interval.
	Low, High float64
	// Reliable reports whether the sample is large enough to trust the interval.
	Reliable bool

	Runs               int     // with or without a value
	Censored           int     // values from runs in which cases that they depend on were unfinished
	Vacuous            int     // values from vacuous runs
	MeanWithoutVacuous float64 // mean of the other values

	// Needed is the number of values that a reliable interval needs, judged by this sample.
	Needed float64
}

// Summarize describes the values, whose order matters to the last bits only.
func Summarize(values []float64) Summary { return summarize(values, Confidence) }

func summarize(values []float64, confidence float64) Summary {
	nan := math.NaN()
	s := Summary{
		N: len(values), Runs: len(values), Mean: nan, StdDev: nan, HalfWidth: nan,
		Min: nan, P50: nan, P95: nan, Max: nan, Low: nan, High: nan, MeanWithoutVacuous: nan,
	}
	if s.N == 0 {
		return s
	}
	var m moments
	for _, v := range values {
		m.add(v)
	}
	s.Mean, s.MeanWithoutVacuous = m.mean, m.mean
	sorted := slices.Sorted(slices.Values(values))
	s.Min, s.P50, s.P95, s.Max = sorted[0], nearestRank(sorted, 50), nearestRank(sorted, 95), sorted[s.N-1]
	if s.N > 1 {
		s.StdDev, s.HalfWidth = 0, 0
	}
	if s.varies() {
		s.StdDev, s.HalfWidth = m.stdDev(), m.halfWidth(confidence)
		s.Low, s.High = s.Mean-s.HalfWidth, s.Mean+s.HalfWidth
		// Cochran's rule. It asks for about 25 occurrences of a rare outcome.
		g := skewness(values, &m)
		s.Needed = max(minReliable, 25*g*g)
		s.Reliable = float64(s.N) >= s.Needed
	}
	return s
}

// seedsNeeded returns a round number of runs that would make the interval reliable, or 0 if it is.
func (s *Summary) seedsNeeded() int {
	if s.Reliable || !s.hasInterval() {
		return 0
	}
	return 10 * int(math.Ceil(max(s.Needed, minReliable)*float64(s.Runs)/float64(s.N)/10))
}

// varies reports whether the values differ by more than rounding.
func (s *Summary) varies() bool { return s.Max-s.Min > roundingError(s.Min, s.Max) }

func (s *Summary) hasInterval() bool { return !math.IsNaN(s.Low) }

// setInterval replaces the t interval by one that holds for samples of any size.
func (s *Summary) setInterval(low, high float64) {
	s.Low, s.High, s.Reliable = low, high, true
	s.HalfWidth = portable(max(s.Mean-low, high-s.Mean))
}

// setCoverage records where the values came from. meaningful has those of runs that were not
// vacuous.
func (s *Summary) setCoverage(runs, censored int, meaningful *moments) {
	s.Runs, s.Censored, s.Vacuous, s.MeanWithoutVacuous = runs, censored, s.N-meaningful.n, meaningful.mean
	if meaningful.n == 0 {
		s.MeanWithoutVacuous = math.NaN()
	}
}

// clip limits the interval to the values that are possible.
func (s *Summary) clip(low, high float64) { s.Low, s.High = max(s.Low, low), min(s.High, high) }

func occurrences(values []float64, of float64) (n int) {
	for _, v := range values {
		if v == of {
			n++
		}
	}
	return n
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

// halfWidth is half the width of the t interval of the mean of two values or more.
func (m *moments) halfWidth(confidence float64) float64 {
	t := distuv.StudentsT{Sigma: 1, Nu: float64(m.n - 1)}.Quantile((1 + confidence) / 2)
	return portable(t * m.stdDev() / math.Sqrt(float64(m.n)))
}

// skewness returns the third standardized moment of values that are not all equal.
func skewness(values []float64, m *moments) float64 {
	deviation, cubes := math.Sqrt(m.squares/float64(m.n)), 0.
	for _, v := range values {
		z := (v - m.mean) / deviation
		cubes += float64(z * z * z)
	}
	return cubes / float64(m.n)
}

// wilson returns the confidence interval of a probability after k successes in n trials.
func wilson(k, n int, confidence float64) (low, high float64) {
	return portable(wilsonLow(k, n, confidence)), portable(1 - wilsonLow(n-k, n, confidence))
}

// wilsonLow returns the lower end of Wilson's score interval. For very few successes that end
// is too high, and coverage drops to 84 %. The one-sided Poisson bound replaces it there, as
// Brown, Cai and DasGupta propose. With fewer than eight trials, coverage also drops below 90 %
// in the middle of the range, so they get the exact bound of Clopper and Pearson.
func wilsonLow(successes, trials int, confidence float64) float64 {
	if successes == 0 {
		return 0
	}
	k, n, z := float64(successes), float64(trials), normalQuantile(confidence)
	if n < 8 {
		return distuv.Beta{Alpha: k, Beta: n - k + 1}.Quantile((1 - confidence) / 2)
	}
	low := (k + z*z/2 - z*math.Sqrt(k*(n-k)/n+z*z/4)) / (n + z*z)
	if k <= 2 || k == 3 && n > 50 {
		return min(low, distuv.Gamma{Alpha: k, Beta: n}.Quantile(1-confidence))
	}
	return low
}

// pairedProportions returns Bonett and Price's interval for the change of a probability, from
// n pairs of which up changed to true and down to false.
func pairedProportions(up, down, n int) (low, high float64) {
	pairs := float64(n + 2)
	p, q := float64(up+1)/pairs, float64(down+1)/pairs
	half := normalQuantile(Confidence) * math.Sqrt((p+q-(p-q)*(p-q))/pairs)
	return portable(p - q - half), portable(p - q + half)
}

// normalQuantile returns z for a two-sided interval.
func normalQuantile(confidence float64) float64 {
	return distuv.UnitNormal.Quantile((1 + confidence) / 2)
}

// portable rounds a result whose last bits may differ between machines.
func portable(v float64) float64 {
	short, _ := strconv.ParseFloat(strconv.FormatFloat(v, 'g', 10, 64), 64)
	return short
}

// signTest returns the probability that at least as many changes are rises by chance. Unlike a t test, it suits long tails.
func signTest(changes []float64) float64 {
	falls := slices.DeleteFunc(slices.Clone(changes), func(change float64) bool { return change >= 0 })
	differing := len(changes) - occurrences(changes, 0)
	return portable(distuv.Binomial{N: float64(differing), P: 0.5}.CDF(float64(len(falls))))
}
