package usercode

import "meshsim/sim"

// Routers says at which nodes users' code decides where the scenario's traffic goes. An application on a
// built-in node does not, even if it relays its own messages. Results embed it, which adds nothing to their public API.
type Routers struct{ custom map[sim.NodeID]bool }

// NewRouters records the nodes 0 … n−1 that isBuiltIn rejects.
func NewRouters(n int, isBuiltIn func(sim.NodeID) bool) Routers {
	custom := map[sim.NodeID]bool{}
	for id := range sim.NodeID(n) {
		if !isBuiltIn(id) {
			custom[id] = true
		}
	}
	return Routers{custom}
}

func (r Routers) customRouters() map[sim.NodeID]bool { return r.custom }

// RoutersOf returns the set of nodes that the Routers embedded in v record.
func RoutersOf(v interface{ customRouters() map[sim.NodeID]bool }) map[sim.NodeID]bool {
	return v.customRouters()
}
