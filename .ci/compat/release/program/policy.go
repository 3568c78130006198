package main

import (
	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

type onward struct{}

func newOnward(world.NodeEnv) (mesh.ForwardingPolicy, error) { return onward{}, nil }

func (onward) Next(v mesh.View, e *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	for _, n := range v.Neighbours() {
		if v.Usable(e, n) {
			return append(buf, n)
		}
	}
	return buf // no route
}
