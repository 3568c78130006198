package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/verdict/failure"
)

func TestASampledRunEndsOnlyWhenItsOwnExpectationFails(t *testing.T) {
	s, err := load.Bytes([]byte(`version = 5
duration = "20s"
topology = { kind = "line", nodes = 3 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "100ms" }]
fault = [{ kind = "crash", nodes = "n2", at = "2s" }]
expect = [{ name = "fails", always = "node('n2').up" }, { name = "passes", always = "node('n0').up" }]`), "test.toml")
	require.NoError(t, err)
	targetOf := func(name, expr string) *target {
		return &target{expectation: failure.Identity{Kind: failure.Expectation, Name: name, Expr: expr}}
	}

	fails := targetOf("fails", "node('n2').up")
	short := fails.outcomeUntilFailed(s)
	assert.Equal(t, scenarios.Failed, short.Verdict)
	assert.Less(t, short.Events, fails.outcome(s).Events/2)

	passes := targetOf("passes", "node('n0').up")
	assert.Equal(t, passes.outcome(s), passes.outcomeUntilFailed(s))
}

func TestTheDiagnosisIsTheSameWithAnyNumberOfWorkers(t *testing.T) {
	s, err := load.Bytes([]byte(`version = 5
duration = "30s"
topology = { kind = "ring", nodes = 8 }
routing = { strategy = "link_state", max_hops = 8 }
traffic = [{ arrivals = "periodic", interval = "15ms", start = "2s" }]
fault = [{ name = "cut", kind = "crash", nodes = "n2", at = "5s" }]
expect = [{ within = "routing.converged", after = "cut", limit = "12s" }]`), "test.toml", scenarios.WithSet("routing.dead_interval=40s"))
	require.NoError(t, err)
	r, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	require.Greater(t, int(r.Events), 50_000, "only large runs are made ahead")

	alone := Repairer{Workers: 1}.Repair(s, r)
	require.NotEmpty(t, alone.Causes)
	assert.Positive(t, alone.TrueAt)
	assert.Equal(t, alone, Repairer{Workers: 4}.Repair(s, r))
}

func TestOneRunTakesAllAimsWithoutCustomCode(t *testing.T) {
	s, err := load.File(nil, "testdata/recovery/broken/volume-budget.toml", scenarios.WithSet("expect=[]"))
	require.NoError(t, err)
	search := func(s *schema.Scenario) *FaultReport {
		r, err := (&Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 2, Runs: 1, Faults: true}).Run()
		require.NoError(t, err)
		return r.Faults
	}
	builtIn := search(s)
	assert.EqualValues(t, 3, builtIn.Runs, "random, sustained and aimed faults")
	assert.GreaterOrEqual(t, int(builtIn.Aimed), 4)
	custom := search(assemble.WithCode(s, &scenarios.Options{AtEnd: func() error { return nil }}))
	assert.EqualValues(t, 5, custom.Runs, "random faults, and one run for each aim")
}
