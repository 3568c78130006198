package schema

import (
	"cmp"
	"errors"
	"fmt"

	"meshsim/internal/text/units"
)

// Distance is a distance or a coordinate in micrometres. In TOML it is a string such as "120m"
// or "-2.5km".
type Distance int64

// Distances, as in 120 * Metre.
const (
	Metre     Distance = 1_000_000
	Kilometre          = 1000 * Metre
)

// Speed is a speed in micrometres per hour, which is exact for both of its units. In TOML it is
// a string such as "1.5m/s" or "5km/h".
type Speed int64

// Speeds, as in 5 * KilometrePerHour.
const (
	MetrePerSecond   = Speed(3600 * Metre)
	KilometrePerHour = Speed(Kilometre)
)

// Area is the rectangle from (0, 0) to (Width, Height). In TOML it is a list of two distances,
// or one distance for a square.
type Area struct{ Width, Height Distance }

// SpeedRange is a uniform distribution of speeds. In TOML it is a list [min, max], or one speed.
type SpeedRange struct{ Min, Max Speed }

// DurationRange is a uniform distribution of durations. In TOML it is a list [min, max], or one
// duration.
type DurationRange struct{ Min, Max Duration }

const (
	maxDistance        = 1_000_000 * Kilometre
	minSpeed, maxSpeed = MetrePerSecond / 1000, 100_000 * MetrePerSecond
)

// ParseDistance parses a distance such as "2.5km", as in a scenario.
func ParseDistance(text string) (Distance, error) {
	v, err := units.Distance.Parse(text)
	if errors.Is(err, units.ErrTooFine) {
		err = errors.New("is finer than 0.001mm")
	}
	return Distance(v), withAdvice(err, units.Distance)
}

// FormatDistance formats a distance exactly: in kilometres if it is a multiple of 100 m and at
// least 1 km, and otherwise in metres.
func FormatDistance(d Distance) string {
	switch {
	case d < 0:
		return "-" + FormatDistance(max(-d, 0)) // the lowest int64 has no opposite
	case d >= Kilometre && d%(100*Metre) == 0:
		return decimal(int64(d), int64(Kilometre)) + "km"
	}
	return decimal(int64(d), int64(Metre)) + "m"
}

func parseSpeed(text string) (Speed, error) {
	v, err := parseWithUnit(text, units.Speed)
	return Speed(v), err
}

func formatSpeed(s Speed) string {
	if perSecond := int64(s) / 3600; s%3600 == 0 {
		return decimal(perSecond, int64(Metre)) + "m/s"
	}
	return decimal(int64(s), int64(KilometrePerHour)) + "km/h"
}

func parseArea(raw any) (Area, error) {
	width, height, err := parsePair(raw, ParseDistance)
	a := Area{width, height}
	return a, cmp.Or(err, a.check())
}

func parseSpeedRange(raw any) (SpeedRange, error) {
	low, high, err := parsePair(raw, parseSpeed)
	r := SpeedRange{low, high}
	return r, cmp.Or(err, r.check())
}

func parseDurationRange(raw any) (DurationRange, error) {
	low, high, err := parsePair(raw, parseDuration)
	r := DurationRange{low, high}
	return r, cmp.Or(err, r.check())
}

func (a Area) check() error {
	return checkRange(min(a.Width, a.Height), max(a.Width, a.Height), Metre/1000, maxDistance, FormatDistance)
}

func (r SpeedRange) check() error { return checkRange(r.Min, r.Max, minSpeed, maxSpeed, formatSpeed) }

func (r DurationRange) check() error { return checkRange(r.Min, r.Max, 0, maxStart, FormatDuration) }

func checkRange[T ~int64](low, high, least, most T, format func(T) string) error {
	switch {
	case low > high:
		return errors.New("has a minimum above its maximum")
	case low < least || high > most:
		return advisef("is out of range; allowed: %s … %s", format(least), format(most))
	}
	return nil
}

func formatArea(a Area) string             { return formatPair(a.Width, a.Height, FormatDistance) }
func formatSpeedRange(r SpeedRange) string { return formatPair(r.Min, r.Max, formatSpeed) }

func formatDurationRange(r DurationRange) string { return formatPair(r.Min, r.Max, FormatDuration) }

// parsePair parses a list of two quantities, or one quantity that stands for both.
func parsePair[T any](raw any, parse func(string) (T, error)) (first, second T, err error) {
	return parsePairOf(raw, fromText(parse))
}

// parsePairOf is parsePair for values of any TOML type.
func parsePairOf[T any](raw any, parse func(any) (T, error)) (first, second T, err error) {
	list, isList := raw.([]any)
	if !isList {
		first, err = parse(raw)
		if errors.As(err, new(units.UnitError)) {
			// The text may be a pair, such as "1km x 2km". A plain error makes Explain add the accepted form.
			err = errors.New(err.Error())
		}
		return first, first, err
	}
	if len(list) != 2 {
		return first, second, errors.New("is not a list of two values")
	}
	var both [2]T
	for i, entry := range list {
		if both[i], err = parse(entry); err != nil {
			return first, second, fmt.Errorf("entry %d %w", i, err)
		}
	}
	return both[0], both[1], nil
}

func formatPair[T comparable](first, second T, format func(T) string) string {
	if first == second {
		return Quote(format(first))
	}
	return quoteList([]string{format(first), format(second)})
}
