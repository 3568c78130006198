package sim

import "math"

// The functions in this file compute in float64, and still give the same bits on every
// architecture: IEEE 754 defines the rounding of sums, products, quotients and roots, and
// each product is rounded by a conversion before it is added to anything, so that the
// compiler cannot fuse the two.

// These constants are ln 2 in two parts. The first has so few bits that its product with
// the exponent of a float64 is exact.
const (
	ln2High = 6.93147180369123816490e-01
	ln2Low  = 1.90821492927058770002e-10
)

// expCoefficients are 1/n! for n = 13 … 0. The first term left out, x¹⁴/14!, is below
// 2⁻⁵⁷ where |x| ≤ ½ ln 2.
var expCoefficients = [...]float64{
	1.0 / 6227020800, 1.0 / 479001600, 1.0 / 39916800, 1.0 / 3628800, 1.0 / 362880, 1.0 / 40320, 1.0 / 5040,
	1.0 / 720, 1.0 / 120, 1.0 / 24, 1.0 / 6, 1.0 / 2, 1, 1,
}

// maxExpArgument bounds the argument of Exp on both sides.
const maxExpArgument = 700

// Exp returns eˣ with a relative error below 2⁻⁵¹. Arguments beyond ±700 count as ±700; x
// must not be NaN. Exp reduces x by a multiple of ln 2 to at most ½ ln 2, where the power
// series is short.
func Exp(x float64) float64 {
	if math.Abs(x) > maxExpArgument { // min and max alone take longer, for the sake of NaN
		x = max(-maxExpArgument, min(x, maxExpArgument))
	}
	k := math.Floor(float64(x*(1/math.Ln2)) + 0.5)
	x = x - float64(k*ln2High) - float64(k*ln2Low)
	c := &expCoefficients // Horner's rule, written out since the compiler unrolls no loop
	sum := horner(horner(horner(horner(c[0], x, c[1]), x, c[2]), x, c[3]), x, c[4])
	sum = horner(horner(horner(horner(sum, x, c[5]), x, c[6]), x, c[7]), x, c[8])
	sum = horner(horner(horner(horner(sum, x, c[9]), x, c[10]), x, c[11]), x, c[12])
	return scale(horner(sum, x, c[13]), int(k))
}

// horner is one step in the evaluation of a polynomial.
func horner(sum, x, coefficient float64) float64 { return float64(sum*x) + coefficient }

// scaleStep is the largest power of two that an int64 holds.
const scaleStep = 62

// scale returns x·2ᵏ, exact unless it is out of the range of a float64.
func scale(x float64, k int) float64 {
	for ; k > scaleStep; k -= scaleStep {
		x = float64(x * (1 << scaleStep))
	}
	for ; k < -scaleStep; k += scaleStep {
		x /= 1 << scaleStep
	}
	return float64(x * powersOfTwo[scaleStep+k])
}

// powersOfTwo are 2⁻⁶² … 2⁶². The sign of an exponent is random, so a branch on it would be
// mispredicted half the time.
var powersOfTwo = func() (all [2*scaleStep + 1]float64) {
	for k := range scaleStep + 1 {
		all[scaleStep+k] = float64(int64(1) << k)
		all[scaleStep-k] = 1 / all[scaleStep+k]
	}
	return all
}()

// Log returns the natural logarithm of n ≥ 1, with an error of at most 2⁻⁴⁷.
func Log(n uint64) float64 {
	const one = 64 // 2⁶⁴ is the unit of negLog's argument
	return fixedToFloat(one*lnOnePlus[0] - negLog(n-1))
}

// fixedToFloat converts a number with expBits fractional bits, rounded to nearest.
func fixedToFloat(v uint64) float64 { return float64(v) / (1 << expBits) }

// StandardExponential turns a uniform draw into an exponentially distributed number with
// mean 1: −ln((draw+1)/2⁶⁴), from 0 to 44.4, with an error of at most 2⁻⁴⁷. Exponential
// gives the same in integers.
func StandardExponential(draw uint64) float64 { return fixedToFloat(negLog(draw)) }

// Gumbel turns a uniform draw into a number of the standard Gumbel distribution,
// −ln(−ln((draw+1)/2⁶⁴)), from −3.79 to 40.2: e^(−Gumbel/k) has the Weibull distribution
// of shape k. The inner logarithm E has an error of at most 2⁻⁵³, so the result has one
// of at most 2⁻⁵³/E + 2⁻⁴⁸. An E below 2⁻⁵⁸ counts as 2⁻⁵⁸.
func Gumbel(draw uint64) float64 {
	// E is e/2⁵⁸, and negLog can compute ln(e/2⁶⁴).
	const shift = 64 - expBits
	e := max(negLog(draw), 1)
	if ln, whole := negLog(e-1), shift*lnOnePlus[0]; ln < whole {
		return -fixedToFloat(whole - ln)
	} else {
		return fixedToFloat(ln - whole)
	}
}
