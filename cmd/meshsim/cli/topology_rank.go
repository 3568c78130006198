package cli

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"meshsim/cmd/meshsim/cli/internal/graphview"
	"meshsim/netmodel/graph"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

const maxSuggestions = 100 // bounds --suggest

// readMaxLength reads --max-length.
func (f *topologyFlags) readMaxLength() error {
	if f.maxLength == "" {
		return nil
	}
	length, err := schema.ParseDistance(f.maxLength)
	switch f.maxMetres = float64(length) / 1e6; {
	case f.suggest == 0:
		return errors.New("--max-length needs --suggest N")
	case err != nil:
		return fmt.Errorf("--max-length %s: %w", f.maxLength, err)
	case length <= 0:
		return fmt.Errorf("--max-length %s: must be positive", f.maxLength)
	}
	return nil
}

// analyseFailures answers --cut, --rank and --suggest for a graph. nodes and links are those of --cut.
func (f *topologyFlags) analyseFailures(
	mesh *scenarios.Mesh, g *graph.Graph, nodes []int, links [][2]int,
) (r graphview.Resilience, err error) {
	if len(f.cut) > 0 {
		if why := g.AllPairsCost(); why != "" && !f.all {
			return r, fmt.Errorf("--cut compares the routes of all pairs, which %s; use --all to run it anyway", why)
		}
		r.Cut = g.Lose(nodes, links)
	}
	if !f.rank && f.suggest == 0 {
		return r, nil
	}
	left, now := g.Without(nodes, links)
	if f.ranksCutoffs() {
		if r.Cutoffs, err = f.rankCutoffs(mesh, left, now); err != nil {
			return r, err
		}
	}
	err = f.findWeakPoints(&r, mesh, left)
	return r, err
}

// discountWeakBackups omits weak backups from output for people. Output for programs keeps its meaning.
func (a *app) discountWeakBackups(v *graphview.View, format string) {
	switch {
	case v.WithoutWeak == nil || a.json || a.quiet:
	case format == "":
		v.DiscountWeakBackups()
	case format == "svg":
		v.DiscountWeakBackups()
		a.stderrLine("note: the analysis of failures omits %s", v.WithoutWeak.String())
	default:
		a.stderrLine("note: unlike text and SVG, this format counts as backups %s", v.WithoutWeak.String())
	}
}

// findWeakPoints computes what --rank and --suggest ask for, in the graph that --cut leaves.
func (f *topologyFlags) findWeakPoints(r *graphview.Resilience, mesh *scenarios.Mesh, left *graph.Graph) (err error) {
	flag := "--rank"
	if f.rank && !f.ranksCutoffs() {
		r.Failures, err = mesh.RankFailures(left, f.all)
		if err == nil {
			r.NeededHops = left.NeededHops()
		}
	}
	if err == nil && f.suggest > 0 {
		flag = "--suggest"
		r.Suggestions, err = mesh.SuggestLinks(left, f.suggest, cmp.Or(f.maxMetres/1000, math.Inf(1)), f.all)
		r.NoLinkHelps = len(r.Suggestions) < f.suggest
	}
	return weakPointError(flag, err)
}

// ranksCutoffs reports whether --rank is about the routes to the --to nodes.
func (f *topologyFlags) ranksCutoffs() bool { return f.rank && f.to != "" && f.from == "" }

// rankCutoffs answers --rank --to. left and now are the results of Graph.Without.
func (f *topologyFlags) rankCutoffs(mesh *scenarios.Mesh, left *graph.Graph, now []int) (*graphview.Cutoffs, error) {
	c := &graphview.Cutoffs{Weight: f.source.column}
	var targets []int
	for _, name := range f.targets {
		to, err := mesh.ResolveNode(name)
		if err != nil {
			return nil, flagProblems("--to", err)
		}
		if now[to] < 0 {
			return nil, errors.New("--cut can't remove the --to node")
		}
		c.To = mesh.Nodes[to].ID
		if !slices.Contains(targets, now[to]) {
			targets, c.Targets = append(targets, now[to]), append(c.Targets, c.To)
		}
	}
	weights := slices.Repeat([]float64{1}, left.Nodes())
	if f.weights != nil {
		for i := range weights {
			weights[i] = f.weights[left.Name(i)]
		}
	}
	var err error
	c.Failures, c.Unreachable, err = left.RankCutoffsFromAll(targets, weights, f.all)
	for i, failure := range c.Failures {
		if ends := failure.Between; ends != nil {
			c.Failures[i].Name = mesh.CutName(ends[0], ends[1])
		}
	}
	return c, weakPointError("--rank", err)
}

// checkSize refuses a network that is too large for --rank or --suggest, before it is built.
func (f *topologyFlags) checkSize(nodes int64) error {
	const maxNodes = 1_000_000
	if nodes > maxNodes {
		return nil // validation has a better message
	}
	fewest := max(0, nodes-int64(len(f.cut))) // each --cut removes at most one node
	if err := graph.CheckRankSize(fewest); err != nil && f.rank && !f.ranksCutoffs() && !f.all {
		return weakPointError("--rank", err)
	}
	if f.suggest > 0 && graph.CheckSuggestSize(fewest) != nil {
		return weakPointError("--suggest", graph.CheckSuggestSize(nodes)) // the error names the size before the cuts
	}
	return nil
}

func weakPointError(flag string, err error) error {
	if errors.As(err, new(*graph.CostError)) {
		return fmt.Errorf("%s %w; use --all to run it anyway", flag, err)
	}
	return flagProblems(flag, err)
}
