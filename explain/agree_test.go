package explain

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/trace/observe"
	"meshsim/verdict/expect"
)

// notACount matches the metrics that are times, ratios and the like.
var notACount = regexp.MustCompile(`_ns$|_ns\.(sum|min|mean|p\d+|max|censored_mean)$|_ratio$|_per_message$|^mobility\.|^radio\.(duty|busy|worst_hour_duty)|^traffic\.(loss|hops|availability)|\.(fairness|completeness|converged)$`)

// number matches the count in an answer or in the title of an account.
var number = regexp.MustCompile(`(?:^|missing at |which total )(\d+)(?: |$)`)

// checkCounts explains every count that is not 0 at the end of a run, checks that the
// explanation accounts for exactly that many, and marks the metric as seen.
func checkCounts(t *testing.T, s *schema.Scenario, part observe.Part, seen map[string]bool) {
	p, err := OfScenario(s, scenarios.Options{})
	require.NoError(t, err)
	result, err := p.Play(eventSink(func(*trace.Event) {}))
	require.NoError(t, err)
	at, summary := clock.Time(result.SimNS), result.Metrics
	if part != observe.AllTraffic {
		var traffic *observe.TrafficPart
		q := &failureExplainer{run: p, result: result}
		_, err := q.worldAt(at, func(m *observe.Metrics) { traffic = m.Follow(part) }, ignoreEvents)
		require.NoError(t, err)
		summary = trace.Summary{}
		traffic.Fill(&summary.Traffic.ClassSummary, true)
	}
	for _, metric := range expect.Metrics() {
		if notACount.MatchString(metric) {
			continue
		}
		want := countOf(&summary, metric)
		if want == 0 {
			continue
		}
		seen[metric] = true
		q := &failureExplainer{run: p, result: result}
		require.NoError(t, q.read(expect.Read{Metric: metric, Of: part, Value: float64(want)}, at))
		answer := slices.DeleteFunc(q.Answer, func(line string) bool { return strings.HasSuffix(line, " finished") })
		if len(answer) == 0 { // only the account has the count
			answer = []string{q.Accounts[0].Title}
			if !number.MatchString(answer[0]) {
				assert.EqualValues(t, want, len(q.Accounts[0].Steps)+q.Accounts[0].Left, metric)
				continue
			}
		}
		found := number.FindStringSubmatch(answer[0])
		if assert.NotNil(t, found, "%s: %s", metric, answer) {
			assert.Equal(t, strconv.FormatInt(want, 10), found[1], "%s: %s", metric, answer)
		}
	}
}

func countOf(s *trace.Summary, metric string) int64 {
	if reason, ok := strings.CutPrefix(metric, "drops."); ok {
		return s.Drops[reason]
	}
	for _, cause := range trace.LossCauses() {
		if metric == "traffic.lost_by."+cause.String() {
			return s.Traffic.LostBy.Of(cause)
		}
	}
	return field(s, metric).Int()
}

func scenarioNamed(t *testing.T, name string) *schema.Scenario {
	s, err := load.File(nil, name)
	require.NoError(t, err)
	return s
}

// tooManyPolls returns a scenario in which 65 nodes each propose 64 facts that n0 can't verify.
func tooManyPolls(t *testing.T) *schema.Scenario {
	text := `topology = { kind = "star", nodes = 66 }
traffic = [{ kind = "facts", from = "n1..n65", to = "n0", arrivals = "periodic", interval = "10ms", count = 64 }]
`
	for i := range 64 {
		text += "[[knowledge.facts]]\nknown_by = \"n1..n65\"\nid = \"f" + strconv.Itoa(i) + "\"\n"
	}
	return scenariotest.MustParse(t, text)
}

// rejectedTruth is a scenario in which n1 rejects a true claim, because it cites a blocked source.
const rejectedTruth = `topology = { kind = "line", nodes = 2 }
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "n0" }]
knowledge.sources = [{ uri = "https://tabloid", tier = "blocked", says = ["f"] }]
traffic = [{ kind = "claims", source = "https://tabloid", from = "n0", to = "n1", arrivals = "periodic", interval = "100ms", count = 1, start = "500ms" }]
`

// In forgetfulNode, n2 is down when its claim is due, and then gets a message again.
const forgetfulNode = `topology = { kind = "full", nodes = 3 }
links = [{ between = ["n1", "n2"], latency = "1s" }]
routing.strategy = "flood"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ from = "n0", to = "n2", interval = "10ms", count = 2 }]
action = [{ at = "550ms", node = "n2", kind = "claim", peer = "n0", fact = "f" }]
fault = [{ kind = "crash", nodes = "n2", at = "0.5s", until = "0.6s", lose = "state" }]
`

const tooFar = `topology = { kind = "line", nodes = 4 }
routing.max_hops = 2
traffic = [{ from = "n0", to = "n3", interval = "10ms", count = 2 }]
`

func TestExplanationsAccountForEveryCount(t *testing.T) {
	testsize.FullOnly(t)
	seen := map[string]bool{}
	names := []string{
		"testdata/unfinished-traffic.toml", "testdata/unfinished-sessions.toml", "testdata/unfinished-protocols.toml",
		"one-liar", "slander", "override", "overloaded-peer", "handshake-crash", "anchors", "false-citation", "flapping-session", "sybils",
		"consent",
	}
	warmups := []time.Duration{5050 * time.Millisecond, 0}
	for _, name := range names {
		for _, warmup := range warmups {
			t.Run(name+"/"+warmup.String(), func(t *testing.T) {
				isBrief := name == "slander" || name == "sybils" || strings.HasPrefix(name, "testdata/")
				if warmup == 0 || !isBrief {
					testsize.ExtraExample(t)
				}
				s := scenarioNamed(t, name)
				s.Measure.Warmup = warmup
				checkCounts(t, s, observe.AllTraffic, seen)
			})
		}
	}
	checkCounts(t, scenariotest.MustParse(t, scenariotest.Evictions), observe.AllTraffic, seen)
	checkCounts(t, scenariotest.BusyFerry(t, "epidemic"), observe.AllTraffic, seen)
	checkRadioCounts(t, seen)
	checkCounts(t, tooManyPolls(t), observe.AllTraffic, seen)
	checkCounts(t, scenariotest.MustParse(t, rejectedTruth), observe.AllTraffic, seen)
	checkCounts(t, scenariotest.MustParse(t, forgetfulNode), observe.AllTraffic, seen)
	checkCounts(t, scenariotest.MustParse(t, tooFar), observe.AllTraffic, seen)
	if !testsize.AllExamples {
		return
	}
	missed := slices.DeleteFunc(expect.Metrics(), func(metric string) bool {
		return seen[metric] || notACount.MatchString(metric) || strings.HasPrefix(metric, "drops.") || strings.HasPrefix(metric, "control_bytes.") || strings.HasPrefix(metric, "traffic.lost_by.")
	})
	assert.Empty(t, missed, "counts that are 0 in all of these scenarios")
}

func TestExplanationsAccountForPartsOfTheTraffic(t *testing.T) {
	testsize.FullOnly(t)
	s := scenarioNamed(t, "testdata/unfinished-traffic.toml")
	for _, part := range []observe.Part{
		{Node: 1}, {Node: sim.NoNode, Flow: "ask"}, {Node: sim.NoNode, Honest: true},
		{Node: sim.NoNode, Last: 2 * time.Second}, {Node: sim.NoNode, Last: 300 * time.Millisecond, Honest: true},
	} {
		seen := map[string]bool{}
		checkCounts(t, s, part, seen)
		assert.True(t, seen["traffic.lost"] && seen["traffic.latency_ns.censored"], "%+v", part)
	}
}

// listed returns the events that the explanation of a counter lists, and all events of the run.
func listed(t *testing.T, name, metric string) (steps []Step, events map[uint64]trace.Event) {
	p, err := OfScenario(scenarioNamed(t, name), scenarios.Options{})
	require.NoError(t, err)
	events = map[uint64]trace.Event{}
	result, err := p.Play(eventSink(func(e *trace.Event) {
		if !e.Kind.OfEnvelope() || e.Type == "LIP_EVIDENCE" {
			events[e.Seq] = e.Clone()
		}
	}))
	require.NoError(t, err)
	q := &failureExplainer{run: p, result: result}
	require.NoError(t, q.read(expect.Read{Metric: metric}, clock.Time(result.SimNS)))
	require.NotEmpty(t, q.Accounts[0].Steps)
	return q.Accounts[0].Steps, events
}

func TestOnlyFalseAcceptancesAreListed(t *testing.T) {
	testsize.FullOnly(t)
	steps, events := listed(t, "testdata/false-claims.toml", "claims.false_accepted")
	var claims []string
	for _, step := range steps {
		assert.Equal(t, "accepted", events[step.Seq].State)
		claims = append(claims, events[step.Seq].Claim)
	}
	assert.ElementsMatch(t, []string{"n28/n24/1", "n28/n25/1", "n29/n24/1"}, claims)
}

// Work that has ended must leave the list, and not other work in its place.
func TestListedWorkIsStillOpen(t *testing.T) {
	testsize.FullOnly(t)
	for metric, ends := range map[string]func(begin, e *trace.Event) bool{
		"claims.pending": func(begin, e *trace.Event) bool {
			return e.Node == begin.Node && (e.Kind == trace.ClaimResolved && e.Claim == begin.Claim || e.Kind == trace.NodeUp)
		},
		"claims.in_flight": func(begin, e *trace.Event) bool {
			return e.ID == begin.ID && (e.Kind == trace.EnvelopeDelivered || e.Kind == trace.EnvelopeDropped)
		},
		"claims.overdue": func(begin, e *trace.Event) bool {
			return e.Kind == trace.EnvelopeDelivered && e.ID == begin.ID
		},
		"handshakes.pending": func(begin, e *trace.Event) bool {
			return e.Node == begin.Node && (e.Kind == trace.NodeDown || e.Peer == begin.Peer && e.Kind >= trace.HandshakeStarted && e.Kind <= trace.HandshakeFailed)
		},
	} {
		steps, events := listed(t, "testdata/unfinished-protocols.toml", metric)
		for _, step := range steps {
			begin := events[step.Seq]
			for _, e := range events {
				if e.Seq > begin.Seq && ends(&begin, &e) {
					t.Errorf("%s lists #%d, which #%d ended", metric, begin.Seq, e.Seq)
				}
			}
		}
	}
}
