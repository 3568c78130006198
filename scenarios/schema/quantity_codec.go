package schema

import (
	"errors"
	"fmt"
	"math"
	"reflect"
	"strconv"
	"time"

	"meshsim/internal/text/units"
	"meshsim/sim"
)

// Codec reads and writes one type of value. Errors of Parse continue a sentence that
// begins with the value: "is an integer".
type Codec struct {
	typ    reflect.Type
	Parse  func(raw any) (any, error)
	format func(v any) string // as TOML
	json   string             // the types that it has in JSON, which is how editors see TOML
	Want   string             // describes valid values, for messages and the reference page
}

// Codecs has all types of values except lists, maps and tables. Every key of a scenario,
// every cell of a CSV file and every struct tag is read by them.
var Codecs = codecTable(
	codecOf("string", "a duration such as \"20ms\"", fromText(parseDuration), quoted(FormatDuration)),
	codecOf("string", "a percentage such as \"1.5%\"", fromText(parseRatio), quoted(FormatRatio)),
	codecOf("string number", "a percentage such as \"10%\", or a number such as 0.1", parseProbability, quoted(func(p Probability) string { return FormatRatio(Ratio(p)) })),
	codecOf("number", "a number such as 0.28", fromNumber(parseLength), formatLength),
	codecOf("string", `a distance such as "120m" or "2.5km"`, fromText(ParseDistance), quoted(FormatDistance)),
	codecOf("string array", `width and height such as ["2km", "500m"], or the side of a square`, parseArea, formatArea),
	codecOf("string array", `a speed such as "5km/h", or a range such as ["0.5m/s", "1.5m/s"]`, parseSpeedRange, formatSpeedRange),
	codecOf("string array", `a duration such as "30s", or a range such as ["0s", "2m"]`, parseDurationRange, formatDurationRange),
	codecOf("string", `decibels such as "6dB"`, fromText(parseLevel[Decibels](units.Gain)), quoted(Decibels.String)),
	codecOf("string", `a power such as "20dBm"`, fromText(parseLevel[Power](units.Power)), quoted(Power.String)),
	codecOf("array", `a range such as ["-20dB", "10dB"]`, parseDecibelRange, formatDecibelRange),
	codecOf("string", `"15.6kHz", "31.25kHz", "62.5kHz", "125kHz", "250kHz" or "500kHz"`, fromText(parseHertz), quoted(Hertz.String)),
	codecOf("integer string", `a positive integer, or "unlimited"`, parseLimit, formatLimit),
	codecOf("integer array", "a number of slots, or a range such as [8, 32]", parseWindow, formatWindow),
	codecOf("number", "a number of degrees such as 52.52", fromNumber(parseDegrees), formatDegrees),
	codecOf("string", "a bandwidth such as \"10Mbit/s\"", fromText(parseBitRate), quoted(formatBitRate)),
	codecOf("string", "a bandwidth such as \"10Mbit/s\"", fromText(parseThroughput), quoted(formatThroughput)),
	codecOf("string", "a frequency such as \"10/s\"", fromText(parseFrequency), quoted(formatFrequency)),
	codecOf("integer string", "a number of packets, or bytes such as \"64KiB\"", parseQueueSize, formatQueueSize),
	codecOf("object", "a table { p = \"0.5%\", r = \"20%\", good = \"0%\", bad = \"100%\" }", parseBurstLoss, formatBurstLoss),
	codecOf("string object", "a bandwidth such as \"10Mbit/s\", or { bandwidth = \"10Mbit/s\", queue = 64 }", parseAccess, formatAccess),
	codecOf("number", "a number such as 0.5", fromNumber(parseNumber), formatNumber),
	codecOf("string array object", nodeForms, parseNodeSet, formatNodeSet),
	codecOf("string array object", nodeForms, parseNodeList, formatNodeList),
	codecOf("array object", `a list of groups such as ["n0", "n1"], "n2..n5" and "*", or { random = N }`, parseGroups, formatGroups),
	codecOf("object", "a table { node = \"n3\", at = \"1s\", until = \"2s\" }", parseNodeOutage, formatNodeOutage),
	codecOf("object", "a table { link = \"n3-n7\", at = \"1s\", until = \"2s\" }", parseLinkOutage, formatLinkOutage),
	codecOf("string object", "a duration such as \"200ms\", or { uniform = [\"0s\", \"200ms\"] }", parseStartTime, formatStartTime),
	codecOf("string", "a duration such as \"-20ms\"", fromText(parseOffset), quoted(formatOffset)),
	codecOf("number", "a number such as 12.5", parsePPM, formatPPM),
	codecOf("string array object", `an id, "honest", "adversaries", { where = {…} }, a list of these, "random", "each", "*" or { all_but = [ids] }`, parseTarget, formatTarget),
	codecOf("string array object", "a list of \"a->b\" (one way), \"a-b\" or [\"a\", \"b\"] (both ways), { where = {…} }, in faults { random = N }, and in each_failure \"*\" or { all_but = [links] }", parseLinkSet, formatLinkSet),
	codecOf("string array", `a column such as "Duct", or a list of nodes and links`, parseFailureGroup, formatFailureGroup),
	codecOf("integer string", "an integer 0 … 2⁵³−1, or \"0x…\"", parseSeed, func(s sim.Seed) string { return strconv.FormatUint(uint64(s), 10) }),
	codecOf("string", "a date and time with a UTC offset, such as 2025-01-01T00:00:00Z", parseEpoch, formatEpoch),
	codecOf("string", "a range of seeds such as \"1..200\"", parseSeedRange, func(r SeedRange) string { return Quote(r.String()) }),
	codecOf("object", "a table of lists { \"topology.nodes\" = [10, 20], \"link.loss\" = [\"0%\", \"1%\"] }", parseVariations, formatVariations),
	codecOf("number string", "a number such as 0.005, a percentage or a duration", parseWidth, formatWidth),
	codecOf("object", wantSelection, parseSelection, Selection.String),
	codecOf("string", wantFactor, fromText(parseFactor), quoted(formatFactor)),
	codecOf("object", wantParams, parseParams, formatParams),
	codecOf("string", "a string", native[string], Quote),
	codecOf("integer", "an integer", native[int64], formatInt),
	codecOf("boolean", "true or false", native[bool], strconv.FormatBool),
)

// advice is an error that also says what to write instead.
type advice struct{ error }

func (a advice) Unwrap() error { return a.error }

func advisef(format string, args ...any) error { return advice{fmt.Errorf(format, args...)} }

// Explain appends the allowed values to an error of Parse, unless the error has advice of its own.
func (c Codec) Explain(err error) string {
	if errors.As(err, new(advice)) {
		return err.Error()
	}
	return err.Error() + "; allowed: " + c.Want
}

func codecTable(rows ...Codec) map[reflect.Type]Codec {
	table := map[reflect.Type]Codec{}
	for _, row := range rows {
		table[row.typ] = row
	}
	return table
}

func codecOf[T any](json, want string, parse func(any) (T, error), format func(T) string) Codec {
	return Codec{
		typ:    reflect.TypeFor[T](),
		Parse:  func(raw any) (any, error) { return parse(raw) },
		format: func(v any) string { return format(v.(T)) },
		Want:   want,
		json:   json,
	}
}

// fromText returns a parser for quantities that are strings with a unit, or a bare zero.
func fromText[T any](parse func(string) (T, error)) func(any) (T, error) {
	return func(raw any) (v T, err error) {
		switch text := raw.(type) {
		case string:
			return parse(text)
		case int64, float64:
			v, err = fromNumber(parse)(raw)
			if raw == int64(0) || raw == 0.0 || errors.As(err, new(units.AmbiguousError)) {
				return v, err
			}
			return v, units.UnitError{}
		}
		return v, errors.New("is " + typeName(raw))
	}
}

// fromNumber returns a parser for quantities that are plain numbers. parse gets the
// shortest decimal of the float64, which is what the scenario says.
func fromNumber[T any](parse func(string) (T, error)) func(any) (T, error) {
	return func(raw any) (v T, err error) {
		switch number := raw.(type) {
		case int64:
			return parse(strconv.FormatInt(number, 10))
		case float64:
			if math.IsNaN(number) || math.IsInf(number, 0) {
				return v, errors.New("is not a finite number")
			}
			return parse(strconv.FormatFloat(number, 'f', -1, 64))
		}
		return v, errors.New("is " + typeName(raw))
	}
}

func quoted[T any](format func(T) string) func(T) string {
	return func(v T) string { return Quote(format(v)) }
}

// native parses the types that TOML itself has.
func native[T any](raw any) (v T, err error) {
	v, ok := raw.(T)
	if !ok {
		return v, errors.New("is " + typeName(raw))
	}
	return v, nil
}

func parseSeed(raw any) (sim.Seed, error) {
	switch v := raw.(type) {
	case int64:
		if v < 0 || v > int64(sim.MaxSeed) {
			return 0, advisef("is out of range; allowed: 0 … %d (2⁵³−1)", sim.MaxSeed)
		}
		return sim.Seed(v), nil
	case string:
		return ParseSeed(v)
	}
	return 0, errors.New("is " + typeName(raw))
}

// Years that an epoch may have: every instant of a run needs a year of four digits.
const minYear, maxYear = 1, 9990

func parseEpoch(raw any) (time.Time, error) {
	t, ok := raw.(time.Time)
	if !ok {
		return t, errors.New("is " + typeName(raw))
	}
	if isLocal(t) {
		return t, errors.New("has no UTC offset")
	}
	if t = t.UTC(); t.Year() < minYear || t.Year() > maxYear {
		return t, advisef("is out of range; allowed: the years %d … %d", minYear, maxYear)
	}
	return t, nil
}

// isLocal reports whether a date had no offset. The TOML reader marks such dates by the
// name of their time zone.
func isLocal(t time.Time) bool {
	switch t.Location().String() {
	case "datetime-local", "date-local", "time-local":
		return true
	}
	return false
}

func formatEpoch(t time.Time) string { return t.UTC().Format(time.RFC3339Nano) }

// typeName describes the type of a decoded TOML value.
func typeName(raw any) string {
	switch raw.(type) {
	case nil:
		return "missing"
	case string:
		return "a string"
	case int64:
		return "an integer"
	case float64:
		return "a float"
	case bool:
		return "a boolean"
	case time.Time:
		return "a date"
	case []any:
		return "a list"
	case []map[string]any:
		return "a list of tables"
	default:
		return "a table"
	}
}
