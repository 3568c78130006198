package fixes

import (
	"cmp"
	"slices"

	"meshsim/explain/suspects"
)

// undoing is the state of a search for the fewest undoings that make every check pass.
type undoing struct {
	*Search
	all   Repair // the undoing of each suspect
	isCut bool
	known map[string]Outcome // by the chosen indexes of all

	rejects func(Trial) bool // it selects the runs that count as invalid; may be nil
}

func (c *Search) newUndoing(all Repair) *undoing {
	return &undoing{Search: c, all: all, known: map[string]Outcome{}}
}

// undoingsOf returns the change that undoes each suspect.
func undoingsOf(list []*suspects.Suspect) (all Repair) {
	for _, s := range list {
		change := Change{Kind: Setting, Name: s.Name, Value: s.Reference, Old: s.Now, Suspect: s, restores: true}
		if s.Kind == suspects.Link {
			change.Kind = Link
		}
		if s.Property != "" && s.Reference != "" {
			change.Value = s.Property + " = " + s.Reference
		}
		all = append(all, change)
	}
	return all
}

// is reports whether two undoings are the same. A link may be a suspect for several reasons.
func (c Change) is(other Change) bool { return c.Suspect == other.Suspect && c.Name == other.Name }

// compare orders undoings as their suspects are listed.
func (u *undoing) compare(a, b Change) int {
	return cmp.Compare(slices.IndexFunc(u.all, a.is), slices.IndexFunc(u.all, b.is))
}

// try runs the scenario with some undoings. The outcome is empty if that is invalid or rejected, or exceeds the budget.
func (u *undoing) try(chosen Repair) Trial {
	key := make([]byte, len(u.all))
	for i, change := range u.all {
		if slices.ContainsFunc(chosen, change.is) {
			key[i] = 1
		}
	}
	o, isKnown := u.known[string(key)]
	if !isKnown {
		o = u.outcomeOf(chosen)
		u.known[string(key)] = o
	}
	return Trial{Repair: chosen, Outcome: o}
}

func (u *undoing) outcomeOf(chosen Repair) Outcome {
	if len(chosen) == 0 {
		return Outcome{}
	}
	if u.affordable() <= 0 {
		u.isCut = true
		return Outcome{}
	}
	s, err := chosen.apply(u.Scenario)
	if err != nil {
		return u.spend(Outcome{}) // building a large scenario can take longer than its run
	}
	o := u.spend(u.Run(s))
	if u.rejects != nil && u.rejects(Trial{Repair: chosen, Outcome: o}) {
		return Outcome{}
	}
	return o
}

func (o Outcome) passesAll() bool { return o.IsComplete && len(o.NotPassed) == 0 }

// isAsGoodAs reports whether a run has passed all checks that another has.
func (o Outcome) isAsGoodAs(other Outcome) bool {
	isNew := func(name string) bool { return !slices.Contains(other.NotPassed, name) }
	return o.IsComplete && !slices.ContainsFunc(o.NotPassed, isNew)
}

// trim returns the fewest undoings that pass the same checks.
func (u *undoing) trim(all Trial) Trial {
	best := fewest(all, func(rest Repair, best Trial) (Trial, bool) {
		fewer := u.try(rest)
		return fewer, fewer.isAsGoodAs(best.Outcome)
	})
	best.SkippedSteps = u.isCut && len(best.Repair) > 1
	return best
}
