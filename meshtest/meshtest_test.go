package meshtest_test

import (
	"errors"
	"fmt"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/mesh"
	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// recorder is a test that may fail without failing this one.
type recorder struct {
	*testing.T
	failed bool
	log    strings.Builder
}

func (r *recorder) Name() string                 { return "recorded" }
func (r *recorder) Failed() bool                 { return r.failed }
func (r *recorder) Fail()                        { r.failed = true }
func (r *recorder) FailNow()                     { r.failed = true; runtime.Goexit() }
func (r *recorder) Log(args ...any)              { fmt.Fprintln(&r.log, args...) }
func (r *recorder) Logf(f string, args ...any)   { fmt.Fprintf(&r.log, f+"\n", args...) }
func (r *recorder) Errorf(f string, args ...any) { r.Logf(f, args...); r.Fail() }
func (r *recorder) Fatalf(f string, args ...any) { r.Logf(f, args...); r.FailNow() }
func (r *recorder) Error(args ...any)            { r.Log(args...); r.Fail() }
func (r *recorder) Fatal(args ...any)            { r.Log(args...); r.FailNow() }

// try runs a test in a folder of its own, and returns what it logged.
func try(t *testing.T, test func(*recorder)) *recorder {
	t.Helper()
	t.Chdir(t.TempDir())
	r := &recorder{T: t}
	done := make(chan struct{})
	go func() {
		defer close(done)
		test(r)
	}()
	<-done
	return r
}

// Everything that is drawn is valid, and a node that keeps its promises passes.
func TestDrawnScenariosRun(t *testing.T) {
	testsize.FullOnly(t)
	kinds := map[string]bool{}
	meshtest.Check(t, scenarios.Options{}, func(t *rapid.T) *scenarios.Scenario {
		s := meshtest.Scenarios(meshtest.Limits{Nodes: 8, Lossy: true, Faults: 3}).Draw(t, "scenario")
		if rapid.Bool().Draw(t, "regular") {
			s = &scenarios.Scenario{
				Name: "regular", Duration: 5 * time.Second, Topology: meshtest.Topologies(16).Draw(t, "topology"), Link: meshtest.Links().Draw(t, "link"),
				Traffic: []schema.Traffic{{Kind: schema.Messages{}, Interval: time.Second}},
			}
			s.Faults = []schema.Fault{meshtest.Faults(s).Draw(t, "fault")}
		}
		for _, f := range s.Faults {
			kinds[schema.KindName(f.Kind)] = true
		}
		return s
	}, func(r *scenarios.Result) error {
		if r.Metrics.Traffic.Sent == 0 {
			return errors.New("nothing was sent")
		}
		return nil
	})
	if testsize.FewDraws() {
		return
	}
	for _, kind := range []string{"link_down", "link_set", "clog", "hold", "crash", "pause", "partition"} {
		assert.True(t, kinds[kind], kind)
	}
}

// lazy is the policy direct with a fault: it reaches neighbours only.
func lazy(world.NodeEnv) (mesh.ForwardingPolicy, error) { return mesh.Direct(), nil }

// A property that fails leaves a small scenario, and says why it fails.
func TestFailureIsSmallAndExplained(t *testing.T) {
	testsize.FullOnly(t)
	r := try(t, func(r *recorder) {
		meshtest.Check(r, scenarios.Options{NewPolicy: lazy}, func(t *rapid.T) *scenarios.Scenario {
			s := meshtest.Scenarios(meshtest.Limits{Faults: 2}).Draw(t, "scenario")
			s.Expects = []schema.Expect{{Name: "all arrive", AtEnd: "drops.no_route == 0"}}
			return s
		}, nil)
	})
	require.True(t, r.failed)
	log := r.log.String()
	assert.Contains(t, log, `why "all arrive" failed`)
	assert.Contains(t, log, "there is no route to")
	s, err := scenarios.Load(nil, filepath.Join("testdata", "recorded", "drawn.fail.toml"))
	require.NoError(t, err, log)
	m, err := s.Mesh()
	require.NoError(t, err)
	assert.LessOrEqual(t, len(m.Nodes), 3, "the smallest mesh has a node that is no neighbour")
	assert.Empty(t, s.Faults)
	result, err := s.Run(scenarios.Options{NewPolicy: lazy})
	require.NoError(t, err)
	assert.Equal(t, s.Record.Digest, result.Digest)
}

// A mesh that is made small for a user's policy is one on which built-in nodes keep the
// property. Otherwise it would end before anything can arrive.
func TestOthersPassTheSmallest(t *testing.T) {
	testsize.FullOnly(t)
	allArrive := func(r *scenarios.Result) error {
		if late := r.Metrics.Traffic.Sent - r.Metrics.Traffic.Delivered; late > 0 {
			return fmt.Errorf("%d messages do not arrive", late)
		}
		return nil
	}
	r := try(t, func(r *recorder) {
		meshtest.Check(r, scenarios.Options{NewPolicy: lazy}, func(t *rapid.T) *scenarios.Scenario {
			return meshtest.Scenarios(meshtest.Limits{}).Draw(t, "scenario")
		}, allArrive)
	})
	require.True(t, r.failed)
	s, err := scenarios.Load(nil, filepath.Join("testdata", "recorded", "drawn.fail.toml"))
	require.NoError(t, err)
	s.Record = nil // of the run with the policy
	built, err := s.Run(scenarios.Options{})
	require.NoError(t, err)
	require.NoError(t, allArrive(built), "%s", (*schema.Scenario)(s).TOML())
}

// A property in Go is enough; the file then records its words.
func TestPropertyInGo(t *testing.T) {
	testsize.FullOnly(t)
	r := try(t, func(r *recorder) {
		meshtest.Check(r, scenarios.Options{}, func(t *rapid.T) *scenarios.Scenario {
			return meshtest.Scenarios(meshtest.Limits{}).Draw(t, "scenario")
		}, func(r *scenarios.Result) error {
			if r.Metrics.Traffic.Hops.Max > 1 {
				return errors.New("more than one link")
			}
			return nil
		})
	})
	require.True(t, r.failed)
	assert.Contains(t, r.log.String(), "property: more than one link")
}

// shared is a policy whose nodes share a counter, which goes on in the next run.
func shared() func(world.NodeEnv) (mesh.ForwardingPolicy, error) {
	turn := 0
	return func(world.NodeEnv) (mesh.ForwardingPolicy, error) { return turning{&turn}, nil }
}

type turning struct{ turn *int }

func (p turning) Next(v mesh.View, _ *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	*p.turn++
	return append(buf, v.Neighbours()[*p.turn/99%2])
}

func TestSameTwice(t *testing.T) {
	s, err := scenarios.Load(nil, "detour")
	require.NoError(t, err)
	s.Expects = nil
	meshtest.SameTwice(t, s, scenarios.Options{NewPolicy: lazy})
	r := try(t, func(r *recorder) { meshtest.SameTwice(r, s, scenarios.Options{NewPolicy: shared()}) })
	require.True(t, r.failed)
	assert.Contains(t, r.log.String(), "two runs of \"detour\" with seed 7 diverge at")
	assert.Contains(t, r.log.String(), "envelope_")
	r = try(t, func(r *recorder) { // a property that fails for that reason says so
		meshtest.Check(r, scenarios.Options{NewPolicy: shared()}, func(*rapid.T) *scenarios.Scenario { return s },
			func(*scenarios.Result) error { return errors.New("never true") })
	})
	require.True(t, r.failed)
	assert.Contains(t, r.log.String(), "the nodes are not deterministic")
}

// Code that a scenario brings is what is tested, also if the options have none, or other.
func TestCodeOfTheScenario(t *testing.T) {
	testsize.FullOnly(t)
	s, err := scenarios.Load(nil, "detour")
	require.NoError(t, err)
	s.Expects = []schema.Expect{{AtEnd: "traffic.hops.max > 1"}}
	built, err := s.Run(scenarios.Options{})
	require.NoError(t, err)
	require.Equal(t, scenarios.Passed, built.Verdict)
	noChecks := func([]string) []trace.CheckingSink { return nil }
	for _, o := range []scenarios.Options{{}, {NewChecks: noChecks}} {
		own := assemble.WithNodes((*schema.Scenario)(s), scenarios.Options{NewPolicy: lazy})
		result, err := run.Run(own, o)
		require.NoError(t, err)
		assert.Equal(t, scenarios.Failed, result.Verdict, "Run")
		r := try(t, func(r *recorder) {
			meshtest.Check(r, o, func(*rapid.T) *scenarios.Scenario { return (*scenarios.Scenario)(own) }, nil)
		})
		assert.True(t, r.failed, "Check")
		r = try(t, func(r *recorder) {
			meshtest.SameTwice(r, (*scenarios.Scenario)(assemble.WithNodes((*schema.Scenario)(s), scenarios.Options{NewPolicy: shared()})), o)
		})
		assert.True(t, r.failed, "SameTwice")
	}
}

func TestEmptyHistoryFailsCheck(t *testing.T) {
	s, err := scenarios.Load(nil, "detour")
	require.NoError(t, err)
	s.Expects, s.History = nil, &schema.History{Model: "kv"}
	r := try(t, func(r *recorder) {
		meshtest.Check(r, scenarios.Options{}, func(*rapid.T) *scenarios.Scenario { return s }, nil)
	})
	assert.True(t, r.failed)
}

func TestListOfFaults(t *testing.T) {
	r := try(t, func(r *recorder) {
		meshtest.Check(r, scenarios.Options{}, func(t *rapid.T) *scenarios.Scenario {
			s := meshtest.Scenarios(meshtest.Limits{Nodes: 3}).Draw(t, "scenario")
			s.Faults = rapid.SliceOfN(meshtest.Faults(s), 2, 3).Draw(t, "faults")
			return s
		}, nil)
	})
	assert.False(t, r.failed, r.log.String())
}

// second is a policy that crashes at a node with one neighbour.
type second struct{}

func (second) Next(v mesh.View, _ *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	return append(buf, v.Neighbours()[1])
}

func TestCrashSaysWhere(t *testing.T) {
	testsize.FullOnly(t)
	o := scenarios.Options{NewPolicy: func(world.NodeEnv) (mesh.ForwardingPolicy, error) { return second{}, nil }}
	r := try(t, func(r *recorder) {
		meshtest.Check(r, o, func(t *rapid.T) *scenarios.Scenario {
			return meshtest.Scenarios(meshtest.Limits{Nodes: 2}).Draw(t, "scenario")
		}, nil)
	})
	assert.Regexp(t, `(?s)stack trace:.*second\.Next.*meshtest_test\.go:\d+`, r.log.String())
	s, err := scenarios.Load(nil, filepath.Join("testdata", "recorded", "drawn.fail.toml"))
	require.NoError(t, err)
	assert.ErrorContains(t, assemble.CheckOwnCode((*schema.Scenario)(s)), "policy meshtest_test.second", "it must not pass with built-in nodes")
}
