package cli

import (
	"strings"
	"testing"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"

	"github.com/stretchr/testify/assert"
)

func TestEasyPassesSayWhy(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "20s"
topology = { kind = "line", nodes = 4 }
routing.strategy = "shortest_path"
fault = [{ name = "failure", kind = "crash", nodes = "n1", at = "2s" }]
expect = [{ settles = "routing.converged", after = "failure", limit = "15s" }]`)
	output := func(command, flags string) string {
		got := meshsim(strings.Fields(command + " s.toml --deny-warnings " + flags)...)
		assert.Zero(t, got.status, got.stdout+got.stderr)
		return strings.Join(strings.Fields(got.stdout), " ")
	}
	// The second sweep reads the first one's runs from the folder.
	for _, command := range []string{"run", "run --seeds 1..2", "sweep --runs 1", "sweep --runs 1", "fuzz --runs 1"} {
		assert.Contains(t, output(command, ""), "4 ordered pairs are still cut off", command)
	}
	for _, command := range []string{"run", "run --seeds 1..2", "sweep --runs 1", "fuzz --runs 1"} {
		assert.Contains(t, output(command, ""), "idealised", command)
		assert.NotRegexp(t, "idealised|cut off", output(command, "-q"), command)
		assert.NotRegexp(t, "idealised|cut off", output(command, "--set routing.strategy=link_state --set topology.kind=ring"), command)
	}
}

func TestCutOffPairsAreCountedWhenAnExpectationPasses(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "5s"
topology = { kind = "line", nodes = 4 }
fault = [{ kind = "crash", nodes = "n1", at = "2s", until = "4s" }]
expect = [{ eventually = "routing.converged", by = "1s" }]`)
	assert.NotContains(t, meshsim("run", "s.toml").stdout, "cut off")
	assert.Contains(t, meshsim("run", "s.toml", "--json", "--set", "fault[0].at=0s").stdout, `"cut_off_pairs":4`)
	healed := `expect=[{always="routing.reachability == 1 or routing.converged"}]`
	assert.NotContains(t, meshsim("run", "s.toml", "--set", healed).stdout, "cut off")
	assert.NotContains(t, meshsim("run", "turncoat").stdout, "cut off", "only the liar is")
}

func TestCommandsAgreeOnIdealRoutingWithCustomCode(t *testing.T) {
	testsize.FullOnly(t)
	policyBelow := func(limit sim.NodeID) scenarios.Options {
		return scenarios.Options{NewPolicy: func(env world.NodeEnv) (mesh.ForwardingPolicy, error) {
			if env.Self < limit {
				return backwards{}, nil
			}
			return nil, nil
		}}
	}
	for name, c := range map[string]struct {
		code    scenarios.Options
		isIdeal bool
	}{
		"policy on one node":  {policyBelow(1), true},
		"policy on all nodes": {policyBelow(4), false},
		"wrapper":             {scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) { return env.BuiltIn() }}, true},
		"whole nodes":         {scenarios.Options{NewNode: func(world.NodeEnv) (mesh.Node, error) { return takesAll{}, nil }}, false},
	} {
		scenario(t, "s.toml", lineWithCrash)
		for _, command := range []string{"run", "run --seeds 1..2", "sweep --runs 1", "fuzz --runs 1"} {
			got := withCode(c.code, strings.Fields(command+` s.toml --set allow_warnings=["idle"]`)...) // takesAll notices no crash
			assert.Zero(t, got.status, got.stdout+got.stderr)
			assert.Equal(t, c.isIdeal, strings.Contains(got.stdout, "idealised"), "%s: %s", name, command)
		}
	}
}
