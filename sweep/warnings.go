package sweep

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/sim"
)

// Warnings counts the measured warnings of all runs.
func (r *Results) Warnings() (all tally.Warnings) {
	for _, p := range r.Points {
		at := settingsText(r.Plan.Keys, p.Values)
		for i, stored := range p.Runs {
			all.Add(uint64(p.Seeds[i]), at, run.Measured(stored.warnings))
		}
	}
	return all
}

// AllWarnings counts the warnings of all runs. Those about the sweep as a whole count for each run.
func (r *Results) AllWarnings() (all tally.Warnings) {
	for _, p := range r.Points {
		at := settingsText(r.Plan.Keys, p.Values)
		for i, stored := range p.Runs {
			all.Add(uint64(p.Seeds[i]), at, stored.warnings)
			all.Add(uint64(p.Seeds[i]), "", r.own)
		}
	}
	return all
}

// withoutPlaces returns warnings as a sweep stores them, since their places may differ between shards. It is never nil.
func withoutPlaces(all []run.Notice) []run.Notice {
	stored := []run.Notice{}
	for _, w := range all {
		w.File, w.Line = "", 0
		stored = append(stored, w)
	}
	return stored
}

// migrateNotices gives each mistake in a sweep's files its own warning, whose kind is its name.
// Before engine 19, one warning could have several parts, and the kind of a lint had a checksum.
func migrateNotices(stored []run.Notice) (all []run.Notice) {
	for _, w := range stored {
		if len(w.Parts) > 0 {
			all = append(all, migrateNotices(w.Parts)...)
			continue
		}
		w.Kind = cmp.Or(w.ExactName, w.Name, w.Kind)
		all = append(all, w)
	}
	return all
}

// warningsOf returns all warnings in a line of the journal. Before engine 19, the measured ones had their own list.
func (p *Plan) warningsOf(line *journalLine) []run.Notice {
	all := migrateNotices(line.Notices)
	if line.Notices == nil { // still older releases kept only those of the base scenario
		for i, text := range p.Warnings {
			all = append(all, run.Notice{Kind: fmt.Sprintf("scenario:#%d", i+1), Text: text, Source: run.FromScenario})
		}
	}
	return withoutPlaces(append(all, line.Warnings...))
}

// announceLints reports the lints of a run before it starts, since it may take long.
func (s *Sweep) announceLints(point int, seed sim.Seed) {
	if s.OnWarning == nil {
		return
	}
	seeded := s.Plan.Points[point].scenario.WithSeed(seed)
	for _, w := range slices.Concat(s.Plan.lints, tally.Lints(seeded)) {
		s.OnWarning(w)
	}
}

// InputWarnings returns the warnings that are known before any run: those about the sweep, and about each point with the first seed.
func (p *Plan) InputWarnings(stop func() bool) (all tally.Warnings) {
	seed := p.Seeds.First
	all.Add(uint64(seed), "", p.lints)
	for _, point := range p.Points {
		if stop() {
			break
		}
		all.Add(uint64(seed), settingsText(p.Keys, point.Values), tally.Lints(point.scenario.WithSeed(seed)))
	}
	return all
}
