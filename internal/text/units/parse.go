// Package units is the grammar of quantities, such as "5 ms" and "100Mb/s", in scenarios, flags,
// expressions and tables.
//
// A quantity is a signed decimal number and a unit. Zero needs no unit, and a time may have several
// terms, as in "1h 30min". Errors continue a sentence that begins with the value.
package units

import (
	"errors"
	"fmt"
	"math/big"
	"regexp"
	"strings"

	"meshsim/internal/text/human"
)

// UnitError reports a unit that is unknown, or missing if Name is empty.
type UnitError struct{ Name string }

func (e UnitError) Error() string {
	if e.Name == "" {
		return "has no unit"
	}
	return fmt.Sprintf("has the unknown unit %q", human.Shorten(e.Name, maxQuoted))
}

// AmbiguousError has a clear spelling for each of the two readings of a value.
type AmbiguousError [2]string

func (e AmbiguousError) Error() string {
	return fmt.Sprintf("is ambiguous; write %q or %q", e[0], e[1])
}

// Parse returns a quantity as a whole number of the dimension's base unit.
func (d *Dimension) Parse(text string) (int64, error) {
	// A table may have a million values, and nearly all are one short term.
	if number, size, rest, err := d.term(text); err == nil && rest == "" {
		return Exact(number, size, 1)
	}
	value, err := d.Rat(text)
	if err != nil {
		return 0, err
	}
	return Whole(value)
}

// manyDays matches the only duration that reports print with commas.
var manyDays = regexp.MustCompile(`^[1-9]\d{0,2}(,\d{3})+(\.\d+)?\pZ?d`)

// Rat returns the exact value of a quantity in the dimension's base unit.
func (d *Dimension) Rat(text string) (*big.Rat, error) {
	text, negative := CutSign(text)
	if d == Time {
		text = manyDays.ReplaceAllStringFunc(text, func(days string) string { return strings.ReplaceAll(days, ",", "") })
	}
	sum := new(big.Rat)
	for more := true; more; more = text != "" {
		number, size, rest, err := d.term(text)
		if err != nil {
			return nil, err
		}
		value, err := product(number, size, 1)
		if err != nil {
			return nil, err
		}
		sum.Add(sum, value)
		text = rest
	}
	if negative {
		sum.Neg(sum)
	}
	return sum, nil
}

// term reads an unsigned number and its unit. Only a time leaves a rest.
func (d *Dimension) term(text string) (number string, size int64, rest string, err error) {
	number, name := Split(text)
	switch {
	case number == "":
		return "", 0, "", errors.New("does not begin with a number")
	case name == "" && strings.Trim(number, "0.") == "" && d != Power: // 0 dBm is 1 mW, not zero power
		return number, 1, "", nil
	case strings.HasPrefix(name, ","):
		return "", 0, "", commaError(number, name[1:])
	}
	if end := strings.IndexAny(name, digits+"."); d == Time && end >= 0 {
		name, rest = strings.TrimSpace(name[:end]), name[end:]
	}
	if d.readings != nil && len(number) <= maxDigits {
		if both, ambiguous := d.readings(number, name); ambiguous {
			return "", 0, "", both
		}
	}
	size, known := d.Unit(name)
	if !known {
		return "", 0, "", UnitError{name}
	}
	return number, size, rest, nil
}

// commaError explains a number with a comma, which may mark decimals or thousands.
func commaError(before, after string) error {
	group, rest := Split(after)
	switch {
	case group == "" || strings.Contains(before+group, ".") || strings.Contains(rest, ",") || len(before+after) > maxQuoted:
		return errors.New("has a comma")
	case len(group) == 3:
		return AmbiguousError{before + after, before + "." + after}
	}
	return errors.New("has a decimal comma")
}

// CutSign returns text without its sign and the spaces around it.
func CutSign(text string) (unsigned string, negative bool) {
	text = strings.TrimSpace(text)
	for _, minus := range []string{"-", "−"} { // data sheets have the second
		if rest, ok := strings.CutPrefix(text, minus); ok {
			return rest, true
		}
	}
	return strings.TrimPrefix(text, "+"), false
}

// Split splits text after the unsigned number at its beginning, and trims spaces from the rest.
func Split(text string) (number, rest string) {
	rest = strings.TrimLeft(text, digits+".")
	if len(rest) < len(text) && len(rest) > 1 && (rest[0] == 'e' || rest[0] == 'E') {
		exponent := strings.TrimLeft(rest[1:], "+-")
		if after := strings.TrimLeft(exponent, digits); len(after) < len(exponent) {
			rest = after
		}
	}
	return text[:len(text)-len(rest)], strings.TrimSpace(rest)
}
