package tally

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/text/human"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
)

// Warning counts the runs that have one kind of warning. Its text is from the lowest seed.
type Warning struct {
	run.Notice
	Runs int    `json:"runs"`
	Seed uint64 `json:"seed"`
	At   string `json:"at,omitempty"` // in a sweep, the settings of that run
}

// Warnings has one entry per kind, sorted by kind. It does not depend on the order of seeds.
type Warnings []Warning

// Add counts the warnings of a run.
func (all *Warnings) Add(seed uint64, at string, warnings []run.Notice) {
	var kinds Warnings // Merge keeps an accepted warning from hiding another of its kind
	for _, w := range warnings {
		kinds.Merge(Warning{Notice: w})
	}
	for _, w := range kinds {
		all.Merge(Warning{w.Notice, 1, seed, at})
	}
}

// Merge adds the counts of other runs.
func (all *Warnings) Merge(others ...Warning) {
	for _, other := range others {
		i, found := slices.BinarySearchFunc(*all, other.Kind, func(w Warning, kind string) int { return strings.Compare(w.Kind, kind) })
		if !found {
			*all = slices.Insert(*all, i, other)
			continue
		}
		w := &(*all)[i]
		runs := w.Runs + other.Runs
		isBetterExample := other.Seed < w.Seed
		if w.Allowed != other.Allowed { // a sweep can vary allow_warnings
			isBetterExample = w.Allowed
		}
		if isBetterExample {
			*w = other
		}
		w.Runs = runs
	}
}

func (w Warning) String() string {
	where := fmt.Sprintf("seed %d", w.Seed)
	if w.At != "" {
		where += " with " + w.At
	}
	return fmt.Sprintf("in %s, first at %s: %s", human.Plural(int64(w.Runs), "run", "runs"), where, w.Text)
}

// Named returns a warning as people see it: with its name after its text.
func Named(w run.Notice) run.Notice {
	w.Text += " [" + w.Kind + "]"
	if w.Allowed {
		w.Text += " (allowed)"
	}
	return w
}

// Describe is String with the warning's name.
func (w Warning) Describe() string {
	w.Notice = Named(w.Notice)
	return w.String()
}

// Lints returns the warnings of a scenario's validation.
func Lints(s *schema.Scenario) []run.Notice { return run.NoticesOf(s, validate.Warnings(s)) }

// SweepLints returns the lints that only the scenario's [sweep] table causes, so that no run of the sweep has them.
func SweepLints(s *schema.Scenario) []run.Notice {
	if s.Sweep == nil {
		return nil
	}
	plain := s.Clone()
	plain.Sweep = nil
	return WithoutKinds(Lints(s), Lints(plain))
}

// WithoutKinds returns the warnings whose kinds are not among the known ones.
func WithoutKinds(warnings, known []run.Notice) []run.Notice {
	return slices.DeleteFunc(slices.Clone(warnings), func(w run.Notice) bool {
		return slices.ContainsFunc(known, func(other run.Notice) bool { return other.Kind == w.Kind && other.Allowed == w.Allowed })
	})
}
