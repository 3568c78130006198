package campaign

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// staticRouter routes along a line. Its bug is that it keeps the route to a node that has crashed.
type staticRouter struct{ self sim.NodeID }

func (staticRouter) Step(clock.Time, *mesh.Input, *mesh.Outbox) {}

func (n staticRouter) Route(e *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if e.Destination < n.self {
		return append(buf, n.self-1)
	}
	return append(buf, n.self+1)
}

// staticRouters have a check that built-in nodes violate, so those are no repair.
func staticRouters() scenarios.Options {
	changesRoute := func(e *trace.Event) string {
		if e.Kind == trace.RouteChanged {
			return "a route has changed"
		}
		return ""
	}
	return scenarios.Options{
		NewNode: func(env world.NodeEnv) (mesh.Node, error) { return staticRouter{env.Self}, nil },
		NewChecks: func([]string) []trace.CheckingSink {
			return []trace.CheckingSink{trace.NewCheck("static", changesRoute)}
		},
	}
}

func TestShrunkFailurePassesOnceItsBugIsFixed(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, expression := range []string{"routing.converged", "routing.honest.converged"} {
		s := must(load.Bytes(fmt.Appendf(nil, `version = 5
duration = "20s"
topology = { kind = "line", nodes = 6 }
routing.strategy = "link_state"
fault = [{ kind = "crash", nodes = "n0", at = "2s" }]
expect = [{ at_end = %q }]
`, expression), "line.toml"))
		got, err := Shrinker{}.Shrink(assemble.WithNodes(s, staticRouters()))
		require.NoError(t, err)
		assert.True(t, got.Done)
		assert.Len(t, nodeIDs(got.Scenario), 3, "one node crashes, and a pair is left to check")
		assert.Equal(t, scenarios.Failed, must(run.Run(got.Scenario, scenarios.Options{})).Verdict)
		fixed := assemble.WithNodes(got.Scenario, scenarios.Options{})
		assert.Equal(t, scenarios.Passed, must(run.Run(fixed, scenarios.Options{})).Verdict, expression)
	}
}
