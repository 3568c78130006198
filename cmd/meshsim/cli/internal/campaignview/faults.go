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
// Otherwise it reports only on the named kinds, because a short campaign always misses some default ones.
func Faults(p *console.Printer, r *campaign.Report, named []string, verbose bool) {
	f, lines := r.Faults, []string(nil)
	if verbose {
		injected(p, f)
		lines = append(tally.DescribeJudged(f.Judged, r.Runs), f.Untested()...)
	} else if r.Failed == 0 {
		lines = append(postponed(f.Judged), untestedAmong(named, f)...)
	}
	for _, line := range lines {
		p.Line("  %s", line)
	}
	if verbose || r.Failed == 0 {
		neverDown(p, f.NeverDown, verbose)
	}
}

func untestedAmong(kinds []string, f *campaign.FaultReport) []string {
	filter := func(untested []string) []string {
		return slices.DeleteFunc(slices.Clone(untested), func(kind string) bool { return !slices.Contains(kinds, kind) })
	}
	brief := campaign.FaultReport{NotInjected: filter(f.NotInjected), NoEffect: filter(f.NoEffect), Unseen: filter(f.Unseen), Impossible: f.Impossible}
	return brief.Untested()
}

// Vacuity prints what the runs left unknown or untested. Some generated faults always miss all traffic,
// so a few unexercised runs are mentioned only with verbose.
func Vacuity(p *console.Printer, r *campaign.Report, verbose bool) {
	runs := r.Verdicts
	areFew := runs.Unknown == 0 && runs.Unexercised <= runs.Runs()/4
	isRoutine := r.Faults != nil && areFew && !r.Undecided()
	if text := r.Vacuity(); text != "" && (verbose || !isRoutine) {
		p.Line("  %s", text)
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

// neverDown counts the untried nodes and links in one line, or with verbose lists their names.
func neverDown(p *console.Printer, u tally.Untried, verbose bool) {
	var brief []string
	for _, caveat := range u.Caveats() {
		if !verbose {
			brief = append(brief, caveat.Text)
			continue
		}
		p.Line("  %s", caveat.Text)
		const perLine = 10
		for _, names := range [][]string{caveat.Nodes, caveat.Links} {
			for some := range slices.Chunk(names, perLine) {
				p.Line("    %s", strings.Join(some, ", "))
			}
		}
	}
	if brief != nil {
		p.Line("  %s (-v names them)", strings.Join(brief, "; "))
	}
	if advice := u.Advice(); advice != "" {
		p.Line("  %s", advice)
	}
}
