package features_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/tests/scenariotest"
)

func TestBrokenDelayTolerantNetworksFail(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, set string }{
		{"village-bus", "routing.strategy=flood"},
		{"village-bus", "store.size=5"},
		{"village-bus", "store.lifetime=4h"},
		{"moon-rovers", `fault=[{ kind = "link_down", links = "rover-1-rover-2", at = "0s" }]`},
		{"moon-rovers", `fault=[{ kind = "crash", nodes = "relay", at = "45m", until = "50m", lose = "state" }]`},
		{"forty-walkers", "topology.range=10m"},
	} {
		s := scenariotest.Load(t, c.name, scenarios.WithSet(c.set))
		assert.Equal(t, "failed", scenariotest.Run(t, s, scenarios.Options{}).Verdict, "%s with %s", c.name, c.set)
	}
}
