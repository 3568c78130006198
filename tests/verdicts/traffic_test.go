package verdicts

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

const (
	// steadySender has 301 messages due, each of which takes 2ms.
	steadySender = `duration = "30s"
topology = { kind = "line", nodes = 3 }
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "100ms" }]
`
	senderCrash = `fault = [{ kind = "crash", nodes = "n0", at = "5.05s" }]` + "\n"
	senderPause = `fault = [{ kind = "pause", nodes = "n0", at = "5s", until = "25s" }]` + "\n"
	useSessions = "session.enabled = true\n"

	notedPass = "passed, but not with unsent messages"
)

// assertVerdicts runs a scenario with each expectation, which is given as the keys of an inline table.
func assertVerdicts(t *testing.T, text string, want map[string]string) {
	t.Helper()
	for keys, verdict := range want {
		got := runTraffic(t, text+"expect = [{"+keys+"}]").Expectations[0]
		if got.FailsWithUnsent {
			assert.Contains(t, got.Note, "traffic.availability")
			got.Verdict = notedPass
		}
		assert.Equal(t, verdict, got.Verdict, "%s%s: %s; %s", text, keys, got.Value, got.Note)
	}
}

func runTraffic(t *testing.T, text string) *scenarios.Result {
	s, err := load.File(scenariotest.Files("x.toml", "version = 5\n"+text), "x.toml")
	require.NoError(t, err)
	return scenariotest.Run(t, s, scenarios.Options{})
}

func TestUnsentMessagesLowerAvailability(t *testing.T) {
	testsize.FullOnly(t)
	for _, fault := range []string{
		senderCrash, senderCrash + useSessions,
		`fault = [{ kind = "pause", nodes = "n0", at = "5.05s" }]` + "\n",
		`fault = [{ kind = "pause", nodes = "n0", at = "5.05s" }, { kind = "crash", nodes = "n0", at = "9s" }]` + "\n",
	} {
		assertVerdicts(t, steadySender+"routing.strategy = 'shortest_path'\n"+fault, map[string]string{
			`at_end = "traffic.unsent == 250 and traffic.availability == 51 / 301"`:         "passed",
			`at_end = "traffic.flows.t1.unsent == 250 and last('1s').traffic.unsent == 10"`: "passed",
			`always = "traffic.availability > 0.5"`:                                         "failed",
			`eventually = "node('n0').traffic.unsent == 7"`:                                 "passed",
			`at_end = "traffic.delivery_ratio == 1"`:                                        notedPass,
			`at_end = "traffic.delivery_ratio > 0.1"`:                                       "passed",
			`at_end = "traffic.in_time('1s') > 0.9"`:                                        notedPass,
			`at_end = "traffic.latency_ns.p95 < '1s'"`:                                      notedPass,
			`always = "traffic.lost == 0"`:                                                  notedPass,
			`always = "last('1s').traffic.delivery_ratio > 0.9"`:                            notedPass,
			`settles = "last('1s').traffic.availability > 0.99", by = "20s"`:                "failed",
			`settles = "last('1s').traffic.delivery_ratio > 0.99", by = "20s"`:              "vacuous",
			`settles = "last('1s').traffic.delivery_ratio > 0.99", by = "3s"`:               notedPass,
		})
	}
}

func TestBroadcastIsDueAtCrashedReceiver(t *testing.T) {
	assertVerdicts(t, `duration = "10.5s"
topology = { kind = "line", nodes = 3 }
traffic = [{ from = "n2", to = "*", arrivals = "periodic", interval = "1s" }]
`+senderCrash, map[string]string{
		`at_end = "traffic.unsent == 0 and traffic.availability == 17 / 22"`: "passed",
		`at_end = "traffic.delivery_ratio == 1"`:                             notedPass,
	})
}

func TestWaitAtPausedSenderIsLatency(t *testing.T) {
	got := runTraffic(t, steadySender+senderPause).Metrics.Traffic
	assert.Equal(t, 20002*time.Millisecond, time.Duration(got.LatencyNS.Max))
	assertVerdicts(t, steadySender+senderPause, map[string]string{
		`at_end = "traffic.in_time('100ms') == 1 / 3"`:                   "passed",
		`at_end = "traffic.unsent == 0 and traffic.availability == 1"`:   "passed",
		`always = "last('1s').traffic.due == 10"`:                        "passed",
		`settles = "last('1s').traffic.delivery_ratio == 1", by = "26s"`: "passed",
	})
	assertVerdicts(t, steadySender+senderPause+useSessions, map[string]string{`always = "envelope.latency < '1s'"`: "failed"})
	assert.EqualValues(t, 201, runTraffic(t, steadySender+senderPause+`measure.warmup = "10s"`).Metrics.Traffic.Sent)
}

func TestEnvelopeChecksSeeMessagesInSessions(t *testing.T) {
	const line = useSessions + `duration = "5s"
topology = { kind = "line", nodes = 6 }
`
	want := map[string]string{
		`always = "envelope.hops <= 4", while = "envelope.type == 'MESSAGE'"`:                          "failed",
		`always = "envelope.hops <= 5", while = "envelope.type == 'MESSAGE'"`:                          "passed",
		`eventually = "envelope.type == 'MESSAGE' and envelope.origin == 'n0' and envelope.hops == 2"`: "passed",
	}
	assertVerdicts(t, line+`traffic = [{ from = "n0", to = "n5", rate = "2/s" }, { from = "n2", to = "*", rate = "1/s" }]`+"\n", want)
}

func TestOpeningSessionIsNotNonDelivery(t *testing.T) {
	for _, nodes := range []int{2, 6, 50} {
		text := useSessions + fmt.Sprintf(`duration = "2s"
topology = { kind = "ring", nodes = %d }
routing.max_hops = 30
traffic = [{ from = "n0..n1", to = "random", rate = "5/s" }]
`, nodes+1)
		assertVerdicts(t, text, map[string]string{
			`always = "traffic.delivery_ratio == 1"`:          "passed",
			`always = "last('1s').traffic.availability == 1"`: "passed",
		})
	}
	neverOpens := `fault = [{ kind = "isolate", nodes = "n2", at = "0s" }]` + "\n"
	assertVerdicts(t, steadySender+useSessions+neverOpens, map[string]string{`eventually = "traffic.delivery_ratio == 0", by = "200ms"`: "passed"})
}

func TestCrashedRadioHasNoCollisions(t *testing.T) {
	got := runTraffic(t, `duration = "10m"
topology = { kind = "star", nodes = 6 }
radio.preset = "long_fast"
routing.strategy = "direct"
traffic = [{ from = "n1..n5", to = "n0", interval = "10s", size = 50 }]
fault = [{ kind = "crash", nodes = "n0", at = "0s" }]`).Metrics.Traffic
	assert.Greater(t, got.Lost, int64(250))
	assert.Equal(t, got.Lost, got.LostBy.Of(trace.NodeIsDown.LossCause()))
}

// The requests that are due from 5s to 24s miss their deadline, while the other sender's don't.
func TestRequestsTimeOutAtPausedSender(t *testing.T) {
	got := runTraffic(t, senderPause+`duration = "30s"
topology = { kind = "line", nodes = 3 }
traffic = [{ kind = "requests", from = "n0..n1", to = "n2", arrivals = "periodic", interval = "100ms", deadline = "1s" }]`)
	assert.EqualValues(t, 191, got.Metrics.Traffic.Requests.TimedOut)
}
