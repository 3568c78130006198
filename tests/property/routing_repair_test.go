package property_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"pgregory.net/rapid"

	"meshsim/scenarios/gen"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

// The properties would prove nothing if their scenarios were easy enough for nodes that never repeat a lost update.
func TestRoutingGuaranteesNeedRepair(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	fails := func(strategy string, bug wrongCode, draw scenarioOnGraph, property property) bool {
		for example := range 100 {
			s := rapid.Custom(func(t *rapid.T) *schema.Scenario { return (*schema.Scenario)(draw(t, gen.Connected(50))) }).Example(example)
			if s.Routing.Strategy != strategy || s.Link.Bandwidth != 0 { // congestion must not be the cause
				continue
			}
			sinks, holds := property(s)
			if err := holds(bug.run(t, s, sinks...)); err != nil {
				t.Logf("%s, example %d: %v", strategy, example, err)
				return true
			}
		}
		return false
	}
	assert.True(t, fails("link_state", wrongNode(neverResend), routingScenario, inner(routingProperty)))
	assert.True(t, fails("distance_vector", neverRefresh, routingScenario, inner(routingProperty)))
	assert.True(t, fails("link_state", wrongNode(neverResend), hopLimitScenario, inner(hopLimitProperty)))
}
