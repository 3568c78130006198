package features_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

// ticks is a link on which a sends a message every 100 ms, from 0 to 9.9 s.
const ticks = `[topology]
kind = "line"
nodes = 2
[[traffic]]
from = "n0"
to = "n1"
arrivals = "periodic"
interval = "100ms"
count = 100
`

func resultOf(t *testing.T, text string) *scenarios.Result {
	t.Helper()
	s, err := scenariotest.Parse(text)
	require.NoError(t, err)
	r, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	return r
}

// A fault of 500 ms that recurs every 3 s hits 5 messages each time: at 1, 4 and 7 s, but
// only the one sent at 10 s would be hit by the fourth.
func TestFaultRecurs(t *testing.T) {
	const cut = "[[fault]]\nname = \"cut\"\nkind = \"isolate\"\nnodes = \"n1\"\nat = \"1s\"\nuntil = \"1.5s\"\n"
	once := resultOf(t, ticks+cut)
	assert.EqualValues(t, 95, once.Metrics.Traffic.Delivered)
	assert.Zero(t, once.Faults[0].EveryNS)

	again := resultOf(t, ticks+cut+"every = \"3s\"\n[[expect]]\nalways = \"drops.partition <= 15\"\n[[expect]]\neventually = \"fault('cut').active && traffic.sent > 70\"\n")
	assert.EqualValues(t, 85, again.Metrics.Traffic.Delivered)
	assert.Equal(t, scenarios.Passed, again.Verdict)
	require.Len(t, again.Faults, 1, "one result for each entry")
	f := again.Faults[0]
	assert.Equal(t, []int64{1e9, 105e8, 3e9, 15}, []int64{f.AtNS, f.UntilNS, f.EveryNS, f.Effect.Envelopes})
}

func TestRecurringFaultsThatAreRefused(t *testing.T) {
	for text, want := range map[string]string{
		"kind = \"isolate\"\nnodes = \"n1\"\nevery = \"3s\"":                                                     "is missing; required for a recurring fault",
		"kind = \"isolate\"\nnodes = \"n1\"\nevery = \"1s\"\nuntil = \"2s\"":                                     "must be longer than the fault (1s)",
		"kind = \"isolate\"\nnodes = \"n1\"\nevery = \"20us\"\nuntil = \"1000010us\"":                            "repeats the fault more than 100000 times; use a longer period",
		"kind = \"churn\"\nnodes = \"n1\"\nmean_up = \"1s\"\nmean_down = \"1s\"\nevery = \"3s\"\nuntil = \"2s\"": "does not apply to kind churn, which is already intermittent",
	} {
		_, err := scenariotest.Parse(ticks + "[[fault]]\nat = \"1s\"\n" + text)
		assert.ErrorContains(t, err, want)
	}
}

// Six nodes, of which all but one send one message each to one of three.
func TestRangesAndExceptions(t *testing.T) {
	const six = "[topology]\nkind = \"full\"\nnodes = 6\n[[traffic]]\narrivals = \"periodic\"\ninterval = \"10s\"\ncount = 1\n"
	sentBy := func(keys string) (from, to map[string]int) {
		s, err := scenariotest.Parse(six + keys)
		require.NoError(t, err)
		from, to = map[string]int{}, map[string]int{}
		mesh, err := topology.New(s)
		require.NoError(t, err)
		_, err = run.Run(s, scenarios.Options{Sinks: []trace.Sink{scenariotest.SinkFunc(func(e *trace.Event) {
			if e.Kind == trace.EnvelopeSent {
				from[mesh.Nodes[e.Node].ID]++
				to[mesh.Nodes[e.Peer].ID]++
			}
		})}})
		require.NoError(t, err)
		again, err := load.Bytes(s.TOML(), "again.toml")
		require.NoError(t, err)
		assert.Equal(t, string(s.TOML()), string(again.TOML()))
		return from, to
	}
	from, _ := sentBy(`from = "n1..n3"`)
	assert.Equal(t, map[string]int{"n1": 1, "n2": 1, "n3": 1}, from)
	from, _ = sentBy(`from = ["n0", "n4..n5"]`)
	assert.Equal(t, map[string]int{"n0": 1, "n4": 1, "n5": 1}, from)
	from, to := sentBy("from = { all_but = [\"n1..n3\", \"n5\"] }\nto = { all_but = \"n0..n4\" }")
	assert.Equal(t, map[string]int{"n0": 1, "n4": 1}, from)
	assert.Equal(t, map[string]int{"n5": 2}, to)

	for keys, want := range map[string]string{
		`from = "n3..n1"`:                       `has the range "n3..n1", which ends before it begins`,
		`from = "n0..n999999999999"`:            `of more than 100000 ids`,
		`from = "n4..n6"`:                       `traffic[0].from[2] = "n6": is not a node`,
		`from = { all_but = "n0..n5" }`:         `excludes every node`,
		`from = { all_but = ["n0"], random=1 }`: `can't combine all_but with other keys`,
		`from = { allbut = ["n0"] }`:            `is a table with keys other than random, where or all_but`,
	} {
		_, err := scenariotest.Parse(six + keys)
		assert.ErrorContains(t, err, want)
	}
}

func TestUnitsThatPeopleWrite(t *testing.T) {
	s, err := scenariotest.Parse(ticks + "size = \"1KB\"\n[link]\nmtu = \"1.5kB\"\nbandwidth = \"10Mbps\"\n[measure]\nwarmup = \"0.00001d\"\n")
	require.NoError(t, err)
	assert.Equal(t, schema.Bytes(1000), s.Traffic[0].Size)
	assert.EqualValues(t, 1500, s.Link.MTU)
	assert.Equal(t, 10*schema.MbitPerSecond, s.Link.Bandwidth)
	assert.EqualValues(t, 864_000_000, s.Measure.Warmup)
	for text, want := range map[string]string{
		"size = \"1 parsec\"": `has the unknown unit "parsec"; units: B kB KB MB GB KiB MiB GiB`,
		"size = \"0.5B\"":     "is not a whole number of bytes",
		"size = true":         `is a boolean; allowed: a number of bytes, or a size such as "1kB"`,
	} {
		_, err := scenariotest.Parse(ticks + text)
		assert.ErrorContains(t, err, want)
	}
}

// The relay n1 drops what it gets from 2 s to 4 s. Its clock is an hour ahead and 10 % too
// fast, which matters only for start and stop.
func TestAdversaryInTrueTime(t *testing.T) {
	const relay = `[topology]
kind = "line"
nodes = 3
[[node]]
id = "n0"
[[node]]
id = "n1"
clock_offset = "1h"
clock_drift_ppm = 100000
[[node]]
id = "n2"
[[traffic]]
from = "n0"
to = "n2"
arrivals = "periodic"
interval = "100ms"
start = "50ms"
[[adversary]]
nodes = "n1"
behaviour = "blackhole"
`
	assert.EqualValues(t, 20, resultOf(t, relay+"at = \"2s\"\nuntil = \"4s\"\n").Metrics.Drops["adversary"])
	assert.EqualValues(t, 20, resultOf(t, relay+"until = \"2s\"\n").Metrics.Drops["adversary"])
	assert.EqualValues(t, 0, resultOf(t, relay+"start = \"2s\"\nstop = \"4s\"\n").Metrics.Drops["adversary"])
	for keys, want := range map[string]string{
		"at = \"0s\"\nstart = \"0s\"":   "adversary[0].start = \"0s\": uses the node's local clock, but at and until use true time",
		"until = \"4s\"\nstop = \"4s\"": "adversary[0].stop = \"4s\": uses the node's local clock",
		"at = \"4s\"\nuntil = \"3s\"":   "adversary[0].until = \"3s\": must be after at (4s)",
		"at = \"1s\"\n[[fault]]\nname = \"off\"\nkind = \"clock_skew\"\nnodes = \"*\"\noffset = \"1s\"\nat = \"1s\"": "uses true time, but fault \"off\" skews the clocks of its nodes",
	} {
		_, err := scenariotest.Parse(relay + keys)
		assert.ErrorContains(t, err, want)
	}
}
