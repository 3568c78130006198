package campaignview

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/output/human"
	"meshsim/scenarios/campaign"
)

// Scope prints the sizes of the generated scenarios, and the checks that were left out.
func Scope(p *console.Printer, r *campaign.Report, verbose bool) {
	var sizes []string
	for _, s := range r.Sizes {
		sizes = append(sizes, fmt.Sprintf("%s with %d–%d", human.Count(int64(s.Scenarios)), s.MinNodes, s.MaxNodes))
	}
	if sizes != nil {
		p.Line("  sizes of the large scenarios: %s nodes", strings.Join(sizes, ", "))
	}
	if !verbose {
		briefOmissions(p, r.Omissions)
		return
	}
	for _, o := range r.Omissions {
		p.Line("  %s", o.String())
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
var sampling = []string{"later_run", "other_seed", "sampled", "storm_or_cut"}

// briefOmissions prints a line for each reason why checks were cut short, and one
// for all oracles that can't apply. The omissions are sorted by reason, and then by descending number of runs.
func briefOmissions(p *console.Printer, omissions []campaign.Omission) {
	var lines, subjects, inapplicable []string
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
	for _, line := range lines {
		p.Line("  %s", line)
	}
	slices.Sort(inapplicable)
	if n := len(slices.Compact(inapplicable)); n > 0 {
		p.Line("  skipped %s that can't check %s (see -v)", console.Plural(int64(n), "oracle"), strings.Join(slices.Compact(subjects), " or "))
	}
}
