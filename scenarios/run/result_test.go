package run_test

import (
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

// pings is a line of two, one message every 10 ms for ten seconds.
func pings() *schema.Scenario {
	return &schema.Scenario{
		Name: "pings", Duration: 10 * time.Second,
		Topology: schema.Topology{Kind: schema.Line{Nodes: 2}},
		Traffic: []schema.Traffic{{
			From: schema.NodeSet{IDs: []string{"n0"}}, Arrivals: "periodic", Interval: 10 * time.Millisecond,
		}},
	}
}

func TestInterruptedRunIsNoPass(t *testing.T) {
	t.Parallel()
	s := pings()
	s.Expects = []schema.Expect{{Always: "envelope.hops <= 1"}}
	r, err := run.Run(s, scenarios.Options{Stop: func() bool { return true }})
	require.NoError(t, err)
	assert.True(t, r.Interrupted)
	assert.Equal(t, scenarios.Vacuous, r.Verdict)
	assert.False(t, r.OK)
	assert.Less(t, r.SimNS, int64(10*time.Second))
}

// The run ends with the instant of the failure, and a record of it ends there too.
func TestFailFastEndsWithTheInstant(t *testing.T) {
	t.Parallel()
	s := pings()
	s.Expects = []schema.Expect{{Always: "traffic.sent <= 150"}}
	r, err := run.Run(s, scenarios.Options{FailFast: true})
	require.NoError(t, err)
	assert.Equal(t, scenarios.Failed, r.Verdict)
	assert.False(t, r.Interrupted)
	assert.Equal(t, int64(1500*time.Millisecond), r.SimNS, "message 150, counted from 0, is one too many")
	for _, i := range r.Invariants {
		assert.Equal(t, scenarios.Passed, i.Verdict, i.Detail)
	}

	s.Record = &schema.Record{FailFast: true}
	again, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	assert.Equal(t, r.Digest, again.Digest)
	s.Record = nil
	whole, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	assert.NotEqual(t, r.Digest, whole.Digest)
}

func TestFaultTimesAreThoseOfTheScenario(t *testing.T) {
	t.Parallel()
	s := pings()
	down := schema.LinkDown{Links: schema.LinkSet{"n0-n1"}}
	s.Faults = []schema.Fault{
		{Name: "inside", Kind: down, At: time.Second, Until: 2 * time.Second},
		{Name: "late", Kind: down, At: 15 * time.Second, Until: 17 * time.Second},
		{Name: "endless", Kind: down, At: 9 * time.Second},
	}
	r, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	for i, want := range []struct {
		until   time.Duration
		vacuous bool
	}{{2 * time.Second, false}, {17 * time.Second, true}, {10 * time.Second, false}} {
		assert.Equal(t, int64(want.until), r.Faults[i].UntilNS, r.Faults[i].Name)
		assert.Equal(t, want.vacuous, r.Faults[i].Vacuous, r.Faults[i].Name)
	}
}

func TestStaticRoutesWithoutARow(t *testing.T) {
	t.Parallel()
	const text = `version = 5
duration = "1s"
[topology]
kind = "line"
nodes = 2
[routing]
strategy = "static"
file = "routes.csv"
[[traffic]]
from = "n0"
to = "n1"
arrivals = "periodic"
rate = "10/s"
`
	s, err := load.File(fstest.MapFS{
		"s.toml":     {Data: []byte(text)},
		"routes.csv": {Data: []byte("node,destination,next\n")},
	}, "s.toml")
	require.NoError(t, err)
	r, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	assert.EqualValues(t, 11, r.Metrics.Drops["no_route"])
	assert.EqualValues(t, 11, r.Metrics.Traffic.Sent)
}
