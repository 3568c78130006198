package netfile

import (
	"errors"
	"math/big"
	"strconv"
	"strings"
	"time"

	"meshsim/sim"
)

// quantity is a kind of value with a unit.
type quantity struct {
	want string // for messages
	unit func(name string) (size int64, known bool)
}

var (
	timeQuantity  = quantity{`a time such as "20ms"`, timeUnit}
	shareQuantity = quantity{`a fraction from 0 to 1, or a percentage such as "1.5%"`, shareUnit}
	rateQuantity  = quantity{`a rate such as "10Mbit/s"`, rateUnit}
)

// quantities are those of the words that have a unit.
var quantities = map[key]quantity{
	latency: timeQuantity, roundTrip: timeQuantity, loss: shareQuantity, quality: shareQuantity,
	bandwidth: rateQuantity, uplink: rateQuantity, downlink: rateQuantity, pathLoss: lossQuantity, rssi: levelQuantity,
}

var timeUnits = map[string]int64{
	"ns": 1, "nsec": 1, "nanoseconds": 1, "us": 1e3, "µs": 1e3, "μs": 1e3, "usec": 1e3, "microseconds": 1e3,
	"ms": 1e6, "msec": 1e6, "msecs": 1e6, "millisecond": 1e6, "milliseconds": 1e6, "millis": 1e6,
	"s": 1e9, "sec": 1e9, "secs": 1e9, "second": 1e9, "seconds": 1e9,
	"min": 60e9, "mins": 60e9, "minutes": 60e9, "h": 3600e9, "hours": 3600e9,
}

// timeUnit is a unit of time in ns.
func timeUnit(name string) (size int64, known bool) {
	size, known = timeUnits[strings.ToLower(name)]
	return size, known
}

// shareUnit is a unit of a share in billionths.
func shareUnit(name string) (size int64, known bool) {
	switch strings.ToLower(strings.ReplaceAll(name, " ", "")) {
	case "%", "percent", "percents", "percentage", "perc", "pct", "pc", "pcnt", "prozent":
		return int64(sim.One) / 100, true
	case "‰", "permille", "permil", "permill", "promille", "perthousand":
		return int64(sim.One) / 1000, true
	case "‱", "permyriad":
		return int64(sim.One) / 10_000, true
	case "ppm":
		return int64(sim.One) / 1_000_000, true
	case "share", "ratio", "fraction", "frac", "probability", "prob":
		return int64(sim.One), true
	}
	return 0, false
}

var prefixes = map[string]int64{
	"": 1, "k": 1e3, "m": 1e6, "g": 1e9, "t": 1e12, "ki": 1 << 10, "mi": 1 << 20, "gi": 1 << 30, "ti": 1 << 40,
	"kilo": 1e3, "mega": 1e6, "giga": 1e9, "tera": 1e12, "kibi": 1 << 10, "mebi": 1 << 20, "gibi": 1 << 30,
}

// rateUnit is a unit of a rate in bit/s: Mbit/s, Mbps, Mb/s, Mbit, M; and with a
// capital B, or written out, bytes: MB/s, MiBps, kilobytes.
func rateUnit(name string) (size int64, known bool) {
	text := strings.ReplaceAll(name, " ", "")
	lower := strings.ToLower(text)
	for _, per := range []string{"/seconds", "/second", "/sec", "/s", "persecond", "persec", "ps"} {
		if rest, ok := strings.CutSuffix(lower, per); ok && rest != "" {
			if lower = rest; text == strings.ToUpper(text) {
				text = rest // MBPS are megabits
			}
			text = text[:min(len(text), len(lower))] // some letters are longer in lower case
			break
		}
	}
	for _, base := range []struct {
		name string
		size int64
	}{{"bytes", 8}, {"byte", 8}, {"bits", 1}, {"bit", 1}, {"b", 1}, {"", 1}} {
		prefix, ok := strings.CutSuffix(lower, base.name)
		if !ok {
			continue
		}
		size, known := prefixes[prefix]
		if !known || lower == "" {
			continue
		}
		if base.name == "b" && strings.HasSuffix(text, "B") {
			base.size = 8
		}
		return size * base.size, true
	}
	return 0, false
}

// scaled is a number times its unit, rounded half up; bare says that it has none,
// and is of the size bareSize.
func (q quantity) scaled(text string, bareSize int64) (n int64, bare bool, problem string) {
	text = strings.TrimSpace(text)
	end := strings.LastIndexAny(text, "0123456789.") + 1
	number, suffix := strings.TrimSpace(text[:end]), strings.TrimSpace(text[end:])
	size := bareSize
	if suffix != "" {
		known := false
		if size, known = q.unit(suffix); !known {
			return 0, false, "is not a number with a known unit"
		}
	}
	if !isNumber(number) {
		if d, err := time.ParseDuration(text); err == nil && q.want == timeQuantity.want && d >= 0 { // such as 1m30s
			return int64(d), false, ""
		}
		return 0, false, "is not a number"
	}
	n, problem = times(number, size)
	return n, suffix == "", problem
}

// times is a decimal number times a size, rounded half up.
func times(number string, size int64) (n int64, problem string) {
	if n, ok := few(number, size); ok {
		return n, ""
	}
	v, err := strconv.ParseFloat(number, 64)
	const most = 1 << 62
	switch {
	case v < 0:
		return 0, "must not be negative"
	case err != nil || float64(v*float64(size)) >= most:
		return 0, "is too large"
	case float64(v*float64(size)) < 0.25:
		return 0, "" // and an exponent of a million stays unread
	}
	exact, _ := new(big.Rat).SetString(number) // of a number that ParseFloat took
	exact.Mul(exact, new(big.Rat).SetInt64(2*size))
	exact.Add(exact, big.NewRat(1, 1)) // ⌊(2·v·size + 1) / 2⌋
	return new(big.Int).Quo(exact.Num(), new(big.Int).Mul(exact.Denom(), big.NewInt(2))).Int64(), ""
}

// few is times for a plain number of few digits, which most are.
func few(number string, size int64) (n int64, ok bool) {
	const digits, largest = 9, 1e9
	if len(number) > digits || size > largest || number == "" {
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

// isNumber reports whether a text is a decimal number as JSON, GML and DOT write
// them: no hexadecimal, no infinity, no underscores, and no more digits than can
// be read in no time.
func isNumber(text string) bool {
	const longest = 100
	if text == "" || len(text) > longest || strings.Trim(text, "0123456789+-.eE") != "" {
		return false
	}
	_, err := strconv.ParseFloat(text, 64)
	return err == nil || errors.Is(err, strconv.ErrRange)
}

// IsNothing reports whether a text stands for a value that is not there.
func IsNothing(text string) bool {
	switch strings.ToLower(strings.TrimSpace(text)) {
	case "", "nan", "null", "none", "n/a", "na", "-", "?", "nil", "inf", "+inf", "infinity":
		return true
	}
	return false
}
