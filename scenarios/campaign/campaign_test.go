package campaign

import (
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/fuzz/oracle"
	"meshsim/fuzz/swarm"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// The same seeds come to the same, whatever the number of workers.
func TestCampaignIsTheSameForAnyWorkers(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	var reports []*Report
	runs := testsize.Pick(4, 12)
	for _, workers := range []int{1, 3} {
		var last Progress
		r, err := (&Campaign{AllOracles: allOracles, Seed: 40, Runs: runs, Workers: workers, Progress: func(p Progress) { last = p }}).Run()
		require.NoError(t, err)
		assert.Equal(t, runs, last.Finished)
		r.PerSecond = 0
		reports = append(reports, r)
	}
	assert.Equal(t, reports[0], reports[1])
	assert.Zero(t, reports[0].Failed)
	assert.False(t, reports[0].Gaps(), "too few to tell")
}

const sad = `version = 5
name = "sad"
seed = 3
duration = "2s"
[topology]
kind = "ring"
nodes = 5
[link]
loss = "3%"
[[traffic]]
rate = "2/s"
[[expect]]
name = "nothing is lost"
at_end = "drops.loss == 0"
`

// Failures of one signature are one entry and one file, which fails alone.
func TestFailuresAreMerged(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s, err := load.Bytes([]byte(sad), "sad.toml")
	require.NoError(t, err)
	c := &Campaign{Scenario: (*scenarios.Scenario)(s), Seed: s.Seed, Runs: 8, Attempts: 40}
	r, err := c.Run()
	require.NoError(t, err)
	require.Len(t, r.Signatures, 1)
	f := r.Signatures[0]
	assert.Equal(t, Signature("expectation nothing is lost"), f.Signature)
	assert.Equal(t, r.Failed, f.Count)
	assert.Greater(t, f.Count, 1)
	assert.Len(t, f.Seeds, f.Count)
	require.NoError(t, c.Save(r, t.TempDir()))
	small, err := load.File(nil, r.Signatures[0].File)
	require.NoError(t, err)
	assert.Equal(t, string(f.Signature), small.Record.Failure)
	got, err := run.Run(small, scenarios.Options{})
	require.NoError(t, err)
	assert.Equal(t, f.Signature, SignatureOf(got, nil))
	assert.Equal(t, small.Record.Digest, got.Digest)
}

// A campaign ends when it is told to, and keeps what is finished.
func TestCampaignStops(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	var finished atomic.Int64
	c := &Campaign{AllOracles: allOracles, Seed: 1, Workers: 2, Progress: func(p Progress) { finished.Store(int64(p.Finished)) }}
	c.Stop = func() bool { return finished.Load() >= 3 }
	r, err := c.Run()
	require.NoError(t, err)
	assert.True(t, r.Interrupted)
	assert.GreaterOrEqual(t, r.Runs, 3)
	r, err = (&Campaign{AllOracles: allOracles, Seed: 1, Time: time.Nanosecond}).Run()
	require.NoError(t, err)
	assert.Equal(t, 1, r.Runs, "a search always makes its first run")
	r, err = (&Campaign{AllOracles: allOracles, Seed: sim.MaxSeed, Runs: 5}).Run()
	require.NoError(t, err)
	assert.Equal(t, 1, r.Runs, "there are no further seeds")
}

// What is to end at the first failure ends soon after it, and tells of the same one for
// any number of workers.
func TestCampaignFailsFast(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(sad), "sad.toml")
	require.NoError(t, err)
	whole, err := (&Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 3, Runs: 8}).Run()
	require.NoError(t, err)
	for _, workers := range []int{1, 3} {
		r, err := (&Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 3, Runs: 1000, Workers: workers, FailFast: true}).Run()
		require.NoError(t, err)
		assert.Equal(t, whole.Signatures[0].Seeds[0], r.Signatures[0].Seeds[0])
		assert.Less(t, r.Runs, 10)
	}
}

func TestRunsElsewhere(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	asked := 0
	c := &Campaign{AllOracles: allOracles, Seed: 50, Runs: 1, Elsewhere: func(s *schema.Scenario) (string, error) {
		asked++
		return "another", nil
	}}
	r, err := c.Run()
	require.NoError(t, err)
	assert.Equal(t, 1, asked)
	require.Len(t, r.Signatures, 1)
	assert.Equal(t, Signature("oracle new_process"), r.Signatures[0].Signature)
	c.Elsewhere = func(*schema.Scenario) (string, error) { return "", errors.New("no program") }
	_, err = c.Run()
	assert.EqualError(t, err, "no program")
}

// What was never seen, and what is seen though it can't be, is told.
func TestCoverage(t *testing.T) {
	t.Parallel()
	all := expectedCoverage()
	for _, what := range []string{"event/node_down", "drop/burst_loss", "drop/blocked", "effect/hold", "scenario/topology.kind=torus", "scenario/routing.strategy=static", "scenario/latency=pareto", "scenario/link.mtu"} {
		assert.Contains(t, all, what)
	}
	assert.NotContains(t, all, "drop/loop")
	for _, k := range trace.Kinds() {
		assert.False(t, k.IsAnnotation() && slices.Contains(all, "event/"+k.String()), "oracles never get %v", k)
	}
	var c Coverage
	c.add(map[string]bool{"event/node_up": true, "drop/loop": true})
	c.add(map[string]bool{"event/node_up": true})
	c.finish([]string{"event/node_up", "event/link_up"})
	assert.Equal(t, Coverage{map[string]int{"event/node_up": 2, "drop/loop": 1}, []string{"event/link_up"}, []string{"drop/loop"}}, c)
	assert.True(t, (&Report{Runs: EnoughRuns, Coverage: c}).Gaps())
	assert.False(t, (&Report{Runs: EnoughRuns - 1, Coverage: c}).Gaps())
	c.finish(nil)
	assert.False(t, (&Report{Runs: EnoughRuns, Coverage: c}).Gaps(), "custom nodes may show anything")
}

// Where a record names an oracle, it is asked about the scenario's seeds too.
func TestOraclesOfARecord(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(sad), "sad.toml")
	require.NoError(t, err)
	names := func() (all []string) {
		for _, o := range (&Campaign{Scenario: (*scenarios.Scenario)(s), AllOracles: allOracles}).oracles() {
			all = append(all, o.Name)
		}
		return all
	}
	assert.NotContains(t, names(), "healed")
	s.Record = &schema.Record{Failure: "oracle healed"}
	assert.Contains(t, names(), "healed")
	assert.NotContains(t, names(), "clean_flood")
}

func TestPanicOutsideOfARunIsAFailure(t *testing.T) {
	t.Parallel()
	c := &Campaign{Scenario: (*scenarios.Scenario)(withSampling(swarm.CloseUp(1, 0), false)), AllOracles: allOracles, Seed: newProcessEvery, Runs: 2, Elsewhere: func(*schema.Scenario) (string, error) { panic("no way") }}
	r, err := c.Run()
	require.NoError(t, err)
	assert.Equal(t, 2, r.Runs)
	require.Len(t, r.Signatures, 1)
	assert.Contains(t, r.Signatures[0].Detail, "no way")
	assert.NoError(t, c.Save(r, t.TempDir()))
}

func TestRulesKnowTheDefaultsOfALiteral(t *testing.T) {
	t.Parallel()
	s := &schema.Scenario{Duration: 3 * time.Second, Topology: schema.Topology{Kind: schema.Line{Nodes: 3}}, Handshake: schema.Handshake{Auto: "all"}}
	c := withSelfChecks(s)
	c.Seed, c.Runs = 1, 1
	assert.Empty(t, must(c.Run()).Signatures)
}

func TestOwnOraclesGetTheWholeResult(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	own := Oracle{Name: "whole", Check: func(c *Case) string {
		if c.Result.ScenarioSHA256 == "" || c.Run(c.Scenario, scenarios.Options{}).ScenarioSHA256 == "" || !(*schema.Scenario)(c.Scenario).Origin().Gives("duration") {
			return "something is left out"
		}
		return ""
	}}
	if r := must((&Campaign{Seed: 1, Runs: 1, Workers: 1, Oracles: []Oracle{own}}).Run()); r.Failed > 0 {
		t.Error(r.Signatures[0].Detail)
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// Workers finish in any order, and a small scenario's seed is not that of the campaign.
func TestReportDescribesTheLowestSeed(t *testing.T) {
	t.Parallel()
	for _, order := range [][]sim.Seed{{2, 3}, {3, 2}} {
		r := &Report{}
		for _, seed := range order {
			r.add(&seedResult{seed: seed, scenario: swarm.CloseUp(seed, 1), failed: oracle.Failure{Signature: "oracle x", Detail: fmt.Sprint("seed ", uint64(seed))}})
		}
		assert.Equal(t, []uint64{2, 3}, r.Signatures[0].Seeds)
		assert.Equal(t, "seed 2", r.Signatures[0].Detail)
	}
}
