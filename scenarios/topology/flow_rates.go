package topology

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/shell"
	"meshsim/netmodel/netfile"
	"meshsim/scenarios/schema"
)

// This file keeps a demand such as 4 Mbit/s from being read as one message.

var (
	bitRateHeader    = regexp.MustCompile(`(?i)(?:([kmg]?bps)|([kmg]?)bit/s|([kmg])bits?)\W*$`)
	identifierHeader = regexp.MustCompile(`(?i)(port|(\b|_)(id|no|index))$`)
)

// bitRateOf returns the bit rate in a cell, or 0 if it has none.
func bitRateOf(cell string) schema.BitRate {
	rate, _ := word[schema.BitRate](cell)
	return rate
}

// keys returns the keys that further columns may set. A rate may be a bit rate, unless the table has intervals or
// is a log. There it may as well be the speed at which a message was sent.
func (f *flowFile) keys() *netfile.Keys {
	if f.Problem != nil || f.Places[intervalColumn] >= 0 || f.hasTimesOfLog() {
		return flowKeys()
	}
	return &netfile.Keys{Names: flowKeys().Names, Check: func(key, text string) (value, problem string) {
		if key == "rate" && bitRateOf(text) > 0 {
			return text, ""
		}
		return flowKeys().Check(key, text)
	}}
}

// setRate is setKey for the rate of a row. It divides a bit rate by the size of the row's messages.
func (f flow) setRate(t *schema.Traffic, cell string) (problem string) {
	if bits := bitRateOf(cell); bits > 0 {
		if f.size == 0 {
			return "is a bit rate, which needs a size above 0"
		}
		cell = strconv.FormatFloat(float64(bits)/float64(8*f.size), 'f', 9, 64) + "/s"
	}
	_, problem = setKey(t, "rate", cell)
	return problem
}

// refuseUnreadDemands reports unknown columns of numbers that may say how much to send, if nothing else does.
// A stored file keeps its reading.
func (f *flowFile) refuseUnreadDemands() {
	if f.stored || f.Problem != nil || f.hasRate || f.Places[intervalColumn] >= 0 || f.hasTimesOfLog() {
		return
	}
	hasTimes := f.Places[startColumn] >= 0 || f.Places[dateColumn] >= 0
	for place, header := range f.Header {
		if header == "" || slices.Contains(f.Places, place) || f.assume.SetsAside(header) || identifierHeader.MatchString(header) {
			continue
		}
		line, cell := f.firstQuantity(place)
		name, isBitRate := nameAsRate(header, cell)
		if cell == "" || hasTimes && !isBitRate {
			continue
		}
		const format = "is in an unknown column, and nothing says how often to send, so each row would be one message " +
			"(--assume %s reads the column as the rate; --assume %s ignores it)"
		message := fmt.Sprintf(format, shell.Quote(header+"="+name), shell.Quote(header+"=comment"))
		f.report.PutForeign(f.problemIn(f.shown, diagnostic.Diagnostic{Line: line, Key: header, RawValue: cell, Message: message}))
	}
}

// firstQuantity returns the first number in a column, with its line, or "" if there is none.
func (f *flowFile) firstQuantity(place int) (line int, cell string) {
	for row := range f.Rows() {
		if place < len(row.Cells) && !f.Repeats(row) && netfile.IsQuantity(row.Cells[place]) {
			return row.Line, row.Cells[place]
		}
	}
	return 0, ""
}

// nameAsRate returns the header under which a column with that cell would be the rate, in the same unit.
func nameAsRate(header, cell string) (name string, isBitRate bool) {
	switch unit := bitRateHeader.FindStringSubmatch(header); {
	case unit == nil:
		return "rate", bitRateOf(cell) > 0
	case unit[1] != "":
		return "rate_" + unit[1], true
	default:
		return "rate_" + unit[2] + unit[3] + "bps", true
	}
}
