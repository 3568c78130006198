package rules

import "meshsim/sim"

// mayHaveSkipped reports whether a poll may have counted a peer as asked, because their session was stalled.
func (m *claimState) mayHaveSkipped(c *claim, peer sim.NodeID) bool {
	return peer != c.received.Peer && m.Stalls.Possible(c.Node(), peer, c.received.T, m.Now())
}

// allowForStalls makes a poll uncertain once it may have skipped a peer, since whole rounds may then leave no event.
func (m *roundsModel) allowForStalls(c *claim) {
	for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
		c.uncertain = c.uncertain || m.mayHaveSkipped(c, peer)
	}
}
