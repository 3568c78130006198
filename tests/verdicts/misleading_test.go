package verdicts

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/tests/scenariotest"
)

const twoSenders = `version = 5
duration = "10s"
topology = { kind = "line", nodes = 3 }
traffic = [
  { name = "far", from = "n0", to = "n2", arrivals = "periodic", interval = "200ms" },
  { name = "near", from = "n1", to = "n2", arrivals = "periodic", interval = "200ms", deadline = "1s" },
  { kind = "requests", from = "n2", to = "n1", arrivals = "periodic", interval = "1s", deadline = "1s" },
]
`

const farLinkCut = `fault = [{ kind = "link_down", links = ["n0-n1"], at = "5s" }]` + "\n"

func runWithExpectation(t *testing.T, text, keys string) *scenarios.Result {
	t.Helper()
	s, err := load.File(scenariotest.Files("x.toml", text+"expect = [{"+keys+"}]"), "x.toml")
	require.NoError(t, err, keys)
	return scenariotest.Run(t, s, scenarios.Options{NoDigest: true})
}

// assertPassWarns checks that each expectation passes, and whether its run has a warning.
func assertPassWarns(t *testing.T, text, warning string, want map[string]bool) {
	t.Helper()
	for keys, warns := range want {
		res := runWithExpectation(t, text, keys)
		assert.True(t, res.OK, keys)
		assert.Equal(t, warns, strings.Contains(strings.Join(res.Warnings, "\n"), warning), "%s: %q", keys, res.Warnings)
	}
}

func TestPassThatOmitsCrashedSendersIsVacuous(t *testing.T) {
	const inTime = `at_end = "traffic.in_time('1s') > '95%'"`
	assert.True(t, runWithExpectation(t, twoSenders, inTime).OK)
	for keys, isVacuous := range map[string]bool{
		inTime:                         true,
		`always = "traffic.lost == 0"`: true,
		`at_end = "traffic.delivery_ratio > '50%'"`:                       false,
		inTime + `}, {at_end = "traffic.availability > '50%'"`:            false,
		inTime + `}, {at_end = "traffic.unsent < 30"`:                     false,
		inTime + `}, {at_end = "traffic.flows.near.availability > '50%'"`: true,
		inTime + `}, {at_end = "last('1s').traffic.availability > '10%'"`: true,
		inTime + `}, {eventually = "traffic.availability > '50%'"`:        true,
	} {
		res := runWithExpectation(t, twoSenders+senderCrash, keys)
		assert.Equal(t, !isVacuous, res.OK, keys)
		assert.Equal(t, isVacuous, strings.Contains(res.Expectations[0].Note, "omits unsent messages"), keys)
	}
}

func TestEventuallyBeforeTheFaultWarns(t *testing.T) {
	const warning, routeUp = "before the fault at 5s", `eventually = "route('n0', 'n2').up"`
	assertPassWarns(t, twoSenders+farLinkCut, warning, map[string]bool{
		routeUp:                 true,
		routeUp + `, by = "7s"`: true,
		routeUp + `, by = "5s"`: false,
		`eventually = "not route('n0', 'n2').up"`: false,
	})
	twoFaults := strings.Replace(farLinkCut, "[{", `[{ kind = "isolate", nodes = "n2", at = "0s", until = "1s" }, {`, 1)
	assertPassWarns(t, twoSenders+twoFaults, warning, map[string]bool{routeUp: false, routeUp + `, by = "7s"`: true})

	for faults, hint := range map[string]string{"": `did you mean "by"`, farLinkCut: "use settles with after and limit"} {
		text := twoSenders + faults + "expect = [{" + routeUp + `, within = "5s" }]`
		_, err := load.File(scenariotest.Files("x.toml", text), "x.toml")
		assert.ErrorContains(t, err, hint)
	}
}

func TestOnlyAMetricThatSeesALossChecksIt(t *testing.T) {
	const warning = "no expectation checks that"
	assertPassWarns(t, twoSenders+senderCrash+"allow_warnings = ['unsent']\n", warning, map[string]bool{
		`at_end = "traffic.delivery_ratio > '95%'"`:                   true,
		`at_end = "traffic.delivered > '90%' * traffic.sent"`:         true,
		`at_end = "traffic.delivered > 50"`:                           false,
		`at_end = "traffic.lost == 0 and traffic.availability > 0.5"`: false,
		`at_end = "traffic.unsent < 30"`:                              false,
	})
	assertPassWarns(t, twoSenders+farLinkCut, warning, map[string]bool{
		`at_end = "traffic.late == 0"`:                true,
		`at_end = "traffic.requests.unanswered == 0"`: true,
		`at_end = "traffic.requests.timed_out == 0"`:  true,
		`at_end = "traffic.unsent == 0"`:              true,
		`eventually = "traffic.availability > '95%'"`: true,
		`at_end = "traffic.delivery_ratio > '50%'"`:   false,
	})
}

func TestLostClaimsLeaveALowerBound(t *testing.T) {
	const text = `version = 5
duration = "30s"
topology = { kind = "full", nodes = 5 }
handshake.auto = "all"
knowledge.facts = [{ id = "map", domain = "common", known_by = "*" }, { id = "ford", domain = "news", known_by = "n1..n4" }]
traffic = [
  { kind = "facts", domain = "common", to = "each", arrivals = "periodic", interval = "1s", start = "1s", count = 1 },
  { kind = "claims", domain = "news", from = "n2", to = "n0", arrivals = "periodic", interval = "1s", start = "2s" },
]
fault = [{ kind = "isolate", nodes = "n0", at = "10.5s" }]
`
	for keys, want := range map[string]string{
		`at_end = "claims.accepted >= 3"`:                      "passed",
		`stays = "claims.received >= 3", from = "20s"`:         "passed",
		`at_end = "claims.accepted >= 20"`:                     "failed",
		`at_end = "claims.accepted < 20"`:                      "vacuous",
		`at_end = "claims.accepted >= claims.received"`:        "vacuous",
		`at_end = "claims.accepted / claims.received > '50%'"`: "vacuous",
		`at_end = "claims.received - claims.accepted < 5"`:     "vacuous",
		`at_end = "claims.false_accepted == 0"`:                "vacuous",
		`at_end = "claims.decision_ns.min > 0"`:                "vacuous",
	} {
		got := runWithExpectation(t, text, keys).Expectations[0]
		assert.Equal(t, want, got.Verdict, "%s: %s; %s", keys, got.Value, got.Note)
	}
}

func TestACountOfDeliveriesCanHideCrashedSenders(t *testing.T) {
	t.Parallel()
	s, err := load.File(scenariotest.Files("s.toml", `version = 5
duration = "20s"
topology = { kind = "line", nodes = 2 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "1s" }]
fault = [{ kind = "crash", nodes = "n0", at = "4.5s" }]
expect = [
  { at_end = "traffic.delivered == traffic.sent" },
  { at_end = "traffic.delivered == traffic.expected" },
  { at_end = "traffic.sent == 5" },
]
`), "s.toml")
	require.NoError(t, err)
	var verdicts []string
	for _, result := range scenariotest.Run(t, s, scenarios.Options{}).Expectations {
		verdicts = append(verdicts, result.Verdict)
	}
	assert.Equal(t, []string{"vacuous", "vacuous", "passed"}, verdicts)
}
