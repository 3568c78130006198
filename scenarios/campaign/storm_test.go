package campaign

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

type plainWrapper struct{ mesh.Node }

func (w plainWrapper) Unwrap() mesh.Node { return w.Node }

type routingWrapper struct{ plainWrapper }

func (routingWrapper) Route(_ *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	return buf
}

type idleNode struct{}

func newIdleNode(world.NodeEnv) (mesh.Node, error) { return idleNode{}, nil }

func (idleNode) Step(clock.Time, *mesh.Input, *mesh.Outbox) {}

type reportingWrapper struct{ plainWrapper }

func (w reportingWrapper) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	w.Node.Step(now, in, out)
	if in.Kind == mesh.Start {
		out.Event("route_changed", map[string]any{"destination": "n0", "next": ""})
	}
}

func wrappedIn(wrap func(plainWrapper) mesh.Node) func(world.NodeEnv) (mesh.Node, error) {
	return func(env world.NodeEnv) (mesh.Node, error) {
		inner, err := env.BuiltIn()
		return wrap(plainWrapper{inner}), err
	}
}

func newFirstFree(world.NodeEnv) (mesh.ForwardingPolicy, error) { return firstFree{}, nil }

func stormCampaign(t *testing.T, judge string, code scenarios.Options) *Campaign {
	s, err := load.Bytes([]byte(`version = 5
duration = "2s"
topology = { kind = "line", nodes = 3 }
fuzz = { kinds = ["link_down"]`+judge+` }`), "storm.toml")
	require.NoError(t, err)
	return &Campaign{Scenario: (*scenarios.Scenario)(assemble.WithNodes(s, code)), Seed: 2, Runs: 1, Faults: true}
}

const (
	byRecovery = "" // the default
	asWritten  = `, judge = "all"`
)

func TestOnlyCustomRoutingGetsStorms(t *testing.T) {
	type code = scenarios.Options
	plain := wrappedIn(func(w plainWrapper) mesh.Node { return w })
	routing := wrappedIn(func(w plainWrapper) mesh.Node { return routingWrapper{w} })
	reporting := wrappedIn(func(w plainWrapper) mesh.Node { return reportingWrapper{w} })
	noPolicy := func(world.NodeEnv) (mesh.ForwardingPolicy, error) { return nil, nil }
	loopFree := func(names []string) []trace.CheckingSink { return []trace.CheckingSink{trace.NewLoopFree(names)} }
	perRun := func([]string) assemble.Code { return assemble.Code{NewPolicy: newFirstFree} }
	for name, test := range map[string]struct {
		judge string
		code  code
		want  bool
	}{
		"built-in":             {byRecovery, code{}, false},
		"wrapper":              {byRecovery, code{NewNode: plain}, false},
		"declined policy":      {byRecovery, code{NewPolicy: noPolicy}, false},
		"judged as written":    {asWritten, code{NewPolicy: newFirstFree}, false},
		"policy from PerRun":   {byRecovery, code{PerRun: perRun}, true},
		"wrapper and policy":   {byRecovery, code{NewNode: plain, NewPolicy: newFirstFree}, true},
		"wrapper that routes":  {byRecovery, code{NewNode: routing}, true},
		"wrapper that reports": {byRecovery, code{NewNode: reporting, NewChecks: loopFree}, true},
		"whole node":           {byRecovery, code{NewNode: newIdleNode}, true},
	} {
		c := stormCampaign(t, test.judge, test.code)
		r, err := c.Run()
		require.NoError(t, err, name)
		require.Empty(t, r.Signatures, name)
		assert.Equal(t, test.want, r.Faults.Runs > stormsPerSeed, name)
		assert.Equal(t, test.want, slices.ContainsFunc(r.Omissions, func(o Omission) bool { return o.Reason == bareRun }), name)
	}
}

func TestUsersChecksApplyToStorms(t *testing.T) {
	c := stormCampaign(t, byRecovery, scenarios.Options{NewNode: newIdleNode})
	c.Scenario.Routing.Strategy = "distance_vector"
	c.Scenario.NodeDefaults.Params = map[string]any{"unread": true}
	c.OnNote = func(_, _ string) {}
	checked := 0
	c.Oracles = []Oracle{{Name: "counts", Check: func(*Case) string { checked++; return "" }}}
	r, err := c.Run()
	require.NoError(t, err)
	require.Greater(t, r.Faults.Runs, stormsPerSeed)
	assert.Equal(t, r.Faults.Runs, checked)
	runs := map[string]int{}
	for _, w := range r.AllWarnings {
		runs[w.Kind] = w.Runs
	}
	assert.GreaterOrEqual(t, runs["unread_default_params"], r.Faults.Runs)
	assert.GreaterOrEqual(t, runs["unchecked_loops:no_routes"], r.Faults.Runs)
}
