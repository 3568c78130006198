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

// Faults prints the limits of a pass: what was judged only after recovery, and what was never tried.
// With verbose, it also counts the faults and lists every condition, even after a failure.
func Faults(p *console.Printer, r *campaign.Report, verbose bool) {
	f, lines := r.Faults, []string(nil)
	if verbose {
		injected(p, f)
		lines = append(tally.DescribeJudged(f.Judged, r.Runs), f.Untested()...)
	} else if r.Failed == 0 {
		lines = append(postponed(f.Judged), f.Untested()...)
	}
	for _, line := range append(lines, f.Advice...) {
		p.Line("  %s", line)
	}
	if verbose || r.Failed == 0 {
		neverDown(p, f.NeverDown, verbose)
	}
}

func injected(p *console.Printer, f *campaign.FaultReport) {
	var total int64
	var counts []string
	for _, kind := range slices.Sorted(maps.Keys(f.Injected)) {
		n := int64(f.Injected[kind])
		total, counts = total+n, append(counts, human.Count(n)+" "+kind)
	}
	p.Line("  injected %s of %s in %s; the temporary ones end by %v (fuzz.heal_by)", console.Plural(total, "fault"),
		console.Plural(int64(len(counts)), "kind"), console.Plural(int64(f.Runs), "run"), console.Short(f.EndNS))
	if total > 0 {
		p.Line("    %s; %s aimed at events", strings.Join(counts, ", "), human.Count(int64(f.Aimed)))
	}
}

// postponed returns a line for the conditions that were judged after recovery, and one for those on service that were not.
func postponed(judged []tally.Judged) (lines []string) {
	var later, doubted []string
	for _, j := range judged {
		text := strings.Join(strings.Fields(j.Expr), " ")
		if j.Hint != "" {
			text += " (" + j.Hint + ")"
		}
		if j.FromNS > 0 && !slices.Contains(later, text) {
			later = append(later, text)
		} else if j.Why != "" && !slices.Contains(doubted, text) {
			doubted = append(doubted, text)
		}
	}
	if later != nil {
		lines = append(lines, "judged only after recovery: "+strings.Join(later, "; "))
	}
	if doubted != nil {
		lines = append(lines, "judged as written, not after recovery (-v says why): "+strings.Join(doubted, "; "))
	}
	return lines
}

// neverDown prints how many nodes and links were never down for long, and with verbose their names.
func neverDown(p *console.Printer, u tally.Untried, verbose bool) {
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
