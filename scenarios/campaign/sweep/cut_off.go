package sweep

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/core/outage"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

// maxCutOffPoints limits the note on a terminal, whose table still has all such points.
const maxCutOffPoints = 20

// isCutOff reports whether a run of the point has the warning cut_off, even an allowed one.
func (p *PointRuns) isCutOff() bool {
	isCutOff := func(w run.Warning) bool { return strings.HasPrefix(w.Kind, outage.CutOffPrefix) }
	return slices.ContainsFunc(p.Runs, func(r *Run) bool {
		return r != nil && (slices.ContainsFunc(r.warnings, isCutOff) ||
			slices.ContainsFunc(r.notices, func(n run.Notice) bool { return isCutOff(n.Warning) }))
	})
}

// cutOffNotes lists the points with that warning. Their rows don't show it, because time without a path is no outage.
func (r *Results) cutOffNotes(verbose bool) []string {
	var points []string
	for i := range r.Points {
		if p := &r.Points[i]; p.isCutOff() && len(p.Values) > 0 {
			var labels []string
			for _, value := range p.Values {
				labels = append(labels, valueLabel(value))
			}
			points = append(points, schema.OneLine(strings.Join(labels, ", ")))
		}
	}
	if points == nil {
		return nil
	}
	if n := len(points) - maxCutOffPoints; n > 0 && !verbose {
		points = append(points[:maxCutOffPoints], fmt.Sprintf("%d more, which -v and the report name", n))
	}
	return []string{"These points cut traffic off (cut_off), which is no outage: " + strings.Join(points, "; ") + "."}
}
