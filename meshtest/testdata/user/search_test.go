package main

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/trust"
)

// A generator's use during initialization must not keep it from recording rapid's variables later.
var _ = meshtest.Links().Example(1)

func pair(*rapid.T) *scenarios.Scenario {
	return &scenarios.Scenario{Version: 5, Duration: time.Second, Topology: schema.Topology{Kind: schema.Line{Nodes: 2}}}
}

func draw[V any](t *testing.T, g *rapid.Generator[V]) {
	rapid.Check(t, func(t *rapid.T) { g.Draw(t, "value") })
}

func TestCheck(t *testing.T)      { meshtest.Check(t, scenarios.Options{}, pair, nil) }
func TestFuzz(t *testing.T)       { meshtest.Fuzz(t, "calm.toml", 1, scenarios.Options{}) }
func TestScenarios(t *testing.T)  { draw(t, meshtest.Scenarios(meshtest.Limits{})) }
func TestTopologies(t *testing.T) { draw(t, meshtest.Topologies(4)) }
func TestLinks(t *testing.T)      { draw(t, meshtest.Links()) }
func TestFaults(t *testing.T)     { draw(t, meshtest.Faults(pair(nil))) }

func TestTrust(t *testing.T) {
	builtIn := func(world.NodeEnv) (trust.Model, error) { return trust.StateMachine{}, nil }
	meshtest.CheckTrust(t, scenarios.Options{NewTrust: builtIn}, meshtest.TrustRule{})
}
