package property_test

import (
	"pgregory.net/rapid"

	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// property is a meshtest.Property for the type of scenario that the module's inner packages take.
type property func(*schema.Scenario) ([]trace.Sink, func(*scenarios.Result) error)

func checkProperty(t rapid.TB, o scenarios.Options, draw func(*rapid.T) *schema.Scenario, p property) {
	t.Helper()
	meshtest.CheckProperty(t, o,
		func(t *rapid.T) *scenarios.Scenario { return (*scenarios.Scenario)(draw(t)) },
		func(s *scenarios.Scenario) ([]trace.Sink, func(*scenarios.Result) error) {
			return p((*schema.Scenario)(s))
		})
}

// inner adapts one of the properties that users copy.
func inner(p meshtest.Property) property {
	return func(s *schema.Scenario) ([]trace.Sink, func(*scenarios.Result) error) {
		return p((*scenarios.Scenario)(s))
	}
}
