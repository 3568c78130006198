package verdicts

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

func TestRepeatedDeliveriesAreCounted(t *testing.T) {
	const messages = `duration = "5s"
topology = { kind = "full", nodes = 3 }
links = [{ between = ["n1", "n2"], latency = "1s" }]
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "10ms", count = 10 }]
routing.strategy = "flood"
`
	for keys, want := range map[string]int64{
		"":                     0,
		`routing.seen_max = 2`: 10,
		`fault = [{ kind = "crash", nodes = "n2", at = "0.5s", until = "0.6s", lose = "state" }]`: 10,
	} {
		got := runTraffic(t, messages+keys+"\n"+`expect = [{ at_end = "traffic.flows.t1.duplicates in [0, 10]" }]`)
		assert.Equal(t, want, got.Metrics.Traffic.Redelivered, keys)
		assert.Equal(t, 10-want, got.Metrics.Traffic.Duplicates, keys)
		assert.Equal(t, want > 0, strings.Contains(got.Expectations[0].Note, "misses 10 repeated deliveries"), keys)
		got = runTraffic(t, messages+keys+"\n"+`expect = [{ at_end = "traffic.duplicates + traffic.redelivered == 10" }]`)
		assert.True(t, got.OK, keys)
	}
}

func TestUnsentClaimsAreCounted(t *testing.T) {
	const claims = `duration = "10s"
topology = { kind = "line", nodes = 2 }
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "claims", from = "n0", to = "n1", arrivals = "periodic", start = "1s", interval = "1s", count = 5 }]
expect = [{ at_end = "claims.received == claims.sent" }]
`
	for fault, want := range map[string]int64{`"crash"`: 3, `"crash", until = "3.5s"`: 1, `"pause"`: 3, `"pause", until = "8s"`: 0} {
		got := runTraffic(t, claims+`fault = [{ nodes = "n0", at = "2.5s", kind = `+fault+` }]`)
		assert.Equal(t, want, got.Metrics.Claims.Unsent, fault)
		assert.Equal(t, 5-want, got.Metrics.Claims.Sent, fault)
		assert.Equal(t, want > 0, strings.Contains(got.Expectations[0].Note, "check claims.unsent"), fault)
	}
}

func TestStoresHideTheHopLimit(t *testing.T) {
	for limit, want := range map[int]string{2: "vacuous", 3: "passed"} {
		assertVerdicts(t, fmt.Sprintf(`duration = "5s"
topology = { kind = "line", nodes = 4 }
routing = { strategy = "epidemic", max_hops = %d }
traffic = [{ to = "each", interval = "100ms", count = 1 }]
`, limit), map[string]string{`at_end = "traffic.lost_by.hop_limit == 0"`: want})
	}
}

func TestOnlyBriefQueueingIsExcused(t *testing.T) {
	testsize.FullOnly(t)
	const burst = `duration = "9s"
topology = { kind = "line", nodes = 2 }
link.bandwidth = "1Mbit/s"
traffic = [{ from = "n0", to = "n1", class = "web", arrivals = "periodic", start = "1s", interval = "500us", count = %d }]
%s
`
	const outage = `fault = [{ kind = %q, nodes = "n1", at = "1005ms", until = "5s" }]`
	for _, c := range []struct {
		messages   int
		keys, want string
	}{
		{20, "", "passed"},
		{20, useSessions, "passed"},
		{20, `routing.strategy = "epidemic"`, "passed"},
		{800, "link.queue = 1000", "failed"},         // a backlog, although it drains
		{20, fmt.Sprintf(outage, "pause"), "failed"}, // no event occurs while the messages wait
		{20, fmt.Sprintf(outage, "isolate"), "failed"},
		{20, useSessions + fmt.Sprintf(outage, "isolate"), "failed"},
	} {
		assertVerdicts(t, fmt.Sprintf(burst, c.messages, c.keys), map[string]string{
			`always = "traffic.availability > 0.99"`:                           c.want,
			`always = "last('1s').traffic.availability == 1"`:                  c.want,
			`always = "all(['n0'], node(#).traffic.delivery_ratio == 1)"`:      c.want,
			`stays = "traffic.classes.web.availability == 1", from = "1.02s"`:  c.want,
			`settles = "traffic.connected.delivery_ratio == 1", by = "1.1s"`:   c.want,
			`always = "traffic.availability > 0.99 and traffic.in_flight < 9"`: "failed",
		})
	}
}
