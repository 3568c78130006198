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
)

// ownWarningsName is the file of the warnings about a sweep as a whole. They aren't stored with
// its runs, which another sweep may reuse.
const ownWarningsName = "plan-warnings.json"

// PointLints returns the lints of the plan's points, each kind once. It omits the kinds that are known already.
func (p *Plan) PointLints(known []run.Notice) (all []run.Notice) {
	for _, point := range p.Points {
		for _, w := range tally.WithoutKinds(tally.Lints(point.scenario), slices.Concat(known, all)) {
			w.Text = fmt.Sprintf("with %s: %s", settingsText(p.Keys, point.Values), w.Text)
			all = append(all, w)
		}
	}
	return all
}

// AddWarnings adds warnings about the sweep as a whole, and keeps them in its folder for Merge.
func (r *Results) AddWarnings(folder string, warnings ...run.Notice) error {
	for _, w := range tally.WithoutKinds(warnings, r.own) {
		r.own = append(r.own, withoutPlace(w))
	}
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
	return all, nil
}
