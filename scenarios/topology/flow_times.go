package topology

import (
	"slices"
	"strings"

	"meshsim/scenarios/internal/calendar"
	"meshsim/scenarios/netfile"
	"meshsim/scenarios/schema"
)

// findTimeZero sets f.timeline, and returns the time of the run at which it begins.
func (f *flowFile) findTimeZero() (begins schema.Duration) {
	if f.Problem != nil || f.Places[startColumn] < 0 {
		return 0
	}
	var note netfile.Problem
	f.timeline, note = f.Timeline(f.Rows(), dateColumn, &f.assume, startColumn)
	if f.timeline != nil && note.Line > 0 && f.scenario != nil {
		at := f.place(f.scenario, f.name)
		begins = at.begins
		note = at.adapt(note)
	}
	if note.Line > 0 {
		f.Notes = append(f.Notes, note)
	}
	return begins
}

// readDatedStop takes a dated stop out of the row, so that it isn't read as a duration.
func (f *flowFile) readDatedStop(row *csvRow, begins schema.Duration, v *flow) {
	if f.stopColumn < 0 || f.timeline == nil {
		return
	}
	since, err := f.timeline.Since(row.cells, f.stopColumn)
	stop := calendar.Add(begins, since) // a date such as 9999-12-31 stands for no end
	if err != nil || stop <= v.start {
		return // as a setting, it gets a warning
	}
	v.stop = stop
	row.cells = slices.Clone(row.cells)
	row.cells[f.Places[f.stopColumn]] = ""
}

// rowKind says what a row with an interval means if nothing ends it.
type rowKind int

const (
	flowRows     rowKind = iota // it repeats, as an entry of [[traffic]] does
	loggedRows                  // it is one message, and the interval only describes its sender
	doubtfulRows                // it is read as one message, with a warning
)

// kindOfRows tells a log by two signs: a header such as time instead of start, and pairs that recur at other times.
func (f *flowFile) kindOfRows() rowKind {
	if f.Problem != nil || f.Places[intervalColumn] < 0 {
		return flowRows
	}
	header := strings.ToLower(f.HeaderOf(startColumn, &f.assume))
	isStamped := !strings.HasPrefix(header, "start") && !strings.HasPrefix(header, "begin")
	row := rowOf(f.Table)
	starts := map[[2]string]string{}
	recurs := false
	for line := range f.Rows() {
		row.cells = line.Cells
		if !f.isOpenEnded(row) || f.Repeats(line) {
			continue
		}
		pair := [2]string{row.text("source"), row.text("destination")}
		if start, known := starts[pair]; known && start != row.text("start") {
			recurs = true
			break
		}
		starts[pair] = row.text("start")
	}
	switch {
	case isStamped && recurs:
		return loggedRows
	case isStamped || recurs:
		return doubtfulRows
	}
	return flowRows
}

// isOpenEnded reports whether a row has an interval, but neither a count nor a stop.
func (f *flowFile) isOpenEnded(row *csvRow) bool {
	has := func(column string) bool { return !netfile.IsNothing(row.text(column)) }
	return has("interval") && !has("count") && (f.stopColumn < 0 || !has(row.columns[f.stopColumn]))
}

// periodOfFlows returns nil if the file of traffic entry i has no dates.
func periodOfFlows(s *schema.Scenario, i int) *period {
	f := openFlows(s, s.NewReport(), i)
	if f == nil {
		return nil
	}
	f.scenario = nil
	f.addKeys()
	var last schema.Duration
	f.eachFlow(func(_ *csvRow, v flow) { last = max(last, v.start, v.stop) })
	if f.timeline == nil {
		return nil
	}
	return &period{file: f.name, start: f.timeline.Zero, end: f.timeline.Zero.Add(last), ofFlows: true}
}
