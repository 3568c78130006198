package selfcheck

import (
	"slices"
	"time"

	"meshsim/mesh"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// variant returns a copy of the scenario for an oracle to modify. It uses modelled signatures,
// because real ones give the same results and the original run has already tested them.
func (c *inspection) variant() *schema.Scenario {
	s := c.Schema().Clone()
	s.Wire.Signatures = string(mesh.Modelled)
	s.Session.MTU = assemble.SessionMTU(s, c.Mesh) // the default would change with links and faults
	return s
}

// maxDrain is how long a variant continues after its last message. It is longer than any delivery
// over clean links takes.
const maxDrain = 5 * time.Minute

// routeBy replaces the routing with a strategy that needs no hellos, and lifts its limits.
func routeBy(s *schema.Scenario, strategy string) {
	r := &s.Routing
	r.Strategy, r.File, r.MaxHops, r.Fanout, r.SeenMax, r.SilentBreaks = strategy, "", 255, 0, 65536, false
}

// hasSybils reports whether the mesh includes Sybil identities. If it does, removing the
// adversaries would change the mesh.
func (c *inspection) hasSybils() bool {
	return slices.ContainsFunc(c.Mesh.Nodes, func(n topology.MeshNode) bool { return n.Host != "" })
}

// neighbours lists the nodes to which each node has a link, and reports whether all links are
// bidirectional.
func (c *inspection) neighbours() (links [][]int, both bool) {
	links, both = make([][]int, len(c.Mesh.Nodes)), true
	for _, l := range c.Mesh.Links {
		links[l.From] = append(links[l.From], int(l.To))
		_, back := c.Mesh.Find(l.To, l.From)
		both = both && back
	}
	return links, both
}

// distances returns the hop count from a node to every other node, or −1 where there is no path.
func distances(links [][]int, from int) []int {
	of := make([]int, len(links))
	for i := range of {
		of[i] = -1
	}
	of[from] = 0
	for queue := []int{from}; len(queue) > 0; queue = queue[1:] {
		for _, to := range links[queue[0]] {
			if of[to] < 0 {
				of[to] = of[queue[0]] + 1
				queue = append(queue, to)
			}
		}
	}
	return of
}
