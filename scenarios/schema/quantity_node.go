package schema

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"meshsim/internal/text/suggest"
	"meshsim/internal/text/units"
)

func parseNodeList(raw any) (NodeList, error) {
	list, err := parseNames(raw)
	if err == nil && len(list) > 1 && slices.Contains(list, Everyone) {
		err = errors.New("can't combine \"*\" (all nodes) with other entries")
	}
	return list, err
}

// parseNames reads any form of a NodeList or NodeSet.
func parseNames(raw any) ([]string, error) {
	switch v := raw.(type) {
	case string:
		return ExpandRange(v)
	case []any:
		return parseNodeEntries(v)
	case map[string]any:
		return parseNodeTable(v)
	}
	return nil, errors.New("is " + typeName(raw))
}

func formatNodeList(l NodeList) string { return formatIDs(l) }

func parseStartTime(raw any) (StartTime, error) {
	switch v := raw.(type) {
	case string, int64, float64:
		d, err := fromText(parseStart)(v)
		return StartAt(d), err
	case map[string]any:
		return parseUniformStart(v)
	}
	return StartTime{}, errors.New("is " + typeName(raw))
}

func parseStart(text string) (Duration, error) {
	d, err := parseDuration(text)
	if err == nil && d > maxStart {
		err = fmt.Errorf("must be at most %s", FormatDuration(maxStart))
	}
	return d, err
}

// parseUniformStart reads { uniform = [min, max] }.
func parseUniformStart(kinds map[string]any) (StartTime, error) {
	var bounds any
	for _, kind := range SortedKeys(kinds) {
		if bounds != nil || !sameName(kind, "uniform") {
			return StartTime{}, advisef("has the unknown kind %q%s", Shorten(kind), suggest.Choices(kind, []string{"uniform"}))
		}
		bounds = kinds[kind]
	}
	list, ok := bounds.([]any)
	if !ok {
		return StartTime{}, errors.New("uniform is " + typeName(bounds))
	}
	if len(list) != 2 {
		return StartTime{}, fmt.Errorf("uniform has %d entries", len(list))
	}
	var ends [2]Duration
	for i, raw := range list {
		d, err := fromText(parseStart)(raw)
		if err != nil {
			return StartTime{}, fmt.Errorf("uniform[%d] %w", i, err)
		}
		ends[i] = d
	}
	if ends[0] > ends[1] {
		return StartTime{}, errors.New("uniform has a minimum above its maximum")
	}
	return StartTime{Min: ends[0], Max: ends[1], Uniform: true}, nil
}

func formatStartTime(s StartTime) string {
	if !s.Uniform {
		return Quote(FormatDuration(s.Min))
	}
	return fmt.Sprintf("{ uniform = [%s, %s] }", Quote(FormatDuration(s.Min)), Quote(FormatDuration(s.Max)))
}

func parseOffset(text string) (Offset, error) {
	size, negative := units.CutSign(text)
	d, err := parseDuration(size)
	if negative && err == nil {
		d = -d
	}
	return Offset(d), err
}

func formatOffset(o Offset) string {
	if o < 0 {
		return "-" + FormatDuration(Duration(-o))
	}
	return FormatDuration(Duration(o))
}

const PerPPM = 1000

func parsePPM(raw any) (PPM, error) {
	var text string
	switch v := raw.(type) {
	case int64:
		text = strconv.FormatInt(v, 10)
	case float64:
		if math.IsNaN(v) || math.IsInf(v, 0) {
			return 0, errors.New("is not a finite number")
		}
		text = strconv.FormatFloat(v, 'f', -1, 64) // the shortest decimal that reads as v
	default:
		return 0, errors.New("is " + typeName(raw))
	}
	size, negative := strings.CutPrefix(text, "-")
	v, err := Exact(size, PerPPM, 1)
	switch {
	case errors.Is(err, units.ErrTooFine):
		return 0, errors.New("is finer than 0.001")
	case err != nil:
		return 0, errors.New("is out of range")
	case negative:
		v = -v
	}
	return PPM(v), nil
}

func formatPPM(p PPM) string {
	if p < 0 {
		return "-" + decimal(-int64(p), PerPPM)
	}
	return decimal(int64(p), PerPPM)
}
