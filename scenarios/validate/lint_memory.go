package validate

import (
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
)

// Bytes that a node keeps for every other node, from its start.
const (
	trustBytes = 32
	routeBytes = 56
)

// lintMemory warns about protocols whose memory grows with the square of the nodes, before
// the run takes it.
func lintMemory(b *assemble.Builder, r *schema.Report) {
	const gigabyte, much = 1_000_000_000, 8
	var perPair int64
	if b.Meets() {
		perPair += trustBytes
	}
	if b.Scenario.Routing.Learns() {
		perPair += routeBytes
	}
	nodes := int64(len(b.Mesh.Nodes))
	if need := nodes * nodes * perPair / gigabyte; need >= much {
		r.Lint("memory", "topology", nil, "has %d nodes that each store trust or routes for all others, which needs at least %d GB", nodes, need)
	}
}
