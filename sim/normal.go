package sim

import "math"

// Normal turns a uniform draw into a number of the standard normal distribution: its
// quantile at (draw+½)/2⁶⁴, from −9.16 to 9.16, symmetric about the middle draw. It is
// algorithm AS 241, PPND16 (M. J. Wichura, "The percentage points of the normal
// distribution", Applied Statistics 37(3), 1988, pp. 477–484): a ratio of two polynomials
// of degree 7 in each of three regions. The relative error is about 10⁻¹⁶ by design, and
// below 10⁻¹⁵ with the rounding of the arithmetic.
func Normal(draw uint64) float64 {
	const centre = 0.425
	upper := draw >> 63   // a branch on it would be mispredicted half the time
	half := draw ^ -upper // draws between this one and the nearer end
	sign := float64(2*int64(upper) - 1)
	if q := (float64(int64(1<<63-1-half)) + 0.5) / (1 << 64); q <= centre {
		r := centre*centre - float64(q*q)
		return float64(sign * float64(q*evalRational(&normalCentre, r)))
	}
	r := math.Sqrt(fixedToFloat(negLog(2*half) + lnOnePlus[0])) // √(−ln tail), 1.6 … 6.7; the tail is (2·half+1)/2⁶⁵
	f, from := &normalTail, 1.6
	if r > 5 {
		f, from = &normalFar, 5
	}
	return float64(sign * evalRational(f, r-from))
}

// rational holds the coefficients of a ratio of two polynomials, highest power first.
type rational struct{ numerator, denominator [8]float64 }

func evalRational(f *rational, x float64) float64 {
	return polynomial(&f.numerator, x) / polynomial(&f.denominator, x)
}

func polynomial(c *[8]float64, x float64) float64 {
	sum := horner(horner(horner(c[0], x, c[1]), x, c[2]), x, c[3])
	return horner(horner(horner(horner(sum, x, c[4]), x, c[5]), x, c[6]), x, c[7])
}

// These are the coefficients of AS 241.
var (
	normalCentre = rational{
		numerator: [8]float64{
			2.5090809287301226727e+3, 3.3430575583588128105e+4, 6.7265770927008700853e+4, 4.5921953931549871457e+4,
			1.3731693765509461125e+4, 1.9715909503065514427e+3, 1.3314166789178437745e+2, 3.3871328727963666080e+0,
		},
		denominator: [8]float64{
			5.2264952788528545610e+3, 2.8729085735721942674e+4, 3.9307895800092710610e+4, 2.1213794301586595867e+4,
			5.3941960214247511077e+3, 6.8718700749205790830e+2, 4.2313330701600911252e+1, 1,
		},
	}
	normalTail = rational{
		numerator: [8]float64{
			7.74545014278341407640e-4, 2.27238449892691845833e-2, 2.41780725177450611770e-1, 1.27045825245236838258e+0,
			3.64784832476320460504e+0, 5.76949722146069140550e+0, 4.63033784615654529590e+0, 1.42343711074968357734e+0,
		},
		denominator: [8]float64{
			1.05075007164441684324e-9, 5.47593808499534494600e-4, 1.51986665636164571966e-2, 1.48103976427480074590e-1,
			6.89767334985100004550e-1, 1.67638483018380384940e+0, 2.05319162663775882187e+0, 1,
		},
	}
	normalFar = rational{
		numerator: [8]float64{
			2.01033439929228813265e-7, 2.71155556874348757815e-5, 1.24266094738807843860e-3, 2.65321895265761230930e-2,
			2.96560571828504891230e-1, 1.78482653991729133580e+0, 5.46378491116411436990e+0, 6.65790464350110377720e+0,
		},
		denominator: [8]float64{
			2.04426310338993978564e-15, 1.42151175831644588870e-7, 1.84631831751005468180e-5, 7.86869131145613259100e-4,
			1.48753612908506148525e-2, 1.36929880922735805310e-1, 5.99832206555887937690e-1, 1,
		},
	}
)
