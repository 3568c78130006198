package schema

import (
	"cmp"
	"errors"
	"math/big"
	"strconv"
	"strings"
	"time"

	"meshsim/internal/text/human"
	"meshsim/internal/text/units"
	"meshsim/sim"
)

// unit is a suffix for formatting a quantity, and its factor.
type unit struct {
	Name string
	Size int64
}

var (
	rateUnits = []unit{
		{"bit/s", 1}, {"kbit/s", int64(KbitPerSecond)}, {"Mbit/s", int64(MbitPerSecond)}, {"Gbit/s", int64(GbitPerSecond)},
	}
	byteUnits = []unit{
		{"B", 1}, {"kB", 1e3}, {"MB", 1e6}, {"GB", 1e9}, {"KiB", 1 << 10}, {"MiB", 1 << 20}, {"GiB", 1 << 30},
	}
	perUnits = []unit{{"/s", 1}, {"/m", 60}, {"/h", 3600}, {"/d", secondsPerDay}} // divide, unlike the others
)

// SplitNumber splits s after the decimal number at its beginning.
func SplitNumber(s string) (number, rest string) {
	i := strings.IndexFunc(s, func(r rune) bool { return r != '.' && (r < '0' || r > '9') })
	if i < 0 {
		i = len(s)
	}
	return s[:i], s[i:]
}

// Exact returns number · num / den if it is a whole number that fits an int64.
func Exact(number string, num, den int64) (int64, error) { return units.Exact(number, num, den) }

// parseWithUnit parses a quantity that can't be negative.
func parseWithUnit(s string, d *units.Dimension) (int64, error) {
	if _, negative := units.CutSign(s); negative {
		return 0, units.ErrNegative
	}
	v, err := d.Parse(s)
	return v, withAdvice(err, d)
}

// withAdvice adds the usual units to an error about a unit. The readings of an ambiguous value are advice already.
func withAdvice(err error, d *units.Dimension) error {
	if unknown, ok := errors.AsType[units.UnitError](err); ok {
		return advisef("%w%s; units: %s", err, Suggest(unknown.Name, strings.Fields(d.Symbols)), d.Symbols)
	}
	if _, ok := errors.AsType[units.AmbiguousError](err); ok {
		return advice{err}
	}
	return err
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

func parseDuration(s string) (Duration, error) {
	v, err := parseWithUnit(s, units.Time)
	if errors.Is(err, units.ErrTooFine) {
		err = errors.New("is finer than 1ns")
	}
	return Duration(v), err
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
	v, err := parseWithUnit(s, units.Ratio)
	switch {
	case errors.Is(err, units.ErrTooFine):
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
	case sameName(s, unlimited):
		return 0, advisef(`can't be temporarily unlimited; allowed: a bandwidth such as "10Mbit/s"`)
	}
	return Throughput(rate), err
}

func formatThroughput(t Throughput) string { return formatBitRate(cmp.Or(BitRate(t), ZeroBitRate)) }

func parseBitRate(s string) (BitRate, error) {
	if sameName(s, unlimited) {
		return 0, nil
	}
	v, err := parseWithUnit(s, units.BitRate)
	switch {
	case errors.Is(err, units.ErrTooFine):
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

func formatBitRate(r BitRate) string {
	switch r {
	case 0:
		return unlimited
	case ZeroBitRate:
		return "0bit/s"
	}
	return formatWithUnit(int64(r), rateUnits)
}

// parseBytes parses a number of bytes such as "1.5kB".
func parseBytes(s string) (int64, error) {
	n, err := parseWithUnit(s, units.Bytes)
	if errors.Is(err, units.ErrTooFine) {
		err = errors.New("is not a whole number of bytes")
	}
	return n, err
}

// formatWithUnit formats v in the largest unit that divides it; the first unit has size 1.
func formatWithUnit(v int64, choices []unit) string {
	best := choices[0]
	for _, u := range choices {
		if u.Size > best.Size && v%u.Size == 0 {
			best = u
		}
	}
	return strconv.FormatInt(v/best.Size, 10) + best.Name
}

func parseFrequency(s string) (Frequency, error) {
	daily, err := units.Frequency.Rat(s)
	if err != nil {
		return 0, withAdvice(err, units.Frequency)
	}
	if daily.Sign() < 0 {
		return 0, units.ErrNegative
	}
	v, err := units.Whole(new(big.Rat).Mul(daily, big.NewRat(int64(PerSecond), secondsPerDay)))
	f := Frequency(v)
	if errors.Is(err, units.ErrTooFine) {
		v, err = units.Whole(daily.Mul(daily, big.NewRat(int64(-perDay), 1)))
		f = Frequency(-v)
	}
	low, high := f.bounds()
	switch {
	case errors.Is(err, units.ErrTooFine):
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
