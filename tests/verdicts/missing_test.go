package verdicts

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/tests/testsize"
)

// missingMessages returns a scenario in which 100 messages or requests are due. Some are lost, and some unsent.
func missingMessages(kind string, lost, unsent int) string {
	const outage = "[[fault]]\nkind = 'crash'\nnodes = %q\nat = '%dms'\nuntil = '%dms'\n"
	text := fmt.Sprintf(`duration = "10s"
topology = { kind = "line", nodes = 2 }
traffic = [{ kind = %q, from = "n0", to = "n1", arrivals = "periodic", interval = "100ms", count = 100 }]
`, kind)
	if unsent > 0 {
		text += fmt.Sprintf(outage, "n0", 50, 50+100*unsent)
	}
	if lost > 0 {
		text += fmt.Sprintf(outage, "n1", 5050, 5050+100*lost)
	}
	return text
}

func expectation(form, check string) string {
	return fmt.Sprintf("[[expect]]\nname = %q\n%s = %q\n", check, form, check)
}

func TestLatenciesTolerateATenthMissingForAnyReason(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, c := range []struct{ kind, form, check string }{
		{"messages", "at_end", "traffic.latency_ns.p99 < '50ms'"},
		{"messages", "always", "traffic.latency_ns.p50 < '50ms'"},
		{"messages", "at_end", "all(['n0'], node(#).traffic.latency_ns.max < '50ms')"},
		{"messages", "always", "envelope.latency < '50ms'"},
		{"requests", "at_end", "traffic.requests.round_trip_ns.max < '50ms'"},
	} {
		for _, n := range []struct{ lost, unsent int }{{0, 3}, {8, 0}, {5, 5}, {0, 10}, {11, 0}, {5, 6}, {0, 11}} {
			text := missingMessages(c.kind, n.lost, n.unsent) + expectation(c.form, c.check)
			want := scenarios.Passed
			if n.lost+n.unsent > 10 {
				want = scenarios.Vacuous
				counted := runTraffic(t, text+expectation("at_end", "traffic.availability > '80%'"))
				assert.Equal(t, scenarios.Passed, counted.Verdict, "%v, %v, with availability", c, n)
				guarded := runTraffic(t, text+expectation("at_end", "traffic.delivered > 0"))
				assert.Equal(t, scenarios.Vacuous, guarded.Verdict, "%v, %v, with a mere guard", c, n)
			}
			got := runTraffic(t, "allow_warnings = ['undelivered']\n"+text).Expectations[0]
			assert.Equal(t, want, got.Verdict, "%v, %v: %s", c, n, got.Note)
		}
	}
}

func TestAcceptingUnsentMessagesExcusesNoLoss(t *testing.T) {
	t.Parallel()
	const check = "traffic.latency_ns.p99 < '50ms'"
	for lost, want := range map[int]string{0: scenarios.Passed, 8: scenarios.Passed, 9: scenarios.Vacuous} {
		text := fmt.Sprintf("allow_warnings = [%q]\n", "unsent:"+check) + missingMessages("messages", lost, 20)
		got := runTraffic(t, text+expectation("at_end", check)).Expectations[0]
		assert.Equal(t, want, got.Verdict, lost)
		assert.Equal(t, want == scenarios.Passed, got.FailsWithUnsent, lost)
	}
}

func TestRatiosCountsAndWindowsTolerateNothing(t *testing.T) {
	t.Parallel()
	const window = "last('10s').traffic.latency_ns.p99 < '50ms'"
	for check, want := range map[string]string{
		"traffic.delivery_ratio >= '98%'": scenarios.Vacuous,
		"traffic.delivery_ratio >= '96%'": scenarios.Passed,
		"traffic.lost < 3":                scenarios.Vacuous,
		"traffic.lost < 4":                scenarios.Passed,
		window:                            scenarios.Vacuous,
	} {
		text := "allow_warnings = ['undelivered']\n" + missingMessages("messages", 0, 3) + expectation("at_end", check)
		assert.Equal(t, want, runTraffic(t, text).Verdict, check)
	}
	assert.Equal(t, scenarios.Failed, runTraffic(t, missingMessages("messages", 8, 0)+expectation("at_end", window)).Verdict)
}

// The crashed node is one of six senders for most of the run, so about 14 % of the messages are unsent.
// The ratio counts only the lost ones.
func TestADeliveryRatioCountsNoUnsentMessage(t *testing.T) {
	t.Parallel()
	grid := `duration = "60s"
topology = { kind = "grid", rows = 2, columns = 3 }
routing = { strategy = "link_state", dead_interval = "3s" }
measure.warmup = "5s"
traffic = [{ rate = "2/s" }]
fault = [{ kind = "crash", nodes = "n1", at = "15s" }]
` + expectation("at_end", "traffic.latency_ns.p95 < '50ms'") + expectation("at_end", "traffic.delivery_ratio >= '75%'")
	for _, got := range runTraffic(t, grid).Expectations {
		assert.Equal(t, scenarios.Vacuous, got.Verdict, got.Name)
	}
	assert.Equal(t, scenarios.Passed, runTraffic(t, grid+expectation("at_end", "traffic.availability >= '65%'")).Verdict)
}
