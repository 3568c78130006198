package graphview

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/text/human"
	"meshsim/netmodel/graph"
	"meshsim/report/draw"
)

const maxFailureRows = 10 // without -v

// failures prints the worst single failures; only the first if quiet, and all if verbose.
func (p *printer) failures(all []graph.Failure, intactHops int, quiet, verbose bool) {
	if quiet {
		p.Line("worst failure: %s %s, %s cut", all[0].Kind, all[0].Name, console.Plural(int64(all[0].PairsCut), "pair"))
		return
	}
	p.Line("\n%s", neededHopsText(all, intactHops))
	p.Line("\nsingle failures, worst first, with the ordered pairs that they affect:")
	p.ranking("failure\tdisconnected\tslower\tmean added latency\tmax\thops needed", len(all), verbose, func(i int) string {
		f := all[i]
		return fmt.Sprintf("%s\t%s\t%s\t%v\t%v\t%d", failureName(f), human.Count(int64(f.PairsCut)), human.Count(int64(f.PairsSlower)),
			console.Short(f.AddedLatencyNS), console.Short(f.MaxAddedLatencyNS), f.NeededHops)
	})
}

func failureName(f graph.Failure) string {
	return f.Kind + " " + cmp.Or(strings.Join(f.Between, "–"), f.Name) // ids may contain hyphens
}

// neededHopsText names the failure that needs the most hops, which may be far down the ranking.
func neededHopsText(all []graph.Failure, intact int) string {
	text := "routes need " + console.Plural(int64(intact), "hop")
	worst := slices.MaxFunc(all, func(a, b graph.Failure) int { return cmp.Compare(a.NeededHops, b.NeededHops) })
	if worst.NeededHops <= intact {
		return text + ", and no more after any single failure"
	}
	return fmt.Sprintf("%s, and up to %d after a single failure (%s)", text, worst.NeededHops, failureName(worst))
}

// ranking prints the first rows of a table, or all if verbose. Tabs separate the cells.
func (p *printer) ranking(header string, rows int, verbose bool, row func(int) string) {
	shown := rows
	if !verbose {
		shown = min(rows, maxFailureRows)
	}
	t := p.Columns(0)
	fmt.Fprintf(t, "  %s\n", header)
	for i := range shown {
		fmt.Fprintf(t, "  %s\n", row(i))
	}
	p.Err = errors.Join(p.Err, t.Flush())
	if more := rows - shown; more > 0 {
		p.Line("  … and %s more; -v lists them all", human.Count(int64(more)))
	}
}

// suggestions prints the suggested links.
func (p *printer) suggestions(v *View, quiet bool) {
	if !quiet {
		p.Line("\nnew links, with the pairs disconnected by all single failures in total:")
	}
	for i, s := range v.Suggestions {
		p.Line("  %d. %s (was %s)", i+1, suggestionText(s), human.Count(s.TotalBefore))
		for _, other := range s.Alternatives {
			if benefit := float64(s.TotalBefore-other.Total) / float64(s.TotalBefore-s.Total); !quiet {
				p.Line("     or %s, %s %% of the benefit", suggestionText(other), human.Percent(benefit, 'f', 0))
			}
		}
	}
	pairs := p.Wording("pairs cut", "number of disconnected pairs")
	if v.NoLinkHelps && v.MaxMetres > 0 {
		p.Line("  no further link of up to %s reduces the %s", draw.Distance(v.MaxMetres), pairs)
	} else if v.NoLinkHelps {
		p.Line("  no further link reduces the %s", pairs)
	}
	if v.Components > 1 || v.Cut != nil && v.Cut.Components > 1 {
		p.Line("  pairs that already have no route are not counted; use --add to join the components")
	}
}

// PrintSuggestions prints only the suggested links.
func (v *View) PrintSuggestions(out *console.Printer) {
	(&printer{Printer: out}).suggestions(v, out.Quiet)
}

func suggestionText(s graph.Suggestion) string {
	text := strings.Join(s.Between, "–")
	if s.LengthKM != nil {
		text += fmt.Sprintf(", %.5g km", *s.LengthKM)
	} else if s.Length != nil {
		text += fmt.Sprintf(", length %.3g", *s.Length)
	}
	return text + ": " + console.Plural(s.Total, "pair")
}
