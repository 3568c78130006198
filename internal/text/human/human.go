// Package human formats counts and percentages, and shortens text for people to read.
//
// Its results don't depend on the locale or the machine. They appear in messages and pages
// that tests and the documentation quote, so a change here shows in many places.
package human

import (
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

// Count formats n with commas between thousands.
func Count(n int64) string { return Thousands(strconv.FormatInt(n, 10)) }

// Thousands inserts commas into a decimal integer, which may be negative.
func Thousands(digits string) string {
	for i := len(digits) - 3; i > 0 && digits[i-1] != '-'; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}
	return digits
}

// Plural formats a count with its noun: "1 copy", "2,000 copies".
func Plural(n int64, one, many string) string { return withNoun(Count(n), one, many) }

// PlainPlural is Plural without commas: "2000 copies".
func PlainPlural[N int | int64](n N, one, many string) string {
	return withNoun(strconv.FormatInt(int64(n), 10), one, many)
}

func withNoun(number, one, many string) string {
	if number == "1" {
		return "1 " + one
	}
	return number + " " + many
}

// Percent formats 100 times fraction as strconv.FormatFloat does, without the percent sign. It
// adds digits rather than round to 0 or 100, which would hide a few lost messages.
func Percent(fraction float64, format byte, precision int) string {
	for exact := float64(100 * fraction); ; precision++ {
		text := strconv.FormatFloat(exact, format, precision, 64)
		if shown, _ := strconv.ParseFloat(text, 64); shown == exact || shown != 0 && shown != 100 {
			return text
		}
	}
}

// Percentage formats a fraction for a sentence: with three digits, or as a whole number from 100 % on.
func Percentage(fraction float64) string {
	if fraction >= 1 {
		return Percent(fraction, 'f', 0) + " %"
	}
	return Percent(fraction, 'g', 3) + " %"
}

// Round rounds a duration to four significant digits, but keeps whole seconds.
func Round(d time.Duration) time.Duration {
	for unit := time.Duration(1); unit <= time.Second; unit *= 10 {
		if d < 10000*unit {
			return d.Round(unit)
		}
	}
	return d.Round(time.Second)
}

// Shorten limits s to width characters, including the ellipsis that marks a cut. width must
// be positive.
func Shorten(s string, width int) string { return cut(s, width, width-1) }

// Clip limits s to n characters, not including the ellipsis that marks a cut.
func Clip(s string, n int) string { return cut(s, n, n) }

// ClipBytes limits s to n bytes, not including the ellipsis that marks a cut.
func ClipBytes[T string | []byte](s T, n int) string {
	if len(s) <= n {
		return string(s)
	}
	return strings.ToValidUTF8(string(s[:n]), "") + "…"
}

// cut keeps the first characters of a text that has more than limit. It decodes only the
// beginning, because s may be a whole file.
func cut(s string, limit, keep int) string {
	if r := []rune(s[:min(len(s), utf8.UTFMax*(limit+1))]); len(r) > limit {
		return string(r[:keep]) + "…"
	}
	return s
}

// List joins at most limit names, and counts the rest, as in "a, b and 2 more".
func List(names []string, limit int) string {
	if len(names) <= limit {
		return strings.Join(names, ", ")
	}
	return strings.Join(names[:limit], ", ") + " and " + Count(int64(len(names)-limit)) + " more"
}

// And joins names as a sentence does, as in "a, b and c".
func And(names []string) string {
	if last := len(names) - 1; last > 0 {
		return strings.Join(names[:last], ", ") + " and " + names[last]
	}
	return strings.Join(names, "")
}

// Join joins the parts that are not empty.
func Join(separator string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), separator)
}
