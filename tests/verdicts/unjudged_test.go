package verdicts_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/tests/scenariotest"
	"meshsim/verdict/expect"
)

func firstExpectation(t *testing.T, text string) expect.Result {
	t.Helper()
	return scenariotest.Run(t, loadWithProfile(t, text, ""), scenarios.Options{NoDigest: true}).Expectations[0]
}

// The last message is sent at 11 s, and no event concerns it until it arrives or is lost at 51 s.
func TestAWaitWithoutEventsIsJudged(t *testing.T) {
	t.Parallel()
	const (
		pair = `version = 5
duration = "60s"
topology = { kind = "line", nodes = 2 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "1s", count = 12, %s }]
fault = [{ kind = "clog", links = ["n0->n1"], at = "10.5s", delay = "40s" }, %s]
expect = [{ %s }]
`
		crash    = `{ kind = "crash", nodes = "n1", at = "20s" }`
		deadline = `deadline = "3s"`
		requests = `kind = "requests", deadline = "3s"`
	)
	for name, c := range map[string]struct {
		traffic, fault, check, verdict string
		at                             time.Duration // to 0.1 s
	}{
		"a ratio":             {deadline, "", `always = "traffic.availability >= '99%'"`, scenarios.Failed, 11100 * time.Millisecond},
		"a ratio that holds":  {deadline, "", `always = "traffic.availability >= '90%'"`, scenarios.Passed, time.Minute},
		"of one node":         {deadline, "", `always = "node('n0').traffic.delivery_ratio == 1"`, scenarios.Failed, 11100 * time.Millisecond},
		"from a later time":   {deadline, "", `stays = "traffic.availability == 1", from = "30s"`, scenarios.Failed, 30 * time.Second},
		"a guard":             {deadline, "", `always = "traffic.sent < 12", while = "traffic.late > 0"`, scenarios.Failed, 14 * time.Second},
		"a deadline":          {deadline, "", `always = "traffic.late == 0"`, scenarios.Failed, 14 * time.Second},
		"a limit":             {deadline, "", `always = "traffic.in_time('2s') == 1"`, scenarios.Failed, 13 * time.Second},
		"true only meanwhile": {deadline, "", `eventually = "traffic.availability < 1"`, scenarios.Passed, 11 * time.Second},
		"a latency":           {deadline, crash, `always = "traffic.latency_ns.max <= '39s'"`, scenarios.Failed, 51 * time.Second},
		"a longer latency":    {deadline, crash, `always = "traffic.latency_ns.max <= '41s'"`, scenarios.Passed, time.Minute},
		"an open request":     {requests, "", `always = "traffic.requests.unanswered == 0"`, scenarios.Failed, 11 * time.Second},
		"a time-out":          {requests, "", `always = "traffic.requests.timed_out == 0"`, scenarios.Failed, 14 * time.Second},
	} {
		x := firstExpectation(t, fmt.Sprintf(pair, c.traffic, c.fault, c.check))
		assert.Equal(t, c.verdict, x.Verdict, "%s: %s", name, x.Note)
		assert.Equal(t, c.at, time.Duration(x.AtNS).Round(100*time.Millisecond), name)
	}
}

// A fault on n0-n1 stops the flow for about 30 s, and one on n2-n3 doesn't touch it.
func TestALastingFaultNeedsAValueFromAfterIt(t *testing.T) {
	t.Parallel()
	const (
		ring = `version = 5
duration = "90s"
topology = { kind = "ring", nodes = 4 }
routing = { strategy = "link_state", dead_interval = "30s" }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = %q, start = "4.5s" }]
fault = [%s]
expect = [{ settles = "last('2s').traffic.%s", after = "*", limit = "5s" }]
`
		ratio      = "availability >= '90%'"
		clog       = `{ kind = "clog", links = ["n2-n3"], delay = "10ms", at = "18s", until = "73s" }`
		clogAtOnce = `{ kind = "clog", links = ["n2-n3"], delay = "10ms", at = "25s", until = "73s" }`
		clogSoon   = `{ kind = "clog", links = ["n2-n3"], delay = "10ms", at = "28s", until = "73s" }`
		mtu        = `{ name = "lasting", kind = "link_set", links = ["n0-n1"], set.mtu = 10, at = "25s" },`
		mtuAside   = `{ name = "lasting", kind = "link_set", links = ["n2-n3"], set.mtu = 10, at = "25s" },`
		cut        = `{ name = "lasting", kind = "partition", groups = [["n0"], ["n1"]], at = "25s" },`
		cutAside   = `{ name = "lasting", kind = "partition", groups = [["n2"], ["n3"]], at = "25s" },`
	)
	for name, c := range map[string]struct{ interval, faults, condition, verdict string }{
		"an impairment during another fault": {"100ms", mtu + clog, ratio, scenarios.Vacuous},
		"as another fault begins":            {"100ms", mtu + clogAtOnce, ratio, scenarios.Vacuous},
		"an impairment that does no harm":    {"100ms", mtuAside + clog, ratio, scenarios.Passed},
		"an empty window":                    {"10s", cut + clog, ratio, scenarios.Vacuous},
		"no losses in an empty window":       {"10s", cut + clogSoon, "lost == 0", scenarios.Vacuous},
		"a later message in time":            {"4s", cutAside + clog, ratio, scenarios.Passed},
	} {
		x := firstExpectation(t, fmt.Sprintf(ring, c.interval, c.faults, c.condition))
		assert.Equal(t, c.verdict, x.Verdict, "%s: %s", name, x.Note)
		assert.Equal(t, c.verdict == scenarios.Vacuous, strings.Contains(x.Note, `after the fault "lasting"`), "%s: %s", name, x.Note)
	}
}

// Only the last three of 100 messages arrive. They are alone in the window from 14.6 s, and it is empty from 14.9 s.
const luckyTail = `version = 5
duration = "30s"
topology = { kind = "line", nodes = 2 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "100ms", stop = "10s" }]
fault = [{ kind = "link_down", links = ["n0<->n1"], at = "0s", until = "9.65s" }]
expect = [{ %s = "last('5s').traffic.availability == 1", %s = %q }]
`

func TestAStaleWindowIsNoEvidenceAtAnyDeadline(t *testing.T) {
	t.Parallel()
	for _, deadline := range []string{"14.8s", "20s"} {
		for _, form := range []string{"eventually", "settles"} {
			x := firstExpectation(t, fmt.Sprintf(luckyTail, form, "by", deadline))
			assert.Equal(t, scenarios.Failed, x.Verdict, "%s by %s", form, deadline)
			assert.Equal(t, deadline, time.Duration(x.AtNS).String())
			assert.Equal(t, 14500*time.Millisecond, time.Duration(x.FoundAtNS))
			assert.Contains(t, x.Value, "= 0.75")
		}
		x := firstExpectation(t, fmt.Sprintf(luckyTail, "stays", "from", deadline))
		assert.Equal(t, scenarios.Vacuous, x.Verdict, "stays from %s", deadline)
	}
}

func TestAMissedDeadlineIsExplainedByTheWindowThatWasFalse(t *testing.T) {
	t.Parallel()
	past, err := explain.OfScenario(loadWithProfile(t, fmt.Sprintf(luckyTail, "eventually", "by", "20s"), ""), scenarios.Options{})
	require.NoError(t, err)
	explanation, err := explain.ExplainFailure(past)
	require.NoError(t, err)
	assert.Contains(t, strings.Join(explanation.Answer, "\n"), "1 of 4 deliveries are missing")
}
