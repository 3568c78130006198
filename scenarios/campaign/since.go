package campaign

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"meshsim/explain/fixes"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/hosting/cmdspec"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
	"meshsim/verdict/failure"
)

// Earlier is an earlier copy of a scenario. A search first looks for the changes since then that break the run.
type Earlier struct {
	Scenario *schema.Scenario
	Err      error // why there is no Scenario

	// Written is the present scenario, before [each_failure] has added its fault. It may be nil without that table.
	Written *schema.Scenario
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
	ran := s
	hasTable := old.Written != nil && old.Written.EachFailure != nil
	if hasTable {
		s = old.Written.WithSeed(ran.Seed)
	}
	s = assemble.WithCode(s, &p.Options).Clone()
	s.Record, s.Comment = nil, nil
	reference := assemble.WithCode(old.Scenario, &p.Options).Clone()
	hasOtherPrograms := namesOtherPrograms(reference, s)
	if hasOtherPrograms { // like those of a failure file, they need the user's consent
		reference.Origin().Exec.Recorded = true
	}
	earlierRuns, err := withSameFailure(reference, ran)
	if err != nil {
		return nil, errors.New("it lacks the link or node that fails")
	}
	earlierRun := earlierRuns[0]
	if !hasTable { // the user wrote any failure as a fault
		reference = earlierRun
	}
	if !reference.Origin().MayExec() { // an undoing may start any program that the copy names, even if the copy doesn't
		s.Origin().Exec = reference.Origin().Exec
	}
	presentRuns, err := withSameFailure(s, ran)
	if err != nil {
		return nil, err
	}
	switch err := cmp.Or(runnable(presentRuns[0]), runnable(earlierRun)); {
	case hasOtherPrograms && errors.Is(err, assemble.ErrExec):
		return nil, errors.New("it names a program that the scenario doesn't; to start that, add --allow-exec")
	case err != nil:
		return nil, err
	}
	if id.Kind != failure.Expectation {
		id = failure.Identity{}
	}
	t := &target{expectation: id, stop: p.Options.Stop, options: p.Options}
	t.maxEvents = 10*original.Events + repairEvents // the copy may be far larger than a run that fails
	outcome := func(undone *schema.Scenario) (o fixes.Outcome) {
		runs, _ := withSameFailure(undone, ran) // none if the failure is gone
		for _, one := range runs {
			if o = t.outcome(one); !o.IsComplete || len(o.NotPassed) > 0 {
				break
			}
		}
		return o
	}
	search := p.search(s, id, original, outcome)
	found, isLuck, err := search.UndoSince(reference)
	if err != nil {
		return nil, err
	}
	r := &Repair{Runs: search.Spent.Runs, Done: true, Since: true, MayBeChance: isLuck}
	r.describe(s, search, found)
	return r, nil
}

// namesOtherPrograms reports whether old names a program that s doesn't.
func namesOtherPrograms(old, s *schema.Scenario) bool {
	known := namedPrograms(s)
	return slices.ContainsFunc(namedPrograms(old), func(program string) bool { return !slices.Contains(known, program) })
}

// namedPrograms lists the programs of a scenario, even those that no node uses. An exec has its arguments, since they
// may be a script. A command is only its binary, since that runs in a simulated host.
func namedPrograms(s *schema.Scenario) (programs []string) {
	add := func(key string, words []string) {
		if len(words) > 0 {
			programs = append(programs, fmt.Sprintf("%s = %q", key, words))
		}
	}
	add("exec", s.NodeDefaults.Exec)
	for _, node := range s.Nodes {
		add("exec", node.Exec)
	}
	for _, use := range cmdspec.Uses(s) {
		add("command", use.Command[:1])
	}
	return programs
}

// withSameFailure returns the runs of s that match another run. If s stands for several, those are the ones that the
// other's selection gives on the map of s. It returns an error if that map lacks the selection.
func withSameFailure(s, ran *schema.Scenario) ([]*schema.Scenario, error) {
	selection := ran.Origin().Selection
	if s = validate.WithOnlyFailure(s); s.EachFailure == nil {
		return []*schema.Scenario{s}, nil
	}
	if selection == nil { // the failure is written as faults, if there is one
		one := s.WithFailure(slices.DeleteFunc(slices.Clone(ran.Faults), func(f schema.Fault) bool { return !f.IsOfFailure() })...)
		_, err := run.Validate(one)
		return []*schema.Scenario{one}, err
	}
	narrowed, table := *s, *s.EachFailure
	table.Links, table.Nodes, table.Groups, table.AtOnce = selection.Links, selection.Nodes, selection.Groups, selection.AtOnce
	narrowed.EachFailure = &table
	return validate.AllRuns(&narrowed)
}
