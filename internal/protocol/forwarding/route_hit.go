package forwarding

import "meshsim/sim"

// IsHit reports whether a route has a node or a link that a fault changes.
// It ignores the direction of a link, since routing and sessions need both.
func IsHit(route []sim.NodeID, hasNode func(sim.NodeID) bool, hasLink func(from, to sim.NodeID) bool) bool {
	for i, node := range route {
		if hasNode(node) {
			return true
		}
		if i > 0 && (hasLink(route[i-1], node) || hasLink(node, route[i-1])) {
			return true
		}
	}
	return false
}
