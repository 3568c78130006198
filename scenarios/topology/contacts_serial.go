package topology

import (
	"math"
	"regexp"
	"time"

	"meshsim/scenarios/internal/layout"
	"meshsim/scenarios/netfile"
	"meshsim/scenarios/schema"
)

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

var timeUnitSuffix = regexp.MustCompile(`(?i)[ _(\[]([nuµm]?s|\pL*sec\pL*|min\pL*|h|hours)[)\]]?$`)

// checkSerialDates warns of a table whose times could all be serial dates. It refuses the table
// if most contacts would then last less than a second, and reports whether to read on.
func (p *planner) checkSerialDates() bool {
	if p.assume.Dates == "excel" || p.assume.Dates == "none" {
		return true
	}
	const enough = 1 << 20
	t := netfile.ReadTable(p.text[:min(len(p.text), enough)], contactColumns, &p.assume, schema.Suggest)
	if t.Problem != nil || t.Header != nil && t.Places[2] >= 0 && timeUnitSuffix.MatchString(t.Header[t.Places[2]]) {
		return true
	}
	const year2000, year2050 = 36_526, 54_789
	row, rows, short := contactRow(t), 0, 0
	for line := range t.Rows() {
		row.cells = line.Cells
		start, isNumber := layout.Number(row.text("start"))
		if !isNumber {
			continue
		}
		if start < year2000 || start >= year2050 {
			return true
		}
		rows++
		if end, ok := layout.Number(row.text("end")); ok && end-start < 1 {
			short++
		}
	}
	if rows == 0 {
		return true
	}
	refuse := 2*short > rows && !p.isStored(p.name)
	p.Report.Put(schema.Problem{File: p.file, Line: 1, Key: "start", Warning: !refuse,
		Message: "looks like a spreadsheet's serial date, but bare numbers are seconds; use --assume dates=excel for dates, or dates=none for seconds"})
	return !refuse
}
