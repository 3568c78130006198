package features_test

import (
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/explain"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// busy uses every table that a routing policy must leave alone.
const busy = `version = 5
name = "busy"
duration = "20s"
[topology]
kind = "full"
nodes = 6
[link]
latency = "5ms"
loss = "2%"
[routing]
strategy = "direct"
[session]
enabled = true
[handshake]
auto = "all"
[[traffic]]
kind = "messages"
rate = "2/s"
[[traffic]]
kind = "requests"
type = "ASK"
rate = "1/s"
[[fault]]
name = "cut"
kind = "partition"
at = "5s"
until = "10s"
groups = [["n0"], ["*"]]
[[adversary]]
nodes = ["n5"]
behaviour = "flood"
rate = "5/s"
[[expect]]
name = "n1 reaches n0 once the fault is over"
stays = "route('n1','n0').up"
from = "11s"
`

func readText(t *testing.T, text string) *schema.Scenario {
	t.Helper()
	s, err := load.Bytes([]byte(text), "busy.toml")
	require.NoError(t, err)
	return s
}

// ownDirect is the strategy direct, written by a user.
type ownDirect struct{ *mesh.SinglePath }

func direct(env world.NodeEnv) (mesh.ForwardingPolicy, error) {
	p := mesh.Direct()
	p.Flood = mesh.Flood{Chance: env.Gossip}
	return ownDirect{p}, nil
}

// around is a node that leaves everything to the built-in one. It hides all that the
// built-in one can besides Step.
type around struct{ mesh.Node }

func wrap(env world.NodeEnv) (mesh.Node, error) {
	node, err := env.BuiltIn()
	return around{node}, err
}

// A policy of one's own that does what the scenario's strategy does gives the same run:
// with sessions, handshakes, replies and adversaries. So does a wrapper.
func TestCustomCodeInTheScenariosMesh(t *testing.T) {
	testsize.FullOnly(t)
	s := readText(t, busy)
	want := scenariotest.Run(t, s, scenarios.Options{})
	require.Equal(t, scenarios.Passed, want.Verdict)
	require.Positive(t, want.Metrics.Handshakes.Completed)
	for name, o := range map[string]scenarios.Options{"policy": {NewPolicy: direct}, "wrapper": {NewNode: wrap}, "both": {NewPolicy: direct, NewNode: wrap}} {
		t.Run(name, func(t *testing.T) {
			o.OnNote = func(_, note string) { t.Error(note) }
			got := scenariotest.Run(t, s, o)
			assert.Equal(t, want.Digest, got.Digest)
			assert.Equal(t, want.Expectations, got.Expectations)
			assert.Equal(t, want.Adversaries, got.Adversaries)
			for _, at := range []time.Duration{6 * time.Second, 12 * time.Second} {
				built, err := run.Inspect(s, at, nil, scenarios.Options{})
				require.NoError(t, err)
				own, err := run.Inspect(s, at, nil, o)
				require.NoError(t, err)
				assert.Equal(t, built, own)
			}
		})
	}
}

// refuser is a whole node of a user's own: it refuses all that comes.
type refuser struct{}

func (refuser) Step(_ clock.Time, in *mesh.Input, out *mesh.Outbox) {
	if in.Envelope != nil {
		out.Drop(in.Envelope, trace.UnknownType)
	}
}

// A custom node that replaces the built-in one says what it leaves undone, in the result
// too.
func TestNotesOnCustomNodes(t *testing.T) {
	var told []string
	r, err := run.Run(readText(t, busy), scenarios.Options{
		OnNote: func(_, note string) { told = append(told, note) },
		NewNode: func(env world.NodeEnv) (mesh.Node, error) {
			if name := env.Names[env.Self]; name == "n4" || name == "n5" {
				return refuser{}, nil
			}
			return nil, nil
		},
	})
	require.NoError(t, err)
	require.Len(t, told, 2)
	assert.Contains(t, told[0], "implement: sessions, handshakes and trust, replies to requests (n4)")
	assert.Contains(t, told[1], "adversary behaviour (n5)")
	assert.Subset(t, r.Warnings, told)
	assert.Equal(t, "node features_test.refuser", r.Code)
}

// astray sends everything to the first neighbour, which is wrong for most.
type astray struct{}

func (astray) Next(v mesh.View, _ *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	return append(buf, v.Neighbours()[0])
}

// Every look at a run honours its options, and a file of a run with Go code in its nodes
// says so.
func TestTheSameOptionsAreTheSameRun(t *testing.T) {
	testsize.FullOnly(t)
	lost := scenarios.Options{NewPolicy: func(world.NodeEnv) (mesh.ForwardingPolicy, error) { return astray{}, nil }}
	s := readText(t, busy)
	route, err := run.RouteAt(s, "n1", "n4", 12*time.Second, lost)
	require.NoError(t, err)
	assert.False(t, route.Up)
	route, err = run.RouteAt(s, "n1", "n0", 6*time.Second, scenarios.Options{})
	require.NoError(t, err)
	assert.False(t, route.Up)
	route, err = run.RouteAt(s, "n1", "n0", 6*time.Second, scenarios.Options{WithoutFaults: true})
	require.NoError(t, err)
	assert.True(t, route.Up)

	s.Expects = []schema.Expect{{Name: "all arrive", AtEnd: "route('n1','n4').up"}}
	own := assemble.WithNodes(s, lost)
	r := scenariotest.Run(t, own, scenarios.Options{})
	require.Equal(t, scenarios.Failed, r.Verdict)
	path, err := run.SaveFailure(own, t.TempDir(), r)
	require.NoError(t, err)
	recorded, err := load.File(nil, filepath.ToSlash(path))
	require.NoError(t, err)

	_, err = rerun.Record(recorded, scenarios.Options{})
	require.ErrorContains(t, err, "recorded with custom Go nodes (policy features_test.astray)")
	for name, again := range map[string]func() (*rerun.Replayed, error){
		"options": func() (*rerun.Replayed, error) { return rerun.Record(recorded, lost) },
		"scenario": func() (*rerun.Replayed, error) {
			return rerun.Record(assemble.WithNodes(recorded, lost), scenarios.Options{})
		},
	} {
		replayed, err := again()
		require.NoError(t, err, name)
		assert.True(t, replayed.Same, name)
	}

	header, err := run.TraceHeader(own)
	require.NoError(t, err)
	again, err := load.FromTrace(header)
	require.NoError(t, err)
	_, err = run.Run(again, scenarios.Options{})
	require.ErrorContains(t, err, "recorded with custom Go nodes (NewPolicy)")

	small, err := campaign.Shrinker{}.Shrink(own)
	require.NoError(t, err)
	assert.Equal(t, campaign.Signature("expectation all arrive"), small.Signature)
	mesh, err := topology.New(small.Scenario)
	require.NoError(t, err)
	assert.Less(t, len(mesh.Nodes), 6)
}

// An invariant of one's own counts like the built-in ones, also for shrink and explain.
func TestOwnInvariant(t *testing.T) {
	o := scenarios.Options{NewChecks: func(names []string) []trace.CheckingSink {
		return []trace.CheckingSink{trace.NewCheck("n3_is_quiet", func(e *trace.Event) string {
			if e.Kind == trace.EnvelopeSent && names[e.Node] == "n3" {
				return "n3 sends " + e.Type
			}
			return ""
		})}
	}}
	s := assemble.WithNodes(readText(t, busy), o)
	s.Expects = nil
	r, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	assert.Equal(t, scenarios.Failed, r.Verdict)
	assert.Contains(t, r.Failure(), "invariant n3_is_quiet: n3 sends")
	small, err := campaign.Shrinker{Attempts: 100}.Shrink(s)
	require.NoError(t, err)
	assert.Equal(t, campaign.Signature("invariant n3_is_quiet"), small.Signature)
	p, err := explain.OfScenario(small.Scenario, scenarios.Options{})
	require.NoError(t, err)
	x, err := explain.ExplainFailure(p)
	require.NoError(t, err)
	assert.Contains(t, x.Question, "why invariant n3_is_quiet was violated")
	header, err := run.TraceHeader(s)
	require.NoError(t, err)
	assert.Empty(t, header.Code, "it changes nothing, so that anyone can repeat the run")
}

// counting is a node around the built-in one that counts what its links tell, and reports
// it. Its timers have the tags that the protocols inside use.
type counting struct {
	mesh.Node
	down, up, beats float64
}

func (n *counting) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	switch in.Kind {
	case mesh.Start:
		out.WakeOwn(time.Second, 0)
	case mesh.OwnTimer:
		n.beats++
		out.Event("beat", map[string]any{"n": n.beats})
		out.WakeOwn(time.Second, 0)
	case mesh.NeighbourDown:
		n.down++
	case mesh.NeighbourUp:
		n.up++
	}
	out.Report("down", n.down)
	out.Report("up", n.up)
	out.Report("beats", n.beats)
	n.Node.Step(now, in, out)
}

func newCounting(env world.NodeEnv) (mesh.Node, error) {
	node, err := env.BuiltIn()
	return &counting{Node: node}, err
}

// A node around the built-in one has timers, events and numbers of its own, and disturbs
// nothing: each message arrives as without it.
func TestOwnEventsNumbersAndTimers(t *testing.T) {
	text := strings.Replace(busy, `strategy = "direct"`, `strategy = "link_state"`, 1) + `
[[expect]]
name = "each node beats"
eventually = "all(nodes, program(#).beats == 10)"
by = "10.1s"
`
	s, err := load.Bytes([]byte(text), "x.toml", scenarios.WithNodes(scenarios.Options{NewNode: newCounting}))
	require.NoError(t, err)
	var beats int
	var first string
	r := scenariotest.Run(t, s, scenarios.Options{Sinks: []trace.Sink{scenariotest.SinkFunc(func(e *trace.Event) {
		if e.Kind == trace.ProgramEvent {
			if beats++; beats == 1 {
				first = e.What + " " + e.Detail
			}
		}
	})}})
	assert.Equal(t, scenarios.Passed, r.Verdict, r.Failure())
	assert.Equal(t, 6*20, beats)
	assert.Equal(t, `beat {"n":1}`, first)
	assert.Equal(t, 20., r.Metrics.Programs["n1"]["beats"])
	plain := assemble.WithNodes(s, scenarios.Options{})
	plain.Expects = nil
	built := scenariotest.Run(t, plain, scenarios.Options{})
	assert.Equal(t, built.Metrics.Traffic, r.Metrics.Traffic)
}

// A node is told exactly of its own links that go down, whatever the fault; what happens
// behind them it has to find out. docs/code/write-go-nodes.md lists the faults.
func TestWhoIsToldOfLinks(t *testing.T) {
	told := map[string]bool{"link_down": true, "flap": true, "swizzle": true}
	kinds := map[string]string{
		"partition": `groups = [["n1"], ["*"]]`, "isolate": `nodes = ["n1"]`, "link_down": `links = ["n0->n1"]`, "link_set": `links = ["n0->n1"]
set = { loss = "100%" }`, "clog": `links = ["n0->n1"]
delay = "1s"`, "hold": `links = ["n0->n1"]`, "swizzle": `nodes = ["n1"]`, "crash": `nodes = ["n1"]
lose = "nothing"`, "pause": `nodes = ["n1"]`,
		"clock_skew": `nodes = ["n1"]
offset = "1s"`, "churn": `nodes = ["n1"]
lose = "nothing"
mean_up = "1s"
mean_down = "1s"`, "flap": `links = ["n0->n1"]
mean_up = "1s"
mean_down = "1s"`,
	}
	for _, f := range schema.Kinds[reflect.TypeFor[schema.FaultKind]()] {
		if schema.NeedsHosts(f.Zero.(schema.FaultKind)) { // it needs hosts, which are told of no links
			continue
		}
		keys, known := kinds[f.Name]
		require.True(t, known, "%s: say in docs/code/write-go-nodes.md whether nodes are told", f.Name)
		s := scenariotest.MustParse(t, "[topology]\nkind = \"ring\"\nnodes = 3\n[[fault]]\nkind = \""+f.Name+"\"\nat = \"1s\"\nuntil = \"9s\"\n"+keys+"\n")
		r := scenariotest.Run(t, s, scenarios.Options{NewNode: newCounting})
		n0 := r.Metrics.Programs["n0"]
		assert.Equal(t, told[f.Name], n0["down"] > 0, f.Name)
		assert.Equal(t, n0["down"], n0["up"], f.Name)
	}
}

// restless is a protocol whose timer is always due.
type restless struct{}

func (restless) Types() []string                                             { return nil }
func (restless) Take(*mesh.Context, *mesh.Envelope, sim.NodeID) trace.Reason { return trace.NoReason }
func (restless) Tell(c *mesh.Context, in *mesh.Input)                        { c.Wake(0, in.Tag+1) }

func TestStuckRunNamesTheProtocol(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	o := scenarios.Options{NewProtocols: func(env world.NodeEnv) ([]mesh.Protocol, error) {
		if env.Names[env.Self] != "b" {
			return nil, nil
		}
		return []mesh.Protocol{restless{}}, nil
	}}
	for _, adversaries := range []string{`[]`, `[{ nodes = "b", behaviour = "blackhole" }]`} {
		r, err := run.Run(scenariotest.Load(t, "three-nodes", scenarios.WithSet("adversary="+adversaries)), o)
		require.NoError(t, err)
		assert.Equal(t, "more than 1000000 events at 0s; over and over: a timer of features_test.restless at b", r.Stuck, adversaries)
	}
}
