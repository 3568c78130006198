package oracle

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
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
}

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

func TestFindingsEscapeControlCharacters(t *testing.T) {
	t.Parallel()
	c := ranCase(t, "version = 5\nduration = \"1s\"\ntopology = { kind = \"line\", nodes = 1 }\n")
	e := &trace.Event{Seq: 1, Kind: trace.Action, Payload: trace.Payload{What: "tell", Detail: "\x1b[2J"}}
	lines := strings.Split(c.report(record.Violation("N1", e, "first\nrule: forged").Because("a\rb")), "\n")
	require.Len(t, lines, 4)
	assert.Equal(t, `first\nrule: forged`, lines[0])
	assert.Contains(t, lines[2], `tell \x1b[2J`)
	assert.Equal(t, `basis: a\rb`, lines[3])
}
