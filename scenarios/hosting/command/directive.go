package command

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios/hosting/cmdspec"
)

// directivePrefix starts a line of output with which a program reports a number or records an operation.
const directivePrefix = "@meshsim "

const maxReports = 1000 // of a node

var errDirective = errors.New("allowed: report NAME NUMBER, call ID OP [JSON…], return ID [JSON], fail ID; an ID is below 2³²")

// directive handles the rest of such a line.
func (s *supervisor) directive(text string) error {
	verb, text := cutWord(text)
	subject, text := cutWord(text)
	if verb == "report" {
		return s.report(subject, text)
	}
	id, err := strconv.ParseUint(subject, 10, 32)
	if err != nil {
		return errDirective
	}
	id |= uint64(s.starts) << 32 // an earlier run may have left the same id pending
	var op string
	if verb == "call" {
		op, text = cutWord(text)
	}
	switch values, err := parseValues(text); {
	case err != nil:
		return fmt.Errorf("invalid JSON: %w", err)
	case verb == "call" && op != "":
		s.record(func(o *mesh.Outbox) { o.Call(id, op, values...) })
	case verb == "return" && len(values) == 0:
		s.record(func(o *mesh.Outbox) { o.Return(id, nil) })
	case verb == "return" && len(values) == 1:
		s.record(func(o *mesh.Outbox) { o.Return(id, values[0]) })
	case verb == "fail" && len(values) == 0:
		s.record(func(o *mesh.Outbox) { o.Fail(id) })
	default:
		return errDirective
	}
	return nil
}

func (s *supervisor) report(name, number string) error {
	value, err := strconv.ParseFloat(number, 64)
	_, known := s.reports[name]
	switch {
	case err != nil || math.IsNaN(value) || math.IsInf(value, 0):
		return errors.New("a report needs a name and a finite number")
	case s.isBuiltInReport(name):
		return fmt.Errorf("meshsim itself reports %s; use another name", name)
	case !known && len(s.reports) >= maxReports:
		return fmt.Errorf("a node can have at most %d reports", maxReports)
	}
	s.reports[name] = value
	cadence := s.cadences[name]
	cadence.Add(clock.Time(s.now()), value)
	s.cadences[name] = cadence
	return nil
}

func (s *supervisor) isBuiltInReport(name string) bool {
	return s.Count[name] != nil || slices.Contains(cmdspec.Reports, name)
}

// forgetReports keeps a server that no longer works from passing with the numbers of its predecessor. It waits for the
// next start, so that expectations see a number that is printed just before an exit.
func (s *supervisor) forgetReports() {
	maps.DeleteFunc(s.reports, func(name string, _ float64) bool { return !s.isBuiltInReport(name) })
}

func cutWord(text string) (word, rest string) {
	word, rest, _ = strings.Cut(strings.TrimSpace(text), " ")
	return word, strings.TrimSpace(rest)
}

// parseValues parses a sequence of JSON values.
func parseValues(text string) (values []any, err error) {
	if !utf8.ValidString(text) {
		return nil, errors.New("it is not UTF-8")
	}
	d := json.NewDecoder(strings.NewReader(text))
	d.UseNumber() // as floats, large integers could become equal
	for {
		var value any
		if err := d.Decode(&value); err == io.EOF {
			return values, nil
		} else if err != nil {
			return nil, err
		}
		values = append(values, value)
	}
}
