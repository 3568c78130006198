package cli

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"meshsim/internal/results/repairtext"
	meshsplit "meshsim/internal/results/split"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/schema"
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
		switch s.Label {
		case "split":
			s.Text = cmp.Or(p.splitByTrigger(r, repair), s.Text)
		case "after":
			s.Text += " (as fuzz reported it; times in this file may differ)"
		}
		p.Rows(label, s.Text)
		if s.Change != nil {
			p.Rows("", detailsToShow(s.Change)...)
		}
		if s.Flags != "" {
			p.howToApply(s)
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
	found, advice := repairtext.NoFix, "reconsider the topology or your code, if the trigger and the expectation are realistic"
	switch {
	case repair.FixCut:
		found, advice = "unknown, since this search did not try every setting; blame searches further", ""
	case !repair.Done:
		found, advice = repairtext.SkippedFixes, "to try a setting yourself, compare its values with sweep --vary KEY=A,B"
	}
	if repair.OnlyCause {
		advice = "instead, try less traffic or another topology, or compare other settings with sweep --vary KEY=A,B"
	}
	return []string{found, repair.WhyNoFix(), advice}
}

// detailsToShow omits the old values of a recorded fix, which are those of the shrunk scenario.
func detailsToShow(change *campaign.Repair) []string {
	if change.Original != "" && change.Evidence != nil {
		return nil
	}
	return change.Details()
}

// howToApply prints the flags of a change. --set can't delete anything, so such flags list what stays instead.
func (p *printer) howToApply(s repairtext.Statement) {
	causes := s.Change.Causes
	removesOnly := func(kind string) bool {
		return !slices.ContainsFunc(causes, func(c campaign.Cause) bool { return c.Kind != kind || c.PassesWith != "" })
	}
	var keep string
	switch {
	case p.scenario == nil:
	case removesOnly("fault") && len(p.scenario.Faults) > len(causes):
		keep = "keep only the other faults: "
	case removesOnly("adversary") && len(p.scenario.Adversaries) > len(causes):
		keep = "keep only the other adversaries: "
	}
	p.Row("", "to try it, %sadd %s", keep, s.Flags)

	replacesTable := slices.ContainsFunc(repairtext.Overrides(s.Change), func(set string) bool {
		_, value, _ := strings.Cut(set, "=")
		return strings.HasPrefix(value, "{")
	})
	if replacesTable && (removesOnly("setting") || removesOnly("link")) {
		p.Row("", "the braces replace a whole table, so the keys that they omit return to their defaults")
	}
}

// splitByTrigger says which of the nodes that the first failure concerns are cut off by the trigger's faults alone.
// It returns "" if those faults need others for that.
func (p *printer) splitByTrigger(r *scenarios.Result, repair *campaign.Repair) string {
	if p.scenario == nil || repair.Original != "" || len(r.Failures) == 0 {
		return ""
	}
	s, failure := p.scenario.Clone(), r.Failures[0]
	s.Expects = nil // they may name the other faults
	s.Faults = slices.DeleteFunc(s.Faults, func(f schema.Fault) bool {
		return !slices.ContainsFunc(repair.Causes, func(c campaign.Cause) bool { return c.Kind == "fault" && c.Name == f.Name })
	})
	return meshsplit.Describe(s, time.Duration(failure.At), failure.Nodes...)
}
