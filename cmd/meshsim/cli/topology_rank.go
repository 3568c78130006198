package cli

import (
	"errors"
	"fmt"
	"strings"

	"meshsim/internal/human"
	"meshsim/netmodel/graph"
	"meshsim/scenarios"
)

const (
	maxSuggestions = 100 // bounds --suggest
	maxFailureRows = 10  // without -v
)

// findWeakPoints computes what --rank and --suggest ask for, in the graph that --cut leaves.
func (v *topologyView) findWeakPoints(mesh *scenarios.Mesh, left *graph.Graph, f topologyFlags) (err error) {
	flag := "--rank"
	if f.rank {
		v.Failures, err = mesh.RankFailures(left, f.all)
	}
	if err == nil && f.suggest > 0 {
		flag = "--suggest"
		v.Suggestions, err = mesh.SuggestLinks(left, f.suggest, f.all)
		v.NoLinkHelps = len(v.Suggestions) < f.suggest
	}
	if errors.As(err, new(*graph.CostError)) {
		return fmt.Errorf("%s %w; use --all to run it anyway", flag, err)
	}
	return flagProblems(flag, err)
}

// failures prints the worst single failures; only the first if quiet, and all if verbose.
func (p *printer) failures(all []graph.Failure, quiet, verbose bool) {
	if quiet {
		p.line("worst failure: %s %s, %s cut", all[0].Kind, all[0].Name, plural(int64(all[0].PairsCut), "pair"))
		return
	}
	shown := all
	if !verbose {
		shown = all[:min(len(all), maxFailureRows)]
	}
	p.line("\nsingle failures, worst first:")
	t := p.columns(0)
	fmt.Fprintf(t, "  failure\tpairs cut\tpairs slower\tmean added latency\tmax\n")
	for _, f := range shown {
		fmt.Fprintf(t, "  %s %s\t%s\t%s\t%v\t%v\n", f.Kind, f.Name, human.Count(int64(f.PairsCut)), human.Count(int64(f.PairsSlower)), short(f.AddedLatencyNS), short(f.MaxAddedLatencyNS))
	}
	p.err = errors.Join(p.err, t.Flush())
	if more := len(all) - len(shown); more > 0 {
		p.line("  … and %s more; -v lists them all", human.Count(int64(more)))
	}
}

// suggestions prints the suggested links.
func (p *printer) suggestions(v *topologyView, quiet bool) {
	if !quiet {
		p.line("\nnew links, with the pairs cut by all single failures in total:")
	}
	for i, s := range v.Suggestions {
		length := ""
		if s.LengthKM != nil {
			length = fmt.Sprintf(", %.5g km", *s.LengthKM)
		} else if s.Length != nil {
			length = fmt.Sprintf(", length %.3g", *s.Length)
		}
		p.line("  %d. %s%s: %s (was %s)", i+1, strings.Join(s.Between, "–"), length, plural(s.Total, "pair"), human.Count(s.TotalBefore))
	}
	if v.NoLinkHelps {
		p.line("  no further link reduces the pairs cut")
	}
	if v.Components > 1 || v.Cut != nil && v.Cut.Components > 1 {
		p.line("  pairs that already have no route are not counted; use --add to join the components")
	}
}
