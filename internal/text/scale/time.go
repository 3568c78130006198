package scale

import (
	"math"
	"strconv"
	"strings"
	"time"

	"meshsim/internal/text/human"
)

// Day is the largest unit of time.
const Day = 24 * time.Hour

// nbsp keeps a number and its unit on one line.
const nbsp = "\u00a0"

// longTime is the shortest time that is written in minutes, hours and days.
const longTime = 2 * time.Minute

// Unit is a unit of an axis. Size is in the unit of the raw values.
type Unit struct {
	Name string
	Size float64
}

// TimeUnit returns the unit for an axis that ends at a time in ns.
func TimeUnit(ns float64) Unit {
	for _, u := range []Unit{{"d", float64(Day)}, {"h", float64(time.Hour)}, {"min", float64(time.Minute)}} {
		if ns > 3*u.Size {
			return u
		}
	}
	return decimalUnit(ns)
}

func decimalUnit(ns float64) Unit {
	for _, u := range []Unit{{"s", 1e9}, {"ms", 1e6}, {"µs", 1e3}} {
		if ns >= u.Size {
			return u
		}
	}
	return Unit{"ns", 1}
}

// Duration formats a time with some significant digits, or in its two largest units if it is long.
func Duration(d time.Duration, digits int) string {
	switch {
	case d < 0:
		return "-" + Duration(d.Abs(), digits)
	case d < longTime:
		return inDecimalUnits(d, digits)
	case d < time.Hour:
		return inClockUnits(d.Round(time.Second))
	case d < Day:
		return inClockUnits(d.Round(time.Minute))
	default:
		return inClockUnits(d.Round(time.Hour))
	}
}

// Moment formats an instant. It keeps more digits than Duration, so that instants can be told apart.
// Its units and digits are those of the terminal, so that a failure shows the same time in both.
func Moment(t time.Duration) string {
	switch {
	case t < time.Minute:
		return inDecimalUnits(t, 4)
	case t < 100*time.Second:
		return inClockUnits(t.Round(time.Second / 100))
	case t < 1000*time.Second:
		return inClockUnits(t.Round(time.Second / 10))
	}
	return inClockUnits(t.Round(time.Second))
}

// inClockUnits writes a time as "4 h 44 min 21 s", without the units that are zero.
func inClockUnits(d time.Duration) string {
	var parts []string
	for _, unit := range []struct {
		size time.Duration
		name string
	}{{Day, "d"}, {time.Hour, "h"}, {time.Minute, "min"}} {
		if d >= unit.size {
			parts, d = append(parts, human.Count(int64(d/unit.size)), unit.name), d%unit.size
		}
	}
	if d > 0 {
		parts = append(parts, strconv.FormatFloat(math.Round(d.Seconds()*100)/100, 'f', -1, 64), "s")
	}
	return strings.Join(parts, nbsp)
}

func inDecimalUnits(d time.Duration, digits int) string {
	if d == 0 {
		return "0" + nbsp + "s"
	}
	unit := decimalUnit(float64(d))
	value := float64(d) / unit.Size
	places := max(0, digits-1-int(math.Floor(math.Log10(max(value, 1)))))
	text := strconv.FormatFloat(value, 'f', places, 64)
	if strings.Contains(text, ".") {
		text = strings.TrimRight(strings.TrimRight(text, "0"), ".")
	}
	return text + nbsp + unit.Name
}
