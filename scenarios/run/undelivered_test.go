package run_test

import (
	"testing"

	"meshsim/scenarios"
)

func firstLinkDownUntil(until string) string {
	return `fault = [{ kind = "link_down", links = "n0-n1", at = "0s", until = "` + until + `" }]`
}

// The link takes 10 s, so half of the messages are still under way at the end. Counting them as due would halve the
// fraction of losses, which warns above 10 %.
func TestUndecidedMessagesDoNotDiluteLosses(t *testing.T) {
	checkRule(t, `duration = "20s"
topology = { kind = "line", nodes = 2 }
link.latency = "10s"
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "100ms" }]
expect = [{ at_end = "node('n1').up" }]`, map[string]ruleCase{
		"15 % of the decided": {firstLinkDownUntil("1.5s"), scenarios.Passed, "", "undelivered"},
		"5 % of the decided":  {firstLinkDownUntil("0.5s"), scenarios.Passed, "", ""},
	})
}

// Of the alarms, ten are still under way at the end, and about ten are decided. The total loses too few to warn.
func TestUndecidedMessagesDoNotHideADeadFlow(t *testing.T) {
	checkRule(t, `duration = "20s"
topology = { kind = "line", nodes = 3 }
link.latency = "10s"
traffic = [
  { name = "alarms", from = "n0", to = "n1", arrivals = "periodic", interval = "1s" },
  { name = "telemetry", from = "n1", to = "n2", arrivals = "periodic", interval = "50ms" },
]
expect = [{ at_end = "node('n1').up" }]`, map[string]ruleCase{
		"eight are lost": {firstLinkDownUntil("8s"), scenarios.Passed, "", "undelivered"},
		"three are lost": {firstLinkDownUntil("3s"), scenarios.Passed, "", ""},
	})
}
