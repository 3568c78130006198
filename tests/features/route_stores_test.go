package features_test

import (
	"testing"

	"meshsim/tests/scenariotest"
)

// On a long path without faults, most strategies keep a message, or their neighbours decline it.
// routeCase fails if the route and the real messages disagree about that.
func TestRouteAgreesWithEveryStoreStrategy(t *testing.T) {
	t.Parallel()
	for _, routing := range scenariotest.StoreStrategies {
		t.Run(routing, func(t *testing.T) {
			routeCase(t, routing, linked("a-b", "b-c", "c-d", "d-e", "e-z"))
		})
	}
}
