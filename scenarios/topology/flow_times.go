package topology

import (
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/shell"
	"meshsim/netmodel/netfile"
	"meshsim/netmodel/netfile/calendar"
	"meshsim/scenarios/schema"
)

// findTimeZero sets f.timeline, and returns the time of the run at which it begins.
func (f *flowFile) findTimeZero() (begins schema.Duration) {
	if f.Problem != nil || f.Places[startColumn] < 0 {
		return 0
	}
	var note diagnostic.Diagnostic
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

// mayBeLog reports whether a row with an interval may be one message, whose interval only describes its sender.
// A log has a header such as time instead of start, or pairs that recur at other times.
func (f *flowFile) mayBeLog() bool {
	if f.Problem != nil || f.Places[intervalColumn] < 0 {
		return false
	}
	if f.hasTimesOfLog() {
		return true
	}
	row := rowOf(f.Table)
	starts := map[[2]string]string{}
	for line := range f.Rows() {
		row.cells = line.Cells
		if !f.isOpenEnded(row) || f.Repeats(line) {
			continue
		}
		pair := [2]string{row.text("source"), row.text("destination")}
		if start, known := starts[pair]; known && start != row.text("start") {
			return true
		}
		starts[pair] = row.text("start")
	}
	return false
}

// hasTimesOfLog reports whether the table has times whose header, such as time, doesn't say that something starts then.
func (f *flowFile) hasTimesOfLog() bool {
	header := strings.ToLower(f.HeaderOf(startColumn, &f.assume))
	return !strings.HasPrefix(header, "start") && !strings.HasPrefix(header, "begin")
}

// noteIgnoredInterval notes a row that is read as one message, although it may be a flow.
func (f *flowFile) noteIgnoredInterval(row *csvRow) {
	header := "interval"
	if f.Header != nil {
		header = f.Header[f.Places[intervalColumn]]
	}
	advice := "for flows, add a column stop or count (--assume " + shell.Quote(header+"=comment") + " confirms a log)"
	row.count("interval", diagnostic.Diagnostic{Mistake: "unused", Key: "interval",
		Message: "is ignored, because the table may be a log with a row for each message; " + advice,
		Refusal: "may make this row a flow that repeats, or describe one message in a log; " + advice})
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
	zero := f.timeline.Zero
	return &period{file: f.name, start: zero.Time, end: zero.Add(last), isZoned: zero.Zoned, ofFlows: true}
}
