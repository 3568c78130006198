package topology

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"time"

	"meshsim/scenarios/internal/layout"
	"meshsim/scenarios/netfile"
	"meshsim/scenarios/schema"
)

// calendar converts the dates and clock times of a contact table to times of the run.
type calendar struct {
	order  string    // of day and month: "dmy", "mdy", or "" if the table doesn't settle it
	serial bool      // numbers are the serial dates of spreadsheets
	first  timestamp // all others must have the same parts
	zero   time.Time // the earliest time of the table
}

// readTimes reads the start and end of a row.
func (p *planner) readTimes(row *csvRow, at *span) {
	if p.calendar == nil && (p.assume.Dates == "excel" || isTimestamp(row.text("start")) || isTimestamp(row.text("end"))) {
		if p.calendar = p.newCalendar(); p.count > 0 {
			row.problem("start", "the table mixes durations with dates or clock times; use one format for all rows")
			return
		}
	}
	if p.calendar == nil {
		if row.text("date") != "" {
			row.warning("date", "is ignored, since start and end are durations")
		}
		row.planTime("start", &at.start)
		row.planTime("end", &at.end)
		return
	}
	p.calendar.read(row, "start", &at.start)
	p.calendar.read(row, "end", &at.end)
	if !row.bad && at.end < at.start {
		row.problem("end", "is before the start; if the contact crosses midnight, give both times their dates, or continue the hours as in 24:30")
	}
}

// read converts one cell; an empty one leaves *v as it is.
func (c *calendar) read(row *csvRow, column string, v *schema.Duration) {
	if _, given := row.value(column); !given {
		return
	}
	t, err := c.timeOf(row, column)
	if err != nil {
		row.problem(column, "%v", err)
		return
	}
	*v = t.Sub(c.zero)
	row.bound(column, *v)
}

// timestampOf parses a cell, and completes a clock time with the column date.
func (c *calendar) timestampOf(row *csvRow, column string) (timestamp, error) {
	if days, ok := layout.Number(row.text(column)); ok && c.serial {
		return serialDate(days)
	}
	if !isTimestamp(row.text(column)) {
		return timestamp{}, errors.New("is not a date or clock time, unlike other times in the table; use one format for all rows")
	}
	s, err := parseTimestamp(row.text(column))
	s.date = cmp.Or(s.date, row.text("date"))
	return s, err
}

func (c *calendar) timeOf(row *csvRow, column string) (time.Time, error) {
	s, err := c.timestampOf(row, column)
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

// contactRow returns a row for looking up the cells of a contact table by column.
func contactRow(t *netfile.Table) *csvRow {
	row := &csvRow{places: t.Places}
	for _, column := range contactColumns {
		row.columns = append(row.columns, column.Name)
	}
	return row
}

// newCalendar surveys the table for the order of its dates and for time zero. Invalid cells are
// skipped here, and reported when their row is read.
func (p *planner) newCalendar() *calendar {
	t := netfile.ReadTable(p.text, contactColumns, &p.assume, schema.Suggest)
	row := contactRow(t)
	eachContact := func(f func()) {
		for line := range t.Rows() {
			if row.line, row.cells = line.Line, line.Cells; row.text("source") != "" && row.text("target") != "" {
				f()
			}
		}
	}
	c, dates := &calendar{serial: p.assume.Dates == "excel"}, map[string]bool{}
	eachContact(func() {
		for _, column := range []string{"start", "end"} {
			if s, err := c.timestampOf(row, column); err == nil {
				if len(dates) == 0 {
					c.first = s
				}
				dates[s.date] = true
			}
		}
	})
	if c.order = p.assume.Dates; c.order != "dmy" && c.order != "mdy" {
		c.order = dateOrder(dates)
	}

	note := netfile.Problem{Key: "start", Message: "is the earliest time in the table; using it as time zero of the run"}
	if c.first.date == "" {
		note.Message += "; all times are read as hours and minutes of one day"
	}
	eachContact(func() {
		for _, column := range []string{"start", "end"} { // an end is earliest only if its start is empty
			if at, err := c.timeOf(row, column); err == nil && (note.Line == 0 || at.Before(c.zero)) {
				c.zero, note.Line, note.Key, note.Value = at, row.line, column, row.text(column)
			}
		}
	})
	if note.Line > 0 {
		p.notes.Add("zero", 1, note)
	}
	return c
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
