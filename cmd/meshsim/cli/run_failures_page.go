package cli

import (
	"bytes"
	"fmt"
	"html/template"
	"os"
	"path/filepath"
	"strings"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/cmd/meshsim/cli/internal/graphview"
	"meshsim/internal/outfile"
	"meshsim/internal/text/human"
	"meshsim/report"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/failfile"
	"meshsim/scenarios/topology"
)

// writeEachFailurePages writes NAME-failures.html for each scenario with [each_failure], whatever its verdict.
func (a *app) writeEachFailurePages() {
	taken := map[string]bool{}
	for _, o := range a.outcomes {
		q := o.eachFailure
		if q == nil || len(q.failures) == 0 {
			continue
		}
		stem := run.FileName(q.scenario.Name)
		for i := 2; taken[stem]; i++ {
			stem = fmt.Sprintf("%s-%d", run.FileName(q.scenario.Name), i)
		}
		taken[stem] = true
		path := filepath.Join(q.out, stem+"-failures"+failfile.PageEnding)
		if err := writeEachFailurePage(path, q, o); err != nil {
			a.stderrLine("warning: %s has no HTML report: %v", o.file, err)
		} else if !a.quiet && !a.json {
			a.stderrLine("wrote %s, which shows the results of %s on the map", path, o.file)
		}
	}
}

func writeEachFailurePage(path string, q *failureRuns, o *fileOutcome) error {
	page, err := eachFailurePage(q, o)
	if err != nil {
		return err
	}
	var text bytes.Buffer
	if err := page.Write(&text); err != nil {
		return err
	}
	if err := os.MkdirAll(q.out, 0o777); err != nil {
		return err
	}
	folder, err := outfile.Lock(q.out)
	if err != nil {
		return err
	}
	return folder.Write(path, text.Bytes(), func() error { return failfile.CheckCompanion(path) })
}

func eachFailurePage(q *failureRuns, o *fileOutcome) (*report.Failures, error) {
	mesh, err := topology.New(q.scenario.WithSeed(q.seeds.First))
	if err != nil {
		return nil, err
	}
	var svg, summary strings.Builder
	if err := graphview.FailuresPicture(q.scenario, mesh, q.failures).SVG(&svg); err != nil {
		return nil, err
	}
	(&printer{Printer: console.Printer{W: &summary}}).failuresSummary(q, o, false)
	page := &report.Failures{
		Name: q.scenario.Name, Verdict: o.word(scenarios.Passed), Scope: q.describe(),
		Summary: dedented(strings.Split(strings.TrimSuffix(summary.String(), "\n"), "\n")),
		Map:     template.HTML(svg.String()), // package draw has escaped the names
	}
	for _, w := range o.warnings.remaining() {
		page.Summary = append(page.Summary, "warning: "+w.Text)
	}
	for _, r := range q.failures {
		routes := r.Result.FinalRoutes
		page.Rows = append(page.Rows, report.FailureRow{
			Failure: r.Failure.Name, Verdict: r.Result.Verdict, Unmet: strings.Join(r.Unmet(), ", "),
			CutOff: human.List(routes.CutOff, maxNamedFailures), Outage: describeOutage(r), Hops: routes.NeededHops,
			Command: r.Result.Reproduce,
		})
	}
	return page, nil
}
