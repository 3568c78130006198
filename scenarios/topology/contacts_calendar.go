package topology

import (
	"meshsim/scenarios/internal/calendar"
	"meshsim/scenarios/netfile"
	"meshsim/scenarios/schema"
)

// readTimes reads the start of a row, and its end or duration.
func (p *planner) readTimes(row *csvRow, at *span) {
	dated := func(column string) bool { return calendar.IsTimestamp(row.text(column)) }
	if p.calendar == nil && (p.assume.Dates == "excel" || dated("start") || !p.durations && dated("end")) {
		if p.calendar = p.newCalendar(); p.count > 0 {
			row.problem("start", "the table mixes durations with dates or clock times; use one format for all rows")
			return
		}
	}
	read := row.planTime
	if p.calendar != nil {
		read = func(column string, v *schema.Duration) { p.readDate(row, column, v) }
	} else if row.text("date") != "" {
		row.warning("unused", "date", "is ignored, since start and end are durations")
	}
	read("start", &at.start)
	if row.text("end") == "-1" { // an open end, as in the reference plans of CCSDS
		return
	}
	if !p.durations {
		read("end", &at.end)
	} else if row.planTime("end", &at.end); at.end != forever {
		at.end += at.start
	}
	if p.calendar != nil && !row.bad && at.end < at.start {
		row.problem("end", "is before the start; if the contact crosses midnight, give both times their dates, or continue the hours as in 24:30")
	}
}

// readDate converts one cell; an empty one leaves *v as it is.
func (p *planner) readDate(row *csvRow, column string, v *schema.Duration) {
	if _, given := row.value(column); !given {
		return
	}
	t, err := p.calendar.Time(row.timeCell(column))
	if err != nil {
		row.problem(column, "%s", p.hint(err.Error()))
		return
	}
	*v = t
	row.bound(column, *v)
}

func (row *csvRow) timeCell(column string) calendar.Cell {
	return calendar.Cell{Line: row.line, Column: column, Text: row.text(column), Date: row.text("date")}
}

// contactRow returns a row for looking up the cells of a contact table by column.
func contactRow(t *netfile.Table) *csvRow {
	row := &csvRow{places: t.Places}
	for _, column := range contactColumns {
		row.columns = append(row.columns, column.Name)
	}
	return row
}

// newCalendar surveys the times of all contacts.
func (p *planner) newCalendar() *calendar.Calendar {
	t := netfile.ReadTable(p.text, contactColumns, &p.assume, schema.Suggest)
	row := contactRow(t)
	c := calendar.New(func(yield func(calendar.Cell) bool) {
		for line := range t.Rows() {
			if row.line, row.cells = line.Line, line.Cells; row.text("source") == "" || row.text("target") == "" {
				continue
			}
			if !yield(row.timeCell("start")) || !p.durations && !yield(row.timeCell("end")) { // an end is earliest only if its start is empty
				return
			}
		}
	}, p.assume.Dates)
	if zero := c.Earliest; zero.Line > 0 {
		p.notes.Add("zero", 1, netfile.Problem{Mistake: "time_zero", Line: zero.Line, Key: zero.Column, Value: zero.Text, Message: c.Note()})
	}
	return c
}
