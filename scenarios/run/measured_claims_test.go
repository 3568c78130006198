package run_test

import (
	"testing"

	"meshsim/scenarios"
)

func atEnd(condition string) string { return `expect = [{ at_end = "` + condition + `" }]` + "\n" }

// n1 can confirm a claim only with the help of n2 and n3, from which a split separates it during the warm-up.
func TestClaimsThatOutlastTheWarmUpCount(t *testing.T) {
	const (
		stuck = `trust = { anchors = ["n0..n3"], verify_timeout = "1h" }
fault = [{ kind = "partition", groups = [["n0", "n1"], "*"], at = "3s", until = "9s" }]
traffic = [{ kind = "claims", from = "n0", to = "n1", arrivals = "periodic", interval = "2s", start = "2s", stop = "50s" }]
`
		held = `trust.anchors = ["n0..n3"]
fault = [{ kind = "partition", groups = [["n0", "n1"], "*"], at = "4s", until = "20s" }]
action = [{ at = "5s", node = "n0", kind = "claim", peer = "n1", fact = "sky" }]
`
		decided = "(claims.accepted + claims.rejected) / (claims.received + claims.overdue + claims.honest_unsent) >= '95%'"
	)
	checkRule(t, `duration = "60s"
topology = { kind = "full", nodes = 4 }
link.latency = "10ms"
handshake.auto = "all"
measure.warmup = "10s"
knowledge.facts = [{ id = "sky", known_by = ["n0", "n2", "n3"] }]`, map[string]ruleCase{
		"pending for good":  {stuck + atEnd("claims.pending == 0"), scenarios.Failed, "= 3", ""},
		"never decided":     {stuck + atEnd(decided), scenarios.Failed, "", ""},
		"accepted after it": {held + atEnd("claims.accepted == 1 and claims.sent == 1"), scenarios.Passed, "", ""},
	})
}

// Claims of the warm-up wait until the facts of 20 s have made their witnesses trusted.
func TestOldClaimsMakeUpForNoLostOnes(t *testing.T) {
	const isolated = `fault = [{ kind = "isolate", nodes = "n1", at = "62s" }]` + "\n"
	checkRule(t, `duration = "90s"
measure.warmup = "20s"
topology = { kind = "ring", nodes = 8 }
link.latency = "5ms"
handshake.auto = "all"
knowledge.facts = [
  { id = "charter", domain = "talk", known_by = "*" },
  { id = "bridge", domain = "roads", known_by = { all_but = ["n0"] } },
]
traffic = [
  { kind = "facts", domain = "talk", to = "each", interval = "10s", arrivals = "periodic", start = "20s" },
  { kind = "claims", domain = "roads", from = "n1", to = "n0", interval = "1s", arrivals = "periodic", stop = "80s" },
]`, map[string]ruleCase{
		"some are lost": {isolated + atEnd("claims.accepted >= claims.sent"), scenarios.Failed, "claims.sent = 80", ""},
		"none is lost":  {atEnd("claims.accepted == claims.sent"), scenarios.Passed, "", ""},
	})
}

func TestStuckClaimsCountWheneverTheyWereSent(t *testing.T) {
	const (
		claims = `traffic = [{ kind = "claims", from = "n0", to = "n1", arrivals = "periodic", interval = "2s", start = "2s", `
		held   = claims + `stop = "9s" }]
measure.warmup = "10s"
fault = [{ kind = "hold", links = "n0-n1", at = "5s" }]
`
		draining = claims + `stop = "60s" }]
measure.drain = "30s"
`
		split     = draining + `fault = [{ kind = "partition", groups = [["n0", "n1"], "*"], at = "33s" }]` + "\n"
		lateSplit = draining + `fault = [{ kind = "partition", groups = [["n0", "n1"], "*"], at = "55s" }]` + "\n"
		cut       = draining + `fault = [{ kind = "isolate", nodes = "n0", at = "33s" }]` + "\n"
		always    = `expect = [{ always = "claims.pending < 5" }]` + "\n"
	)
	checkRule(t, `duration = "60s"
topology = { kind = "full", nodes = 4 }
link.latency = "10ms"
handshake.auto = "all"
trust = { anchors = ["n0..n3"], verify_timeout = "1h", settle = "5s" }
knowledge.facts = [{ id = "sky", known_by = ["n0", "n2", "n3"] }]`, map[string]ruleCase{
		"overdue since the warm-up":   {held + atEnd("claims.overdue == 0"), scenarios.Failed, "= 2", ""},
		"in flight since the warm-up": {held + atEnd("claims.in_flight == 0"), scenarios.Failed, "= 2", ""},
		"pending in the drain":        {split + atEnd("claims.pending == 0"), scenarios.Failed, "= 11", ""},
		"pending during the run":      {split + always, scenarios.Failed, "= 5", ""},
		"sent and received alike":     {split + atEnd("claims.received == claims.sent"), scenarios.Passed, "", ""},
		"lost in the drain":           {cut + atEnd("claims.overdue == 0"), scenarios.Failed, "= 11", ""},
		"too young to judge":          {lateSplit + atEnd("claims.accepted == claims.sent"), scenarios.Passed, "", ""},
	})
}
