package graphview

import (
	"cmp"
	"slices"

	"meshsim/internal/text/trustmark"
	"meshsim/report/draw"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/suite"
)

// failureResult is a way in which a single failure can end. Shapes and dashes differ too, so that colour isn't needed.
type failureResult struct {
	node trustmark.Mark
	link draw.Stroke
}

const circle = "M-1 0a1 1 0 1 0 2 0a1 1 0 1 0-2 0Z"

var (
	brokeCheck = &failureResult{
		trustmark.Mark{Name: "failed", Colour: "#c81d25", Path: "M-1-1H1V1H-1Z"},
		draw.Stroke{Text: "failed", Colour: "#c81d25", Width: 4},
	}
	cutOffOnly = &failureResult{
		trustmark.Mark{Name: "passed, but cut nodes off", Colour: "#f0a030", Path: "M0-1.3L1.3 0 0 1.3-1.3 0Z"},
		draw.Stroke{Text: "passed, but cut nodes off", Colour: "#d07800", Width: 4, Dashes: "8 3"},
	}
	provedNothing = &failureResult{
		trustmark.Mark{Name: "vacuous", Colour: "#b080d0", Path: "M0-1.2L1.15 .8H-1.15Z"},
		draw.Stroke{Text: "vacuous", Colour: "#8050b0", Width: 3, Dashes: "3 3"},
	}
	survived = &failureResult{
		trustmark.Mark{Name: "passed", Colour: "#1f5a92", Path: circle},
		draw.Stroke{Text: "passed", Colour: "#1f5a92", Width: 1.6},
	}
	notTested = &failureResult{
		trustmark.Mark{Name: "not tested", Colour: "#ffffff", Path: circle},
		draw.Stroke{Text: "not tested", Colour: "#b8c0c8", Width: 1},
	}
)

func resultOf(r *suite.Run) *failureResult {
	switch {
	case r.Result.Verdict == scenarios.Failed:
		return brokeCheck
	case run.VerdictOfChecks(r.Result) == scenarios.Vacuous:
		return provedNothing
	case len(r.Result.FinalRoutes.CutOff) > 0:
		return cutOffOnly
	}
	return survived
}

// FailuresPicture draws each link and node by the worst result of its own failure and those of its groups.
// Pairs have no place on it. The runs are sorted worst first.
func FailuresPicture(s *schema.Scenario, mesh *scenarios.Mesh, runs []*suite.Run) *draw.Picture {
	results := map[[2]int]*failureResult{} // a node is the pair of itself
	caption := "Each link and node shows the result of the run in which it fails alone"
	for _, r := range runs {
		add := func(a, b sim.NodeID) {
			pair := [2]int{int(min(a, b)), int(max(a, b))}
			results[pair] = cmp.Or(results[pair], resultOf(r))
		}
		switch r.Failure.Kind {
		case topology.PairFailure:
			continue
		case topology.GroupFailure:
			caption = "Each link and node shows the worst result of the runs in which it fails, alone or with its group"
		}
		for _, node := range r.Failure.Nodes {
			add(node, node)
		}
		for _, link := range r.Failure.Links {
			add(link.From, link.To)
		}
	}
	resultAt := func(a, b int) *failureResult { return cmp.Or(results[[2]int{min(a, b), max(a, b)}], notTested) }
	p := &draw.Picture{
		Title: s.Name, Caption: caption,
		Field: FieldOf(s, mesh), At: s.EachFailure.At, Legend: []draw.Symbol{},
	}
	var used []*failureResult
	for i, n := range mesh.Nodes {
		result := resultAt(i, i)
		used = append(used, result)
		p.Nodes = append(p.Nodes, draw.Node{ID: n.ID, Label: n.Label, Place: n.Place, Symbols: []draw.Symbol{result.symbol()}})
	}
	for _, result := range []*failureResult{brokeCheck, cutOffOnly, provedNothing, survived, notTested} {
		if slices.Contains(used, result) {
			p.Legend = append(p.Legend, result.symbol())
		}
	}
	for _, l := range mesh.Links {
		from, to := int(l.From), int(l.To)
		p.Links = append(p.Links, draw.Link{From: from, To: to, IsUntimed: true, Stroke: &resultAt(from, to).link})
	}
	return p
}

func (r *failureResult) symbol() draw.Symbol { return draw.Symbol{Text: r.node.Name, SVG: r.node.SVG} }
