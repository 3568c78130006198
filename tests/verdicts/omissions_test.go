package verdicts

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/tests/scenariotest"
)

// omittingRun has a metric that leaves out something which would fail a check.
type omittingRun struct {
	scenario string
	hidden   string // holds only because of the omission
	robust   string // holds whatever was left out; may be empty
	wrong    string // fails even so
	counts   string // an expectation that sees the omitted part; may be empty
	reason   string
}

var omittingRuns = map[string]omittingRun{
	"unsent": {`duration = "6s"
topology = { kind = "line", nodes = 2 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "100ms" }]
fault = [{ kind = "crash", nodes = "n0", at = "1s" }]`,
		"traffic.in_time('200ms') >= '99%'", "traffic.lost < 60", "traffic.sent > 20", "traffic.availability < 0.2", "omits unsent messages"},

	"unsent_claims": {`duration = "5s"
topology = { kind = "line", nodes = 2 }
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "claims", from = "n0", arrivals = "periodic", interval = "500ms" }]
fault = [{ kind = "crash", nodes = "n0", at = "900ms" }]`,
		"claims.received == claims.sent", "claims.sent > 0", "claims.sent > 5", "claims.unsent > 0", "claims.sent omits 9 claims"},

	"down_nodes": {`duration = "5s"
topology = { kind = "full", nodes = 4 }
handshake.auto = "all"
trust.anchors = ["n0..n3"]
fault = [{ kind = "crash", nodes = "n2..n3", at = "3s" }]`,
		"trust.trusted_ratio == 1", "trust.trusted_ratio > '10%'", "trust.trusted_ratio < '50%'", "", "omits 2 of the 4 honest nodes"},

	"stalled": {`duration = "30s"
topology = { kind = "line", nodes = 2 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "100ms" }]
fault = [{ kind = "hold", links = ["n0-n1"], at = "27.2s" }]`,
		"last('10s').traffic.in_time('3s') >= '99%'", "last('10s').traffic.in_time('3s') >= '80%'",
		"last('10s').traffic.in_time('3s') < '50%'", "", "did not evaluate 13 overdue messages"},

	"loop": {`duration = "3s"
topology = { kind = "line", nodes = 4 }
routing = { strategy = "static", file = "loop.csv" }
traffic = [{ from = "n0", to = "n3", arrivals = "periodic", interval = "1s", count = 2 }]`,
		"drops.loop == 0 and traffic.lost_by.loop == 0", "", "drops.loop < 0", "traffic.lost_by.no_route == 2", "2 messages were lost as no_route"},

	"redelivered": {`duration = "6s"
topology = { kind = "full", nodes = 2 }
link = { duplicate = "100%", latency = { uniform = ["1ms", "3s"] } }
routing = { strategy = "direct", seen_max = 1 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "10ms", count = 100 }]`,
		"traffic.duplicates < 50", "traffic.duplicates <= 100", "traffic.duplicates > 50", "traffic.redelivered > 50", "repeated deliveries"},

	"duty_cycle": {`duration = "60s"
topology = { kind = "line", nodes = 2 }
radio = { preset = "long_fast", duty_cycle = "1%" }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "5s", size = 50 }]`,
		"drops.duty_cycle == 0", "traffic.availability == 1", "drops.duty_cycle > 0", "", "would exceed radio.duty_cycle"},

	"busy_channel": {`duration = "2s"
topology = { kind = "star", nodes = 5 }
radio.preset = "wifi"
traffic = [{ from = "n1..n4", to = "n0", rate = "40/s", size = 1000 }]`,
		"traffic.availability >= '90%' and radio.busy.max < '50%'", "traffic.sent > 100", "traffic.availability == 1", "", "hidden senders"},
}

func (c omittingRun) judge(t *testing.T, keys string) *scenarios.Result {
	const loop = "node,destination,next\nn0,n3,n1\nn1,n3,n2\nn2,n3,n1\n"
	s, err := load.File(scenariotest.Files("s.toml", c.scenario+"\n"+keys, "loop.csv", loop), "s.toml")
	require.NoError(t, err)
	return scenariotest.Run(t, s, scenarios.Options{})
}

func TestAPassThatRestsOnAnOmissionIsVacuous(t *testing.T) {
	t.Parallel()
	for name, c := range omittingRuns {
		t.Run(name, func(t *testing.T) {
			atEnd := func(text string) string { return fmt.Sprintf("[[expect]]\nat_end = %q\n", text) }
			result := c.judge(t, atEnd(c.hidden))
			got := result.Expectations[0]
			assert.Equal(t, scenarios.Vacuous, got.Verdict)
			assert.False(t, got.Unexercised)
			assert.Contains(t, got.Note, c.reason)
			assert.Contains(t, got.Note, `To accept this, add "`+name)
			for _, warning := range scenariotest.MeasuredWarnings(result) {
				assert.NotContains(t, warning, c.reason, "the reason is given once")
			}

			assert.Equal(t, scenarios.Passed, c.judge(t, fmt.Sprintf("allow_warnings = [%q]\n", name)+atEnd(c.hidden)).Verdict)
			assert.Equal(t, scenarios.Failed, c.judge(t, atEnd(c.wrong)).Verdict)
			if c.robust != "" {
				assert.Equal(t, scenarios.Passed, c.judge(t, atEnd(c.robust)).Verdict)
			}
			if c.counts != "" {
				assert.Equal(t, scenarios.Passed, c.judge(t, atEnd(c.hidden)+atEnd(c.counts)).Verdict)
			}
		})
	}
}

func TestBusyWiFiLeavesCausesAndOutagesUnknown(t *testing.T) {
	t.Parallel()
	for _, check := range []string{"traffic.lost_by.collision < 30", "traffic.outage_ns < '1s'"} {
		keys := fmt.Sprintf("routing.strategy = 'shortest_path'\n[[expect]]\nat_end = %q", check)
		assert.Contains(t, omittingRuns["busy_channel"].judge(t, keys).Expectations[0].Note, "hidden senders", check)
	}
}

func TestADropAtTheOriginEndsNoLoop(t *testing.T) {
	t.Parallel()
	startUp := omittingRun{scenario: `duration = "3s"
topology = { kind = "line", nodes = 3 }
routing.strategy = "link_state"
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "1s" }]`}
	result := startUp.judge(t, `expect = [{ at_end = "drops.loop == 0" }]`)
	assert.Positive(t, result.Metrics.Drops["no_route"])
	assert.Equal(t, scenarios.Passed, result.Verdict)
}

func TestAnOmissionCountsInEveryLastingForm(t *testing.T) {
	t.Parallel()
	for name, c := range omittingRuns {
		for _, form := range []string{"always = %q", "stays = %q\nfrom = '2s'", "settles = %q\nby = '2s'"} {
			keys := "[[expect]]\n" + fmt.Sprintf(form, c.hidden)
			if name == "busy_channel" { // radio.busy is known only at the end
				keys = "[[expect]]\n" + fmt.Sprintf(form, "traffic.delivered * 2 >= traffic.expected - 5")
			}
			assert.NotEqual(t, scenarios.Passed, c.judge(t, keys).Verdict, "%s: %s", name, keys)
		}
	}
}

func TestADeadlineThatOnlyAnOmissionMetIsVacuous(t *testing.T) {
	t.Parallel()
	held := omittingRun{scenario: `duration = "40s"
topology = { kind = "line", nodes = 2 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "100ms" }]
fault = [{ kind = "hold", links = ["n0-n1"], at = "20s" }, { name = "blip", kind = "clog", links = ["n0-n1"], delay = "1ms", at = "19s", until = "22s" }]`}
	got := held.judge(t, `expect = [{ within = "last('10s').traffic.in_time('3s') == 1", after = "blip", limit = "5s" }]`).Expectations[0]
	assert.Equal(t, scenarios.Vacuous, got.Verdict)
	assert.Contains(t, got.Note, "did not evaluate")
}
