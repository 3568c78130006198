package sim

import (
	"fmt"
	"math"
	"math/bits"
)

// Ratio is a probability or share as an integer number of billionths, from 0 to One. With
// integers, "1%" means exactly the same on every architecture. It has 32 bits, which products
// soon exceed without a word: write Percent(5) or Share(50, 1000), not 50 * One / 1000.
type Ratio uint32

// One is the Ratio of 100 %.
const One Ratio = 1_000_000_000

// Percent returns a percentage as a Ratio, rounded to billionths: Percent(5), Percent(0.1).
// It panics if that is not from 0 to 100.
func Percent(p float64) Ratio {
	if !(p >= 0 && p <= 100) {
		panic(fmt.Sprintf("sim: %v %% is not between 0 and 100 %%", p))
	}
	return Ratio(math.Floor(float64(p*1e7) + 0.5))
}

// Share returns part of whole as a Ratio, rounded half up: Share(50, 1000) is 5 %. It
// panics unless part is from 0 to whole, and whole is above 0.
func Share(part, whole int64) Ratio {
	if part < 0 || part > whole || whole == 0 {
		panic(fmt.Sprintf("sim: %d of %d is not a fraction between 0 and 1", part, whole))
	}
	return Ratio(ScaleHalfUp(uint64(part), uint64(One), uint64(whole)))
}

// Times returns the share q of r, rounded half up: the probability that two independent
// things happen. r * q would overflow.
func (r Ratio) Times(q Ratio) Ratio { return Ratio(ScaleHalfUp(uint64(r), uint64(q), uint64(One))) }

// Hit reports whether a uniform 64-bit draw falls within the ratio. Exactly ⌈r·2⁶⁴/10⁹⌉
// of the 2⁶⁴ draws do, so 0 never hits and One always does.
func (r Ratio) Hit(draw uint64) bool {
	hi, _ := bits.Mul64(draw, uint64(One))
	return hi < uint64(r)
}

// Below maps a uniform 64-bit draw to 0 … n−1 (n ≥ 1) by one multiplication, without
// retries. The bias is below n/2⁶⁴.
func Below(draw, n uint64) uint64 {
	hi, _ := bits.Mul64(draw, n)
	return hi
}

// ScaleHalfUp returns v·num/den, rounded half up. It panics if the result does not fit 64
// bits; callers bound their inputs so that it does.
func ScaleHalfUp(v, num, den uint64) uint64 {
	hi, lo := bits.Mul64(v, num)
	lo, carry := bits.Add64(lo, den/2, 0)
	q, _ := bits.Div64(hi+carry, lo, den) // den/2 is right for an odd den too, as it has no exact halves
	return q
}

// Number is a number without a unit, such as the shape of a distribution, in billionths:
// exactly the decimal that the user wrote.
type Number int64

// Float returns the number as a float64, rounded once.
func (n Number) Float() float64 { return float64(n) / 1e9 }
