package property_test

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

func TestRoutesRecover(t *testing.T) {
	meshes := meshtest.Scenarios(meshtest.Limits{Nodes: 50, Faults: 3, Duration: 45 * time.Second})
	meshtest.Check(t, scenarios.Options{}, func(t *rapid.T) *scenarios.Scenario {
		s := meshes.Draw(t, "scenario")
		s.Routing.Strategy = "link_state"
		s.Routing.MaxHops = 50
		s.Traffic = nil // the expectation checks the route between every two nodes
		s.Expects = []schema.Expect{{AtEnd: "routing.reachability == 1"}}
		return s
	}, nil)
}
