package main

import (
	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// counter implements counter-based flooding. A node relays after a random back-off, unless it has
// heard enough copies of the envelope by then.
type counter struct {
	mesh.Flood // for wires

	enough     int
	duplicates map[trace.EnvelopeID]int
}

// newCounter returns a node's policy, or nil to keep the scenario's strategy if copies is 0.
func newCounter(env world.NodeEnv) (mesh.ForwardingPolicy, error) {
	var params struct{ Copies int }
	if err := env.Params.Decode(&params); err != nil || params.Copies == 0 {
		return nil, err
	}
	return &counter{enough: params.Copies, duplicates: map[trace.EnvelopeID]int{}}, nil
}

// Radiates implements mesh.RadiatingPolicy.
func (c *counter) Radiates(_ mesh.View, _ *mesh.Envelope, from sim.NodeID) (mesh.Air, bool) {
	if from == sim.NoNode {
		return mesh.Air{}, true // the origin uses the channel's own back-off
	}
	return mesh.Air{Window: 128}, true
}

// Cancels implements mesh.CancellingPolicy. The router calls it for each genuine duplicate.
func (c *counter) Cancels(_ mesh.View, e *mesh.Envelope, _ sim.NodeID) bool {
	c.duplicates[e.ID]++
	return 1+c.duplicates[e.ID] >= c.enough
}
