package netfile

import (
	"cmp"
	"errors"
	"iter"
	"math"
	"slices"
	"strings"
	"time"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile/calendar"
	"meshsim/netmodel/netfile/layout"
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
	line, note := t.Timeline(t.Rows(), date, assume, column)
	if note.Line > 0 {
		t.Notes = append(t.Notes, note)
	}
	if line == nil {
		return nil
	}
	if note.Line > 0 {
		t.zero = &line.Zero
	}
	return func(row Row) (time.Duration, error) { return line.Since(row.Cells, column) }
}

// Timeline is Times for several columns of some rows. It returns the note on time zero, or on numbers that look
// like dates, instead of adding it. The note's Line is 0 if there is none.
func (t *Table) Timeline(rows iter.Seq[Row], date int, assume *Assumptions, columns ...int) (*calendar.Timeline, diagnostic.Diagnostic) {
	assume.Use("dates")
	cellOf := func(row Row, column int) calendar.Cell {
		return calendar.Cell{Line: row.Line, Column: t.Columns[column].Name, Text: t.cell(row, column), Date: t.cell(row, date)}
	}
	cells := func(yield func(calendar.Cell) bool) {
		for row := range rows {
			for _, column := range columns {
				if cell := cellOf(row, column); !IsNothing(cell.Text) && !t.Repeats(row) && !yield(cell) {
					return
				}
			}
		}
	}
	for first := range cells {
		if assume.Dates != "excel" && !calendar.IsTimestamp(first.Text) {
			return t.unixTimeline(t.unitOf(columns[0], assume), assume, cells)
		}
		break
	}
	c := calendar.New(cells, assume.Dates)
	since := func(cells []string, column int) (time.Duration, error) {
		return c.Time(cellOf(Row{Cells: cells}, column))
	}
	return &calendar.Timeline{Zero: c.Zero, Since: since}, noteOnTime(c.Earliest, "time_zero", c.Note())
}

// unixTimeline is Timeline for numbers. They are Unix times if most are large enough.
func (t *Table) unixTimeline(unit int64, assume *Assumptions, cells iter.Seq[calendar.Cell]) (*calendar.Timeline, diagnostic.Diagnostic) {
	read := func(text string) (int64, error) {
		ns, _, problem := timeQuantity.scaled(t.Decimal.plain(text), cmp.Or(unit, second))
		if problem != "" {
			return 0, errors.New(problem + "; allowed: a Unix time, as in the other rows")
		}
		return ns, nil
	}
	var earliest calendar.Cell
	zero := int64(math.MaxInt64)
	serial := unit == 0 && assume.Dates != "none"
	unix, others := 0, 0
	for cell := range cells {
		v, _ := layout.Number(cell.Text)
		serial = serial && calendar.LooksSerial(v)
		ns, err := read(cell.Text)
		switch {
		case err != nil:
			continue
		case ns >= int64(calendar.EarliestUnixTime):
			unix++
		case !serial:
			others++
			continue
		}
		if ns < zero {
			zero, earliest = ns, cell
		}
	}
	if serial {
		return nil, noteOnTime(earliest, "seconds", calendar.SerialNote)
	}
	if unix <= others || zero < int64(calendar.EarliestUnixTime) {
		return nil, diagnostic.Diagnostic{}
	}
	since := func(cells []string, column int) (time.Duration, error) {
		ns, err := read(t.cell(Row{Cells: cells}, column))
		if err == nil && ns < zero {
			return 0, calendar.ErrOutlier
		}
		return time.Duration(ns - zero), err
	}
	line := &calendar.Timeline{Zero: calendar.Unix(time.Duration(zero)), Since: since}
	return line, noteOnTime(earliest, "time_zero", calendar.ZeroNote)
}

func noteOnTime(cell calendar.Cell, guess, message string) diagnostic.Diagnostic {
	return diagnostic.Diagnostic{
		Mistake: "assumed_time", Guess: guess, Line: cell.Line, Key: cell.Column, RawValue: cell.Text, Message: message, Warning: true,
	}
}

// chooseTime looks for the times of tracks under an unknown header. Sites have times too, such as that of their installation.
func (r *sheetReader) chooseTime() {
	names := r.nameColumns()
	onlyIDs := len(names) == 1 && len(r.unknownPlaces(r.mayIdentify)) == 0
	if slices.ContainsFunc(names, func(column int) bool { return r.namesEachRow(column) && (onlyIDs || !r.mayNumberRows(column)) }) {
		return
	}
	found := r.unknownPlaces(r.holdsTimes)
	if len(found) == 0 {
		return
	}
	header := r.Header[found[0]]
	mayBeSites := len(names) == 0 || slices.ContainsFunc(names, r.mayNumberRows)
	switch {
	case mayBeSites && !strings.Contains(spelled(header), "time"):
		r.noteHeader("fixed_nodes", "reading each row as a fixed node (for tracks, use --assume %s=time)", header)
	case len(found) > 1:
		r.ambiguous("time", found...)
	default:
		r.Places[timeColumn] = found[0]
		r.noteColumn("assumed_time", header, "is the time of each position")
	}
}

// holdsTimes reports whether a column begins with a date or clock time, or with a Unix time under a fitting header.
func (r *sheetReader) holdsTimes(place int) bool {
	const year2001 = 1e9
	cell, header := r.firstCell(place), spelled(r.Header[place])
	if v, ok := layout.Number(cell); ok {
		return v >= year2001 && (strings.Contains(header, "time") || header == "ts" || header == "utc")
	}
	return calendar.New(slices.Values([]calendar.Cell{{Line: 1, Text: cell}}), "").Earliest.Line > 0
}

// crossMidnight corrects r.times if clock times without a date step back by over half a day. Rows may be in any order, so
// only a long pause in the whole recording shows that the early times belong to the next day.
func (r *sheetReader) crossMidnight() {
	const day, longPause = 24 * time.Hour, 18 * time.Hour
	if r.zero == nil || r.zero.Year() > 1 {
		return
	}
	var all []time.Duration
	sameDay, line := r.times, 0
	for row := range r.Rows() {
		if t, err := sameDay(row); err == nil {
			if line == 0 && len(all) > 0 && all[len(all)-1]-t > day/2 {
				line = row.Line
			}
			all = append(all, t)
		}
	}
	slices.Sort(all)
	if line == 0 || all[len(all)-1] >= day {
		return
	}
	zeroNote := &r.Notes[len(r.Notes)-1] // which Times has just added
	for i, start := range all[1:] {
		if start-all[i] >= longPause {
			r.zero = &calendar.Zero{Time: r.zero.Add(start), Zoned: r.zero.Zoned}
			r.times = func(row Row) (time.Duration, error) {
				t, err := sameDay(row)
				return (t - start + day) % day, err
			}
			*zeroNote = diagnostic.Diagnostic{Line: line, Message: "assuming that the times cross midnight; time zero is " + r.zero.Format(time.TimeOnly)}
			return
		}
	}
	zeroNote.Message += " (if they cross midnight, add a column date, or write 24:30)"
}
