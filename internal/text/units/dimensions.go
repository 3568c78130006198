package units

import (
	"errors"
	"math/big"
	"slices"
	"strings"
)

// Dimension is a kind of quantity.
type Dimension struct {
	Symbols string // the usual units, for messages

	// Unit returns the size of a unit in the base unit. Unlike Parse, it follows the convention of
	// data files for an ambiguous name: "kb" is a kilobyte, and "M" a megabit per second.
	Unit func(name string) (size int64, known bool)

	readings func(number, unit string) (both AmbiguousError, ambiguous bool) // nil if no unit is ambiguous
}

// The dimensions, with their base units.
var (
	Time      = &Dimension{"ns us µs ms s m h d", timeUnit, nil} // nanoseconds
	Ratio     = &Dimension{"%", ratioUnit, ratioReadings}        // billionths
	Bytes     = &Dimension{"B kB KB MB GB KiB MiB GiB", byteUnit, byteReadings}
	BitRate   = &Dimension{"bit/s kbit/s Mbit/s Gbit/s bps kbps Mbps Gbps", rateUnit, rateReadings}
	Distance  = &Dimension{"mm cm m km", distanceUnit, nil}        // micrometres
	Speed     = &Dimension{"m/s km/h", speedUnit, nil}             // micrometres per hour
	Frequency = &Dimension{"/s /m /min /h /d", frequencyUnit, nil} // events per day
	Hertz     = &Dimension{"Hz kHz", hertzUnit, nil}
	Packets   = &Dimension{"packets", packetUnit, nil}
	Gain      = &Dimension{"dB", oneOf(row{1000, "db decibel decibels"}), nil} // thousandths of a dB
	Power     = &Dimension{"dBm", oneOf(row{1000, "dbm"}), nil}                // thousandths of a dBm
)

var dimensions = []*Dimension{Time, Ratio, Bytes, BitRate, Distance, Speed, Frequency, Hertz, Packets, Gain, Power}

// IsQuantity reports whether text is a number with a unit of any dimension.
func IsQuantity(text string) bool {
	return strings.TrimRight(text, digits+".") == text && slices.ContainsFunc(dimensions, func(d *Dimension) bool {
		_, err := d.Rat(text)
		return err == nil || errors.As(err, new(AmbiguousError))
	})
}

const (
	second = 1e9
	hour   = 3600 * second
	day    = 24 * hour
	mile   = 1_609_344_000
)

var (
	namedTime = oneOf(
		row{1, "ns nsec nsecs nanos nanosecond nanoseconds"},
		row{1e3, "us µs μs usec usecs µsec μsec micros microsecond microseconds"},
		row{1e6, "ms msec msecs millis millisecond milliseconds"},
		row{second, "s sec secs second seconds"},
		row{60 * second, "m min mins minute minutes"},
		row{hour, "h hr hrs hour hours"},
		row{day, "d day days"},
		row{7 * day, "week weeks"})
	ratioUnit = oneOf(
		row{1e9, "share ratio fraction frac probability prob"},
		row{1e7, "% percent percents percentage perc pct pc pcnt prozent"},
		row{1e6, "‰ permille permil permill promille perthousand"},
		row{1e5, "‱ permyriad"},
		row{1e3, "ppm"})
	distanceUnit = oneOf(
		row{1e3, "mm millimetre millimetres millimeter millimeters"},
		row{1e4, "cm centimetre centimetres centimeter centimeters"},
		row{1e6, "m metre metres meter meters"},
		row{1e9, "km kilometre kilometres kilometer kilometers"},
		row{304_800, "ft foot feet"}, row{914_400, "yd yard yards"}, row{mile, "mi mile miles"})
	namedSpeed = oneOf(row{1e9, "kph kmh kmph"}, row{mile, "mph"}, row{1852e6, "kn kt knot knots"})
	hertzUnit  = oneOf(row{1, "hz hertz"}, row{1e3, "khz kilohertz"})
	packetUnit = oneOf(row{1, "p pkt pkts packet packets msg msgs message messages"})
	prefixSize = oneOf(
		row{1e3, "k kilo"}, row{1e6, "m mega"}, row{1e9, "g giga"}, row{1e12, "t tera"},
		row{1 << 10, "ki kibi"}, row{1 << 20, "mi mebi"}, row{1 << 30, "gi gibi"}, row{1 << 40, "ti tebi"})
)

// row is a unit with its spellings in lower case.
type row struct {
	size  int64
	names string
}

// oneOf returns a lookup of units that ignores case and spaces.
func oneOf(rows ...row) func(string) (int64, bool) {
	sizes := map[string]int64{}
	for _, r := range rows {
		for _, name := range strings.Fields(r.names) {
			sizes[name] = r.size
		}
	}
	return func(name string) (int64, bool) {
		size, known := sizes[strings.ToLower(strings.ReplaceAll(name, " ", ""))]
		return size, known
	}
}

func timeUnit(name string) (int64, bool) {
	size, known := namedTime(name)
	return size, known && name != "M" // which often means months
}

// cutPeriod splits a unit such as "km/h", "bits per second" or "Mbps". The period is 0 if it has none.
func cutPeriod(name string) (amount string, period int64) {
	name = strings.ReplaceAll(name, " ", "")
	for _, per := range []string{"/", "per", "Per", "PER"} {
		if amount, unit, found := strings.Cut(name, per); found {
			if period, known := timeUnit(unit); known {
				return amount, period
			}
		}
	}
	if amount, found := cutSuffixFold(name, "ps"); found && amount != "" {
		return amount, second
	}
	return name, 0
}

func cutSuffixFold(s, suffix string) (before string, found bool) {
	if end := len(s) - len(suffix); end >= 0 && strings.EqualFold(s[end:], suffix) {
		return s[:end], true
	}
	return s, false
}

func speedUnit(name string) (int64, bool) {
	amount, period := cutPeriod(name)
	if size, known := distanceUnit(amount); known && period >= second && period <= hour {
		return size * (hour / period), true
	}
	return namedSpeed(name)
}

func frequencyUnit(name string) (int64, bool) {
	amount, period := cutPeriod(name)
	if _, counted := packetUnit(amount); (counted || amount == "") && period > 0 && period <= day {
		return day / period, true
	}
	size, known := hertzUnit(name)
	return size * (day / second), known
}

// dataUnit is a unit of data, such as "kB" or "megabits".
type dataUnit struct {
	prefix string
	factor int64  // of the prefix
	base   string // "bit", "byte", "b" for either case of that letter, or ""
}

func parseDataUnit(name string) (u dataUnit, known bool) {
	u.prefix = name
	for _, base := range []string{"bytes", "byte", "bits", "bit", "b"} {
		if prefix, found := cutSuffixFold(name, base); found {
			u = dataUnit{prefix, 1, strings.TrimSuffix(base, "s")}
			break
		}
	}
	if u.prefix == "" {
		return u, name != ""
	}
	u.factor, known = prefixSize(u.prefix)
	return u, known
}

func byteUnit(name string) (int64, bool) {
	u, known := parseDataUnit(name)
	if u.base == "bit" {
		return u.factor / 8, known && u.factor >= 8
	}
	return u.factor, known
}

func rateUnit(name string) (int64, bool) {
	amount, period := cutPeriod(name)
	u, known := parseDataUnit(amount)
	capitals := period != 0 && name == strings.ToUpper(name) // MBPS are megabits
	if u.base == "byte" || strings.HasSuffix(amount, "B") && !capitals {
		u.factor *= 8
	}
	return u.factor, known && (period == 0 || period == second)
}

// byteReadings finds sizes such as "5kb", which people write for both bytes and bits, and "64K".
func byteReadings(number, name string) (AmbiguousError, bool) {
	u, known := parseDataUnit(name)
	if known && u.base == "" && len(name) == 1 {
		return AmbiguousError{number + name + "B", number + strings.ToUpper(name) + "iB"}, true
	}
	return AmbiguousError{number + u.prefix + "B", number + u.prefix + "bit"}, known && u.prefix != "" && strings.HasSuffix(name, "b")
}

// rateReadings finds rates that don't tell bits from bytes, such as "10M", "10MB", "10mb/s" and "10MBPS".
func rateReadings(number, name string) (AmbiguousError, bool) {
	amount, period := cutPeriod(name)
	u, known := parseDataUnit(amount)
	caseless := name == strings.ToUpper(name) || name == strings.ToLower(name) && u.factor > 1e3 && !strings.HasSuffix(name, "bps")
	if !known || u.base == "bit" || u.base == "byte" || u.base == "b" && period != 0 && !caseless {
		return AmbiguousError{}, false
	}
	return AmbiguousError{number + u.prefix + "bit/s", number + u.prefix + "B/s"}, period == 0 || period == second
}

// ratioReadings finds bare numbers up to 1, which may be percentages or fractions.
func ratioReadings(number, name string) (AmbiguousError, bool) {
	if name != "" {
		return AmbiguousError{}, false
	}
	percent, err := product(number, 100, 1)
	if err != nil || percent.Cmp(big.NewRat(100, 1)) > 0 {
		return AmbiguousError{}, false
	}
	places, _ := percent.FloatPrec()
	return AmbiguousError{number + "%", percent.FloatString(places) + "%"}, true
}
