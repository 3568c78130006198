package verdicts

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/explain"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
)

// ringOfFive returns a ring in which n0 sends to n2 through n1, with some settings changed.
func ringOfFive(t *testing.T, settings ...string) *schema.Scenario {
	s, err := load.File(scenariotest.Files("ring.toml", `version = 5
duration = "40s"
topology = { kind = "ring", nodes = 5 }
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "1s", start = "500ms" }]
`), "ring.toml", scenarios.WithSet(settings...))
	require.NoError(t, err)
	return s
}

func hasWarning(r *scenarios.Result, kind string) bool {
	return slices.ContainsFunc(run.Measured(r.AllWarnings), func(w run.Notice) bool { return w.Kind == kind })
}

// detector blocks a peer as soon as it starts.
type detector struct {
	mesh.Node
	peer sim.NodeID
}

func (d detector) Unwrap() mesh.Node { return d.Node }

func (d detector) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	d.Node.Step(now, in, out)
	if in.Kind == mesh.Start {
		d.Node.Step(now, &mesh.Input{Kind: mesh.Do, From: sim.NoNode, Command: &mesh.Command{Kind: mesh.Block, Peer: d.peer}}, out)
	}
}

func withDetector(node, peer sim.NodeID) scenarios.Options {
	return scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) {
		if env.Self != node {
			return nil, nil
		}
		inner, err := env.BuiltIn()
		return detector{inner, peer}, err
	}}
}

func TestBlocksThatSplitHonestNodesAreReported(t *testing.T) {
	const ring = `version = 5
duration = "40s"
topology = { kind = "ring", nodes = 8 }
routing.strategy = "link_state"
handshake.auto = "all"
knowledge.facts = [{ id = "charter", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "5s" }]
`
	const crash = `fault = [{ kind = "crash", nodes = "n2", at = "8s" }]`
	const crashes = `fault = [{ kind = "crash", nodes = ["n2", "n4"], at = "8s" }]`
	for _, c := range []struct{ liars, faults, reachability, warning string }{
		{`"n0"`, "", "1", ""},
		{`["n0", "n1"]`, "", "1", ""},
		{`["n0", "n3"]`, "", "14 / 30", "the blocks of n0, n3 have cut 2 honest nodes off from the others: n1, n2;"},
		{`"n0"`, crash, "20 / 30", "the blocks of n0 have cut 1 honest node off from the others: n1;"},
		{`"n1"`, crashes, "12 / 20", ""}, // the crashes alone cut n3 off
	} {
		s, err := load.Bytes(fmt.Appendf(nil, `%s%s
adversary = [{ nodes = %s, behaviour = "lie", collude = true, at = "12s" }]
expect = [{ at_end = "trust.blocked_attackers > 0 and routing.honest_reachability == %s" }]`,
			ring, c.faults, c.liars, c.reachability), "liars.toml")
		require.NoError(t, err)
		got := scenariotest.Run(t, s, scenarios.Options{})
		assert.Equal(t, scenarios.Passed, got.Verdict, "%v: %v", c, got.Expectations)
		assert.Equal(t, c.warning != "", hasWarning(got, "split_by_blocks"), c)
		assert.Contains(t, strings.Join(got.Warnings, "\n"), c.warning)
	}
}

func TestBlockedRelayWarning(t *testing.T) {
	for name, c := range map[string]struct {
		node, peer sim.NodeID
		setting    string
		want       bool
	}{
		"next hop":         {0, 1, "seed=1", true},
		"previous hop":     {2, 1, "seed=1", true},
		"destination":      {1, 2, "seed=1", false},
		"origin":           {1, 0, "seed=1", false},
		"learnt routes":    {0, 1, "routing.strategy=link_state", false},
		"no path":          {0, 4, `fault=[{kind="isolate",nodes="n2",at="5s"}]`, false},
		"dishonest sender": {2, 1, `adversary=[{nodes="n0",behaviour="blackhole"}]`, false},
		"operator":         {3, 1, `action=[{at="500001us",node="n2",kind="block",peer="n1"}]`, false},
		"intended":         {0, 1, `expect=[{at_end="drops.no_route > 0"}]`, false},
	} {
		got := scenariotest.Run(t, ringOfFive(t, "handshake.auto=neighbours", c.setting), withDetector(c.node, c.peer))
		assert.Equal(t, c.want, hasWarning(got, "blocked_relay"), name)
	}
}

func TestIgnoredBlockWarning(t *testing.T) {
	for auto, want := range map[string]bool{"none": true, "neighbours": false} {
		got := scenariotest.Run(t, ringOfFive(t, "handshake.auto="+auto), withDetector(0, 1))
		assert.Equal(t, want, hasWarning(got, "ignored_block"), auto)
		assert.Equal(t, want, got.Metrics.Traffic.Delivered > 0, auto)
	}
}

func TestBlockByCodeIsNoAction(t *testing.T) {
	s := ringOfFive(t, "handshake.auto=neighbours", `action=[{at="1s",node="n0",kind="block",peer="n4"}]`)
	past, err := explain.OfScenario(s, withDetector(0, 1))
	require.NoError(t, err)
	for peer, want := range map[string]string{"n1": "the code of n0 blocked n1", "n4": "an operator blocked n4"} {
		x, err := explain.ExplainTrust(past, "n0", peer, explain.AtTheEnd)
		require.NoError(t, err)
		assert.Contains(t, x.Answer[0], want)
	}
}

func TestConvergenceWithoutTrustWarning(t *testing.T) {
	const (
		converges = `expect=[{at_end="trust.converged"}]`
		facts     = `knowledge.facts=[{id="f",known_by="*"}]`
		stated    = `traffic=[{kind="facts",to="each",interval="1s",start="1s",count=1}]`
	)
	for _, c := range []struct {
		settings []string
		want     bool
	}{
		{[]string{converges}, true},
		{[]string{`expect=[{at_end="trust.converged_at_ns < '30s'"}]`}, true},
		{[]string{`expect=[{at_end="trust.converged"},{at_end="trust.levels.blocked == 0"}]`}, true},
		{[]string{`expect=[{at_end="trust.converged"},{at_end="trust.levels.trusted == 0"}]`}, false},
		{[]string{converges, facts, stated}, false},
		{nil, false},
	} {
		got := scenariotest.Run(t, ringOfFive(t, append(c.settings, "handshake.auto=all")...), scenarios.Options{})
		assert.True(t, got.Metrics.Trust.Converged, c.settings)
		assert.Equal(t, c.want, hasWarning(got, "no_trust"), c.settings)
	}
}

func TestUnusedIDsHaveNothingUnsent(t *testing.T) {
	const (
		whitewasher = `adversary=[{nodes="n0",behaviour="delay",by="1ms",rejoin_after="10s",rejoins=3}]`
		facts       = `knowledge.facts=[{id="f",known_by="*"}]`
		claims      = `traffic=[{kind="claims",from="n0",to="n1",arrivals="periodic",interval="1s",start="500ms"}]`
	)
	for fault, want := range map[string]int64{
		`fault=[]`: 0,
		`fault=[{kind="crash",nodes="n0",at="18s",until="23s"}]`: 5,
		`fault=[{kind="pause",nodes="n0",at="17s",until="23s"}]`: 3, // the old id retires with its backlog
	} {
		traffic := scenariotest.Run(t, ringOfFive(t, whitewasher, fault), scenarios.Options{}).Metrics.Traffic
		assert.Equal(t, want, traffic.Unsent, fault)
		assert.EqualValues(t, 40, traffic.Due, fault)
		got := scenariotest.Run(t, ringOfFive(t, whitewasher, fault, facts, claims, "handshake.auto=all"), scenarios.Options{})
		assert.Equal(t, want, got.Metrics.Claims.Unsent, fault)
	}
}
