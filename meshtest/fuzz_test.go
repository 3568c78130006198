package meshtest_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/mesh"
	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

const (
	counters = "version = 5\nname = \"counters\"\nduration = \"10s\"\n[topology]\nkind = \"full\"\nnodes = 3\n"
	crashes  = "[fuzz]\nkinds = [\"crash\"]\n"
)

// counter counts seconds. Only a durable one remembers its count after a crash.
type counter struct {
	store   *mesh.Store
	durable bool
	count   byte
}

func (*counter) Types() []string { return nil }
func (*counter) Take(*mesh.Context, *mesh.Envelope, sim.NodeID) trace.Reason {
	return trace.NoReason
}

func (n *counter) Tell(c *mesh.Context, in *mesh.Input) {
	if in.Kind != mesh.Start && in.Kind != mesh.Timer {
		return
	}
	if saved, ok := n.store.Get("count"); ok && n.durable {
		n.count = saved[0]
	}
	n.count++
	n.store.Set("count", []byte{n.count})
	c.Event("count", n.count)
	c.Wake(time.Second, 0)
}

// counting returns counters, and a check that events of a type have increasing values.
func counting(durable bool, checked string) scenarios.Options {
	return scenarios.Options{
		NewProtocols: func(env world.NodeEnv) ([]mesh.Protocol, error) {
			return []mesh.Protocol{&counter{store: env.Store, durable: durable}}, nil
		},
		NewChecks: func([]string) []trace.CheckingSink {
			last := map[sim.NodeID]byte{}
			return []trace.CheckingSink{trace.NewEventCheck("increases", checked, func(e *trace.Event, count byte) string {
				if count <= last[e.Node] {
					return "the count went back"
				}
				last[e.Node] = count
				return ""
			})}
		},
	}
}

func fuzzText(t *testing.T, text string, runs int, o scenarios.Options) *recorder {
	return try(t, func(r *recorder) {
		assert.NoError(t, os.WriteFile("s.toml", []byte(text), 0o666))
		meshtest.Fuzz(r, "s.toml", runs, o)
	})
}

func TestFuzzShrinksAndExplains(t *testing.T) {
	volatile := counting(false, "count")
	r := fuzzText(t, counters+crashes, 20, volatile)
	require.True(t, r.failed, r.log.String())
	files, _ := filepath.Glob("testdata/recorded/*.fail.toml")
	require.Len(t, files, 1, r.log.String())
	for _, want := range []string{"wrote " + files[0], "why invariant increases was violated", "the count went back", "causal history"} {
		assert.Contains(t, r.log.String(), want)
	}
	s, err := scenarios.Load(nil, files[0], scenarios.WithNodes(volatile))
	require.NoError(t, err)
	assert.Len(t, s.Faults, 1)

	text, err := os.ReadFile(files[0])
	require.NoError(t, err)
	assert.True(t, fuzzText(t, string(text), 1, volatile).failed, "the failure file repeats the failure")
	fixed := fuzzText(t, string(text), 1, counting(true, "count"))
	assert.False(t, fixed.failed, fixed.log.String())
}

func TestFuzzVerdicts(t *testing.T) {
	withSink := counting(true, "count")
	withSink.Sinks = []trace.Sink{}
	for _, c := range []struct {
		text    string
		runs    int
		options scenarios.Options
		failed  bool
		log     string
	}{
		{counters + crashes, 3, counting(true, "count"), false, "runs with generated faults"},
		{counters + "[fuzz]\n", 3, counting(true, "count"), false, "runs with generated faults"},
		{counters, 3, counting(false, "count"), false, "3 seeds without generated faults"},
		{counters, 3, counting(true, "misspelt"), true, "every run was vacuous"},
		{counters + crashes, 3, counting(true, "misspelt"), true, "runs left a check unknown"},
		{counters, 0, counting(true, "count"), true, "runs is 0"},
		{counters, 1, withSink, true, "Options.Sinks would have no effect"},
		{counters + "colour = 1\n", 1, counting(true, "count"), true, "colour"},
	} {
		r := fuzzText(t, c.text, c.runs, c.options)
		assert.Equal(t, c.failed, r.failed, r.log.String())
		assert.Contains(t, r.log.String(), c.log)
		assert.NoDirExists(t, "testdata")
	}
}

func TestUnknownRunsFailTheTest(t *testing.T) {
	const lossy = `version = 5
name = "lossy"
duration = "10s"
topology = { kind = "line", nodes = 3 }
link.loss = "5%"
traffic = [{ from = "n0", to = "n2", rate = "2/s" }]
expect = [{ at_end = "traffic.latency_ns.p99 < '10ms'" }]
`
	fuzzed := fuzzText(t, lossy, 8, scenarios.Options{})
	assert.True(t, fuzzed.failed)
	assert.Contains(t, fuzzed.log.String(), "of 8 runs left a check unknown")

	s, err := scenarios.LoadBytes([]byte(lossy), "lossy.toml")
	require.NoError(t, err)
	checked := try(t, func(r *recorder) {
		meshtest.Check(r, scenarios.Options{}, func(t *rapid.T) *scenarios.Scenario {
			return (*scenarios.Scenario)((*schema.Scenario)(s).WithSeed(sim.Seed(rapid.IntRange(1, 8).Draw(t, "seed"))))
		}, nil)
	})
	assert.True(t, checked.failed)
	saved, err := scenarios.Load(nil, "testdata/recorded/lossy.fail.toml")
	require.NoError(t, err, checked.log.String())
	result, err := saved.Run(scenarios.Options{})
	require.NoError(t, err)
	assert.Equal(t, scenarios.Vacuous, result.Verdict)
}
