// Package campaignview prints the parts of a campaign's report.
package campaignview

import (
	"maps"
	"slices"
	"strings"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/output/human"
	"meshsim/internal/results/tally"
	"meshsim/scenarios/campaign"
)

// Faults prints which faults a campaign generated, how it judged them, and which kinds it left untested.
func Faults(p *console.Printer, f *campaign.FaultReport, seeds int, verbose bool) {
	var total int64
	var counts []string
	for _, kind := range slices.Sorted(maps.Keys(f.Injected)) {
		n := int64(f.Injected[kind])
		total, counts = total+n, append(counts, human.Count(n)+" "+kind)
	}
	p.Line("  injected %s of %s in %s; all end by %v (fuzz.heal_by)", console.Plural(total, "fault"),
		console.Plural(int64(len(counts)), "kind"), console.Plural(int64(f.Runs), "run"), console.Short(f.EndNS))
	if verbose && total > 0 {
		p.Line("    %s; %s aimed at events", strings.Join(counts, ", "), human.Count(int64(f.Aimed)))
	}
	for _, line := range slices.Concat(tally.DescribeJudged(f.Judged, seeds), f.Untested(), f.Advice) {
		p.Line("  %s", line)
	}
}

// NeverDown prints how many nodes and links were never down for long, and with verbose their names.
func NeverDown(p *console.Printer, u tally.Untried, verbose bool) {
	switch line := u.Describe(); {
	case line == "":
	case verbose:
		p.Line("  %s", line)
		const perLine = 10
		for _, names := range [][]string{u.Nodes, u.Links} {
			for some := range slices.Chunk(names, perLine) {
				p.Line("    %s", strings.Join(some, ", "))
			}
		}
	default:
		p.Line("  %s (-v names them)", line)
	}
}
