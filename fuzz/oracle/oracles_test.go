package oracle

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/trace"
)

// mesh of three nodes in a row, with a fault of each kind that stops something.
const row = `version = 5
duration = "1s"
[topology]
kind = "line"
nodes = 3
[link]
latency = "10ms"
bandwidth = "100kbit/s"
[routing]
strategy = "flood"
[[traffic]]
from = "n0"
to = "n2"
arrivals = "periodic"
interval = "100ms"
[[fault]]
kind = "crash"
nodes = ["n1"]
at = "250ms"
until = "450ms"
[[fault]]
kind = "pause"
nodes = ["n2"]
at = "500ms"
until = "550ms"
[[fault]]
kind = "partition"
groups = [["n0"], ["*"]]
at = "600ms"
until = "650ms"
[[fault]]
kind = "link_down"
links = ["n1->n2"]
at = "800ms"
until = "850ms"
`

func ranCase(t *testing.T, text string) *Case {
	t.Helper()
	s, err := load.Bytes([]byte(text), "case.toml")
	require.NoError(t, err)
	c, found, finished := Examine(s, Oracles(), Options{Thorough: true})
	require.True(t, finished)
	require.Empty(t, found.Signature, found.Detail)
	return c
}

// Oracles that read events see each event that can't be.
func TestOraclesSeeDoctoredEvents(t *testing.T) {
	t.Parallel()
	oracle := map[string]func(*Case) string{"refusals": refusals}
	at := func(ms int) clock.Time { return clock.Time(ms) * clock.Time(time.Millisecond) }
	find := func(c *Case, kind trace.Kind, after clock.Time) *trace.Event {
		for i := range c.Events {
			if e := &c.Events[i]; e.Kind == kind && e.T >= after {
				return e
			}
		}
		t.Fatal("no such event")
		return nil
	}
	for name, doctor := range map[string]struct {
		by, says string
		change   func(c *Case)
	}{
		"a node refuses what it does not know": {"refusals", "as a duplicate", func(c *Case) {
			e := find(c, trace.EnvelopeDelivered, 0)
			e.Kind, e.Reason, e.Layer = trace.EnvelopeDropped, trace.Duplicate, trace.Node
		}},
		"a node knows what it should have forgotten": {"refusals", "as a duplicate", func(c *Case) {
			e := *find(c, trace.EnvelopeForwarded, 0)
			e.Kind, e.Reason, e.Layer = trace.EnvelopeDropped, trace.Duplicate, trace.Node
			find(c, trace.NodeUp, at(1)).Lose = trace.LoseState
			c.Events = append(c.Events, e)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			c := ranCase(t, row)
			require.Empty(t, oracle[doctor.by](c))
			doctor.change(c)
			c.record.Reindex()
			assert.Contains(t, oracle[doctor.by](c), doctor.says)
			assert.Equal(t, c.scenario(), c.evidence.scenario)
			assert.Positive(t, c.evidence.seq)
		})
	}
}

// Oracles know messages of routing protocols too.
func TestOraclesSeeDoctoredControl(t *testing.T) {
	t.Parallel()
	for _, strategy := range []string{"link_state", "distance_vector"} {
		learnt := strings.Replace(row, `"flood"`, `"`+strategy+`"
hello_interval = "30ms"
advertise_interval = "100ms"`, 1)
		c := ranCase(t, learnt)
		c.Mesh.Links = c.Mesh.Links[:2] // n0 – n1 alone
		assert.Contains(t, healed(c), "n0 reaches n2, although there is no path")

		c = ranCase(t, learnt)
		c.Mesh.Links = slices.DeleteFunc(c.Mesh.Links, func(l topology.MeshLink) bool { return l.From == 2 }) // n1 → n2 leads one way
		assert.Contains(t, healed(c), "n0 reaches n2, although there is no path")
	}
}

// Oracles that compare runs see a run that is another.
func TestOraclesSeeOtherRuns(t *testing.T) {
	t.Parallel()
	c := ranCase(t, row)
	c.Result.Digest = "x"
	assert.Contains(t, sameSeed(c), "the digest is x in the first run, but ")
	assert.Contains(t, writtenOut(c), "with an explicit topology")

	c = ranCase(t, row)
	e := c.Events[len(c.Events)-1]
	e.Node, e.T, e.Kind = 2, 1, trace.NodeUp // before anything sent could have reached n2
	c.Events = append(c.Events, e)
	assert.Contains(t, lightCone(c), "an earlier event at n2")
	first := slices.IndexFunc(c.Events, func(e trace.Event) bool { return e.Kind == trace.EnvelopeSent })
	assert.Contains(t, c.without(&c.Events[first]), "at n2 before the message could affect it")

	c = ranCase(t, row)
	c.Scenario.Faults = c.Scenario.Faults[:1] // the crash, which begins at 250 ms
	c.Events[3].T++
	assert.Contains(t, lightCone(c), "changes an earlier event at ")

	c = ranCase(t, row)
	c.Mesh.Links = c.Mesh.Links[:2] // n0 – n1 alone: the flood does more
	assert.Contains(t, cleanFlood(c), "expected: ")
	assert.Nil(t, c.evidence.scenario, "no copy goes back")
	assert.Contains(t, healed(c), "n0 reaches n2, although there is no path that the strategy may use; last event: envelope_delivered")
	assert.NotEqual(t, c.scenario(), c.evidence.scenario, "it is of another run")
}

// What a failure file lists of a fault beyond the run is no part of its healed twin.
func TestHealedTwinOfListedOutages(t *testing.T) {
	t.Parallel()
	c := ranCase(t, row)
	c.Scenario = must(scenarios.LoadBytes([]byte(row+`
[[fault]]
kind = "flap"
links = ["n0-n1"]
at = "900ms"
outages = [{ link = "n0-n1", at = "950ms", until = "1.2s" }, { link = "n0-n1", at = "1.5s", until = "1.6s" }]
[[fault]]
kind = "churn"
nodes = ["n1"]
at = "900ms"
outages = [{ node = "n1", at = "910ms" }, { node = "n1", at = "1s", until = "2s" }]
`), "listed.toml"))
	twin, _ := c.healedVariant()
	assert.Equal(t, []schema.LinkOutage{{Link: "n0-n1", At: 950 * time.Millisecond, Until: time.Second}}, twin.Faults[4].Kind.(schema.Flap).Outages)
	assert.Equal(t, []schema.NodeOutage{{Node: "n1", At: 910 * time.Millisecond}}, twin.Faults[5].Kind.(schema.Churn).Outages)
	assert.Empty(t, healed(c))
}

// deaf is a ring in which n2 comes back with a key that nobody knows. What n1 then says
// of its routes over n2 is lost: it is cut off just then, not for so long that n0 would
// give it up.
const deaf = `version = 5
duration = "1s"
[topology]
kind = "ring"
nodes = 7
[routing]
strategy = "distance_vector"
hello_interval = "100ms"
advertise_interval = "2s"
dead_interval = "400ms"
[[fault]]
kind = "crash"
nodes = ["n2"]
lose = "identity"
at = "300ms"
until = "350ms"
[[fault]]
kind = "partition"
groups = [["n1"], ["*"]]
at = "530ms"
until = "740ms"
`

// Where a lost retraction leaves a route that leads nowhere, nodes are given the time
// to replace it: no oracle objects.
func TestHealedWaitsForLostRetractions(t *testing.T) {
	t.Parallel()
	c := ranCase(t, deaf)
	twin, _ := c.healedVariant()
	var changed []clock.Time // at which n0 knew another way to n3
	c.run(twin, scenarios.Options{Sinks: []trace.Sink{sinkFunc(func(e *trace.Event) {
		if e.Kind == trace.RouteChanged && e.Node == 0 && e.Destination == 3 {
			changed = append(changed, e.T)
		}
	})}})
	assert.Greater(t, slices.Max(changed), clock.Time(c.Scenario.Faults[1].Until), "its route over n1 outlived the retraction")
}

type sinkFunc func(*trace.Event)

func (f sinkFunc) Emit(e *trace.Event) { f(e) }

// A crash of a node is a failure with a signature that does not tell its numbers.
func TestCrashesHaveOneSignature(t *testing.T) {
	t.Parallel()
	for _, cause := range []string{"node n3 ends a copy of envelope 4a02d1fc-1ac6-43f7-94ca-1e246bd900e2\nx", "node n12 ends a copy of envelope 00000000-1ac6-43f7-94ca-1e246bd900e2"} {
		assert.Equal(t, Signature("crash: node n# ends a copy of envelope #"), Crashed(cause).Signature)
	}
}

// A flow file has its own times, so a variant must not give its traffic entry a stop.
func TestVariantsOfOwnNodesWithFlowFiles(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte("version = 5\nduration = \"1s\"\ntopology = { kind = \"line\", nodes = 2 }\n"), "flows.toml")
	require.NoError(t, err)
	s.Embed("flows.csv", []byte("source,destination,start,interval,size,count\nn0,n1,0s,1ms,100,3\n"))
	s, err = load.With(s, scenarios.WithSet(`traffic=[{ file = "flows.csv" }]`))
	require.NoError(t, err)
	_, err = run.Validate((&Case{Scenario: (*scenarios.Scenario)(s)}).overCleanLinks())
	assert.NoError(t, err)
}

// A run without a message can be written down: it happens again, without that message.
func TestMessageLeftOutIsRecorded(t *testing.T) {
	t.Parallel()
	c := ranCase(t, row)
	first := slices.IndexFunc(c.Events, func(e trace.Event) bool { return e.Kind == trace.EnvelopeSent && e.N == 2 })
	require.Empty(t, c.without(&c.Events[first]))
	again, err := load.Bytes(c.compared.TOML(), "without.toml")
	require.NoError(t, err)
	assert.Equal(t, []string{"t1", "n0", "2"}, again.Record.Without)
	r, err := run.Run(again, scenarios.Options{})
	require.NoError(t, err)
	assert.Equal(t, c.Result.Metrics.Traffic.Sent-1, r.Metrics.Traffic.Sent)
	again.Record.Without = []string{"t1"}
	_, err = run.Run(again, scenarios.Options{})
	assert.ErrorContains(t, err, "record.without")
}

func TestShapeSeesAMissingLink(t *testing.T) {
	t.Parallel()
	c := ranCase(t, "version = 5\nduration = \"1s\"\n[topology]\nkind = \"grid\"\nrows = 2\ncolumns = 3\n")
	require.Empty(t, shape(c))
	c.Mesh.Links = c.Mesh.Links[2:]
	assert.Contains(t, shape(c), "has 6 links; expected: 7")
}

func TestEvenLatenciesOverrideThoseOfAFile(t *testing.T) {
	t.Parallel()
	s := &schema.Scenario{Duration: time.Second, Topology: schema.Topology{Kind: schema.LinkFile{Path: "net.csv"}}}
	s.Embed("net.csv", []byte("source,target,latency\nx,y,7ms\n"))
	setLatencies(s, evenLatency)
	links := must(topology.New(s)).Links
	require.Len(t, links, 2)
	for _, l := range links {
		assert.Equal(t, schema.Constant(evenLatency), l.Latency)
	}
}
