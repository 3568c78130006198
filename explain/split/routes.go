package split

import (
	"meshsim/netmodel/graph"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// AlongRoutes returns the nodes on the routes between some pairs, in both directions, and on their detours around
// the scenario's faults and adversaries. It returns nil for an invalid scenario.
func AlongRoutes(s *schema.Scenario, pairs [][2]sim.NodeID) map[sim.NodeID]bool {
	n, err := networkOf(s)
	if err != nil {
		return nil
	}
	whole, err := n.mesh.Graph()
	if err != nil {
		return nil
	}
	situations := [][]cut{nil}
	for _, f := range n.faults {
		situations = append(situations, n.cutsOf(n.activeAt(f.At)))
	}
	if len(s.Adversaries) > 0 {
		for _, cuts := range situations {
			situations = append(situations, append(cuts, n.adversaries))
		}
	}
	nodes := map[sim.NodeID]bool{}
	for _, cuts := range situations {
		g := withoutCuts(whole, cuts)
		for _, pair := range pairs {
			nodes[pair[0]], nodes[pair[1]] = true, true
			there, _ := g.Route(int(pair[0]), int(pair[1]))
			back, _ := g.Route(int(pair[1]), int(pair[0]))
			for _, node := range append(there.Path, back.Path...) {
				nodes[sim.NodeID(node)] = true
			}
		}
	}
	return nodes
}

func withoutCuts(g *graph.Graph, cuts []cut) *graph.Graph {
	var severed [][2]int
	for _, l := range g.Links() {
		if anySevers(cuts, sim.NodeID(l.From), sim.NodeID(l.To)) {
			severed = append(severed, [2]int{l.From, l.To})
		}
	}
	left, _ := g.Without(nil, severed)
	return left
}
