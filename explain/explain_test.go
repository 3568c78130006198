package explain_test

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

func past(t *testing.T, s *schema.Scenario) *explain.RecordedRun {
	t.Helper()
	p, err := explain.OfScenario(s, scenarios.Options{})
	require.NoError(t, err)
	return p
}

// textOf is an explanation as text, one item a line.
func textOf(x *explain.Explanation) string {
	var b strings.Builder
	fmt.Fprintln(&b, x.Question)
	for _, l := range x.Answer {
		fmt.Fprintln(&b, l)
	}
	for _, a := range x.Accounts {
		fmt.Fprintln(&b, a.Title)
		for _, s := range a.Steps {
			fmt.Fprintln(&b, s.T, s.Text, s.Because)
		}
	}
	return b.String()
}

// twoClasses has quick messages, and requests over a link that is slow and loses some.
const twoClasses = `version = 5
duration = "5s"
[topology]
kind = "line"
nodes = 4
[link]
latency = "10ms"
[[links]]
between = ["n2", "n3"]
latency = "300ms"
loss = "20%"
[[traffic]]
name = "quick"
from = ["n0"]
to = ["n1"]
rate = "20/s"
class = "web"
[[traffic]]
name = "slow"
kind = "requests"
from = ["n2"]
to = ["n3"]
rate = "20/s"
deadline = "400ms"
`

// A metric is explained by the messages that it is about.
func TestExplainOwnMessages(t *testing.T) {
	for expect, want := range map[string]string{
		`at_end = "traffic.latency_ns.max == 0"`:                 "the slowest message, REQUEST slow/",
		`at_end = "traffic.classes.web.latency_ns.max == 0"`:     "the slowest message, MESSAGE quick/",
		`at_end = "traffic.flows.quick.in_time('1ms') == 1"`:     "the slowest message, MESSAGE quick/",
		`at_end = "node('n0').traffic.hops.max == 0"`:            "the longest path, MESSAGE quick/",
		`at_end = "node('n3').traffic.lost == 0"`:                "for example, REQUEST_REPLY slow/",
		`at_end = "last('1s').traffic.flows.slow.loss == 0"`:     "deliveries are missing:",
		`at_end = "traffic.requests.unanswered == 0"`:            "the request, REQUEST slow/",
		`at_end = "traffic.requests.round_trip_ns.max == 0"`:     "its response, REQUEST_REPLY slow/",
		`at_end = "link('n2', 'n3').loss == 0"`:                  "× loss at n2 → n3",
		`stays = "last('1s').traffic.flows.slow.loss < '5%'"`:    "failed at 1s",
		`at_end = "links.transmissions == 0"`:                    "× MESSAGE",
		`at_end = "traffic.in_flight == 0"`:                      "× still in flight",
		`at_end = "traffic.classes.web.lost_by.no_route == 100"`: "every message arrived",
	} {
		t.Run(expect, func(t *testing.T) {
			x, err := explain.ExplainFailure(past(t, mustLoad(t, twoClasses, "[[expect]]", expect)))
			require.NoError(t, err)
			assert.Contains(t, textOf(x), want)
		})
	}
}

// The explanation depends on what the failed expectation reads.
func TestExplainFailure(t *testing.T) {
	for expect, want := range map[string][]string{
		`at_end = "traffic.delivery_ratio >= 0.99"`: {
			"found: traffic.delivery_ratio", "24 × no_route at n3", "for example, MESSAGE t/", "n3 drops it: there is no route to n0",
			"earlier changes on the route from n3 to n0", "n3: route to n0 removed",
		},
		`at_end = "traffic.latency_ns.max < '10ms'"`: {"the slowest message took", "the slowest message, MESSAGE t/", "on the link, due at", "over 3 hops"},
		`at_end = "drops.loss == 0"`:                 {"packets were dropped (loss):", "× loss at n", "(random loss)"},
		`always = "envelope.hops < 3"`:               {"path of MESSAGE t/", "n2 transmits it to n3", "n1 forwards it to 1 neighbour"},
		`stays = "route('n0','n3').up"`:              {"a packet would not arrive", "earlier changes", "n2 → n3: link down", "route to n3 removed"},
		`always = "!fault('far').active"`:            {"\nfault far\n", "link_down \"far\" begin"},
		`at_end = "traffic.sent == 1"`:               {"333 messages were sent:", "MESSAGE by n0", "the last one, MESSAGE t/"},
		`at_end = "sessions.opened == 1"`:            {"events counted by sessions.opened"},
	} {
		t.Run(expect, func(t *testing.T) {
			x, err := explain.ExplainFailure(past(t, mustLoad(t, cut, "[[expect]]", expect)))
			require.NoError(t, err)
			text := textOf(x)
			for _, w := range want {
				assert.Contains(t, text, w)
			}
			assert.Empty(t, x.Notes)
		})
	}
}

// For drops at a link, the fault is named.
func TestExplainNamesTheFault(t *testing.T) {
	x, err := explain.ExplainFailure(past(t, mustLoad(t, cut, "[routing]\nstrategy = 'flood'\n[[expect]]\nat_end = 'traffic.delivery_ratio >= 0.99'")))
	require.NoError(t, err)
	assert.Contains(t, textOf(x), `link_down at n2 → n3, because of link_down "far", which began at 1s`)
	assert.Contains(t, textOf(x), `lost on n3 → n2: the link is down [link_down "far", which began at 1s]`)
	assert.NotContains(t, textOf(x), "no_route", "a flood's dead ends are not where a message is lost")
}

func TestExplainWithoutAFailure(t *testing.T) {
	_, err := explain.ExplainFailure(past(t, mustLoad(t, cut)))
	assert.ErrorIs(t, err, explain.ErrNothingFailed)
}

// ofTrace is the run that recorded lines stand for.
func ofTrace(t *testing.T, lines []string) *explain.RecordedRun {
	t.Helper()
	text := strings.Join(lines, "")
	p, err := explain.OfTrace(func() (io.ReadCloser, error) {
		return io.NopCloser(bytes.NewBufferString(text)), nil
	}, scenarios.Options{})
	require.NoError(t, err)
	return p
}

// A drop is followed back to the origin of its message, however little the trace
// contains.
func TestExplainDropFromAThinTrace(t *testing.T) {
	s := mustLoad(t, cut, "[routing]\nstrategy = 'flood'")
	var drop trace.Event
	mustRun(t, s, scenarios.Options{Sinks: []trace.Sink{sinkFunc(func(e *trace.Event) {
		if e.Kind == trace.EnvelopeDropped && e.Reason == trace.LinkIsDown && e.Destination == 3 && len(e.Path) == 3 && drop.Seq == 0 {
			drop = *e
		}
	})}})
	require.NotZero(t, drop.Seq, "a copy for n3 that was handed to the link when it was down")
	full, err := explain.ExplainDrop(past(t, s), drop.Seq)
	require.NoError(t, err)
	text := textOf(full)
	assert.Contains(t, text, "lost on n2 → n3: the link is down")
	assert.Contains(t, text, `because of link_down "far", which began at 1s`)
	assert.Contains(t, text, "sends it to n3 via ")
	thin, err := explain.ExplainDrop(ofTrace(t, record(t, s, scenarios.Options{}, trace.Filter{Level: trace.LevelSummary})), drop.Seq)
	require.NoError(t, err)
	assert.Equal(t, full, thin)
	envelope, err := explain.ExplainEnvelope(past(t, s), drop.ID.String()[:13])
	require.NoError(t, err)
	assert.Contains(t, textOf(envelope), "dropped (link_down)")

	_, err = explain.ExplainDrop(past(t, s), 1)
	assert.EqualError(t, err, "event #1 is not a drop: it is node_up")
	_, err = explain.ExplainDrop(past(t, s), 1<<40)
	assert.ErrorContains(t, err, "there is no event")
	_, err = explain.ExplainEnvelope(past(t, s), "")
	assert.ErrorContains(t, err, "envelope ids begin with")
	_, err = explain.ExplainEnvelope(past(t, s), "xyz")
	assert.ErrorContains(t, err, "there is no envelope")
}

type sinkFunc func(*trace.Event)

func (f sinkFunc) Emit(e *trace.Event) { f(e) }

// The route is the one that nodes would use, and the explanation names what changed it.
func TestExplainRoute(t *testing.T) {
	p := past(t, mustLoad(t, cut))
	for at, want := range map[time.Duration]string{
		500 * time.Millisecond:  "3 hops: n0 → n1 → n2 → n3",
		1500 * time.Millisecond: "a packet would not arrive: n0 has no usable next hop",
		2500 * time.Millisecond: "3 hops: n0 → n1 → n2 → n3",
	} {
		x, err := explain.ExplainRoute(p, "n0", "n3", at)
		require.NoError(t, err)
		assert.Equal(t, want, x.Answer[0], "at %v", at)
	}
	stalled, err := load.File(nil, "stalled-link")
	require.NoError(t, err)
	held, err := explain.ExplainRoute(past(t, stalled), "n0", "n3", 3*time.Second)
	require.NoError(t, err)
	assert.Equal(t, "a packet would not arrive: n1 → n2 is held", held.Answer[0])
	_, err = explain.ExplainRoute(p, "n0", "n9", 0)
	assert.ErrorContains(t, err, `there is no node "n9"`)
	_, err = explain.ExplainRoute(p, "n0", "n3", time.Hour)
	assert.ErrorContains(t, err, "is outside the run, which lasts 4s")
}

// A trace of another engine version is used as it is, and so is one that a rerun doesn't match.
func TestRecordsOfOtherEnginesAndOtherRuns(t *testing.T) {
	s := mustLoad(t, cut)
	lines := record(t, s, scenarios.Options{}, everything)
	foreign := append([]string{strings.Replace(lines[0], fmt.Sprintf(`"engine":%d`, scenarios.Engine), `"engine":99`, 1)}, lines[1:]...)
	p := ofTrace(t, foreign)
	require.Len(t, p.Notes, 1)
	assert.Contains(t, p.Notes[0], "recorded by engine 99")
	var id string
	for _, l := range lines {
		if _, rest, found := strings.Cut(l, `"payload":{"id":"`); found {
			id = rest[:36]
			break
		}
	}
	x, err := explain.ExplainEnvelope(p, id)
	require.NoError(t, err)
	own, err := explain.ExplainEnvelope(past(t, s), id)
	require.NoError(t, err)
	assert.Equal(t, own.Accounts, x.Accounts)
	_, err = explain.ExplainFailure(p)
	assert.ErrorIs(t, err, explain.ErrNothingFailed)

	lied := append([]string{strings.Replace(lines[0], `seed = 5`, `seed = 6`, 1)}, lines[1:]...)
	lied[0] = strings.Replace(lied[0], `"seed":5`, `"seed":6`, 1)
	p = ofTrace(t, lied)
	_, err = explain.Inspect(p, time.Second, nil)
	require.NoError(t, err)
	assert.Nil(t, p.Scenario)
	assert.Contains(t, p.Notes[0], "the rerun differs from the recorded run")
}

func TestOnlyARecordedDigestCanDiffer(t *testing.T) {
	for digest, notes := range map[string]int{"": 0, "another": 1} {
		s := mustLoad(t, cut)
		s.Record = &schema.Record{Engine: scenarios.Engine, Digest: digest}
		p := past(t, s)
		_, err := explain.Inspect(p, time.Second, nil)
		require.NoError(t, err)
		assert.Len(t, p.Notes, notes, "digest %q", digest)
	}
}

// The state at a time matches the events up to it.
func TestInspect(t *testing.T) {
	s := mustLoad(t, cut)
	at := 1500 * time.Millisecond
	m, err := explain.Inspect(past(t, s), at, []string{"n2", "n0"})
	require.NoError(t, err)
	assert.Equal(t, []string{"far"}, m.Faults)
	require.Len(t, m.Nodes, 2)
	assert.Equal(t, "n2", m.Nodes[0].ID)
	assert.Equal(t, "link_down", m.Nodes[0].Links[1].Now)
	assert.Empty(t, m.Nodes[0].Routes[2].Next, "to n3")
	assert.Equal(t, []string{"n1"}, m.Nodes[0].Routes[0].Next, "to n0")
	var sent, events int64
	mustRun(t, s, scenarios.Options{Sinks: []trace.Sink{sinkFunc(func(e *trace.Event) {
		if e.T <= clock.Time(at) {
			events++
			if e.Kind == trace.EnvelopeSent {
				sent++
			}
		}
	})}})
	assert.EqualValues(t, events, m.Events)
	assert.Equal(t, sent, m.Metrics.Traffic.Sent)
	_, err = explain.Inspect(past(t, s), at, []string{"n7"})
	assert.ErrorContains(t, err, `there is no node "n7"`)
}
