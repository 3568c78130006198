package sweep

import (
	"embed"
	"errors"
	"fmt"
	"html/template"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"meshsim/internal/outfile"
	"meshsim/internal/text/human"
	"meshsim/report"
	"meshsim/scenarios"
)

//go:embed page
var files embed.FS

// Names of what Write leaves in the folder of a sweep.
const (
	ReportName = "report.html"
	plotsName  = "plots"
)

// reportPage is what the template of the page is given.
type reportPage struct {
	CSS          template.CSS
	Name, Lead   string
	Conclusion   []string
	Notes        []string
	Warnings     []string
	Scenarios    []source
	Points       table
	TableFirst   bool // it answers more than the charts do
	Baseline     table
	Changes      table // in the headline metrics
	OtherChanges table
	Legend       []string
	Maps         []template.HTML
	Headline     []*chart
	Others       []*chart
	Constant     table // metrics that are the same in every run
}

// Write writes tables, plots and the page to a folder. A key that is not "" is compared.
// Notes are what readers of the tables have to know.
func (r *Results) Write(folder, compared string) (notes []string, err error) {
	release, err := r.Plan.claimForResults(folder)
	if err != nil {
		return nil, err
	}
	defer release()
	if notes, err = r.writeTables(folder); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(filepath.Join(folder, plotsName), 0o777); err != nil {
		return nil, err
	}
	headline, shown := r.Headline(), r.shown(compared)
	fitsChart := shown.fitsChart()
	for _, m := range r.Plan.allMetrics() {
		isWorthAChart := slices.Contains(headline, m.name) || !IsDetail(m.name, headline) && r.varies(m)
		if !isWorthAChart || !fitsChart {
			continue
		}
		f, err := outfile.CreateRegular(plotPath(folder, m.name))
		if err != nil {
			return nil, err
		}
		if err := errors.Join(shown.chart(m).write(f), f.Commit()); err != nil {
			return nil, err
		}
	}
	p := r.page(compared)
	maps, err := shown.writeMaps(folder)
	if err != nil {
		return nil, err
	}
	for _, svg := range maps {
		p.Maps = append(p.Maps, template.HTML(svg)) // package draw has escaped the names
	}
	f, err := outfile.CreateRegular(filepath.Join(folder, ReportName))
	if err != nil {
		return nil, err
	}
	return notes, errors.Join(templates.ExecuteTemplate(f, "report", p), f.Commit())
}

func (r *Results) page(compared string) *reportPage {
	shown := r.shown(compared)
	runs, failed := r.Count()
	size := human.Plural(int64(runs), "run", "runs") + " over " + human.Plural(int64(len(r.Points)), "combination", "combinations")
	headline, differences := r.Headline(), shown.Compare(compared)
	others, aliases := r.secondary(false)
	p := &reportPage{
		CSS: template.CSS(report.Style()), Name: r.Plan.Scenario, Scenarios: r.Plan.sources(), Notes: r.ReleaseNotes(),
		Lead:     fmt.Sprintf("%s, seeds %v.", r.outcome(size), r.Plan.Seeds),
		Constant: r.constantTable(), Conclusion: r.Conclusion(differences),
		Changes:      shown.mainChanges(differences, headline, shown.Order(), true),
		OtherChanges: changesTable(differences, clearlyDifferent(differences, others)),
	}
	if !r.HasChecks() && r.RejectedBy == "" && len(r.Idle()) == 0 {
		p.Lead = fmt.Sprintf("%s, seeds %v. The scenario has no expectations.", size, r.Plan.Seeds)
	}
	for _, w := range r.AllWarnings() {
		if !w.Allowed {
			p.Warnings = append(p.Warnings, w.Describe())
		}
	}
	if r.Missing > 0 {
		p.Lead += fmt.Sprintf(" The sweep is incomplete: up to %d runs are missing.", r.Missing)
	}
	if n := len(r.Plan.Skipped); n > 0 {
		p.Lead += fmt.Sprintf(" It skipped %s.", human.Plural(int64(n), "invalid combination", "invalid combinations"))
	}
	order := r.addTables(p, r.overview(differences))
	p.Legend = slices.Concat(legend(p.Points, p.Baseline, p.Changes, p.OtherChanges.withoutSeeds()),
		r.slowestNotes(), r.cutOffNotes(true, shown.isCombined), order)
	p.Legend = slices.Concat(p.Legend, r.stopNotes(), r.baselineNotes(), r.idleKeyNotes(), r.Plan.SkipNotes(true))
	if !shown.fitsChart() {
		p.Legend = append(p.Legend, fmt.Sprintf("There are no charts, since an axis would have over %d categories.", maxCategories))
		return p
	}
	charts := func(names []string) (all []*chart) {
		for _, name := range names {
			c := shown.chart(r.Plan.metric(name))
			c.Aliases = strings.Join(aliases[name], ", ")
			all = append(all, c)
		}
		return all
	}
	p.Headline, p.Others = charts(slices.DeleteFunc(headline, shown.isFlat)), charts(others)
	if failed > 0 && failed < runs && !shown.isCombined {
		p.Headline = append(p.Headline, r.chart(passRate))
	}
	return p
}

// addTables adds the tables of the points, or of the overview unless that is nil. It returns the notes on them.
func (r *Results) addTables(p *reportPage, o *overview) (notes []string) {
	if o == nil {
		p.Points = r.pointsTable(metric.cell)
		p.Baseline = r.baselineTable(metric.cell)
		p.TableFirst = len(p.Points.Verdicts) > 0
		return r.sortNotes()
	}
	p.Points = o.table(o.order(), o.columns(), metric.cell)
	p.Baseline = o.baselineTable(metric.cell)
	p.TableFirst = true
	return o.notes(true)
}

// outcome states the verdict as the terminal's first line does. size counts the runs and points in words.
func (r *Results) outcome(size string) string {
	if _, failed := r.Count(); failed > 0 {
		size += fmt.Sprintf(", %d did not pass", failed)
	}
	if r.Missing > 0 {
		return size
	}
	for _, verdict := range []string{scenarios.Failed, scenarios.Vacuous} {
		if slices.ContainsFunc(r.Points, func(p PointRuns) bool { return p.Verdicts().Verdict() == verdict }) {
			return verdict + " (" + size + ")"
		}
	}
	if len(r.Idle()) > 0 {
		return scenarios.Vacuous + " (" + size + ")"
	}
	if r.RejectedBy != "" {
		return "rejected by " + r.RejectedBy + " (" + size + ")"
	}
	return scenarios.Passed + " (" + size + ")"
}

// constantTable lists the metrics outside the headline that have the same value in every run.
func (r *Results) constantTable() table {
	t := table{Head: []string{"metric", "value"}}
	point := slices.IndexFunc(r.Points, func(p PointRuns) bool { return len(p.Runs) > 0 })
	for _, m := range r.otherMetrics(r.Headline(), false) {
		if point < 0 || r.varies(m) {
			continue
		}
		if v, known := m.value(r.Points[point].Runs[0]); known {
			t.Rows = append(t.Rows, []string{m.name, markBound(m.format(v), m.isLowerBound(r.anyRun(m.isCensored)))})
		}
	}
	return t
}
