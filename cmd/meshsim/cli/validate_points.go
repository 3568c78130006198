package cli

import (
	"fmt"
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sweep"
)

// The lints of a point visit each link once per destination, up to maxPointWork visits.
// maxLintWork visits take about a second.
const (
	maxPointWork = 1 << 20
	maxLintWork  = 16 * maxPointWork
)

// limitPoints reduces a plan to a few points that have all values, if linting every combination would take too long.
// It then returns a note that says so. plan may be nil.
func limitPoints(s *schema.Scenario, plan *sweep.Plan) (note string) {
	if plan == nil {
		return ""
	}
	m, err := topology.New(s)
	if err != nil {
		return ""
	}
	total := len(plan.Points)
	pointWork := min(int64(len(m.Nodes))*int64(len(m.Links)), maxPointWork)
	if int64(total)*pointWork <= maxLintWork {
		return ""
	}
	plan.Points = withEveryValue(plan.Points, len(plan.Keys))
	if len(plan.Points) == total {
		return ""
	}
	return fmt.Sprintf("looked for warnings in %d of the %d combinations of [sweep], which cover every value; "+
		"the sweep itself warns about the other combinations", len(plan.Points), total)
}

// withEveryValue returns few points that together have each value of each key.
func withEveryValue(points []sweep.Point, keys int) (chosen []sweep.Point) {
	type setting struct {
		key   int
		value string
	}
	covered := map[setting]bool{}
	for needed := keys; needed > 0; needed-- { // those with the most new values first
		for _, point := range points {
			var settings []setting
			for key, value := range point.Values {
				settings = append(settings, setting{key, schema.FormatRaw(value)})
			}
			settings = slices.DeleteFunc(settings, func(s setting) bool { return covered[s] })
			if len(settings) < needed {
				continue
			}
			chosen = append(chosen, point)
			for _, s := range settings {
				covered[s] = true
			}
		}
	}
	return chosen
}
