package main

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

// TestArrives must fail, because the policy forwards into dead ends.
func TestArrives(t *testing.T) {
	meshtest.CheckRouting(t, scenarios.Options{NewPolicy: newOnward}, meshtest.Promise{Nodes: 8})
}

// TestAllArrive must fail too.
func TestAllArrive(t *testing.T) {
	meshtest.Check(t, scenarios.Options{NewPolicy: newOnward}, func(t *rapid.T) *scenarios.Scenario {
		s := meshtest.Scenarios(meshtest.Limits{Nodes: 8}).Draw(t, "scenario")
		s.Expects = []schema.Expect{{Name: "all arrive", AtEnd: "traffic.availability == 1"}}
		return s
	}, nil)
}

func TestLiteralIsDeterministic(t *testing.T) {
	s := &scenarios.Scenario{
		Name:     "literal",
		Duration: 3 * time.Second,
		Topology: schema.Topology{Kind: schema.Ring{Nodes: 4}},
		Expects:  []schema.Expect{{AtEnd: "program('n0').pings >= 4"}},
	}
	meshtest.SameTwice(t, s, scenarios.Options{NewProtocols: newPinger})
}
