package netfile

import (
	"errors"
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/text/width"

	"meshsim/internal/text/units"
)

// quantity is a kind of value with a unit.
type quantity struct {
	want string // for messages
	unit func(name string) (size int64, known bool)
}

var (
	timeQuantity  = quantity{`a time such as "20ms"`, timeUnit}
	shareQuantity = quantity{`a fraction from 0 to 1, or a percentage such as "1.5%"`, shareUnit}
	rateQuantity  = quantity{`a rate such as "10Mbit/s"`, units.BitRate.Unit}
)

// quantities are those of the words that have a unit.
var quantities = map[key]quantity{
	latency: timeQuantity, roundTrip: timeQuantity, loss: shareQuantity, quality: shareQuantity,
	bandwidth: rateQuantity, uplink: rateQuantity, downlink: rateQuantity, pathLoss: lossQuantity, rssi: levelQuantity,
}

var numberWithUnit = regexp.MustCompile(`^[-+−<>~≈]? ?(\d+([ \x{a0}\x{202f}',]\d{3})*([.,]\d+)?|\.\d+)([eE][-+]?\d+)? ?[\pL%/]*$`)

// IsQuantity reports whether a cell is a number, with or without a unit. Dates, addresses and codes such as X-01 are not.
func IsQuantity(cell string) bool { return numberWithUnit.MatchString(width.Narrow.String(cell)) }

// timeUnit is a unit of time in ns, as a header may have it. It excludes the words that have other
// meanings there, as in height_m and start_day.
func timeUnit(name string) (size int64, known bool) {
	switch strings.ToLower(name) {
	case "m", "d", "minute", "hr", "hour", "day", "week":
		return 0, false
	}
	return units.Time.Unit(name)
}

// shareUnit is a unit of a share in billionths.
var shareUnit = units.Ratio.Unit

// scaled is a number times its unit, rounded half up; bare says that it has none,
// and is of the size bareSize.
func (q quantity) scaled(text string, bareSize int64) (n int64, bare bool, problem string) {
	unsigned, negative := units.CutSign(text)
	number, suffix := units.Split(unsigned)
	size, known := bareSize, true
	if suffix != "" {
		size, known = q.unit(suffix)
	}
	if !known && q.want == timeQuantity.want { // such as 1m30s
		if d, err := units.Time.Parse(text); (err == nil || errors.Is(err, units.ErrTooFine)) && d >= 0 {
			return d, false, ""
		}
	}
	switch {
	case !known && !strings.ContainsAny(suffix, "0123456789"):
		return 0, false, "is not a number with a known unit"
	case !known || !isNumber(number):
		return 0, false, "is not a number"
	case negative:
		number = "-" + number
	}
	n, err := units.Rounded(number, size)
	if err != nil {
		problem = err.Error()
	}
	return n, suffix == "", problem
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
