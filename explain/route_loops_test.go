package explain_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

const (
	loopRecipe = "traffic.lost_by.no_route + traffic.lost_by.duplicate + traffic.out_of_hops == 0"

	loopRing = `version = 5
duration = "10s"
topology = { kind = "ring", nodes = 5 }
traffic = [{ from = "n0", to = "n2", rate = "10/s", stop = "9s" }]
`
	staticLoop    = loopRing + `routing = { strategy = "static", file = "testdata/loop.csv" }`
	staticDeadEnd = loopRing + `routing = { strategy = "static", file = "testdata/dead-end.csv" }`
	brokenRing    = loopRing + `fault = [{ kind = "link_down", links = [["n1", "n2"]], at = "2s", until = "4s" }]`
)

// staleOrigin keeps the first next hop for its own messages, so it and a relay can point at each other.
type staleOrigin struct {
	oracle mesh.Oracle
	next   sim.NodeID
}

func (p *staleOrigin) Next(v mesh.View, e *mesh.Envelope, from sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if from == sim.NoNode && p.next != sim.NoNode {
		return append(buf, p.next)
	}
	next, ok := p.oracle.NextHop(v.Self(), e.Destination)
	if !ok {
		return buf
	}
	if !e.IsProbe() {
		p.next = next
	}
	return append(buf, next)
}

var withStaleOrigin = scenarios.Options{NewPolicy: func(env world.NodeEnv) (mesh.ForwardingPolicy, error) {
	return &staleOrigin{env.Oracle, sim.NoNode}, nil
}}

func expecting(t *testing.T, scenario, condition string) *schema.Scenario {
	return mustLoad(t, scenario, fmt.Sprintf("expect = [{ at_end = %q }]", condition))
}

func TestLoopRecipeFailsAndIsExplained(t *testing.T) {
	recipes, err := os.ReadFile("../docs/scenarios/write-expectations.md")
	require.NoError(t, err)
	require.Contains(t, string(recipes), `"`+loopRecipe+`"`)
	assert.True(t, mustRun(t, expecting(t, brokenRing, loopRecipe), scenarios.Options{}).OK)

	explained := func(scenario string, o scenarios.Options) string {
		p, err := explain.OfScenario(expecting(t, scenario, loopRecipe), o)
		require.NoError(t, err)
		x, err := explain.ExplainFailure(p)
		require.NoError(t, err)
		return textOf(x)
	}
	const loop = " (routing loop: n0 → n1 → n0)"
	static, stale := explained(staticLoop, scenarios.Options{}), explained(brokenRing, withStaleOrigin)
	assert.Contains(t, static, "no_route at n1"+loop)
	assert.Contains(t, static, "its route to n2 leads back"+loop)
	assert.Contains(t, stale, "duplicate at n0"+loop)
	assert.Contains(t, stale, "n0 drops it as a duplicate"+loop)
	assert.NotContains(t, explained(staticDeadEnd, scenarios.Options{}), "routing loop")

	route, err := explain.ExplainRoute(past(t, mustLoad(t, staticLoop)), "n0", "n2", time.Second)
	require.NoError(t, err)
	assert.Contains(t, textOf(route), "the next hops to n2 form a loop: n1 → n0 → n1")
}

func TestLoopCounterWarns(t *testing.T) {
	const (
		noLoops  = "drops.loop == 0"
		isolated = loopRing + `fault = [{ kind = "isolate", nodes = "n2", at = "5s" }]`
	)
	for name, c := range map[string]struct {
		scenario, condition, want string
		options                   scenarios.Options
	}{
		"static":          {scenario: staticLoop, condition: noLoops, want: "no_route"},
		"one flow":        {scenario: staticLoop, condition: "traffic.flows.t1.lost_by.loop == 0", want: "no_route"},
		"one sender":      {scenario: staticLoop, condition: "node('n0').traffic.lost_by.loop == 0", want: "no_route"},
		"sessions":        {scenario: staticLoop + "\nsession.enabled = true", condition: noLoops, want: "no_route"},
		"policy":          {scenario: brokenRing, condition: noLoops, options: withStaleOrigin, want: "duplicate"},
		"another cause":   {scenario: staticLoop, condition: noLoops + " and drops.duplicate == 0", want: "no_route"},
		"drops are read":  {scenario: staticLoop, condition: noLoops + " and drops.no_route > 0"},
		"losses are read": {scenario: staticLoop, condition: noLoops + " and traffic.lost_by.no_route > 0"},
		"failed":          {scenario: staticLoop, condition: "drops.loop > 0"},
		"no loop counter": {scenario: staticLoop, condition: "traffic.sent > 0"},
		"healthy":         {scenario: brokenRing, condition: noLoops},
		"no relays":       {scenario: loopRing + `routing.strategy = "direct"`, condition: noLoops},
		"flood":           {scenario: isolated + "\nrouting.strategy = 'flood'", condition: noLoops},
	} {
		t.Run(name, func(t *testing.T) {
			got := mustRun(t, expecting(t, c.scenario, c.condition), c.options).Expectations[0]
			if c.want == "" {
				assert.NotEqual(t, scenarios.Vacuous, got.Verdict, got.Note)
				return
			}
			assert.Equal(t, scenarios.Vacuous, got.Verdict)
			assert.Contains(t, got.Note, "also check traffic.lost_by."+c.want)
		})
	}
}

// deadEnd has no next hop for any message.
type deadEnd struct{}

func (deadEnd) Next(_ mesh.View, _ *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	return buf
}

func TestLoopWarningIgnoresBroadcasts(t *testing.T) {
	broadcasts := strings.Replace(loopRing, `to = "n2"`, `to = "*"`, 1)
	options := scenarios.Options{NewPolicy: func(world.NodeEnv) (mesh.ForwardingPolicy, error) { return deadEnd{}, nil }}
	r := mustRun(t, expecting(t, broadcasts, "drops.loop == 0"), options)
	require.True(t, r.OK)
	require.Positive(t, r.Metrics.Traffic.LostBy.Of(trace.NoRoute.LossCause()))
	assert.NotContains(t, fmt.Sprint(r.Warnings), "routing loop")
}
