package schema

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"math/big"
	"math/bits"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"meshsim/internal/output/human"
	"meshsim/sim"
)

// unit is a suffix of a quantity and its factor.
type unit struct {
	Name string
	Size int64
}

var (
	durationUnits = []unit{
		{"ns", 1}, {"us", 1e3}, {"µs", 1e3}, {"μs", 1e3}, {"ms", 1e6},
		{"s", int64(time.Second)}, {"m", int64(time.Minute)}, {"h", int64(time.Hour)}, {"d", 24 * int64(time.Hour)},
	}
	ratioUnits = []unit{{"%", int64(sim.One) / 100}}
	RateUnits  = []unit{
		{"bit/s", 1}, {"kbit/s", int64(KbitPerSecond)}, {"Mbit/s", int64(MbitPerSecond)}, {"Gbit/s", int64(GbitPerSecond)},
	}
	rateSynonyms = []unit{
		{"bps", 1}, {"kbps", int64(KbitPerSecond)}, {"Mbps", int64(MbitPerSecond)}, {"Gbps", int64(GbitPerSecond)},
	}
	byteUnits = []unit{
		{"B", 1}, {"kB", 1e3}, {"KB", 1e3}, {"MB", 1e6}, {"GB", 1e9}, {"KiB", 1 << 10}, {"MiB", 1 << 20}, {"GiB", 1 << 30},
	}
	perUnits = []unit{{"/s", 1}, {"/m", 60}, {"/min", 60}, {"/h", 3600}, {"/d", secondsPerDay}} // divide, unlike the others
)

func unitNames(units []unit) []string {
	names := make([]string, 0, len(units))
	for _, u := range units {
		if u.Name != "μs" { // µ has two code points; listing one is enough
			names = append(names, u.Name)
		}
	}
	return names
}

// SplitNumber splits s after the decimal number at its beginning.
func SplitNumber(s string) (number, rest string) {
	i := strings.IndexFunc(s, func(r rune) bool { return r != '.' && (r < '0' || r > '9') })
	if i < 0 {
		i = len(s)
	}
	return s[:i], s[i:]
}

// Exact returns number · num / den if it is a whole number that fits an int64.
func Exact(number string, num, den int64) (int64, error) {
	if n, ok := exactInWords(number, num, den); ok {
		return n, nil
	}
	return exactInFractions(number, num, den)
}

// exactInWords is Exact for a valid decimal number for which machine words suffice, as they do
// for nearly all. A table may have a million of them.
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
	const longest = 40 // digits, enough for every int64 in any unit
	r, ok := new(big.Rat).SetString(number)
	if len(number) > longest || !ok {
		return 0, fmt.Errorf("%q is not a number", Shorten(number))
	}
	r.Mul(r, big.NewRat(num, den))
	switch {
	case !r.IsInt():
		return 0, errTooFine
	case !r.Num().IsInt64():
		return 0, errors.New("is too large")
	}
	return r.Num().Int64(), nil
}

var errTooFine = errors.New("has too many decimal places")

// parseWithUnit parses a number with one of the given units.
func parseWithUnit(s string, units []unit) (int64, error) {
	if strings.HasPrefix(s, "-") {
		return 0, errors.New("must not be negative")
	}
	number, name := SplitNumber(s)
	if number == "" {
		return 0, errors.New("does not begin with a number")
	}
	u, err := findUnit(strings.TrimLeft(name, " "), units)
	if err != nil {
		return 0, err
	}
	return Exact(number, u.Size, 1)
}

func findUnit(name string, units []unit) (unit, error) {
	for _, u := range units {
		if u.Name == name {
			return u, nil
		}
	}
	names := unitNames(units)
	what := fmt.Sprintf("has the unknown unit %q", Shorten(name))
	if name == "" {
		what = "has no unit"
	}
	return unit{}, advisef("%s; units: %s%s", what, strings.Join(names, " "), Suggest(name, names))
}

// ParseDuration parses a duration such as "1.5s" or "2m30s", as in a scenario. The error
// says what is wrong and what is allowed.
func ParseDuration(s string) (Duration, error) {
	d, err := parseDuration(s)
	if err != nil {
		return 0, advisef("%w; allowed: a duration such as \"20ms\"", err)
	}
	return d, nil
}

// manyDays matches the only printed duration that has commas.
var manyDays = regexp.MustCompile(`^[1-9]\d{0,2}(,\d{3})+ d`)

// parseDuration also accepts the spelling of reports, such as "4 h 44 min" with non-breaking spaces.
func parseDuration(s string) (Duration, error) {
	s = strings.ReplaceAll(s, "\u00a0", " ")
	if strings.Contains(s, ",") {
		s = manyDays.ReplaceAllStringFunc(s, func(days string) string { return strings.ReplaceAll(days, ",", "") })
	}
	if strings.HasPrefix(s, "-") {
		return 0, errors.New("must not be negative")
	}
	var sum Duration
	for rest := s; rest != "" || s == ""; {
		number, tail := SplitNumber(rest)
		if number == "" {
			return 0, errors.New("does not begin with a number")
		}
		end := strings.IndexAny(tail, "0123456789.")
		if end < 0 {
			end = len(tail)
		}
		name := strings.Trim(tail[:end], " ")
		if name == "min" {
			name = "m"
		}
		u, err := findUnit(name, durationUnits)
		if err != nil {
			return 0, err
		}
		v, err := Exact(number, u.Size, 1)
		if errors.Is(err, errTooFine) {
			err = errors.New("is finer than 1ns")
		}
		if err != nil {
			return 0, err
		}
		if sum += Duration(v); sum < 0 {
			return 0, errors.New("is too large")
		}
		rest = tail[end:]
	}
	return sum, nil
}

// FormatDuration formats a duration in hours if they are whole; otherwise as a decimal
// number in the largest unit of s, ms, us and ns that makes it at least 1.
func FormatDuration(d Duration) string {
	switch {
	case d == 0:
		return "0s"
	case d%time.Hour == 0:
		return strconv.FormatInt(int64(d/time.Hour), 10) + "h"
	case d >= time.Second:
		return decimal(int64(d), int64(time.Second)) + "s"
	case d >= time.Millisecond:
		return decimal(int64(d), int64(time.Millisecond)) + "ms"
	case d >= time.Microsecond:
		return decimal(int64(d), int64(time.Microsecond)) + "us"
	default:
		return strconv.FormatInt(int64(d), 10) + "ns"
	}
}

// decimal formats v / size exactly; size is a power of ten.
func decimal(v, size int64) string {
	whole := strconv.FormatInt(v/size, 10)
	fraction := strings.TrimRight(strconv.FormatInt(size+v%size, 10)[1:], "0")
	if fraction == "" {
		return whole
	}
	return whole + "." + fraction
}

func parseRatio(s string) (Ratio, error) {
	v, err := parseWithUnit(s, ratioUnits)
	switch {
	case errors.Is(err, errTooFine):
		return 0, errors.New("is finer than 0.0000001%")
	case err != nil:
		return 0, err
	case v > int64(sim.One):
		return 0, errors.New("is above 100%")
	}
	return Ratio(v), nil
}

func FormatRatio(r Ratio) string { return decimal(int64(r), int64(sim.One)/100) + "%" }

const unlimited = "unlimited"

var errZeroRate = advisef(`must be at least 1bit/s; omit it for "unlimited", and use a fault for a dead link`)

func parseThroughput(s string) (Throughput, error) {
	rate, err := parseBitRate(s)
	switch {
	case errors.Is(err, errZeroRate):
		return 0, nil
	case s == unlimited:
		return 0, advisef(`can't be temporarily unlimited; allowed: a bandwidth such as "10Mbit/s"`)
	}
	return Throughput(rate), err
}

func formatThroughput(t Throughput) string { return formatBitRate(cmp.Or(BitRate(t), ZeroBitRate)) }

func parseBitRate(s string) (BitRate, error) {
	if s == unlimited {
		return 0, nil
	}
	v, err := parseWithUnit(s, slices.Concat(RateUnits, rateSynonyms))
	bits, inBytes := bitsOfBytes(s)
	switch {
	case inBytes:
		return 0, advisef("is in bytes; in bits it is %q", formatBitRate(bits))
	case errors.Is(err, errTooFine):
		return 0, errors.New("is not a whole number of bit/s")
	case err != nil:
		return 0, err
	case v == 0:
		return 0, errZeroRate
	case v > int64(MaxBitRate):
		return 0, errors.New("must be at most " + formatBitRate(MaxBitRate))
	}
	return BitRate(v), nil
}

// bitsOfBytes converts a rate in bytes, such as "10MB/s" or "10MBps". They are not accepted
// because they are easily mistaken for bits.
func bitsOfBytes(s string) (BitRate, bool) {
	for _, per := range []string{"/s", "ps"} {
		if size, ok := strings.CutSuffix(s, per); ok {
			if n, err := parseWithUnit(size, byteUnits); err == nil && n > 0 && n <= int64(MaxBitRate)/8 {
				return BitRate(8 * n), true
			}
		}
	}
	return 0, false
}

func formatBitRate(r BitRate) string {
	switch r {
	case 0:
		return unlimited
	case ZeroBitRate:
		return "0bit/s"
	}
	return formatWithUnit(int64(r), RateUnits)
}

// parseBytes parses a number of bytes such as "1.5kB".
func parseBytes(s string) (int64, error) {
	n, err := parseWithUnit(s, byteUnits)
	if errors.Is(err, errTooFine) {
		err = errors.New("is not a whole number of bytes")
	}
	return n, err
}

// formatWithUnit formats v in the largest unit that divides it; the first unit has size 1.
func formatWithUnit(v int64, units []unit) string {
	best := units[0]
	for _, u := range units {
		if u.Size > best.Size && v%u.Size == 0 {
			best = u
		}
	}
	return strconv.FormatInt(v/best.Size, 10) + best.Name
}

func parseFrequency(s string) (Frequency, error) {
	if strings.HasPrefix(s, "-") {
		return 0, errors.New("must not be negative")
	}
	number, name := SplitNumber(s)
	if number == "" {
		return 0, errors.New("does not begin with a number")
	}
	u, err := findUnit(strings.TrimLeft(name, " "), perUnits)
	if err != nil {
		return 0, err
	}
	v, err := Exact(number, int64(PerSecond), u.Size)
	f := Frequency(v)
	if errors.Is(err, errTooFine) {
		v, err = Exact(number, int64(-perDay)*secondsPerDay/u.Size, 1)
		f = Frequency(-v)
	}
	low, high := f.bounds()
	switch {
	case errors.Is(err, errTooFine):
		return 0, advisef("has too many decimal places; use interval to give the exact value")
	case err != nil:
		return 0, err
	case f < low || f > high:
		if num, den := f.Gap(); num > den {
			return 0, errors.New("must be at least " + formatFrequency(minFrequency))
		}
		return 0, errors.New("must be at most " + formatFrequency(maxFrequency))
	}
	return f, nil
}

func formatFrequency(f Frequency) string {
	if f >= 0 {
		return decimal(int64(f), int64(PerSecond)) + "/s"
	}
	for _, u := range perUnits {
		if one := perDay * Frequency(secondsPerDay/u.Size); f%one == 0 {
			return strconv.FormatInt(int64(f/one), 10) + u.Name
		}
	}
	return decimal(int64(-f), int64(-perDay)) + "/d"
}

// ParseSeed parses a seed as given on the command line or in the environment: decimal, or
// 0x and hex digits, 0 … 2⁵³−1.
func ParseSeed(s string) (sim.Seed, error) {
	digits, base := s, 10
	if hex, ok := strings.CutPrefix(s, "0x"); ok {
		digits, base = hex, 16
	}
	v, err := strconv.ParseUint(digits, base, 64)
	switch {
	case errors.Is(err, strconv.ErrRange) || err == nil && v > uint64(sim.MaxSeed):
		return 0, advisef("is too large; allowed: 0 … %d (2⁵³−1)", sim.MaxSeed)
	case err != nil:
		return 0, advisef("is not a seed; allowed: 0 … %d, or 0x and hex digits", sim.MaxSeed)
	}
	return sim.Seed(v), nil
}

// Shorten shortens quoted input so that a message stays readable.
func Shorten(s string) string { return human.Shorten(s, 60) }
