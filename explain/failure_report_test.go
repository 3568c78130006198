package explain_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/schema"
)

func examine(t *testing.T, s *schema.Scenario) *explain.FailureReport {
	t.Helper()
	a, err := explain.AnalyzeFailure(s, mustRun(t, s, scenarios.Options{}), scenarios.Options{})
	require.NoError(t, err)
	return a
}

// eventTime is the virtual time at the beginning of an event in words.
func eventTime(t *testing.T, line string) clock.Time {
	t.Helper()
	word, _, _ := strings.Cut(strings.TrimSpace(line), " ")
	d, err := time.ParseDuration(word)
	require.NoError(t, err)
	return clock.Time(d)
}

func TestFailureReportFollowsTheOffendingPacket(t *testing.T) {
	a := examine(t, mustLoad(t, cut, `[[expect]]
name = "short paths"
always = "!(envelope.origin == 'n3' && envelope.hops >= 2)"`))
	assert.Equal(t, "short paths", a.What)
	assert.Contains(t, a.Value, "envelope.hops = 2")
	require.Len(t, a.Nodes, 2)
	require.NotEmpty(t, a.Events)
	assert.Contains(t, a.Events[0], "n3 sends it to ")
	assert.Equal(t, a.At, eventTime(t, a.Events[len(a.Events)-1]), "the last event is the failure itself")
	assert.Equal(t, scenarios.Failed, a.WithoutFaults)
}

// The fault ends 2 s before the run does, so the causes are not among the last events.
func TestFailureReportShowsOnlyCauses(t *testing.T) {
	for _, tt := range []struct {
		expression string
		lastEvent  string // "" if no cause is known
	}{
		{"drops.no_route == 0", "there is no route to"},
		{"traffic.delivered == traffic.sent", "drops it: there is no route to"},
		{"traffic.hops.max > 0 && drops.no_route == 0", "there is no route to"},
		{"drops.no_route + sessions.opened == 0", "there is no route to"},
		{"false", ""},
	} {
		t.Run(tt.expression, func(t *testing.T) {
			a := examine(t, mustLoad(t, cut, "[[expect]]\nat_end = \""+tt.expression+"\""))
			assert.Equal(t, clock.Time(4e9), a.At)
			if tt.lastEvent == "" {
				assert.Nil(t, a.Cause, "the run also fails without the fault")
				assert.Empty(t, a.Events)
				return
			}
			require.NotEmpty(t, a.Events)
			last := a.Events[len(a.Events)-1]
			assert.Contains(t, last, tt.lastEvent)
			assert.Less(t, eventTime(t, last), clock.Time(2100*time.Millisecond))
		})
	}
}

func TestFailureReportSkipsTheCausesOfALargeRun(t *testing.T) {
	s := mustLoad(t, cut, "[[expect]]\nat_end = \"drops.no_route == 0\"")
	r := mustRun(t, s, scenarios.Options{})
	r.Events = 1_000_001
	a, err := explain.AnalyzeFailure(s, r, scenarios.Options{})
	require.NoError(t, err)
	assert.Nil(t, a.Cause)
	assert.Equal(t, scenarios.Passed, a.WithoutFaults, "only the fault makes it fail")
}

func TestFailureReportNamesTheFirstFailure(t *testing.T) {
	s := mustLoad(t, cut, `[[expect]]
name = "at the end"
at_end = "false"
[[expect]]
name = "sooner"
eventually = "false"
by = "2s"`)
	s.Faults = nil
	a := examine(t, s)
	assert.Equal(t, "sooner", a.What)
	assert.Equal(t, clock.Time(2e9), a.At)
	assert.Empty(t, a.WithoutFaults, "there are none")
}

func TestNoFailureToAnalyze(t *testing.T) {
	assert.Nil(t, examine(t, mustLoad(t, cut)))
}

func TestAnalyzeFailureIsInterrupted(t *testing.T) {
	s := mustLoad(t, cut, "[[expect]]\nat_end = \"drops.no_route == 0\"")
	r := mustRun(t, s, scenarios.Options{})
	for _, questions := range []int{1, 6} { // in the first of its runs, and in the second
		_, err := explain.AnalyzeFailure(s, r, scenarios.Options{Stop: stopAfter(questions)})
		assert.Equal(t, rerun.ErrInterrupted, err)
	}
}

func TestTimelineHasPhases(t *testing.T) {
	s := mustLoad(t, cut, "[[expect]]\nat_end = \"traffic.delivery_ratio > 0.5\"")
	timeline, err := explain.BuildTimeline(s, scenarios.Options{})
	require.NoError(t, err)
	assert.Equal(t, []string{"Three in a line; the far link fails."}, timeline.About)
	assert.Equal(t, []string{"n0", "n1", "n2", "n3"}, timeline.Nodes)
	require.Len(t, timeline.Phases, 3)
	before, during, after := timeline.Phases[0], timeline.Phases[1], timeline.Phases[2]
	assert.Equal(t, []clock.Time{0, 1e9, 1e9, 2e9, 2e9, 4e9}, []clock.Time{before.From, before.To, during.From, during.To, after.From, after.To})
	assert.Empty(t, before.Faults)
	assert.Equal(t, []string{`link_down "far"`}, during.Faults)
	assert.Empty(t, after.Faults)
	assert.Equal(t, []string{"link down n2→n3", "link down n3→n2"}, during.Events)
	assert.Equal(t, []string{"link up n2→n3", "link up n3→n2"}, after.Events)

	traffic := mustRun(t, s, scenarios.Options{}).Metrics.Traffic
	assert.Equal(t, traffic.Sent, before.Sent+during.Sent+after.Sent)
	assert.Equal(t, traffic.Delivered, before.Delivered+during.Delivered+after.Delivered)
	assert.Less(t, during.Delivered, during.Expected)
	var reasons []string
	for _, d := range during.Drops {
		reasons = append(reasons, d.What)
		assert.Positive(t, d.N)
	}
	assert.Contains(t, reasons, "no_route")
	assert.InDelta(t, 5e6*before.Hops, float64(before.Latency), 1e6, "five ms a link")
}

func TestTimelineOfABroadcast(t *testing.T) {
	timeline, err := explain.BuildTimeline(mustLoad(t, `version = 5
duration = "1s"
[topology]
kind = "full"
nodes = 4
[routing]
strategy = "flood"
[[traffic]]
kind = "messages"
from = "n0"
to = "*"
count = 5
interval = "100ms"`), scenarios.Options{})
	require.NoError(t, err)
	require.Len(t, timeline.Phases, 1)
	p := timeline.Phases[0]
	assert.Equal(t, []int64{5, 15, 15}, []int64{p.Sent, p.Expected, p.Delivered})
	assert.Empty(t, p.Drops, "duplicates are no loss")
}

func TestTimelineCountsHandshakes(t *testing.T) {
	text, err := load.Builtin("overloaded-peer")
	require.NoError(t, err)
	s, err := load.Bytes(text, "overloaded-peer")
	require.NoError(t, err)
	timeline, err := explain.BuildTimeline(s, scenarios.Options{})
	require.NoError(t, err)
	require.Len(t, timeline.Phases, 3, "the presence of b changes twice")
	assert.Equal(t, []explain.Count{
		{What: "handshake_started", N: 2}, {What: "handshake_completed", N: 2}, {What: "handshake_deferred", N: 2}, {What: "trust_updated", N: 2},
	}, timeline.Phases[1].Peers)
}
