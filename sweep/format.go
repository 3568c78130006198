package sweep

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"meshsim/internal/text/human"
	"meshsim/trace/metricdef"
)

func percent(fraction float64) string { return human.Percent(fraction, 'g', 4) + " %" }

func isTime(name string) bool { return metricdef.UnitOf(name) == metricdef.Time }

func isShare(name string) bool { return metricdef.UnitOf(name) == metricdef.Ratio }

// format formats a value. The mean of a boolean is the percentage of true.
func (m metric) format(v float64) string {
	if m.boolean && !math.IsNaN(v) {
		return percent(v)
	}
	return metricdef.Compact(m.name, v)
}

// formatStatistic formats a statistic of the values that s describes.
func (m metric) formatStatistic(v float64, s Summary) string {
	return markBound(m.format(v), m.isLowerBound(s.Censored > 0) && s.N > 0)
}

func markBound(text string, isLowerBound bool) string {
	if isLowerBound {
		return "≥ " + text
	}
	return text
}

// title names the metric in a picture.
func (m metric) title() string {
	if m.isLowerBound(false) {
		return metricdef.Title(m.name) + ", lower bound"
	}
	return metricdef.Title(m.name)
}

// formatChange formats a difference of two values, with its sign. That of two ratios is in
// percentage points, since 5 % less than 50 % could be 45 % or 47.5 %.
func (m metric) formatChange(v float64) string {
	text := strings.Replace(m.format(math.Abs(v)), "%", "pp", 1)
	switch {
	case v < 0:
		return "−" + text
	case v > 0:
		return "+" + text
	}
	return text
}

// Marks in estimates, which legend explains.
const (
	markUnreliable = ")*"
	markRange      = "(range "
	markConstant   = "(no variance)"
	markCensored   = " censored"
	markCuts       = ", counting the time cut off"
	markVacuous    = " vacuous"
	markSurvivors  = "survivors only"
	markNoValue    = ", 0 of "
	markLosses     = " losses"
)

// withInterval formats a mean and its confidence interval.
func withInterval(s Summary, format func(float64) string) string {
	mean := format(s.Mean)
	switch {
	case s.N == 0:
		return mean
	case s.isSingle():
		return mean + " (one value)"
	case !s.hasInterval():
		return mean + " " + markConstant
	}
	end := ")"
	if !s.Reliable {
		end = markUnreliable
	}
	return mean + " (" + formatRange(format(s.Low), format(s.High)) + end
}

// isSingle reports whether the mean is just one value, without an interval.
func (s *Summary) isSingle() bool { return s.N == 1 && !s.hasInterval() }

func formatRange(low, high string) string {
	if a, b := strings.Fields(low), strings.Fields(high); len(a) == 2 && len(b) == 2 && a[1] == b[1] {
		low = a[0] // "1 to 2 %" needs the unit once
	}
	return low + " to " + high
}

// estimate formats a mean with its interval, and with all that limits its meaning. An unreliable interval may
// include values that no run had, so it gives way to the range of the runs.
func (m metric) estimate(s Summary) string {
	if s.hasInterval() && !s.Reliable {
		return m.withCaveats(m.format(s.Mean)+" "+markRange+formatRange(m.format(s.Min), m.format(s.Max))+")", s)
	}
	return m.interval(s)
}

// interval is estimate for a table that shows the range anyway.
func (m metric) interval(s Summary) string { return m.withCaveats(withInterval(s, m.format), s) }

// cellFormat formats a summary for a table, and reports whether the text has a confidence interval.
type cellFormat func(metric, Summary) (text string, hasInterval bool)

// cell is estimate for a table that counts the runs, and so need not mark single values.
func (m metric) cell(s Summary) (text string, hasInterval bool) {
	if m.boolean && s.Runs == 1 && s.N == 1 {
		return m.briefCell(s)
	}
	if s.isSingle() {
		return m.withCaveats(m.format(s.Mean), s), false
	}
	return m.estimate(s), s.hasInterval() && s.Reliable
}

// briefCell is like cell, but counts the runs in which a boolean is true, which takes fewer columns.
func (m metric) briefCell(s Summary) (text string, hasInterval bool) {
	if !m.boolean || s.N == 0 || s.N < s.Runs { // "2 of 3, 3 of 4 runs" would be confusing
		return m.cell(s)
	}
	return m.withCaveats(fmt.Sprintf("%.0f of %d", s.Mean*float64(s.N), s.N), s), false
}

// meanCell is like briefCell, but has no interval or range.
func (m metric) meanCell(s Summary) (text string, hasInterval bool) {
	if m.boolean {
		return m.briefCell(s)
	}
	return m.withCaveats(m.format(s.Mean), s), false
}

// withCaveats adds all that limits the meaning of a summary to its text.
func (m metric) withCaveats(text string, s Summary) string {
	text = markBound(text, m.isLowerBound(s.Censored > 0) && s.N > 0)
	if s.N < s.Runs {
		text += fmt.Sprintf(", %d of %d runs", s.N, s.Runs)
	}
	if s.Censored > 0 {
		text += fmt.Sprintf(", %d%s", s.Censored, markCensored)
	}
	if s.Vacuous > 0 && m != passRate {
		text += fmt.Sprintf(", %d%s", s.Vacuous, markVacuous)
		if s.Vacuous < s.N && s.varies() {
			text += " (" + m.format(s.MeanWithoutVacuous) + " without them)"
		}
	}
	return text
}

// legend explains the values in its first line, and then the marks that occur in the tables.
func legend(tables ...table) []string {
	seeds, hasMeans, hasIntervals := 0, false, false
	for _, t := range tables {
		seeds, hasMeans, hasIntervals = max(seeds, t.seeds), hasMeans || t.hasMeans, hasIntervals || t.hasIntervals
	}
	lines := []string{metricdef.Legend(hasMeans, hasIntervals)}
	needed := "more"
	if seeds > 0 {
		needed = "about " + human.Count(int64(seeds))
	}
	for _, entry := range [][2]string{
		{markUnreliable, "*: the interval is unreliable; it needs " + needed + " seeds."},
		{markRange, "range: the lowest and the highest value. An interval would be unreliable; it needs " + needed + " seeds."},
		{markConstant, "no variance: all runs gave the same value; rare exceptions are still possible."},
		{markNoValue, "0 of N runs: there was nothing to measure (as when an expectation failed), or a formula was undefined (as in x / 0) or reached ±1e100."},
		{markCensored, "censored: runs that ended with unfinished work, or too few messages to time an outage. Percentiles, maxima and losses are lower bounds; means omit that work."},
		{markVacuous, "vacuous: runs in which an expectation was never exercised or stayed unknown. The mean includes them."},
		{markSurvivors, "survivors only: some runs have no value or ended with unfinished work, which may explain the change."},
		{markLosses, "losses: latency covers only delivered messages, so losing slow messages lowers it."},
		{" pp", "pp: percentage points."},
	} {
		if slices.ContainsFunc(tables, func(t table) bool { return t.contains(entry[0]) }) {
			lines = append(lines, entry[1])
		}
	}
	return lines
}

// Estimate describes the mean of a metric at a point, with its interval. "passed" is the pass rate.
func (r *Results) Estimate(point int, metric string) string {
	if metric == passRate.name {
		return passRate.estimate(r.Points[point].PassRate())
	}
	m := r.Plan.metric(metric)
	return m.estimate(m.summarize(r.Points[point].Runs, Confidence))
}

// PassedShare returns the percentage of the runs that passed.
func (p *PointRuns) PassedShare() string { return passRate.format(p.PassRate().Mean) }
