//go:build full

package reference

import (
	"fmt"
	"slices"

	"meshsim/sim"
)

// level returns a node's trust in a peer at t, in a mesh without anchors.
func (h *history) level(node, peer sim.NodeID, t instant) string {
	level := "unknown"
	for _, c := range h.levels {
		if c.pair == (direction{node, peer}) && c.at <= t {
			level = c.level
		}
	}
	return level
}

func (h *history) runningHonest(t instant) (nodes []sim.NodeID) {
	var isUp [trustingNodes]bool
	for _, s := range h.switches {
		if s.at <= t {
			isUp[s.node] = s.isUp
		}
	}
	for node := range sim.NodeID(trustingNodes) {
		if isUp[node] && !slices.Contains(h.liars, node) {
			nodes = append(nodes, node)
		}
	}
	return nodes
}

var isTrusted = condition{expr: "trust('n0', 'n1') == 'trusted'", at: func(h *history, t instant) answers {
	return answer(h.level(0, 1, t) == "trusted")
}}

// trustedAtLeast is a limit on trust.trusted_ratio. Half of the honest nodes, or fewer, can't meet it on behalf of the others.
func trustedAtLeast(percent int) condition {
	return condition{expr: fmt.Sprintf("trust.trusted_ratio >= '%d%%'", percent), at: func(h *history, t instant) answers {
		running, trusted := h.runningHonest(t), 0
		for _, node := range running {
			for _, peer := range running {
				trusted += count(h.level(node, peer, t) == "trusted")
			}
		}
		a := atLeast(percent, trusted, len(running)*(len(running)-1))
		honest := trustingNodes - len(h.liars)
		if a == yes && 2*len(running) <= honest && atLeast(percent, trusted, honest*(honest-1)) == no {
			return void
		}
		return a
	}}
}

// exposedAtLeast is a limit on trust.exposed_ratio.
func exposedAtLeast(percent int) condition {
	return condition{expr: fmt.Sprintf("trust.exposed_ratio >= '%d%%'", percent), at: func(h *history, t instant) answers {
		running, exposed := h.runningHonest(t), 0
		if len(running) == 0 {
			return void
		}
		for _, liar := range h.liars {
			exposed += count(slices.ContainsFunc(running, func(node sim.NodeID) bool { return h.level(node, liar, t) == "blocked" }))
		}
		return atLeast(percent, exposed, len(h.liars))
	}}
}
