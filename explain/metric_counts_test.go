package explain_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/trace"
)

// gossiping spreads messages so thinly that many reach nobody, while one node is down.
const gossiping = `version = 5
duration = "3s"
topology = { kind = "full", nodes = 8 }
routing = { strategy = "gossip", fanout = 2 }
link = { latency = "100ms", loss = "5%", duplicate = "10%" }
[[traffic]]
to = "*"
rate = "2/s"
[[traffic]]
rate = "2/s"
[[fault]]
kind = "crash"
nodes = ["n7"]
at = "1s"
`

func TestExplainCountsAsTheMetricsDo(t *testing.T) {
	m := mustRun(t, mustLoad(t, gossiping), scenarios.Options{}).Metrics.Traffic
	unreached := m.LostBy.Of(trace.Unreached)
	require.Positive(t, unreached)
	for expr, want := range map[string]string{
		"traffic.lost == 0":              fmt.Sprintf("%d of %d deliveries are missing:", m.Lost, m.Expected-m.Undecided),
		"traffic.delivery_ratio == 1":    fmt.Sprintf("%d of %d deliveries are missing", m.Lost+m.InFlight-m.Undecided, m.Expected-m.Undecided),
		"traffic.in_flight == 0":         fmt.Sprintf("%d × still in flight", m.InFlight),
		"traffic.lost_by.unreached == 0": fmt.Sprintf("%d of %d deliveries were lost this way, and %d in other ways", unreached, m.Expected-m.Undecided, m.Lost-unreached),
		"traffic.lost_by.mtu == 1":       "traffic.lost_by.mtu counts none of the missing deliveries",
	} {
		x, err := explain.ExplainFailure(past(t, mustLoad(t, gossiping, fmt.Sprintf("[[expect]]\nat_end = %q", expr))))
		require.NoError(t, err)
		assert.Contains(t, textOf(x), want, expr)
	}
}

// queueing sends three messages at once over a link that takes 100 ms for each, and later a small one.
const queueing = `version = 5
duration = "5s"
topology = { kind = "line", nodes = 2 }
link = { latency = "10ms", bandwidth = "8kbit/s" }
[[traffic]]
name = "burst"
from = "n0"
to = "n1"
arrivals = "periodic"
interval = "1ns"
count = 3
size = 100
deadline = "150ms"
[[traffic]]
name = "small"
from = "n0"
to = "n1"
arrivals = "periodic"
interval = "1s"
start = "1s"
count = 1
size = 10
`

func TestExplainFollowsTheMessageThatMadeTheNumber(t *testing.T) {
	for expr, want := range map[string]string{
		"link('n0', 'n1').queue_max == 0":   "the packet that waited longest, MESSAGE burst/2",
		"link('n0', 'n1').wait_max_ns == 0": "the longest queueing delay on the link was 199.999998ms",
		"link('n0', 'n1').bytes == 0":       "4 packets from n0 to n1, by message type",
		"traffic.latency_ns.min > '1s'":     "the fastest message, MESSAGE small/0",
		"traffic.last_delivery_ns < '1s'":   "the last message to arrive, MESSAGE small/0",
		"traffic.late == 0":                 "2 messages arrived too late",
		"traffic.in_time('50ms') == 1":      "3 messages arrived too late",
	} {
		x, err := explain.ExplainFailure(past(t, mustLoad(t, queueing, fmt.Sprintf("[[expect]]\nat_end = %q", expr))))
		require.NoError(t, err)
		assert.Contains(t, textOf(x), want, expr)
	}
}

// An expectation that fails early is explained by what had happened until then.
func TestExplainCountsUntilTheFailure(t *testing.T) {
	x, err := explain.ExplainFailure(past(t, mustLoad(t, gossiping, "[[expect]]\nalways = 'traffic.lost < 5'")))
	require.NoError(t, err)
	var lost int
	_, err = fmt.Sscanf(x.Answer[1], "found: traffic.lost = %d", &lost)
	require.NoError(t, err)
	assert.Regexp(t, fmt.Sprintf(`^%d of \d+ deliveries are missing`, lost), x.Answer[2])
	assert.Less(t, int64(lost), mustRun(t, mustLoad(t, gossiping), scenarios.Options{}).Metrics.Traffic.Lost)
}
