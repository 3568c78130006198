package sweep

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"meshsim/internal/outfile"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// ownWarningsName is the file of the warnings about a sweep as a whole. They aren't stored with
// its runs, which another sweep may reuse.
const ownWarningsName = "plan-warnings.json"

// The lints of a point visit each link once per destination, up to maxPointWork visits.
// maxLintWork visits take about a second.
const (
	maxPointWork = 1 << 20
	maxLintWork  = 16 * maxPointWork
)

// PointLints returns the lints of the points of the plan for s, each kind once. It omits the kinds that are known already.
// If linting every point would take too long, it lints a few that have all values, and says so in a note.
func (p *Plan) PointLints(s *schema.Scenario, known []run.Notice) (all []run.Notice, notes []string) {
	points := p.Points
	if isSlowToLint(s, len(points)) {
		points = withEveryValue(points, len(p.Keys))
	}
	if len(points) < len(p.Points) {
		notes = append(notes, fmt.Sprintf("looked for warnings in %d of the %d combinations of [sweep], which cover every value; "+
			"the sweep itself warns about the other combinations", len(points), len(p.Points)))
	}
	for _, point := range points {
		for _, w := range tally.WithoutKinds(tally.Lints(point.scenario), slices.Concat(known, all)) {
			w.Text = fmt.Sprintf("with %s: %s", settingsText(p.Keys, point.Values), w.Text)
			if w.Source == run.FromScenario { // a point is an edited copy, which has no places of its own
				w.File, w.Line = s.NewReport().Place("sweep.vary")
			}
			all = append(all, w)
		}
	}
	return all, notes
}

func isSlowToLint(s *schema.Scenario, points int) bool {
	m, err := topology.New(s)
	if err != nil {
		return false
	}
	pointWork := min(int64(len(m.Nodes))*int64(len(m.Links)), maxPointWork)
	return int64(points)*pointWork > maxLintWork
}

// withEveryValue returns few points that together have each value of each key.
func withEveryValue(points []Point, keys int) (chosen []Point) {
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

// AddWarnings adds warnings about the sweep as a whole, and keeps them in its folder for Merge.
func (r *Results) AddWarnings(folder string, warnings ...run.Notice) error {
	r.own = append(r.own, withoutPlaces(tally.WithoutKinds(warnings, r.own))...)
	path := filepath.Join(folder, ownWarningsName)
	if len(r.own) == 0 {
		if stale, _ := readOwnWarnings(folder); len(stale) > 0 { // any other file isn't ours
			return os.Remove(path)
		}
		return nil
	}
	text, err := json.MarshalIndent(r.own, "", " ")
	if err != nil {
		return err
	}
	return outfile.WriteRegular(path, append(text, '\n'))
}

func readOwnWarnings(folder string) (all []run.Notice, err error) {
	path := filepath.Join(folder, ownWarningsName)
	text, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	if json.Unmarshal(text, &all) != nil || slices.ContainsFunc(all, func(w run.Notice) bool { return w.Kind == "" }) {
		return nil, fmt.Errorf("%s: is not a list of a sweep's warnings; run this shard again", path)
	}
	return migrateNotices(all), nil
}
