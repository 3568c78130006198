package property_test

import (
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/fuzz/swarm"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/generate"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// causes is a sink that keeps what the digest leaves out of each event: its causes.
type causes []uint64

func (c *causes) Emit(e *trace.Event) {
	*c = append(append(*c, e.Seq, e.Cause), e.Because...)
}

func (*causes) ReadsAnnotations() {}

// A hop is recorded at once where no sink reads envelopes, and as two events where one
// does. Both ways give the same digest, the same result, and the same events in a trace.
func TestHopsAreTheSameEventsTogetherAndApart(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	compare := func(t *rapid.T, s *schema.Scenario) {
		var apart causes
		want := scenariotest.Run(t, s, scenarios.Options{Sinks: []trace.Sink{&apart}})
		together, got := recordBinary(t, s, scenarios.Options{})
		want.WallNS, got.WallNS = 0, 0
		require.Equal(t, want, got)
		require.Equal(t, apart, together)
	}
	generate.Check(t, generate.Troubled, compare)
	generate.Check(t, func(t *rapid.T) *schema.Scenario { return generate.Learning(t, "link_state", "distance_vector") }, compare)
}

// recordBinary runs a scenario with a binary trace, for which no sink reads the events, and
// returns the causes that the trace gives. The reader checks the rest by the digest.
func recordBinary(t require.TestingT, s *schema.Scenario, o scenarios.Options) (found causes, result *scenarios.Result) {
	var file bytes.Buffer
	o.Trace = func(names []string) (*trace.Writer, error) {
		return trace.NewBinaryWriter(&file, names, trace.Header{}, trace.Filter{Level: trace.LevelAll})
	}
	result = scenariotest.Run(t, s, o)
	r, err := trace.NewReader(&file)
	require.NoError(t, err)
	for {
		e, err := r.Next()
		if errors.Is(err, io.EOF) {
			require.Empty(t, r.Warnings())
			return found, result
		}
		require.NoError(t, err)
		found.Emit(e)
	}
}

// transparent is a node that only passes its inputs on. The world takes no short way with it.
type transparent struct{ mesh.Node }

// With every short way and a second core, a run has the result and the trace that it has without
// any: when each input goes through Step, each id is looked up, and each event is recorded at once.
func TestFastAndPlainWayGiveTheSameRun(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for seed := range testsize.Pick[sim.Seed](4, 100) {
		requireSameOnBothWays(t, swarm.Draw(seed))
		requireSameOnBothWays(t, swarm.CloseUp(seed, 0))
	}
}

// Generated meshes are too small for floods with long paths, which outgrow the buffers of their envelopes.
func TestLongFloodIsTheSameOnBothWays(t *testing.T) {
	t.Parallel()
	for _, link := range []string{
		`{ latency = { uniform = { min = "1ms", max = "2ms" } }, duplicate = "5%" }`,
		`{ latency = "1.5ms", duplicate = "5%", loss = "5%", corrupt = "5%" }`,
	} {
		s, err := load.Bytes([]byte(`version = 5
duration = "200ms"
topology = { kind = "grid", rows = 3, columns = 60 }
link = `+link+`
routing = { strategy = "flood", max_hops = 255 }
traffic = [{ from = "n0", to = "n179", interval = "20ms" }, { from = "n179", to = "*", interval = "20ms" }]
`), "ladder.toml")
		require.NoError(t, err)
		r := requireSameOnBothWays(t, s)
		require.True(t, r.OK, r.Failure())
		require.Positive(t, r.Metrics.Copies.InFlight, "the last audit sees copies on their links")
	}
}

func requireSameOnBothWays(t *testing.T, s *schema.Scenario) *scenarios.Result {
	t.Helper()
	s.Expects = nil // some would need the record at once
	var plain causes
	want := scenariotest.Run(t, s, scenarios.Options{Sinks: []trace.Sink{&plain}, OnNote: func(_, _ string) {}, NewNode: func(env world.NodeEnv) (mesh.Node, error) {
		node, err := env.BuiltIn()
		return transparent{node}, err
	}})
	fast, got := recordBinary(t, s, scenarios.Options{SecondCore: true})
	requireEqual := require.Equal
	if want.CustomRouting { // a private field then lists the custom routers
		requireEqual = require.EqualExportedValues
	}
	want.WallNS, want.Code, want.Warnings, want.CustomRouting = got.WallNS, got.Code, got.Warnings, got.CustomRouting
	want.CustomRouters = got.CustomRouters
	want.AllWarnings = run.Measured(want.AllWarnings) // the others include notes on custom code
	got.AllWarnings = run.Measured(got.AllWarnings)
	if trust := &want.Metrics.Trust; trust.Levels.Probing+trust.Levels.Unknown > 0 { // the forecast doesn't cover custom nodes
		trust.Converged, trust.ConvergedAtNS = got.Metrics.Trust.Converged, got.Metrics.Trust.ConvergedAtNS
	}
	for i, w := range want.AllWarnings {
		if w.Kind == "hop_limit" && i < len(got.AllWarnings) { // custom nodes may have routes, so only the advice differs
			finding, _, _ := strings.Cut(w.Text, ";")
			require.True(t, strings.HasPrefix(got.AllWarnings[i].Text, finding+";"), got.AllWarnings[i].Text)
			want.AllWarnings[i].Text = got.AllWarnings[i].Text
		}
	}
	for i, f := range got.Faults {
		if w := &want.Faults[i]; f.Vacuous && w.Effect.Uncertain { // a custom node may heed what a router ignores
			w.Vacuous, w.Effect.Uncertain = true, false
			want.Untested, want.Acted = got.Untested, got.Acted
		}
	}
	forgetEndsAtLimit(&want.Metrics.Traffic)
	requireEqual(t, want, got, "%s of seed %d", s.Name, s.Seed)
	require.True(t, slices.Equal(plain, fast), "causes in %s of seed %d", s.Name, s.Seed)
	return got
}

// brokenDisk panics at the first write after the header of a trace.
type brokenDisk struct{ writes int }

func (d *brokenDisk) Write(b []byte) (int, error) {
	if d.writes++; d.writes == 2 {
		panic("planted")
	}
	return len(b), nil
}

func TestPanicOnTheSecondCoreIsACrash(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s := scenariotest.Load(t, "long-tail")
	s.Expects = nil
	_, err := run.Run(s, scenarios.Options{SecondCore: true, Trace: func(names []string) (*trace.Writer, error) {
		return trace.NewWriter(&brokenDisk{}, names, trace.Header{}, trace.Filter{Level: trace.LevelAll})
	}})
	var crash *scenarios.Crash
	require.ErrorAs(t, err, &crash)
	require.Contains(t, crash.Cause, "planted (on the second core")
}

// forgetEndsAtLimit clears a count that only runs with custom nodes have.
func forgetEndsAtLimit(traffic *trace.TrafficSummary) {
	traffic.Omitted.EndedAtLimit = 0
	if traffic.Honest != nil {
		traffic.Honest.Omitted.EndedAtLimit = 0
	}
	for _, parts := range []map[string]trace.ClassSummary{traffic.Classes, traffic.Flows} {
		for name, part := range parts {
			part.Omitted.EndedAtLimit = 0
			parts[name] = part
		}
	}
}
