package campaign

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/protocol/strategy"
	"meshsim/internal/text/human"
	"meshsim/internal/text/shell"
)

// RepairStatement is one fact about a repair.
type RepairStatement struct {
	Label, Text string
	Flags       string // that apply the change which Text describes; may be empty

	Change *Repair // nil unless Text describes one
}

// RepairLines describes a repair, which may be nil, with the flags that apply it. Each line starts with a label.
func RepairLines(r *Repair) []string { return linesOf(RepairStatements(r)) }

// RepairLinesWithoutFaults is Lines for a caller that lists the faults of a failure file. The repair has those that fuzz
// generated, which shrinking may have changed or removed.
func RepairLinesWithoutFaults(r *Repair) []string {
	return linesOf(slices.DeleteFunc(RepairStatements(r), func(s RepairStatement) bool { return s.Label == "after" || s.Label == "split" }))
}

func linesOf(statements []RepairStatement) (lines []string) {
	for _, s := range statements {
		lines = append(lines, strings.TrimSuffix(s.Label+": "+s.Text+": "+s.Flags, ": "))
	}
	return lines
}

// RepairStatements describes a repair, which may be nil: the trigger, the fix, their side effects, and the evidence.
func RepairStatements(r *Repair) (all []RepairStatement) {
	if r == nil {
		return nil
	}
	add := func(label, text string) { all = append(all, RepairStatement{Label: label, Text: text}) }
	if len(r.Faults) > 0 {
		add("after", ListFaults(r.Faults))
	}
	if r.Split != "" {
		add("split", r.Split)
	}
	if len(r.Causes) == 0 {
		add("trigger", "unknown; "+r.String())
		return all
	}
	advice := cmp.Or(r.Fix, r)
	isFix := advice.Evidence != nil && !advice.OnlyCause
	repeatsFaults := r.Causes[0].Kind == "fault" && len(r.Faults) > 0 && r.OriginalSet == nil
	switch {
	case r.Since:
		return append(changeStatements("change", r), sinceEvidence(r)...)
	case slices.ContainsFunc(r.Causes, func(c Cause) bool { return c.Suspect }):
		all = append(all, changeStatements("suspect", r)...)
		if r.Fix != nil {
			all = append(all, changeStatements("fix", r.Fix)...)
		}
	case isFix && len(r.Faults) > 0: // those are the trigger
		all = append(all, changeStatements("fix", advice)...)
	case repeatsFaults:
		add("fix", WithoutFix(r, "to search further, shrink the failure file"))
		return all
	case r.Fix != nil:
		all = slices.Concat(all, changeStatements("trigger", r), changeStatements("fix", r.Fix))
	case isFix && !r.FixCut:
		all = append(all, changeStatements("fix", r)...)
	case r.Causes[0].Kind == "code", r.Causes[0].Kind == "time": // neither is an event in the run
		all = append(all, changeStatements("cause", r)...)
	default:
		all = append(all, changeStatements("trigger", r)...)
	}
	if advice.Evidence != nil {
		add("evidence", advice.Evidence.String())
	}
	if r.FixCut && r.Causes[0].Kind != "code" {
		add("fix", unknownFix)
	}
	return all
}

// sinceEvidence omits the usual caveat about other seeds, since the earlier copy has passed with this one.
func sinceEvidence(r *Repair) []RepairStatement {
	switch {
	case r.MayBeChance:
		return []RepairStatement{{Label: "evidence", Text: "other seeds fail without this change too, so it may only have exposed the failure"}}
	case r.Evidence.Seeds > 0:
		return []RepairStatement{{Label: "evidence", Text: r.Evidence.String()}}
	}
	return nil
}

const unknownFix = "unknown, since this search did not try every setting"

// WithoutFix says why a failure has no fix. further tells how to continue a search that was cut short.
func WithoutFix(r *Repair, further string) string {
	switch {
	case r.FixCut:
		return unknownFix + "; " + further
	case !r.Done:
		return "none found, but the search skipped some settings to save time"
	}
	return "none found among the settings"
}

// RepairLinesForShrunkFile returns the line that applies the advice to a shrunk scenario, unless the original's flags do.
func RepairLinesForShrunkFile(r *Repair) []string {
	if r == nil {
		return nil
	}
	advice := cmp.Or(r.Fix, r)
	hasBoth := advice.OriginalSet != nil && len(advice.Set) > 0
	if !hasBoth || RepairFlags(advice) == "" || slices.Equal(advice.Set, advice.OriginalSet) {
		return nil
	}
	return []string{"that is for the original scenario; the shrunk one needs " + setFlags(advice.Set)}
}

// ListFaults joins the descriptions of generated faults.
func ListFaults(faults []string) string { return human.List(faults, 3) }

// RepairFlags returns the flags that apply a repair to the user's scenario, quoted for a shell. It returns "" if they would
// hold a placeholder for a fault or a value, leave the expectation with nothing to check, or merely remove all faults.
func RepairFlags(r *Repair) string {
	isVoid := slices.ContainsFunc(r.Causes, func(c Cause) bool { return c.StandIn || c.NoSubject || c.Suspect })
	if isVoid || slices.Contains(RepairOverrides(r), "fault=[]") {
		return ""
	}
	return setFlags(RepairOverrides(r))
}

// RepairOverrides returns the arguments of --set that apply a repair to the user's scenario.
func RepairOverrides(r *Repair) []string {
	switch {
	case r.PlainSet() != nil:
		return r.PlainSet()
	case r.Original != "":
		return r.OriginalSet
	}
	return r.Set
}

func setFlags(overrides []string) string {
	var words []string
	for _, set := range overrides {
		words = append(words, "--set", shell.Quote(set))
	}
	return strings.Join(words, " ")
}

// changeStatements describes one change, and then what else it does.
func changeStatements(label string, r *Repair) []RepairStatement {
	plain, sideEffects := r.WithoutSideEffects()
	var all []RepairStatement
	if r.TrueAt > 0 && r.Causes[0].Kind != "time" { // otherwise that is the change
		all = append(all, RepairStatement{Label: "late", Text: fmt.Sprintf("it becomes true at %v, after its deadline", r.TrueAt)})
		plain.TrueAt = 0
	}
	text := plain.String()
	if c := r.Causes[0]; len(r.Causes) == 1 && replacesIdealRouting(c) {
		text += " (unlike the default strategy, it learns which routes work)"
	}
	if len(r.Causes) > 1 && !slices.ContainsFunc(r.Causes, func(c Cause) bool { return c.Kind != "setting" || c.ForOthers }) {
		text += ", taken together"
	}
	if len(r.Alternatives) > 0 {
		text += " (or with the default " + strings.Join(r.Alternatives, " or ") + ")"
	}
	all = append(all, RepairStatement{label, text, RepairFlags(r), r})
	for _, effect := range sideEffects {
		all = append(all, RepairStatement{Label: "side effect", Text: effect})
	}
	return all
}

func replacesIdealRouting(c Cause) bool {
	return c.Name == "routing.strategy" && c.Was == "" && strategy.Of(strings.Trim(c.PassesWith, `"`)).Learns
}
