package property_test

import (
	"pgregory.net/rapid"

	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// property is a meshtest.Property for the type of scenario that the module's inner packages take.
type property func(*schema.Scenario) ([]trace.Sink, func(*scenarios.Result) error)

// builtInPromise is that of link_state and distance_vector. The seed of each example selects one of them.
func builtInPromise() meshtest.Promise {
	return meshtest.Promise{Nodes: testsize.Pick(12, 50), Paths: meshtest.Fastest, Configure: func(s *scenarios.Scenario) {
		if s.Seed/4%2 == 1 { // the lower bits decide whether an example runs twice
			s.Routing.Strategy = "distance_vector"
		}
	}}
}

func checkProperty(t rapid.TB, o scenarios.Options, draw func(*rapid.T) *schema.Scenario, p property) {
	t.Helper()
	meshtest.CheckProperty(t, o,
		func(t *rapid.T) *scenarios.Scenario { return (*scenarios.Scenario)(draw(t)) },
		func(s *scenarios.Scenario) ([]trace.Sink, func(*scenarios.Result) error) {
			return p((*schema.Scenario)(s))
		})
}

// inner adapts one of the three main properties.
func inner(p meshtest.Property) property {
	return func(s *schema.Scenario) ([]trace.Sink, func(*scenarios.Result) error) {
		return p((*scenarios.Scenario)(s))
	}
}
