package campaignview

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/scenarios/campaign"
)

// addOmissions lists the checks that were left out.
func (s *Scope) addOmissions(r *campaign.Report, verbose bool) {
	if !verbose {
		s.NotTested = append(s.NotTested, briefOmissions(r.Omissions)...)
		return
	}
	for _, o := range r.Omissions {
		s.NotTested = append(s.NotTested, o.String())
	}
}

// inapplicableTo has the reasons for an omission that neither more runs nor higher limits would remove.
var inapplicableTo = map[string]string{
	"custom_code":   "custom code",
	"misnamed_host": "adversaries that are not named by id",
	"moving_radios": "moving radios",
	"trust_model":   "other trust models",
}

// sampling has the reasons for omissions that save time by design. Only -v lists those.
var sampling = []string{"built_in_code", "sampled", "storm_or_cut"}

// briefOmissions returns a line for each reason why checks were cut short, and one
// for all oracles that can't apply. The omissions are sorted by reason, and then by descending number of runs.
func briefOmissions(omissions []campaign.Omission) (lines []string) {
	var subjects, inapplicable []string
	for i, o := range omissions {
		switch {
		case o.Reason == "generated_only": // true of every scenario file
		case slices.Contains(sampling, o.Reason):
		case inapplicableTo[o.Reason] != "":
			subjects = append(subjects, inapplicableTo[o.Reason])
			inapplicable = append(inapplicable, o.Oracles...)
		case i == 0 || o.Reason != omissions[i-1].Reason:
			lines = append(lines, o.String())
		case o.Reason != "cut": // its first line counts the runs for all oracles
			lines[len(lines)-1] += fmt.Sprintf("; in %s: %s", console.Plural(int64(o.Runs), "run"), strings.Join(o.Oracles, ", "))
		}
	}
	slices.Sort(inapplicable)
	if n := len(slices.Compact(inapplicable)); n > 0 {
		lines = append(lines, fmt.Sprintf("skipped %s that can't check %s (see -v)",
			console.Plural(int64(n), "oracle"), strings.Join(slices.Compact(subjects), " or ")))
	}
	return lines
}
