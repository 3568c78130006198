package cli

import (
	"slices"

	"meshsim/internal/results/tally"
	"meshsim/scenarios"
)

// warn prints the warnings about a scenario.
func (a *app) warn(s *scenarios.Scenario) {
	if a.json || a.quiet {
		return
	}
	for _, w := range s.Warnings() {
		a.stderrLine("%s", w)
	}
}

// warnings are those of one scenario, for tables, pages and CI reports.
type warnings []scenarios.Problem

// warningsOfRun returns all warnings of a result. Those of validation have their files and lines.
func warningsOfRun(s *scenarios.Scenario, r *scenarios.Result) warnings {
	if len(r.Warnings) == 0 { // validating a large network again is slow
		return nil
	}
	all := warnings(s.Warnings())
	located := all.texts()
	for _, text := range r.Warnings {
		if !slices.Contains(located, text) {
			all.add(text)
		}
	}
	return all
}

func (all *warnings) texts() (texts []string) {
	for _, w := range *all {
		texts = append(texts, w.String())
	}
	return texts
}

// add adds a warning about the whole scenario, unless text is empty.
func (all *warnings) add(text string) {
	if text != "" {
		*all = append(*all, scenarios.Problem{Message: text, Warning: true})
	}
}

// addCounted adds the measured warnings of many runs, which replace those of the first run.
func (all *warnings) addCounted(counted tally.Warnings) {
	for _, w := range counted {
		*all = slices.DeleteFunc(*all, func(single scenarios.Problem) bool { return single.Message == w.Text })
		all.add(w.String())
	}
}

// noteStuck says under -q why a run ended early, which the frozen standard output can't.
func (a *app) noteStuck(r *scenarios.Result) {
	if a.quiet && !a.json && r.Stuck != "" {
		a.stderrLine("%s is stuck with seed %d: %s", r.Scenario, r.Seed, r.Stuck)
	}
}
