package property_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/tests/generate"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

// The routes of the graph are those that envelopes take in a run, and their latency
// is the time that the run measures, to the nanosecond; also where links differ by
// direction.
func TestGraphRoutesAreThoseOfARun(t *testing.T) {
	t.Parallel()
	generate.Check(t, func(t *rapid.T) *schema.Scenario {
		s := everyPair(t)
		s.Routing.MaxHops = 255
		for i := range s.Links {
			own := time.Duration(rapid.Int64Range(1, 3).Draw(t, "latency")) * time.Millisecond
			latency := schema.Constant(own)
			s.Links[i].Latency = &latency
		}
		return s
	}, func(t *rapid.T, s *schema.Scenario) {
		_, g := scenariotest.Graph(t, s)
		s.Expects = []schema.Expect{{AtEnd: "copies.dropped == 0 && copies.in_flight == 0"}}
		events, result := scenariotest.Record(t, s, trace.EnvelopeDelivered)
		require.Equal(t, scenarios.Passed, result.Verdict)
		require.NotEmpty(t, events)
		for _, e := range events {
			r, ok := g.Route(int(e.Origin), int(e.Destination))
			require.True(t, ok)
			require.Equal(t, time.Duration(e.Latency), r.Latency)
			require.True(t, slices.EqualFunc(r.Path, e.Path, func(a int, b sim.NodeID) bool { return a == int(b) }), "%v, %v", r.Path, e.Path)
		}
	})
}
