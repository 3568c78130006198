package meshtest_test

import (
	"fmt"

	"pgregory.net/rapid"

	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

// Generators of rapid draw whole scenarios. What a property needs is added to them.
func ExampleScenarios() {
	lossy := rapid.Custom(func(t *rapid.T) *scenarios.Scenario {
		s := meshtest.Scenarios(meshtest.Limits{Nodes: 8, Lossy: true}).Draw(t, "scenario")
		s.Session.Enabled = true
		s.Expects = []schema.Expect{{Name: "sessions repeat what is lost", AtEnd: "traffic.delivery_ratio == 1"}}
		return s
	})
	s := lossy.Example(1)
	r, err := s.Run(scenarios.Options{})
	fmt.Println(r.Verdict, err)
	// Output:
	// passed <nil>
}
