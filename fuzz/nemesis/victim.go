package nemesis

import (
	"math/bits"
	"slices"
	"time"

	"meshsim/netmodel/graph"
	"meshsim/sim"
)

const maxRankedNodes = 200 // beyond that, ranking failures can cost more than a run

// A victimRule chooses an eligible node to crash for good, from the shape of the mesh and the seed's turn.
type victimRule func(shape *graph.Graph, eligible func(sim.NodeID) bool) (node sim.NodeID, found bool)

// victim chooses the node that crashes for good. If the rule finds none, it is a node of the first possible part,
// and so tends to carry traffic.
func (r *roller) victim(rule victimRule, parts []proposal, at time.Duration) (node sim.NodeID, found bool) {
	eligible := func(n sim.NodeID) bool {
		return r.mayTarget(n) && r.mayCrash(n) && !r.isAdversary(n) && !r.actsBetween(n, at, r.end)
	}
	if shape, err := r.mesh.Graph(); err == nil { // the runs report an error
		if node, found = rule(shape, eligible); found {
			return node, true
		}
	}
	for _, p := range parts {
		if n := p.part()[r.random.IntN(2)]; eligible(n) {
			return n, true
		}
	}
	return 0, false
}

// cutVertex is the victimRule by which consecutive seeds take the cut vertices in turn.
func (g *Generator) cutVertex(shape *graph.Graph, eligible func(sim.NodeID) bool) (node sim.NodeID, found bool) {
	cuts, _ := shape.CutPoints()
	cuts = without(cuts, func(n int) bool { return !eligible(sim.NodeID(n)) })
	if len(cuts) == 0 {
		return 0, false
	}
	return sim.NodeID(cuts[crashTurn(g.base.Seed)%uint64(len(cuts))]), true
}

// longDetour is the victimRule that follows the ranking of the other nodes: the worst for every fourth seed, the next
// for every eighth, and so on. It finds none for every second seed, because the ranking knows nothing of traffic.
func (g *Generator) longDetour(shape *graph.Graph, eligible func(sim.NodeID) bool) (node sim.NodeID, found bool) {
	turn := crashTurn(g.base.Seed)
	if turn%2 == 1 || len(g.mesh.Nodes) > maxRankedNodes {
		return 0, false
	}
	if err := shape.SetCosts(nil); err != nil { // ranks by latency, because by ETX it can take 100 times as long
		return 0, false
	}
	cuts, _ := shape.CutPoints()
	failures, _ := shape.RankFailures(true) // it has no limit to exceed
	var ranked []sim.NodeID
	for _, f := range failures {
		n, _ := g.mesh.Lookup(f.Name)
		if f.Kind == "node" && eligible(n) && !slices.Contains(cuts, int(n)) {
			ranked = append(ranked, n)
		}
	}
	rank := bits.TrailingZeros64(turn/2 + 1) // 0, 1, 0, 2, 0, 1, 0, 3, …
	if rank >= len(ranked) {
		return 0, false
	}
	return ranked[rank], true
}
