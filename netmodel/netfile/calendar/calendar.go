// Package calendar converts the dates and clock times of a table to times of a run. The earliest
// one is time zero.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package calendar

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"math"
	"regexp"
	"slices"
	"time"

	"meshsim/netmodel/netfile/layout"
)

// Cell is a time in a table.
type Cell struct {
	Line   int
	Column string
	Text   string
	Date   string // from a column of its own; it completes a clock time
}

// Calendar holds the conventions of one table.
type Calendar struct {
	Earliest Cell // its Line is 0 if no cell is valid
	Zero     Zero // of that cell

	order  string    // of day and month: "dmy", "mdy", or "" if the table doesn't settle it
	serial bool      // numbers are the serial dates of spreadsheets
	first  timestamp // all others must have the same parts
}

// New surveys a table for the order of its dates and for time zero. dates is the user's assumption
// of that name. Invalid cells are skipped here; Time reports them.
func New(cells iter.Seq[Cell], dates string) *Calendar {
	c, days := &Calendar{serial: dates == "excel", order: dates}, map[string]bool{}
	for cell := range cells {
		if s, err := c.timestampOf(cell); err == nil {
			if len(days) == 0 {
				c.first = s
			}
			days[s.date] = true
		}
	}
	if c.order != "dmy" && c.order != "mdy" {
		c.order = dateOrder(days)
	}
	c.findZero(cells)
	return c
}

// findZero skips times that precede the median by more than the longest run, such as 1970 from an
// unset clock, because they would put all the good ones out of range.
func (c *Calendar) findZero(cells iter.Seq[Cell]) {
	var times []time.Time
	for cell := range cells {
		if at, err := c.timeOf(cell); err == nil {
			times = append(times, at)
		}
	}
	if len(times) == 0 {
		return
	}
	slices.SortFunc(times, time.Time.Compare)
	first, _ := slices.BinarySearchFunc(times, times[(len(times)-1)/2].Add(-longestRun), time.Time.Compare)
	for cell := range cells {
		if at, err := c.timeOf(cell); err == nil && at.Equal(times[first]) {
			c.Zero, c.Earliest = Zero{Time: at, Zoned: c.first.zoned}, cell
			return
		}
	}
}

// ErrOutlier is the error for a time before time zero.
var ErrOutlier = errors.New("is more than 8760h before most other times; correct or remove this record")

// ZeroNote describes the earliest cell of a table to the user.
const ZeroNote = "is the earliest time in the table; using it as time zero of the run"

// Note is ZeroNote, with any further assumption.
func (c *Calendar) Note() string {
	if c.first.date == "" {
		return ZeroNote + "; all times are read as hours and minutes of one day"
	}
	return ZeroNote
}

// Time returns the time since the earliest cell.
func (c *Calendar) Time(cell Cell) (time.Duration, error) {
	t, err := c.timeOf(cell)
	if err == nil && t.Before(c.Zero.Time) {
		return 0, ErrOutlier
	}
	return t.Sub(c.Zero.Time), err
}

func (c *Calendar) timestampOf(cell Cell) (timestamp, error) {
	if days, ok := layout.Number(cell.Text); ok && c.serial {
		return serialDate(days)
	}
	if !IsTimestamp(cell.Text) {
		return timestamp{}, errors.New("is not a date or clock time, unlike other times in the table; use one format for all rows")
	}
	s, err := parseTimestamp(cell.Text)
	s.date = cmp.Or(s.date, cell.Date)
	return s, err
}

func (c *Calendar) timeOf(cell Cell) (time.Time, error) {
	s, err := c.timestampOf(cell)
	switch {
	case err != nil:
		return time.Time{}, err
	case (s.date == "") != (c.first.date == ""):
		return time.Time{}, errors.New("the table mixes times with and without a date; give a date for all times or for none")
	case s.zoned != c.first.zoned:
		return time.Time{}, errors.New("the table mixes times with and without a time zone; give a zone for all times or for none")
	case s.date == "":
		return time.Time{}.Add(s.clock), nil
	}
	for _, order := range []string{"", c.order} {
		if day, ok := parseDate(s.date, order); ok {
			return day.Add(s.clock), nil
		}
	}
	_, dmy := parseDate(s.date, "dmy")
	_, mdy := parseDate(s.date, "mdy")
	switch {
	case !dmy && !mdy:
		return time.Time{}, errTimestamp
	case c.order != "":
		return time.Time{}, fmt.Errorf("is not a valid date in the order %s", c.order)
	}
	return time.Time{}, errors.New("the order of day and month is ambiguous; use dates such as 2026-02-01, or --assume dates=dmy or dates=mdy")
}

var fullYear = regexp.MustCompile(`\d{4}`)

// dateOrder returns the order of day and month that the dates settle, or "". With a single date
// the order makes no difference. A short year settles nothing, since it might come first.
func dateOrder(dates map[string]bool) string {
	allDMY, allMDY := true, true
	for date := range dates {
		_, dmy := parseDate(date, "dmy")
		_, mdy := parseDate(date, "mdy")
		if !dmy && !mdy {
			continue
		}
		if len(dates) > 1 && !fullYear.MatchString(date) {
			return ""
		}
		allDMY, allMDY = allDMY && dmy, allMDY && mdy
	}
	switch {
	case allDMY && (!allMDY || len(dates) == 1):
		return "dmy"
	case allMDY && !allDMY:
		return "mdy"
	}
	return ""
}

// serialDate converts the number that a spreadsheet saves for an unformatted date: days since
// 30 December 1899. It rounds to milliseconds, the resolution of Excel.
func serialDate(days float64) (timestamp, error) {
	const year10000 = 2_958_466
	if days < 0 || days >= year10000 {
		return timestamp{}, errTimestamp
	}
	whole, fraction := math.Modf(days)
	day := time.Date(1899, time.December, 30+int(whole), 0, 0, 0, 0, time.UTC)
	return timestamp{date: day.Format(time.DateOnly), clock: time.Duration(math.Round(fraction*86_400_000)) * time.Millisecond}, nil
}

// LooksSerial reports whether a number could be a spreadsheet's serial date in the years 2000 to 2049.
func LooksSerial(v float64) bool { return 36_526 <= v && v < 54_789 }

// SerialNote is the message on a table whose times all look serial.
const SerialNote = "looks like a spreadsheet's serial date, but bare numbers are seconds; " +
	"use --assume dates=excel for dates, or dates=none for seconds"
