package explain_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
)

const earlyFailure = `
version = 5
duration = "600s"
topology = { kind = "ring", nodes = 5 }
routing = { strategy = "link_state", dead_interval = "30s" }
fault = [{ kind = "crash", nodes = "n1", at = "5s", until = "60s" }]
`

// simulatedTime returns options that add up the virtual time of all runs.
func simulatedTime() (scenarios.Options, *time.Duration) {
	total := new(time.Duration)
	return scenarios.Options{Progress: func(_, _ time.Duration) { *total += time.Second }}, total
}

func TestRerunsStopAtTheFailure(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(earlyFailure+
		`expect = [{ eventually = "node('n1').up == false and route('n0', 'n2').up", by = "10s" }]`), "x.toml")
	require.NoError(t, err)

	o, total := simulatedTime()
	p, err := explain.OfScenario(s, o)
	require.NoError(t, err)
	x, err := explain.ExplainFailure(p)
	require.NoError(t, err)
	require.NoError(t, explain.AddContext(p, x))
	assert.NotEmpty(t, x.Hints.Needs)
	assert.Less(t, *total, 600*time.Second+100*time.Second, "only the first run is complete")

	r, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	o, total = simulatedTime()
	report, err := explain.AnalyzeFailure(s, r, o)
	require.NoError(t, err)
	assert.Equal(t, scenarios.Failed, report.WithoutFaults)
	assert.NotNil(t, report.Cause)
	assert.Less(t, *total, 100*time.Second)
}

func TestFailureOfANamesakeDoesNotEndARerun(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(earlyFailure+`expect = [
  { name = "x", always = "node('n1').up and copies.created < 500" },
  { name = "x", eventually = "node('n1').up == false", by = "10s" },
]`), "x.toml")
	require.NoError(t, err)
	r, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	report, err := explain.AnalyzeFailure(s, r, scenarios.Options{})
	require.NoError(t, err)
	assert.Equal(t, scenarios.Failed, report.WithoutFaults, "the first expectation fails long after the second")
}
