package main

import (
	"slices"

	"meshsim/sim"
)

// neighbours returns the nodes that are in contact now. env.Neighbours has those of the whole run.
func (n *node) neighbours() []sim.NodeID {
	isAway := func(peer sim.NodeID) bool { return !n.env.InContact(peer) }
	return slices.DeleteFunc(slices.Clone(n.env.Neighbours), isAway)
}

// canSendTo reports whether a node is one of the neighbours. The sender of a packet may not be: its
// link may be one-way, or the contact may have ended since.
func (n *node) canSendTo(peer sim.NodeID) bool {
	return slices.Contains(n.env.Neighbours, peer) && n.env.InContact(peer)
}
