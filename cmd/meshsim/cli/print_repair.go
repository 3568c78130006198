package cli

import (
	"fmt"
	"slices"

	"meshsim/internal/output/human"
	"meshsim/internal/results/repairtext"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
)

// repairRows prints the trigger of a run's failure, the fix, their side effects and the evidence. repair may be nil.
// previous is the label of the row above.
func (p *printer) repairRows(r *scenarios.Result, repair *campaign.Repair, previous string) {
	hasTrigger, hasFix := false, false
	for _, s := range repairtext.Statements(repair) {
		isUnknownFix := s.Label == "fix" && s.Change == nil
		isUnrelatedSplit := s.Label == "split" && blamesOnlyAttacks(repair)
		if isUnrelatedSplit || isUnknownFix && hasTrigger {
			continue
		}
		hasTrigger = hasTrigger || s.Label == "trigger" && s.Change != nil
		hasFix = hasFix || s.Label == "fix"
		label := s.Label
		if label == previous {
			label = ""
		}
		previous = s.Label
		p.Rows(label, slices.Concat([]string{s.Text}, p.namedFaults(r, s.Change))...)
		switch {
		case s.Flags == "":
		case s.Label == "fix":
			p.Row("", "to try it, add %s", s.Flags)
		default:
			p.Row("", "to confirm that, add %s", s.Flags)
		}
	}
	p.Rows("", repairtext.ForShrunkFile(repair)...)
	if hasTrigger && !hasFix {
		p.Rows("fix", withoutFix(repair)...)
	}
}

// blamesOnlyAttacks reports whether a repair removes adversaries and nothing else. A split is then beside the point.
func blamesOnlyAttacks(repair *campaign.Repair) bool {
	return len(repair.Causes) > 0 && !slices.ContainsFunc(repair.Causes, func(c campaign.Cause) bool { return c.Kind != "adversary" })
}

// withoutFix says what to do about a trigger that has no known fix.
func withoutFix(repair *campaign.Repair) []string {
	found := "none found among the settings"
	if repair.FixCut {
		found = "unknown, since this search did not try every setting; the command `blame` searches further"
	}
	if repair.OnlyCause {
		return []string{found, "the trigger's change is no fix, since at least part of it assumes a better network or lifts a real limit"}
	}
	return []string{found, "if the trigger is intended, either the mesh or the expectation must change"}
}

// namedFaults says what the faults are that a change removes, since their names may be generated. change may be nil.
func (p *printer) namedFaults(r *scenarios.Result, change *campaign.Repair) (lines []string) {
	const maxFaults = 3
	if change == nil || len(change.Causes) > maxFaults {
		return nil
	}
	for _, f := range r.Faults {
		if slices.ContainsFunc(change.Causes, func(c campaign.Cause) bool { return c.Kind == "fault" && c.Name == f.Name }) {
			lines = append(lines, joinParts(": ", fmt.Sprintf("%q is the %s from %s", f.Name, f.Kind, faultPeriod(&f)), p.keysOfFault(f.Name)))
		}
	}
	return lines
}

// keysOfFault says what a fault of the scenario affects, or returns "" if that is unknown.
func (p *printer) keysOfFault(name string) string {
	const maxBytes = 80
	if p.scenario == nil {
		return ""
	}
	for _, f := range p.scenario.Faults {
		if f.Name == name {
			return human.ClipBytes(f.KindKeys(), maxBytes)
		}
	}
	return ""
}
