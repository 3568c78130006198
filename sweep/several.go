package sweep

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/human"
	"meshsim/scenarios/schema"
)

// ScenarioKey is the first key of a grid with several scenarios. Its values are the names of their files.
const ScenarioKey = "scenario"

// source is a scenario of a plan, without overrides of the grid.
type source struct {
	Label string `json:"label"` // its value of ScenarioKey, or "" if it is the only one
	Name  string `json:"name"`
	TOML  string `json:"toml"`
}

// sources returns the plan's scenarios.
func (p *Plan) sources() []source {
	if p.several != nil {
		return p.several
	}
	return []source{{Name: p.Scenario, TOML: p.TOML}}
}

// newPlanForSeveral is newPlanForEach for a grid in which the scenario is one more key. files has a different name for each.
func newPlanForSeveral(all []*schema.Scenario, files, each []string) (*Plan, error) {
	tooMany := func(limit int) error {
		return fmt.Errorf("these %d scenarios have more than %d combinations in total", len(all), limit)
	}
	combinations := 0
	for _, s := range all {
		combinations += gridSize(cmp.Or(s.Sweep, new(schema.Sweep)).Vary.Keys)
	}
	if combinations > MaxPoints {
		return nil, tooMany(MaxPoints)
	}
	p := &Plan{release: thisRelease, bases: all}
	var first *Plan
	var errs []error
	for i, label := range labelsOf(files) {
		grid, problems := newGrid(all[i], each, nil)
		if len(problems.all) > 0 {
			errs = append(errs, problems.all)
			continue
		}
		if i == 0 {
			first = grid
			p.Keys, p.Seeds, p.Stop = slices.Concat([]string{ScenarioKey}, grid.Keys), grid.Seeds, grid.Stop
		} else if first != nil {
			if err := first.checkPairs(grid, files[0], files[i], each); err != nil {
				errs = append(errs, err)
			}
		}
		p.addGrid(grid, i, label)
		if limit := maxPointsOf(p.Points); len(p.Points) > limit {
			errs = append(errs, tooMany(limit))
			break
		}
	}
	if len(errs) > 0 {
		return nil, errors.Join(errs...)
	}
	p.Scenario = nameOfSeveral(p.several)
	return p.finish(&gridProblems{scenario: all[0], seen: map[string]bool{}})
}

// labelsOf omits the folders unless they tell files apart, so that diff can pair the sweeps of two checkouts.
func labelsOf(files []string) []string {
	var labels []string
	for _, file := range files {
		if slices.Contains(labels, filepath.Base(file)) {
			labels = nil
			for _, file := range files {
				labels = append(labels, filepath.ToSlash(file))
			}
			break
		}
		labels = append(labels, filepath.Base(file))
	}
	return labels
}

// nameOfSeveral names a sweep after its files, since their scenarios may all have the same name.
func nameOfSeveral(all []source) string {
	first, last := strings.TrimSuffix(all[0].Label, ".toml"), strings.TrimSuffix(all[len(all)-1].Label, ".toml")
	if len(all) > 2 {
		return fmt.Sprintf("%s-vs-%d-others", first, len(all)-1)
	}
	return first + "-vs-" + last
}

// checkPairs returns an error if the runs of another scenario's grid can't be paired with those of this one.
func (p *Plan) checkPairs(q *Plan, file, other string, each []string) error {
	varied := func(p *Plan) (all []schema.Variation) {
		if sweep := p.bases[0].Sweep; sweep != nil {
			all = slices.Clone(sweep.Vary.Keys)
		}
		return slices.DeleteFunc(all, func(v schema.Variation) bool { return slices.Contains(each, v.Key) }) // each map has its own
	}
	isSame := func(a, b schema.Variation) bool { return a.Key == b.Key && reflect.DeepEqual(a.Values, b.Values) }
	switch {
	case p.Seeds != q.Seeds:
		return fmt.Errorf("%s has seeds %v, but %s has %v; choose the seeds for all with --seeds or --runs", file, p.Seeds, other, q.Seeds)
	case !slices.EqualFunc(varied(p), varied(q), isSame):
		return fmt.Errorf("%s and %s differ in sweep.vary; give them the same table, or set the values for all with --vary", file, other)
	case !reflect.DeepEqual(p.Stop, q.Stop):
		return fmt.Errorf("%s and %s differ in sweep.stop_when; give them the same table", file, other)
	case !slices.Equal(p.Keys, q.Keys):
		return fmt.Errorf("only one of %s and %s selects several failures with [each_failure]; use it in both or neither", file, other)
	}
	return nil
}

// addGrid adds the points of the scenario with an index.
func (p *Plan) addGrid(grid *Plan, index int, label string) {
	p.several = append(p.several, source{label, grid.Scenario, grid.TOML})
	for _, point := range grid.Points {
		point.Values, point.source = slices.Concat([]any{label}, point.Values), index
		p.Points = append(p.Points, point)
	}
	for _, skipped := range grid.Skipped {
		skipped.Settings = ScenarioKey + " = " + label + ", " + skipped.Settings
		p.Skipped = append(p.Skipped, skipped)
	}
	p.Classes = append(p.Classes, without(grid.Classes, p.Classes)...)
	p.Flows = append(p.Flows, without(grid.Flows, p.Flows)...)
	p.Warnings = append(p.Warnings, without(grid.Warnings, p.Warnings)...)
	for _, w := range grid.lints { // only the first of a kind counts, so one that is allowed must not hide another
		if w.Allowed {
			p.lints = append(p.lints, w)
		} else {
			p.lints = slices.Insert(p.lints, 0, w)
		}
	}
}

// unequalFindings names the scenarios that are put to another test than the first, which may explain a difference.
func (p *Plan) unequalFindings() (lines []string) {
	if p.several == nil {
		return nil
	}
	for _, part := range []struct{ key, finding string }{
		{"expect", "The expectations of %s differ from those of %s, so a pass doesn't mean the same."},
		{"traffic", "The traffic of %s differs from that of %s; flows are compared by name."},
	} {
		var labels []string
		first := p.several[0].entries(part.key)
		for _, other := range p.several[1:] {
			if !slices.EqualFunc(first, other.entries(part.key), sameKeys) {
				labels = append(labels, other.Label)
			}
		}
		if labels != nil {
			lines = append(lines, diagnostic.OneLine(fmt.Sprintf(part.finding, human.List(labels, maxFindings), p.several[0].Label)))
		}
	}
	return lines
}
