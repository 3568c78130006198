package managed

import (
	"meshsim/mesh"
	"meshsim/sim"
)

// Leaf is the policy of a mute node under plain flooding or gossip. It sends the node's own
// envelopes as Own does, and relays nothing.
type Leaf struct{ Own mesh.Flood }

// Next implements mesh.ForwardingPolicy.
func (l Leaf) Next(v mesh.View, e *mesh.Envelope, from sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if from != sim.NoNode {
		return buf
	}
	return l.Own.Next(v, e, from, buf)
}

// Radiates implements mesh.RadiatingPolicy.
func (l Leaf) Radiates(_ mesh.View, _ *mesh.Envelope, from sim.NodeID) (mesh.Air, bool) {
	return mesh.Air{}, from == sim.NoNode && l.Own.Fanout == 0
}
