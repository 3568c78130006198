package selfcheck

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/fuzz/oracle"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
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

func ranCase(t *testing.T, text string) *inspection {
	t.Helper()
	s, err := load.Bytes([]byte(text), "case.toml")
	require.NoError(t, err)
	c, found, finished := oracle.Examine(s, Oracles(), oracle.Options{Thorough: true})
	require.True(t, finished)
	require.Empty(t, found.Signature, found.Detail)
	return inspect(c)
}

// beforeRun returns a case that has only a scenario and its mesh.
func beforeRun(s *schema.Scenario) *inspection {
	return inspect(&oracle.Case{Scenario: (*scenarios.Scenario)(s), Mesh: must(topology.New(s))})
}

// evidenceOf returns the scenario whose run has the violating event, or nil.
func evidenceOf(c *inspection) *schema.Scenario {
	s, _ := oracle.Evidence(c.Case)
	return s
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
	c.RunVariant(twin, scenarios.Options{Sinks: []trace.Sink{sinkFunc(func(e *trace.Event) {
		if e.Kind == trace.RouteChanged && e.Node == 0 && e.Destination == 3 {
			changed = append(changed, e.T)
		}
	})}})
	assert.Greater(t, slices.Max(changed), clock.Time(c.Scenario.Faults[1].Until), "its route over n1 outlived the retraction")
}

type sinkFunc func(*trace.Event)

func (f sinkFunc) Emit(e *trace.Event) { f(e) }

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

func TestDerivedRunsShowAnotherMesh(t *testing.T) {
	t.Parallel()
	c := ranCase(t, row)
	c.Mesh.Links = c.Mesh.Links[:2] // n0 – n1 alone: the flood does more
	assert.Contains(t, cleanFlood(c), "expected: ")
	assert.Nil(t, evidenceOf(c), "no copy goes back")
	assert.Contains(t, healed(c), "n0 reaches n2, although there is no path that the strategy may use; last event: envelope_delivered")
	assert.NotEqual(t, c.Schema(), evidenceOf(c), "it is of another run")
}
