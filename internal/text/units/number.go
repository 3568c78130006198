package units

import (
	"errors"
	"fmt"
	"math"
	"math/big"
	"math/bits"
	"strconv"
	"strings"

	"meshsim/internal/text/human"
)

const (
	digits    = "0123456789"
	maxDigits = 100 // of a number, so that exact arithmetic stays cheap
	maxQuoted = 60  // characters of input in a message
)

// Errors about the value of a well-formed quantity.
var (
	ErrTooFine  = errors.New("has too many decimal places")
	ErrNegative = errors.New("must not be negative")
	errTooLarge = errors.New("is too large")
)

// Exact returns number · num / den if it is a whole number that fits an int64.
func Exact(number string, num, den int64) (int64, error) {
	if n, ok := exactInWords(number, num, den); ok {
		return n, nil
	}
	return exactInFractions(number, num, den)
}

// exactInWords is Exact for a valid decimal number for which machine words suffice, as they do
// for nearly all. A table may have a million of them.
// Without this and roundedInWords, loading a large map or flow file takes 65 to 80 % more instructions.
func exactInWords(number string, num, den int64) (n int64, ok bool) {
	whole, fraction, _ := strings.Cut(number, ".")
	if len(number) > 19 || len(fraction) > 9 || num <= 0 || den <= 0 || den > math.MaxInt32 { // den must not overflow below
		return 0, false
	}
	digits, err := strconv.ParseUint(whole+fraction, 10, 64)
	high, product := bits.Mul64(digits, uint64(num))
	for range len(fraction) {
		den *= 10
	}
	if err != nil || high != 0 || product > math.MaxInt64 || int64(product)%den != 0 {
		return 0, false
	}
	return int64(product) / den, true
}

// exactInFractions is Exact for any text.
func exactInFractions(number string, num, den int64) (int64, error) {
	r, err := product(number, num, den)
	if err != nil {
		return 0, err
	}
	return Whole(r)
}

// product returns number · num / den. It refuses exponents of more than three digits, which are slow to expand.
func product(number string, num, den int64) (*big.Rat, error) {
	_, exponent, _ := strings.Cut(strings.ToLower(number), "e")
	if len(number) <= maxDigits && len(strings.TrimLeft(exponent, "+-0")) <= 3 {
		if r, ok := new(big.Rat).SetString(number); ok {
			return r.Mul(r, big.NewRat(num, den)), nil
		}
	}
	return nil, fmt.Errorf("%q is not a number", human.Shorten(number, maxQuoted))
}

// Whole converts r to an integer. If r has a fraction, it returns the truncated value and ErrTooFine.
func Whole(r *big.Rat) (int64, error) {
	n := new(big.Int).Quo(r.Num(), r.Denom())
	switch {
	case !n.IsInt64():
		return 0, errTooLarge
	case !r.IsInt():
		return n.Int64(), ErrTooFine
	}
	return n.Int64(), nil
}

// Rounded returns a valid decimal number times a size, rounded half up. It suits measurements,
// which often have more digits than the base unit.
func Rounded(number string, size int64) (int64, error) {
	if n, ok := roundedInWords(number, size); ok {
		return n, nil
	}
	v, err := strconv.ParseFloat(number, 64)
	switch {
	case v < 0:
		return 0, ErrNegative
	case err != nil || float64(v*float64(size)) >= 1<<62:
		return 0, errTooLarge
	case float64(v*float64(size)) < 0.25:
		return 0, nil // however long the exponent is
	}
	r, err := product(number, size, 1)
	if err != nil {
		return 0, err
	}
	return strconv.ParseInt(r.FloatString(0), 10, 64)
}

// roundedInWords is Rounded for a plain number of few digits, which most are.
func roundedInWords(number string, size int64) (n int64, ok bool) {
	const longest, largest = 9, 1e9
	if len(number) > longest || size > largest || number == "" {
		return 0, false
	}
	ten, point := int64(1), false
	for _, c := range []byte(number) {
		switch {
		case c >= '0' && c <= '9':
			if n = 10*n + int64(c-'0'); point {
				ten *= 10
			}
		case c == '.' && !point:
			point = true
		default:
			return 0, false
		}
	}
	return (2*n*size + ten) / (2 * ten), true
}
