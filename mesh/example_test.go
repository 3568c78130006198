package mesh_test

import (
	"fmt"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
)

// ringNode delivers the envelopes that are addressed to it, and passes the others round a ring.
type ringNode struct{ self, next sim.NodeID }

func (n ringNode) Step(_ clock.Time, in *mesh.Input, out *mesh.Outbox) {
	if in.Kind != mesh.Submit && in.Kind != mesh.Arrive {
		return
	}
	if in.Envelope.Destination == n.self {
		out.Deliver(in.Envelope)
	} else {
		out.Send(in.Envelope, []sim.NodeID{n.next})
	}
}

// A unit test of a node needs no network: give the node inputs, and read its outbox.
// The examples of package scenarios run nodes, policies and protocols in a whole mesh.
func Example() {
	var node mesh.Node = ringNode{self: 1, next: 2}
	var out mesh.Outbox
	for _, destination := range []sim.NodeID{1, 3} {
		e := &mesh.Envelope{Origin: 0, Destination: destination, Hops: []sim.NodeID{1}}
		node.Step(0, &mesh.Input{Kind: mesh.Arrive, From: 0, Envelope: e}, &out)
	}

	for _, act := range out.Acts {
		switch act.Kind {
		case mesh.ActDeliver:
			fmt.Println("delivers the envelope for node", act.Envelope.Destination)
		case mesh.ActSend:
			fmt.Println("forwards the envelope for node", act.Envelope.Destination, "to", act.To)
		}
	}
	// Output:
	// delivers the envelope for node 1
	// forwards the envelope for node 3 to [2]
}
