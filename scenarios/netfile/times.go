package netfile

import (
	"cmp"
	"errors"
	"math"
	"time"

	"meshsim/scenarios/internal/calendar"
	"meshsim/scenarios/internal/layout"
)

// The columns of tracks and flows that say when a row applies.
var (
	// TimeNames are the headers of a row's time.
	TimeNames = []string{"time", "t", "timestamp", "datetime", "time_utc", "timestamp_utc", "timestep_time", "unix_time", "epoch"}
	// DateColumn completes clock times.
	DateColumn = Column{Name: "date", Also: []string{"day"}}
)

// Times reads a row's time as the time since the earliest row.
type Times func(Row) (time.Duration, error)

// Times returns the reader for a column of dates, clock times or Unix times, and adds a note on its time
// zero. It returns nil if the column counts from the start of the run already. date is the index of DateColumn.
func (t *Table) Times(column, date int, assume *Assumptions) Times {
	assume.Use("dates")
	name := t.Columns[column].Name
	cellOf := func(row Row) calendar.Cell {
		return calendar.Cell{Line: row.Line, Column: name, Text: t.cell(row, column), Date: t.cell(row, date)}
	}
	cells := func(yield func(calendar.Cell) bool) {
		for row := range t.Rows() {
			if cell := cellOf(row); !IsNothing(cell.Text) && !t.Repeats(row) && !yield(cell) {
				return
			}
		}
	}
	for first := range cells {
		if assume.Dates != "excel" && !calendar.IsTimestamp(first.Text) {
			return t.unixTimes(column, assume, cells)
		}
		break
	}
	c := calendar.New(cells, assume.Dates)
	t.noteTime(c.Earliest, c.Note())
	if c.Earliest.Line > 0 {
		t.zero = &c.Zero
	}
	return func(row Row) (time.Duration, error) { return c.Time(cellOf(row)) }
}

// unixTimes is Times for numbers. They are Unix times if all are far beyond the end of the longest run.
func (t *Table) unixTimes(column int, assume *Assumptions, cells func(func(calendar.Cell) bool)) Times {
	unit := t.unitOf(column, assume)
	read := func(text string) (int64, error) {
		ns, _, problem := timeQuantity.scaled(t.Decimal.plain(text), cmp.Or(unit, second))
		if problem != "" {
			return 0, errors.New(problem + "; allowed: a Unix time, as in the other rows")
		}
		return ns, nil
	}
	zero, earliest, serial := int64(math.MaxInt64), calendar.Cell{}, unit == 0 && assume.Dates != "none"
	for cell := range cells {
		v, _ := layout.Number(cell.Text)
		serial = serial && calendar.LooksSerial(v)
		if ns, err := read(cell.Text); err == nil && ns < zero {
			zero, earliest = ns, cell
		}
		if zero < 3*int64(horizon) && !serial {
			return nil
		}
	}
	if serial {
		t.noteTime(earliest, calendar.SerialNote)
	}
	if serial || earliest.Line == 0 {
		return nil
	}
	t.noteTime(earliest, calendar.ZeroNote)
	t.zero = new(time.Unix(0, zero))
	return func(row Row) (time.Duration, error) {
		ns, err := read(t.cell(row, column))
		return time.Duration(ns - zero), err
	}
}

func (t *Table) noteTime(cell calendar.Cell, message string) {
	if cell.Line > 0 {
		t.Notes = append(t.Notes, Problem{Line: cell.Line, Key: cell.Column, Value: cell.Text, Message: message, Warning: true})
	}
}
