package sweep

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"
	"unicode/utf8"

	"meshsim/internal/diagnostic"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/verdict/outage"
)

// table is a table for people, in the terminal or on the page.
type table struct {
	Head []string
	Rows [][]string

	Verdicts map[int]string // of the rows whose points did not pass, by index

	seeds        int  // that would make all its intervals reliable
	hasMeans     bool // some cell sums up several runs
	hasIntervals bool // some cell shows a confidence interval
}

// record notes what the legend must say about a cell.
func (t *table) record(s Summary, hasInterval bool) {
	t.seeds = max(t.seeds, s.seedsNeeded())
	t.hasMeans, t.hasIntervals = t.hasMeans || s.N > 1, t.hasIntervals || hasInterval
}

// withoutSeeds keeps a minor table from raising the number of seeds that the legend asks for.
func (t table) withoutSeeds() table {
	t.seeds = 0
	return t
}

func (t table) contains(text string) bool {
	return slices.ContainsFunc(t.Rows, func(row []string) bool { return strings.Contains(strings.Join(row, "\t"), text) })
}

// String returns the table indented and aligned.
func (t table) String() string {
	var text strings.Builder
	w := tabwriter.NewWriter(&text, 0, 0, 3, ' ', 0)
	for _, row := range append([][]string{t.Head}, t.Rows...) {
		fmt.Fprintf(w, "  %s\n", strings.Join(row, "\t"))
	}
	_ = w.Flush() // a strings.Builder does not fail
	return text.String()
}

// maxWidth is the width in characters above which a table in the terminal is split.
const maxWidth = 120

// split breaks a wide table into several, which all repeat its first columns.
func (t table) split(repeated int) (parts []table) {
	columns := func(from, to int) table {
		part := t
		part.Head, part.Rows = slices.Concat(t.Head[:repeated], t.Head[from:to]), nil
		for _, row := range t.Rows {
			part.Rows = append(part.Rows, slices.Concat(row[:repeated], row[from:to]))
		}
		return part
	}
	for from, to := repeated, 0; from < len(t.Head); from = to {
		for to = from + 1; to < len(t.Head) && columns(from, to+1).width() <= maxWidth; {
			to++
		}
		parts = append(parts, columns(from, to))
	}
	return parts
}

func (t table) width() (width int) {
	for line := range strings.Lines(t.String()) {
		width = max(width, utf8.RuneCountInString(line)-1)
	}
	return width
}

// leadingMetrics returns the headline, after the pass rate if that means something.
func (r *Results) leadingMetrics() (all []metric) {
	if r.HasChecks() {
		all = append(all, passRate)
	}
	for _, name := range r.Headline() {
		if !r.isEmptyDefault(name) {
			all = append(all, r.Plan.metric(name))
		}
	}
	return all
}

// isEmptyDefault reports whether a metric is in the headline only by default, and has no value in any run.
func (r *Results) isEmptyDefault(name string) bool {
	if !slices.Contains(defaultHeadline, name) || slices.Contains(r.Plan.highlighted, name) {
		return false
	}
	m := r.Plan.metric(name)
	return !r.anyRun(func(run *Run) bool { _, known := m.value(run); return known })
}

// rejected takes the place of the verdict of a point that passed, but has a warning that is denied.
const rejected = "rejected"

// pointsTable has a row for each point, with the leading metrics.
func (r *Results) pointsTable(cell cellFormat) table {
	t := r.tableOf(r.displayOrder(), r.leadingMetrics(), cell)
	t.Verdicts = map[int]string{}
	for row, i := range r.displayOrder() {
		if verdict := r.Points[i].Verdicts().Verdict(); verdict != scenarios.Passed {
			t.Verdicts[row] = verdict
		} else if r.rejectionOf(&r.Points[i]) != "" {
			t.Verdicts[row] = rejected
		}
	}
	return t
}

func (r *Results) tableOf(points []int, metrics []metric, cell cellFormat) table {
	t := table{Head: slices.Concat(r.Plan.Keys, []string{"runs"})}
	for _, m := range metrics {
		t.Head = append(t.Head, m.name)
	}
	for _, i := range points {
		point := &r.Points[i]
		var row []string
		for _, v := range point.Values {
			row = append(row, diagnostic.OneLine(valueLabel(v)))
		}
		row = append(row, strconv.Itoa(len(point.Runs)))
		for _, m := range metrics {
			s := m.summarize(point.Runs, Confidence)
			text, hasInterval := cell(m, s)
			if rejection := r.rejectionOf(point); m == passRate && rejection != "" {
				text = rejection
			} else if outage.IsName(m.name) && point.isAlwaysCut(m) {
				text += "; cut off for " + m.format(point.meanCutTime(m)) + " in total"
			}
			row = append(row, text)
			t.record(s, hasInterval)
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

// rejectionOf names the measured warnings by which a point that passed has the sweep rejected, or returns "".
func (r *Results) rejectionOf(p *PointRuns) string {
	var families []string
	for _, stored := range p.Runs {
		for _, w := range run.Measured(stored.warnings) {
			family, _, _ := strings.Cut(w.Kind, ":")
			families = append(families, diagnostic.OneLine(family))
		}
	}
	if r.RejectedBy != "--deny-warnings" || families == nil || p.Verdicts().Verdict() != scenarios.Passed {
		return ""
	}
	slices.Sort(families)
	return "rejected (" + strings.Join(slices.Compact(families), ", ") + ")"
}

// changesTable has a row for each difference in these metrics, in their order.
func changesTable(differences []Difference, metrics []string) (t table) {
	for _, name := range metrics {
		for _, d := range differences {
			if d.Metric != name {
				continue
			}
			t.Head = []string{"metric", d.Key, "pairs", "change from " + diagnostic.OneLine(differences[0].From), "result"}
			change := withInterval(d.Change, d.metric.formatChange)
			if d.Change.isSingle() { // the row counts the pairs
				change = d.metric.formatChange(d.Change.Mean)
			}
			row := []string{name, diagnostic.OneLine(d.To), strconv.Itoa(d.Change.N), change, d.result()}
			if d.From != differences[0].From { // the first value lacks this point
				row[1] += " (from " + diagnostic.OneLine(d.From) + ")"
			}
			if d.Change.Vacuous > 0 {
				row[2] += fmt.Sprintf(", %d%s", d.Change.Vacuous, markVacuous)
			}
			if d.Settings != "" {
				t.Head, row = slices.Insert(t.Head, 1, "with"), slices.Insert(row, 1, diagnostic.OneLine(d.Settings))
			}
			t.Rows = append(t.Rows, row)
			t.record(d.Change, d.Change.hasInterval())
		}
	}
	return t
}

// mainChanges is changesTable for some points, with the change in the pass rate first, unless all runs passed.
// Compare omits that change, because programs index its result by Metrics. Without all, it has only the clear changes.
func (r *Results) mainChanges(differences []Difference, metrics []string, points []int, all bool) table {
	if len(differences) > 0 {
		differences = slices.Concat(r.ComparePassRates(differences[0].Key), differences)
		metrics = slices.Concat([]string{passRate.name}, metrics)
	}
	metrics = slices.DeleteFunc(slices.Clone(metrics), r.isEmptyDefault)
	if len(points) < len(r.Points) {
		differences = involving(differences, points)
	}
	if !all {
		differences = slices.DeleteFunc(slices.Clone(differences), func(d Difference) bool { return !d.Clear() })
	}
	return changesTable(differences, metrics)
}

// clearlyDifferent returns those of the metrics that have a clear difference.
func clearlyDifferent(differences []Difference, metrics []string) []string {
	return slices.DeleteFunc(slices.Clone(metrics), func(name string) bool {
		return !slices.ContainsFunc(differences, func(d Difference) bool { return d.Metric == name && d.Clear() })
	})
}

// terminalTables returns the points that a terminal shows, their tables, and notes on their order.
func (r *Results) terminalTables(verbose bool) (points []int, tables []table, notes []string) {
	points, notes = r.displayOrder(), r.sortNotes()
	if !verbose {
		points, notes = r.shortlist()
	}
	keys := len(r.Plan.Keys)
	tables = r.tableOf(points, r.leadingMetrics(), metric.briefCell).split(keys)
	return points, append(tables, r.baselineTable(metric.briefCell).split(keys)...), notes
}

// Text returns the points, and the differences of CompareSettings in the headline metrics, as tables for a
// terminal. With verbose, it has all points, and the differences in all metrics that vary.
func (r *Results) Text(differences []Difference, verbose bool) string {
	shown, terminalTables := r, r.terminalTables
	o := r.overview(differences)
	if o != nil {
		shown, terminalTables = o.means, o.terminalTables
	}
	points, tables, order := terminalTables(verbose)
	metrics := r.Headline()
	notes := slices.Concat(r.slowestNotes(), r.cutOffNotes(verbose, o != nil), order, r.baselineNotes(),
		r.stopNotes(), r.idleKeyNotes(), r.Plan.SkipNotes(verbose))
	if len(differences) > 0 {
		others, _ := r.secondary(verbose)
		if verbose {
			metrics = append(metrics, others...)
		} else if n := len(clearlyDifferent(differences, others)); n > 0 {
			notes = append(notes, fmt.Sprintf("Other metrics with a significant change: %d (use -v to show them).", n))
		}
		if changes := shown.mainChanges(differences, metrics, points, verbose); changes.Rows != nil {
			tables = append(tables, changes)
		}
	}
	return render(tables, notes)
}

// Spread returns the distribution of each metric at a point as a table for a terminal, the
// headline first. It omits other metrics that are always 0 or uninformative, and without
// verbose also details.
func (r *Results) Spread(point int, verbose bool) string {
	t := table{Head: []string{"metric", "min", "p50", "p95", "max", "mean"}}
	if r.HasChecks() {
		s := r.Points[point].PassRate()
		t.Rows = [][]string{{passRate.name, "", "", "", "", passRate.estimate(s)}}
		t.record(s, s.hasInterval())
	}
	headline := r.Headline()
	for i, m := range slices.Concat(r.Plan.metricsNamed(headline), r.otherMetrics(headline, verbose)) {
		s := m.summarize(r.Points[point].Runs, Confidence)
		if i < len(headline) || s.Max > 0 {
			row := []string{m.name}
			for _, v := range []float64{s.Min, s.P50, s.P95, s.Max} {
				row = append(row, m.formatStatistic(v, s))
			}
			t.Rows = append(t.Rows, append(row, m.interval(s)))
			t.record(s, s.hasInterval())
		}
	}
	if t.hasIntervals {
		t.Head[len(t.Head)-1] += " (95 % CI)"
	}
	return render([]table{t}, nil)
}

// stopNotes says if combinations ran out of seeds before they met stop_when.
func (r *Results) stopNotes() []string {
	if r.imprecise == 0 || r.Missing > 0 {
		return nil
	}
	return []string{fmt.Sprintf("%d of %d combinations ran out of seeds before meeting stop_when.", r.imprecise, len(r.Points))}
}

// render joins tables, their legend and notes.
func render(tables []table, notes []string) string {
	var text strings.Builder
	for _, t := range tables {
		text.WriteString("\n" + t.String())
	}
	return text.String() + "\n  " + strings.Join(append(legend(tables...), notes...), "\n  ") + "\n"
}
