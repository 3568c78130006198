package export

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// exportedTable is a table by column, with the notes of its export.
type exportedTable struct {
	columns map[string][]string
	notes   string
}

// numbers returns the cells of a column that are not null.
func (x exportedTable) numbers(t *testing.T, column string) (all []int64) {
	for _, text := range x.columns[column] {
		if text != "" {
			n, err := strconv.ParseInt(text, 10, 64)
			require.NoError(t, err)
			all = append(all, n)
		}
	}
	return all
}

func (x exportedTable) counts(column string) map[string]int64 {
	counts := map[string]int64{}
	for _, text := range x.columns[column] {
		counts[text]++
	}
	return counts
}

// runOf describes the run of a scenario.
func runOf(t *testing.T, s *schema.Scenario) Run {
	header, err := run.TraceHeader(s)
	require.NoError(t, err)
	header.Level = trace.LevelAll
	config, err := explain.MetricsConfig(s, &header)
	require.NoError(t, err)
	return Run{Header: header, Metrics: config, Unmeasured: func(t time.Duration) bool { return t < s.Measure.Warmup }}
}

// exportRun runs a scenario and returns its metrics and some of its tables.
func exportRun(t *testing.T, s *schema.Scenario, tables ...string) (trace.Summary, map[string]exportedTable) {
	exported := runOf(t, s)
	out := make([]bytes.Buffer, len(tables))
	var sinks []trace.Sink
	for i, table := range tables {
		exported.Table = table
		w, err := NewWriter(&out[i], &csvFormat, &exported)
		require.NoError(t, err)
		sinks = append(sinks, w)
	}
	r, err := run.Run(s, scenarios.Options{Sinks: sinks})
	require.NoError(t, err)
	all := map[string]exportedTable{}
	for i, table := range tables {
		w := sinks[i].(*Writer)
		require.NoError(t, w.Close())
		x := exportedTable{map[string][]string{}, strings.Join(w.Notes(), "\n")}
		rows := records(t, out[i].String())
		for k, column := range rows[0] {
			cells := make([]string, len(rows)-1)
			for n, row := range rows[1:] {
				cells[n] = row[k]
			}
			x.columns[column] = cells
		}
		all[table] = x
	}
	return r.Metrics, all
}

func builtIn(t *testing.T, name string) *schema.Scenario {
	s, err := load.File(nil, name)
	require.NoError(t, err)
	return s
}

func TestBroadcastsCountForEachReceiver(t *testing.T) {
	metrics, tables := exportRun(t, builtIn(t, "torus-gossip"), "messages", "deliveries", "flows")
	m := metrics.Traffic
	require.Positive(t, m.Lost)
	for column, want := range map[string]int64{
		"sent": m.Sent, "expected": m.Expected, "delivered": m.Delivered, "lost": m.Lost, "in_flight": m.InFlight, "hops_max": m.Hops.Max,
		"latency_min_ns": m.LatencyNS.Min, "latency_mean_ns": m.LatencyNS.Mean, "latency_p95_ns": m.LatencyNS.P95, "latency_max_ns": m.LatencyNS.Max,
	} {
		assert.Equal(t, []int64{want}, tables["flows"].numbers(t, column), column)
	}
	deliveries := tables["deliveries"]
	assert.Equal(t, map[string]int64{"": m.Delivered, "unreached": m.Lost}, deliveries.counts("reason"))
	assert.Equal(t, m.LatencyNS.Max, slices.Max(deliveries.numbers(t, "latency_ns")))
	for receiver, n := range deliveries.counts("receiver") {
		assert.Equal(t, m.Sent-tables["messages"].counts("origin")[receiver], n, receiver)
	}
	assert.Contains(t, tables["messages"].notes, "--table deliveries")
	assert.Empty(t, deliveries.notes+tables["flows"].notes)
}

func TestReasonsAreThoseOfTheRun(t *testing.T) {
	testsize.FullOnly(t)
	s := builtIn(t, "abilene-partition")
	s.Routing.Strategy = "flood"
	metrics, tables := exportRun(t, s, "messages")
	m := metrics.Traffic
	assert.Equal(t, map[string]int64{"": m.Delivered + m.InFlight, "partition": 1105}, tables["messages"].counts("reason"))
	assert.Empty(t, tables["messages"].notes)
}

// backlog sends faster than its link for a month. The latencies add up to 500 years.
const backlog = `version = 5
duration = "30d"
topology = { kind = "line", nodes = 2 }
link = { latency = "10ms", bandwidth = "300bit/s" }
[[traffic]]
from = "n0"
to = "n1"
arrivals = "periodic"
interval = "40s"
size = 2000
`

func TestLongBacklog(t *testing.T) {
	testsize.FullOnly(t)
	s, err := load.Bytes([]byte(backlog), "backlog.toml")
	require.NoError(t, err)
	metrics, tables := exportRun(t, s, "flows", "links")
	flows := tables["flows"]
	assert.InDelta(t, 90, time.Duration(flows.numbers(t, "latency_mean_ns")[0]).Hours(), 0.1)
	assert.InDelta(t, 120, time.Duration(tables["links"].numbers(t, "wait_mean_ns")[0]).Hours(), 0.1)
	assert.Equal(t, []int64{metrics.Traffic.InFlight}, flows.numbers(t, "in_flight"))
	assert.InDelta(t, 540, time.Duration(flows.numbers(t, "in_flight_since_ns")[0]).Hours(), 0.1)
	assert.Contains(t, flows.notes, "still in flight")
}

func TestWarmUpIsMarked(t *testing.T) {
	s := builtIn(t, "torus-gossip")
	s.Measure.Warmup = s.Duration / 4
	metrics, tables := exportRun(t, s, "deliveries", "flows")
	measured := tables["deliveries"].counts("measured")
	assert.Equal(t, metrics.Traffic.Expected, measured["true"])
	assert.Positive(t, measured["false"])
	assert.Contains(t, tables["flows"].notes, "[measure]")
}
