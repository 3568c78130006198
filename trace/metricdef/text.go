package metricdef

import (
	"cmp"
	"fmt"
	"math"
	"math/big"
	"regexp"
	"slices"
	"strings"
	"time"

	"meshsim/internal/text/human"
	"meshsim/internal/text/scale"
)

// Format formats a value of a metric for people, with its unit.
func Format(name string, v float64) string {
	switch unit := UnitOf(name); {
	case math.IsNaN(v): //meshsim:allow math: IsNaN does not round
		return "–"
	case unit == Time && math.Abs(v) < math.MaxInt64:
		return scale.Duration(time.Duration(v), 4) // scenarios accept its non-breaking spaces, but no others
	case unit == Ratio:
		return human.Percent(v, 'g', 4) + " %"
	case math.Abs(v) >= 1e3 && math.Abs(v) < 1e15:
		return human.Thousands(fmt.Sprintf("%.0f", v))
	}
	return fmt.Sprintf("%.4g", v)
}

// Compact is Format with times in Go's form, such as 1m46.9s, which reads the same for short and long times.
func Compact(name string, v float64) string {
	if UnitOf(name) != Time || !(math.Abs(v) < math.MaxInt64) { // NaN fails the comparison too
		return Format(name, v)
	}
	d, unit := time.Duration(v), time.Nanosecond
	for unit < time.Second && d.Abs() >= 10000*unit { // four significant digits
		unit *= 10
	}
	return d.Round(unit).String()
}

// Legend says what the values in a table of runs are. It mentions intervals only if the table has one.
func Legend(hasMeans, hasIntervals bool) string {
	switch {
	case hasIntervals:
		return "Values are means, with the 95 % confidence interval (CI) in parentheses."
	case hasMeans:
		return "Values are means."
	}
	return "Each value comes from a single run; other seeds may give other values."
}

const (
	namePattern   = `[a-z](?:[\w.]|\('[^()]*'\))*`
	numberPattern = `\d+(?:\.\d+)?`
)

var (
	number     = regexp.MustCompile(numberPattern)
	connective = regexp.MustCompile(`&&|\|\||\s(?:and|or)\s`)
	comparison = regexp.MustCompile(`^` + namePattern + `(?: *[<>=!]=? *(?:([\d.]+)|'([\d.]+) ?%'|'[\d.]+ ?[mun]?s'))?$`)

	// reading also matches string values, so that their contents are skipped.
	reading = regexp.MustCompile(` = '.*?'(?:, |$)|(` + namePattern + `)( = (?:at least |between [\d.]+ and )?[\d.]+(?:, | \(|$))`)
)

// FormatFound formats the values that an expectation found. It takes them as text, since a trace has nothing else.
// A number is rounded only if that can't change the result of a comparison in expr.
func FormatFound(expr, values string) string {
	limits, mayRound := limitsOf(expr)
	return reading.ReplaceAllStringFunc(values, func(text string) string {
		match := reading.FindStringSubmatch(text)
		if match[1] == "" {
			return text
		}
		factor, unit := big.NewRat(1, 1), ""
		isReachability := match[1] == "routing.reachability" || match[1] == "routing.honest_reachability"
		if UnitOf(match[1]) == Ratio || isReachability { // no result has these
			factor, unit = big.NewRat(100, 1), " %"
		}
		return match[1] + number.ReplaceAllStringFunc(match[2], func(digits string) string {
			v, _ := new(big.Rat).SetString(digits)
			if mayRound {
				v = rounded(v, limits)
			}
			decimals, _ := v.Mul(v, factor).FloatPrec()
			return v.FloatString(decimals) + unit
		})
	})
}

var (
	timeLimit = regexp.MustCompile(`[<>=] *'([\d.]+) ?([mun]?s)'`)

	// timeReading also matches string values, so that their contents are skipped.
	timeReading = regexp.MustCompile(` = '.*?'(?:, |$)|( = (?:at least )?)((?:\d+[hm])*[\d.]+[mµn]?s)(, | \(|$)`)
)

// RoundTimes shortens the durations in the values that an expectation found, unless that could change the result of a comparison.
func RoundTimes(expr, values string, round func(time.Duration) time.Duration) string {
	if _, simple := limitsOf(expr); !simple {
		return values
	}
	return timeReading.ReplaceAllStringFunc(values, func(text string) string {
		match := timeReading.FindStringSubmatch(text)
		exact, err := time.ParseDuration(match[2])
		if err != nil {
			return text
		}
		for _, literal := range timeLimit.FindAllStringSubmatch(expr, -1) {
			limit, _ := time.ParseDuration(literal[1] + literal[2])
			if cmp.Compare(round(exact), limit) != cmp.Compare(exact, limit) {
				return text
			}
		}
		return match[1] + round(exact).String() + match[3]
	})
}

// limitsOf returns 0, 1 and the numbers in expr. It reports whether expr only compares names with literals.
func limitsOf(expr string) (limits []*big.Rat, simple bool) {
	for _, clause := range connective.Split(expr, -1) {
		match := comparison.FindStringSubmatch(strings.TrimSpace(clause))
		if match == nil {
			return nil, false
		}
		for _, literal := range []string{"0", "1", match[1], match[2] + "e-2"} {
			if limit, ok := new(big.Rat).SetString(literal); ok {
				limits = append(limits, limit)
			}
		}
	}
	return limits, true
}

// rounded rounds a decimal to four places, or to as many as keep it on the same side of every limit.
func rounded(v *big.Rat, limits []*big.Rat) *big.Rat {
	for decimals := 4; ; decimals++ {
		near, _ := new(big.Rat).SetString(v.FloatString(decimals))
		if !slices.ContainsFunc(limits, func(limit *big.Rat) bool { return near.Cmp(limit) != v.Cmp(limit) }) {
			return near
		}
	}
}
