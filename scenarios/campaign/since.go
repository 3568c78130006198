package campaign

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"meshsim/explain/fixes"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/verdict/failure"
)

// Earlier is an earlier copy of a scenario. A search first looks for the changes since then that break the run.
type Earlier struct {
	Scenario *schema.Scenario
	Err      error // why there is no Scenario
}

// repairSince returns the fewest changes since an earlier copy that break a run, or else says why it can't.
// It returns neither if there is no such copy.
func (p Repairer) repairSince(old *Earlier, s *schema.Scenario, id failure.Identity, original fixes.Outcome) (_ *Repair, whyNot string) {
	if old == nil {
		return nil, ""
	}
	found, err := p.undoSince(old, s, id, original)
	if err != nil {
		reason, _, _ := strings.Cut(err.Error(), "\n")
		return nil, "the earlier copy was not used: " + reason
	}
	return found, ""
}

func (p Repairer) undoSince(old *Earlier, s *schema.Scenario, id failure.Identity, original fixes.Outcome) (*Repair, error) {
	if old.Err != nil {
		return nil, old.Err
	}
	s = assemble.WithCode(s, &p.Options).Clone()
	s.Record, s.Comment = nil, nil
	reference := withSameFailure(assemble.WithCode(old.Scenario, &p.Options), s)
	if _, err := run.Validate(reference); err != nil && old.Scenario.EachFailure != nil {
		return nil, errors.New("it lacks the link or node that fails")
	}
	if !reference.Origin().MayExec() { // an undoing may start any program that the copy names, even if the copy doesn't
		s.Origin().Exec = reference.Origin().Exec
	}
	if err := cmp.Or(runnable(s), runnable(reference)); err != nil {
		return nil, err
	}
	if id.Kind != failure.Expectation {
		id = failure.Identity{}
	}
	t := &target{expectation: id, stop: p.Options.Stop, options: p.Options} // no limit, since the copy may be far larger
	search := p.search(s, id, original, t.outcome)
	found, isLuck, err := search.UndoSince(reference)
	if err != nil {
		return nil, err
	}
	r := &Repair{Runs: search.Spent.Runs, Done: true, Since: true, MayBeChance: isLuck}
	r.describe(s, search, found)
	return r, nil
}

// withSameFailure returns the run of an earlier copy that matches s. If the copy has [each_failure], that is the one
// with the failure of s.
func withSameFailure(old, s *schema.Scenario) *schema.Scenario {
	if old.EachFailure == nil {
		return old
	}
	if i := slices.IndexFunc(s.Faults, func(f schema.Fault) bool { return f.Name == schema.FailureFault }); i >= 0 {
		return old.WithFailure(s.Faults[i].Kind)
	}
	plain := *old
	plain.EachFailure = nil
	return &plain
}
