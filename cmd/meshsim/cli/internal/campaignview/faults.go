// Package campaignview prints the parts of a campaign's report.
package campaignview

import (
	"maps"
	"slices"
	"strings"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/output/human"
	"meshsim/scenarios/campaign"
)

// Faults prints which faults a campaign generated, and which kinds it left untested.
func Faults(p *console.Printer, f *campaign.FaultReport) {
	var total int64
	var counts []string
	for _, kind := range slices.Sorted(maps.Keys(f.Injected)) {
		n := int64(f.Injected[kind])
		total, counts = total+n, append(counts, human.Count(n)+" "+kind)
	}
	p.Line("  injected %s in %s, %s aimed at events",
		console.Plural(total, "fault"), console.Plural(int64(f.Runs), "run"), human.Count(int64(f.Aimed)))
	if total > 0 {
		p.Line("    %s", strings.Join(counts, ", "))
	}
	p.Line("  all generated faults end by %v (fuzz.heal_by)", console.Short(f.EndNS))
	for _, line := range slices.Concat(f.Untested(), f.Advice) {
		p.Line("  %s", line)
	}
}
