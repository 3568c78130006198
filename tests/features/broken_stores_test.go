package features_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

// Messages that wait in stores are not lost, so none of these expectations finds a loss.
func TestWaitingMessagesAreNotDelivered(t *testing.T) {
	testsize.FullOnly(t)
	const (
		messages   = `{ from = "a", to = "%s", arrivals = "periodic", interval = "500ms", start = "1s", stop = "%s", deadline = "1h" }`
		requests   = `{ kind = "requests", type = "ASK", from = "a", to = "%s", arrivals = "periodic", interval = "500ms", start = "1s", stop = "%s", deadline = "1h" }`
		broadcasts = `{ from = "a", to = "*", arrivals = "periodic", interval = "500ms", start = "1s", stop = "2s" }`
	)
	verdict := func(strategy, traffic, expr string) string {
		s := scenariotest.Ferry(t, strategy, fmt.Sprintf("traffic = [%s]\nexpect = [{ at_end = %q }]", traffic, expr))
		return scenariotest.Run(t, s, scenarios.Options{NoDigest: true}).Verdict
	}
	for _, strategy := range scenariotest.StoreStrategies {
		for _, c := range []struct{ traffic, expr string }{
			{messages, "traffic.delivery_ratio > 0.9"},
			{messages, "traffic.flows.t1.delivery_ratio > 0.9"},
			{messages, "traffic.connected.delivery_ratio > 0.9"},
			{messages, "node('a').traffic.delivery_ratio > 0.9"},
			{messages, "last('10s').traffic.delivery_ratio > 0.9"},
			{messages, "traffic.delivered == traffic.expected - traffic.undecided"},
			{messages, "traffic.lost == 0"},
			{messages, "traffic.loss < 0.1"},
			{messages, "traffic.late == 0"},
			{messages, "traffic.in_time('1h') > 0.9"},
			{messages, "traffic.latency_ns.p95 < '1h'"},
			{messages, "traffic.latency_ns.mean < '1h'"},
			{requests, "traffic.requests.unanswered == 0"},
			{requests, "traffic.requests.timed_out == 0"},
			{requests, "traffic.requests.round_trip_ns.mean < '1h'"},
		} {
			name := strategy + ": " + c.expr
			assert.Equal(t, scenarios.Passed, verdict(strategy, fmt.Sprintf(c.traffic, "ferry", "7.2s"), c.expr), "connected, %s", name)
			assert.NotEqual(t, scenarios.Passed, verdict(strategy, fmt.Sprintf(c.traffic, "island", "10s"), c.expr), "never connected, %s", name)
			// The messages after the last contact are younger than the slowest delivery.
			assert.NotEqual(t, scenarios.Passed, verdict(strategy, fmt.Sprintf(c.traffic, "ferry", "10s"), c.expr), "no longer connected, %s", name)
		}
		assert.Equal(t, scenarios.Failed, verdict(strategy, fmt.Sprintf(messages, "island", "10s"), "traffic.delivery_ratio > 0.9"))
	}
	assert.Equal(t, scenarios.Failed, verdict("epidemic", broadcasts, "traffic.delivery_ratio > 0.9"), "the island misses every broadcast")
	assert.Equal(t, scenarios.Passed, verdict("epidemic", broadcasts, "traffic.delivery_ratio == 0.75"))
}

// Every delivery takes over three seconds, which would excuse younger messages without stores.
func TestSlowDeliveriesExcuseNoStoredMessage(t *testing.T) {
	s := scenariotest.Ferry(t, "epidemic", `traffic = [{ from = "a", to = "b", arrivals = "periodic", interval = "7s", start = "1s" }]
expect = [{ stays = "traffic.undecided == 0", from = "8.5s" }]`)
	r := scenariotest.Run(t, s, scenarios.Options{})
	m := r.Metrics.Traffic
	assert.Equal(t, []int64{2, 1, 1, 0}, []int64{m.Sent, m.Delivered, m.Waiting.Nodes, m.Undecided})
	assert.Equal(t, scenarios.Passed, r.Verdict)
}

func TestOtherCopiesDoNotDecideAMessage(t *testing.T) {
	// The second message evicts the first from a, after the ferry took it. Copies of both outlive their delivery.
	s := scenariotest.Ferry(t, "epidemic", `node = [{ id = "a", store = 1 }]
traffic = [{ from = "a", to = "b", arrivals = "periodic", interval = "3s", start = "1s", count = 2 }]`)
	m := scenariotest.Run(t, s, scenarios.Options{}).Metrics
	require.Positive(t, m.Drops["buffer_full"])
	require.Positive(t, m.Store.Held)
	assert.Equal(t, []int64{2, 0, 0}, []int64{m.Traffic.Delivered, m.Traffic.Lost, m.Traffic.InFlight})
}

func TestStoreMetricsNeedAStoredMessage(t *testing.T) {
	for _, expr := range []string{"store.held == 0", "store.peak < 5", "store.peak_bytes < 5", "store.transfers < 5", "store.transfers_per_message < 5", "store.overhead_ratio < 5"} {
		s := scenariotest.Ferry(t, "epidemic", fmt.Sprintf(`store.size = 1
fault = [{ kind = "crash", nodes = "a", at = "0s" }]
traffic = [{ from = "a", to = "b", rate = "1/s" }]
expect = [{ at_end = %q }]`, expr))
		assert.Equal(t, scenarios.Vacuous, scenariotest.Run(t, s, scenarios.Options{}).Expectations[0].Verdict, expr)
	}
}
