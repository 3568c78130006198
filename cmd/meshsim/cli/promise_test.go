// Package meshtest needs 64-bit integers, but the command is also checked for 386.
//go:build !386

package cli

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/mesh"
	"meshsim/mesh/routing"
	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/tests/testsize"
)

// usersTest is a test that may fail without failing this one.
type usersTest struct {
	*testing.T
	failure string
}

func (*usersTest) Name() string                     { return "TestMine" }
func (u *usersTest) Failed() bool                   { return u.failure != "" }
func (*usersTest) FailNow()                         { runtime.Goexit() }
func (u *usersTest) Errorf(format string, a ...any) { u.failure += fmt.Sprintf(format, a...) }

func (u *usersTest) Fatal(a ...any) {
	u.failure += fmt.Sprint(a...)
	u.FailNow()
}

type ownLinkState struct {
	*routing.LinkState
	mesh.ForwardingPolicy
}

func linkStateWith(dead time.Duration, countsHops bool) scenarios.Options {
	return scenarios.Options{NewPolicy: func(env world.NodeEnv) (mesh.ForwardingPolicy, error) {
		if countsHops {
			env.Costs = slices.Repeat([]time.Duration{1}, len(env.Neighbours))
		}
		routes := routing.NewLinkState(routing.Config{
			Self: env.Self, Names: env.Names, Neighbours: env.Neighbours, Costs: env.Costs, Chance: env.Hello,
			Hello: time.Second, Dead: dead, Advertise: 5 * time.Second,
		})
		return ownLinkState{routes, routes.Policy()}, nil
	}}
}

func TestABrokenPromiseLeadsToAKeptTest(t *testing.T) {
	testsize.FullOnly(t)
	for name, value := range map[string]string{"rapid.checks": "", "rapid.shrinktime": "0s", "rapid.nofailfile": "true"} {
		before := flag.Lookup(name).Value.String()
		t.Cleanup(func() { assert.NoError(t, flag.Set(name, before)) })
		if value != "" {
			require.NoError(t, flag.Set(name, value))
		}
	}
	correct := linkStateWith(10*time.Second, true)
	for name, c := range map[string]struct {
		check        func(rapid.TB, scenarios.Options, meshtest.Promise)
		buggy, fixed scenarios.Options
		needsGoTest  bool
	}{
		"lost probe": {meshtest.CheckRouting, linkStateWith(time.Hour, true), correct, false},
		"wrong path": {meshtest.CheckRouting, linkStateWith(10*time.Second, false), correct, true},
		"no trust":   {meshtest.CheckConvergence, linkStateWith(time.Hour, true), correct, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			failureWith := func(o scenarios.Options, checks string) string {
				require.NoError(t, flag.Set("rapid.checks", checks))
				test, done := &usersTest{T: t}, make(chan struct{})
				go func() {
					defer close(done)
					c.check(test, o, meshtest.Promise{Nodes: 6, Paths: meshtest.FewestHops})
				}()
				<-done
				return test.failure
			}
			only := func(pattern string) string {
				files, _ := filepath.Glob("testdata/TestMine/" + pattern)
				require.Len(t, files, 1)
				return files[0]
			}
			require.NotEmpty(t, failureWith(c.buggy, "100"))
			assert.Contains(t, withCode(c.buggy, "replay", only("*.fail.toml")).unwrapped(), "same")
			require.Equal(t, exitPassed, withCode(c.buggy, "keep", only("*.fail.toml")).status)

			assert.Contains(t, failureWith(c.buggy, "0"), ".kept.toml fails")
			assert.Empty(t, failureWith(c.fixed, "0"))
			kept := only("*.kept.toml")
			if c.needsGoTest {
				assert.True(t, strings.HasSuffix(kept, goTestSuffix), kept)
				return
			}
			assert.Equal(t, exitFailed, withCode(c.buggy, "run", kept, "--no-file", "--no-rerun").status)
			after := withCode(c.fixed, "run", kept, "--deny-warnings")
			assert.Equal(t, exitPassed, after.status, after.unwrapped())
		})
	}
}

func TestAProgramObeysOnlyTheHopLimitThatItWasTold(t *testing.T) {
	testsize.FullOnly(t)
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("python3 is not installed")
	}
	scenario(t, "s.toml", `version = 5
duration = "3s"
topology = { kind = "line", nodes = 5 }
routing.max_hops = 2
node_defaults.exec = ["python3", "relay.py"]
traffic = [{ from = "n0", to = "n4", arrivals = "periodic", interval = "1s", count = 1, max_hops = 1 }]`)
	outputOf(t, exitPassed, "external new .")
	const relay = `from meshnode import Node, run


class Relay(Node):
    def on_forward(self, m):
        if len(m.hops) < self.max_hops + %d:
            self.forward(m, ["n%%d" %% (len(m.hops) + 1)])
        else:
            self.drop("hop_limit")


run(Relay)
`
	require.NoError(t, os.WriteFile("relay.py", fmt.Appendf(nil, relay, 0), 0o644))
	outputOf(t, exitPassed, "run s.toml")
	require.NoError(t, os.WriteFile("relay.py", fmt.Appendf(nil, relay, 1), 0o644))
	assert.Contains(t, outputOf(t, exitFailed, "run s.toml --no-rerun"), "n2 forwards envelope")
}
