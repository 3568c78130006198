package export

import (
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/fuzz/swarm"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

var generated = flag.Int("scenarios", 0, "number of scenarios for TestTotalsOfGeneratedScenarios")

// docs/reference/exports.md lists the deliberate differences between tables and metrics.
func TestTotalsOfGeneratedScenarios(t *testing.T) {
	left := max(*generated, testsize.Pick(1, 20))
	for seed := sim.Seed(1); left > 0; seed++ {
		s := swarm.CloseUp(seed, int(seed)%swarm.CloseUps)
		if seed%5 == 0 && !swarm.FullSize(seed) {
			s = swarm.Draw(seed)
		}
		if len(s.Faults) == 0 {
			continue
		}
		left--
		s.Measure.Warmup, s.Measure.Drain = 0, 0 // tables cover the whole run
		t.Run(fmt.Sprint(seed), func(t *testing.T) { checkTotals(t, s) })
	}
}

// Few generated scenarios have a node that blocks a liar which it has forgotten.
func TestTrustTotalsAfterRestart(t *testing.T) {
	s, err := load.File(os.DirFS("testdata"), "restart.toml")
	require.NoError(t, err)
	m, tables := exportRun(t, s, "trust", "nodes")
	require.EqualValues(t, 11, m.Trust.DistrustNS.Count)
	c := totals{t, m, tables}
	c.checkTrust()
	c.checkTrustMatrix(s, nil)
	assert.Contains(t, tables["trust"].notes, "anchors start as trusted")
}

// totals compares the tables of a run with its metrics.
type totals struct {
	t      *testing.T
	m      trace.Summary
	tables map[string]exportedTable
}

type pair struct{ node, peer string }

func checkTotals(t *testing.T, s *schema.Scenario) {
	var names []string
	for _, table := range Tables {
		if table.Name != "positions" { // it has no totals
			names = append(names, table.Name)
		}
	}
	m, tables := exportRun(t, s, names...)
	c := totals{t, m, tables}
	c.checkTraffic()
	c.checkPackets()
	c.checkSessions()
	c.checkRadios(s)
	c.checkTrust()
	c.checkTrustMatrix(s, c.downAtEnd())
}

func (c totals) sum(table, column string) (sum int64) {
	for _, n := range c.tables[table].numbers(c.t, column) {
		sum += n
	}
	return sum
}

func (c totals) sumIs(want int64, table, column string) {
	assert.Equal(c.t, want, c.sum(table, column), "sum of %s.%s", table, column)
}

func (c totals) rows(table, column string) int64 { return int64(len(c.tables[table].columns[column])) }

func (c totals) count(table, column, value string) int64 {
	return int64(len(c.where(table, column, value)))
}

// where returns the indexes of the rows with a value.
func (c totals) where(table, column, value string) (rows []int) {
	for i, text := range c.tables[table].columns[column] {
		if text == value {
			rows = append(rows, i)
		}
	}
	return rows
}

func (c totals) number(table, column string, row int) int64 {
	n, err := strconv.ParseInt(c.tables[table].columns[column][row], 10, 64)
	require.NoError(c.t, err)
	return n
}

func (c totals) checkTraffic() {
	m := c.m.Traffic
	for column, want := range map[string]int64{"sent": m.Sent, "expected": m.Expected, "delivered": m.Delivered, "lost": m.Lost, "in_flight": m.InFlight} {
		c.sumIs(want, "flows", column)
	}
	for _, table := range []string{"nodes", "seconds"} {
		c.sumIs(m.Sent, table, "sent")
		c.sumIs(m.Delivered+m.Redelivered, table, "delivered")
	}
	assert.Equal(c.t, m.Sent, c.rows("messages", "id"), "messages")
	assert.Equal(c.t, m.Expected, c.rows("deliveries", "id"), "deliveries")
	assert.Equal(c.t, m.Expected-m.Delivered, c.count("deliveries", "delivered_ns", ""), "undelivered")
	assert.Equal(c.t, m.Expected-m.Lost, c.count("deliveries", "reason", ""), "not lost")
	if m.LatencyNS.Censored == 0 {
		c.sumIs(m.LatencyNS.Sum, "deliveries", "latency_ns")
	}
}

func (c totals) checkPackets() {
	for _, table := range []string{"nodes", "seconds", "links"} {
		c.sumIs(c.m.Links.Transmissions, table, "transmissions")
		c.sumIs(c.sum("links", "bytes"), table, "bytes")
	}
	c.sumIs(c.m.Copies.Dropped, "nodes", "dropped")
	c.sumIs(c.m.Copies.Dropped, "seconds", "dropped")
	c.sumIs(c.m.Trust.Transitions, "seconds", "trust")
	c.sumIs(c.rows("events", "seq")-c.count("events", "seq", "0"), "seconds", "events")
	assert.Equal(c.t, c.m.Handshakes.Completed, c.count("events", "event_type", "handshake_completed"), "handshakes")
}

func (c totals) checkSessions() {
	m := c.m.Sessions
	assert.Equal(c.t, m.Opened, c.rows("sessions", "session"), "opened")
	assert.Equal(c.t, m.Opened-m.Reconnects, c.count("sessions", "reconnects", "0"), "first openings")
	assert.Equal(c.t, m.Opened-m.Closed, c.count("sessions", "reason", "")+c.count("sessions", "reason", "node_down"), "not closed")
	c.sumIs(m.Retransmits, "sessions", "retransmits")
	omitted := c.overflowsWithoutOpening()
	c.sumIs(m.Overflow-omitted, "sessions", "overflows")
	assert.Equal(c.t, omitted > 0, strings.Contains(c.tables["sessions"].notes, "never opened"), "note on overflows")
	assert.Equal(c.t, c.count("events", "event_type", "session_offer"), c.count("queues", "change", "offered"), "offers")
}

func (c totals) overflowsWithoutOpening() (n int64) {
	opened, events := map[pair]bool{}, c.tables["events"].columns
	for _, i := range c.where("events", "event_type", "session_open") {
		opened[pair{events["node"][i], events["peer"][i]}] = true
	}
	for _, i := range c.where("events", "event_type", "session_overflow") {
		if !opened[pair{events["node"][i], events["peer"][i]}] {
			n++
		}
	}
	return n
}

// airAfterEnd returns how long frames outlast the run, or the use of their sender's id.
func (c totals) airAfterEnd(s *schema.Scenario) (ns int64) {
	run := runOf(c.t, s)
	for _, i := range c.where("events", "event_type", "radio_frame") {
		end := int64(s.Duration)
		if inUse := run.Metrics.Radio.InUse; inUse != nil {
			node := slices.Index(run.Header.Names, c.tables["events"].columns["node"][i])
			end = min(end, int64(inUse[node].End))
		}
		ns += max(c.number("events", "end_ns", i), end) - max(c.number("events", "start_ns", i), end)
	}
	return ns
}

func (c totals) checkRadios(s *schema.Scenario) {
	if m := c.m.Radio; m != nil {
		c.sumIs(m.Frames, "radios", "frames")
		c.sumIs(m.Retries, "radios", "retries")
		c.sumIs(m.Acks, "radios", "acks")
		c.sumIs(m.AirNS+c.airAfterEnd(s), "radios", "air_ns")
		assert.InDelta(c.t, m.CollisionRatio*float64(m.Heard), c.sum("radios", "collisions"), 0.1, "collisions")
	}
}

func (c totals) checkTrust() {
	m, trust := c.m.Trust, c.tables["trust"]
	assert.Equal(c.t, m.Transitions, c.rows("trust", "seq")-c.count("trust", "reason", "restart"), "transitions")
	assert.Equal(c.t, m.DistrustNS.Count, c.count("trust", "first_block", "true"), "first blocks")
	var untilBlocked int64
	for _, i := range c.where("trust", "first_block", "true") {
		untilBlocked += c.number("trust", "since_first_lie_ns", i)
	}
	if m.DistrustNS.Censored == 0 {
		assert.Equal(c.t, m.DistrustNS.Sum, untilBlocked, "time to block")
	}
	assert.True(c.t, slices.IsSorted(trust.numbers(c.t, "seq")), "order of seq")
	assert.Zero(c.t, c.count("trust", "seq", "0"), "rows without seq")
}

func (c totals) downAtEnd() map[string]bool {
	down, events := map[string]bool{}, c.tables["events"].columns
	for _, node := range c.tables["nodes"].columns["node"] {
		down[node] = true
	}
	for i, kind := range events["event_type"] {
		if kind == "node_up" || kind == "node_down" {
			down[events["node"][i]] = kind == "node_down"
		}
	}
	return down
}

// checkTrustMatrix rebuilds the final levels from the anchors and the changes.
func (c totals) checkTrustMatrix(s *schema.Scenario, down map[string]bool) {
	levels := map[pair]string{}
	nodes, trust := c.tables["nodes"].columns, c.tables["trust"].columns
	for i, node := range nodes["node"] {
		var anchors []string
		require.NoError(c.t, json.Unmarshal([]byte(nodes["anchors"][i]), &anchors))
		for _, peer := range anchors {
			levels[pair{node, peer}] = "trusted"
		}
	}
	for i, level := range trust["to_level"] {
		levels[pair{trust["node"][i], trust["peer"][i]}] = level
	}
	for _, id := range runOf(c.t, s).Metrics.Dishonest {
		adversary := nodes["node"][id]
		maps.DeleteFunc(levels, func(p pair, _ string) bool { return p.node == adversary || p.peer == adversary })
	}
	got := map[string]int64{}
	for p, level := range levels {
		if !down[p.node] && (!down[p.peer] || level == "blocked") {
			got[level]++
		}
	}
	want := c.m.Trust.Levels
	assert.Equal(c.t, []int64{want.Probing, want.Trusted, want.Blocked}, []int64{got["probing"], got["trusted"], got["blocked"]}, "levels")
}
