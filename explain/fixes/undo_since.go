package fixes

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"meshsim/explain/suspects"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

// sinceBudget is large, because the user has asked, and the answer is certain.
var sinceBudget = Budget{Runs: 200, Events: 100_000_000}

// UndoSince returns the fewest changes since an earlier copy that break the run. It replaces Budget with its own.
// isLuck means that other seeds fail without those changes too.
func (c *Search) UndoSince(old *schema.Scenario) (found Trial, isLuck bool, err error) {
	list, err := suspects.Since(c.Written, old)
	if err != nil {
		return Trial{}, false, err
	}
	// Suspects at the end are dropped first.
	slices.SortStableFunc(list, func(a, b *suspects.Suspect) int { return cmp.Compare(a.Kind, b.Kind) })
	c.Budget = sinceBudget
	u := c.newUndoing(undoingsOf(list))

	// A whole map is the answer only if its links are not, and a changed question only if nothing else is.
	for _, omitted := range [][]suspects.Kind{{suspects.WholeMap, suspects.Question}, {suspects.Question}, {suspects.WholeMap}, nil} {
		isOmitted := func(change Change) bool { return slices.Contains(omitted, change.Suspect.Kind) }
		found = u.try(slices.DeleteFunc(slices.Clone(u.all), isOmitted))
		if !found.passesAll() {
			continue
		}
		release := c.reserveHalf()
		found = u.trim(found)
		release()
		found = u.orSingle(found)
		keepsTarget := c.Target.Kind != "" && !slices.ContainsFunc(found.Repair, undoesQuestion)
		isLuck = keepsTarget && !c.weighAsAdvice(&found)
		return found, isLuck, nil
	}
	return Trial{}, false, c.whyNotUndone(found)
}

func undoesQuestion(change Change) bool { return change.Suspect.Kind == suspects.Question }

// orSingle prefers one suspect that is enough. Halving can't drop those that are valid only together, as after a rename.
func (u *undoing) orSingle(best Trial) Trial {
	depth := func(change Change) int { return strings.Count(change.Name, "[") }
	byDepth := func(a, b Change) int { return cmp.Compare(depth(a), depth(b)) } // lists may have more entries than there are runs
	for one := range slices.Chunk(slices.SortedStableFunc(slices.Values(best.Repair), byDepth), 1) {
		if alone := u.try(one); alone.passesAll() {
			return alone
		}
	}
	return best
}

// whyNotUndone explains why the run doesn't pass even with all differences undone.
func (c *Search) whyNotUndone(all Trial) error {
	switch {
	case c.stopped():
		return run.ErrInterrupted
	case all.TooLarge:
		return errors.New("its run has too many events")
	case len(all.Repair) == 0:
		return fmt.Errorf("it has no differences in its keys and files; the seed (%d) and code are not compared", c.Scenario.Seed)
	}
	if _, err := all.apply(c.Scenario); err != nil {
		return fmt.Errorf("its differences can't be undone: %w", err)
	}
	if assemble.HasPrograms(c.Scenario) || assemble.HasHosts(c.Scenario) {
		return fmt.Errorf("it does not pass with seed %d and the present code either", c.Scenario.Seed)
	}
	return fmt.Errorf("it does not pass with seed %d either", c.Scenario.Seed)
}
