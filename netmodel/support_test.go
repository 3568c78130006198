package netmodel

import (
	"time"

	"meshsim/sim"
)

// Distance returns the sum of mean latencies along the path given by NextHop, and its
// number of links. It reports false if there is no path. Ask for one destination after the
// other: a large network keeps only the paths to the latest one.
func (n *Network) Distance(from, to sim.NodeID) (latency time.Duration, hops int, ok bool) {
	return n.used.distance(from, to)
}

// MaxRadius is the largest radius of Geometric. From √2 on, all nodes are linked.
const MaxRadius = 2 * Billionths
