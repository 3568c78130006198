package explain_test

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// ofOlderEngine returns the run of a trace as if this engine could not repeat it.
func ofOlderEngine(t *testing.T, lines []string) *explain.RecordedRun {
	t.Helper()
	text := strings.Replace(strings.Join(lines, ""), fmt.Sprintf(`"engine":%d`, scenarios.Engine), fmt.Sprintf(`"engine":%d`, scenarios.Engine+1), 1)
	p, err := explain.OfTrace(func() (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(text)), nil }, scenarios.Options{})
	require.NoError(t, err)
	require.Nil(t, p.Scenario)
	return p
}

// The reference is the state of the running mesh.
func TestInspectOfEventsAgreesWithTheRun(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	all := []*schema.Scenario{mustLoad(t, cut), mustLoad(t, hearsay), mustLoad(t, strings.Replace(cut, "[topology]", "session = { enabled = true }\nmeasure = { warmup = \"500ms\" }\n[topology]", 1))}
	for _, name := range []string{"crash-restart", "replay-framing", "first-contact", "pause-backlog"} {
		s, err := load.File(nil, name)
		require.NoError(t, err)
		all = append(all, s)
	}
	for _, s := range all {
		lines := record(t, s, scenarios.Options{}, everything)
		for _, at := range []time.Duration{0, s.Duration * 3 / 10, s.Duration / 2, s.Duration} {
			t.Run(fmt.Sprint(s.Name, " at ", at), func(t *testing.T) {
				want, err := run.Inspect(s, at, nil, scenarios.Options{})
				require.NoError(t, err)
				got, err := explain.Inspect(ofOlderEngine(t, lines), at, nil)
				require.NoError(t, err)
				want.Metrics.Links.Bytes, want.Metrics.Control.Bytes, want.Metrics.Data.Bytes = 0, 0, 0
				clear(want.Metrics.ControlBytes)
				if trust := &want.Metrics.Trust; trust.JudgedLies > 0 {
					assert.Subset(t, got.Missing, []string{"metrics.trust.judged_lies", "metrics.trust.tolerated_lies"})
					trust.JudgedLies, trust.ToleratedLies = 0, 0
				}
				assert.Equal(t, want.Metrics, got.Metrics)
				assert.Equal(t, []any{want.Events, want.Digest, want.Faults, want.Trust}, []any{got.Events, got.Digest, got.Faults, got.Trust})
				require.Len(t, got.Nodes, len(want.Nodes))
				for i := range want.Nodes {
					assert.Equal(t, toldByEvents(&want.Nodes[i]), toldByEvents(&got.Nodes[i]))
					for _, route := range got.Nodes[i].Routes {
						assert.Contains(t, want.Nodes[i].Routes, route)
					}
				}
			})
		}
	}
}

func toldByEvents(n *world.State) []string {
	facts := []string{fmt.Sprint(n.ID, " up: ", n.Up)}
	if !n.Up {
		return facts
	}
	for _, l := range n.Links {
		if l.Now == "link_down" {
			facts = append(facts, "link down to "+l.To)
		}
	}
	for _, m := range n.Meetings {
		if m.Trust != "unknown" {
			facts = append(facts, m.Peer+" is "+m.Trust)
		}
		if m.State == "established" {
			facts = append(facts, fmt.Sprint(m))
		}
	}
	for _, s := range n.Sessions {
		if s.Connected {
			facts = append(facts, fmt.Sprint("session ", s.Session, " with ", s.Peer))
		}
	}
	return facts
}

func TestInspectSaysWhatATraceLacks(t *testing.T) {
	t.Parallel()
	s := mustLoad(t, hearsay)
	traced := func(f trace.Filter) []string { return record(t, s, scenarios.Options{}, f) }
	whole := traced(everything)
	want, err := run.Inspect(s, 20*time.Second, nil, scenarios.Options{})
	require.NoError(t, err)
	unreadable := append([]string{strings.Replace(whole[0], "duration =", "unheard_of =", 1)}, whole[1:]...)
	for name, c := range map[string]struct {
		lines          []string
		note           string
		metrics, ranks bool
	}{
		"complete":     {whole, "does not contain queues", true, true},
		"summary":      {traced(trace.Filter{Level: trace.LevelSummary}), "does not contain routes", false, true},
		"a line lost":  {slices.Delete(slices.Clone(whole), 10, 11), "no metrics", false, true},
		"begins late":  {traced(trace.Filter{Level: trace.LevelAll, From: 5e9}), "begins at 5s", false, false},
		"cut off":      {whole[:8], "ends early", true, false},
		"new language": {unreadable, "can't be read", true, true},
	} {
		p := ofOlderEngine(t, c.lines)
		got, err := explain.Inspect(p, 20*time.Second, nil)
		require.NoError(t, err, name)
		assert.Contains(t, strings.Join(p.Notes, "\n"), c.note, name)
		assert.Equal(t, c.metrics, !slices.Contains(got.Missing, "metrics"), name)
		assert.Equal(t, c.ranks, assert.ObjectsAreEqual(want.Trust, got.Trust), name)
	}

	p := ofOlderEngine(t, traced(trace.Filter{Level: trace.LevelAll, To: 9e9, Nodes: []sim.NodeID{1}}))
	_, err = explain.Inspect(p, 10*time.Second, nil)
	assert.EqualError(t, err, "10s is outside the trace, which covers 0s to 9s")
	_, err = explain.Inspect(p, time.Second, []string{"n2"})
	assert.ErrorContains(t, err, "does not contain the events of n2")
	_, err = explain.Inspect(p, time.Second, []string{"n9"})
	assert.ErrorContains(t, err, `there is no node "n9"`)
	got, err := explain.Inspect(p, time.Second, nil)
	require.NoError(t, err)
	assert.Len(t, got.Nodes, 1)
	assert.Nil(t, got.Trust)
}

func TestExplainAnswersFromEvents(t *testing.T) {
	t.Parallel()
	p := ofOlderEngine(t, record(t, mustLoad(t, cut, "[[expect]]\nname = \"all\"\nat_end = \"traffic.lost == 0\""), scenarios.Options{}, everything))
	x, err := explain.ExplainFailure(p)
	require.NoError(t, err)
	assert.Equal(t, `why "all" failed at 4s`, x.Question)
	assert.Contains(t, x.Answer[0], "traffic.lost")
	assert.NotEmpty(t, x.Accounts[0].Steps)
	for at, want := range map[time.Duration]string{0: "no envelope", 990 * time.Millisecond: "arrived at .*: n0 → n1 → n2 → n3$", 1990 * time.Millisecond: `dropped at 1\.`} {
		x, err := explain.ExplainRoute(p, "n0", "n3", at)
		require.NoError(t, err)
		assert.Regexp(t, want, x.Answer[0])
	}
}

func TestInspectOfEventsCountsConsent(t *testing.T) {
	s, err := load.File(nil, "consent")
	require.NoError(t, err)
	got, err := explain.Inspect(ofOlderEngine(t, record(t, s, scenarios.Options{}, everything)), s.Duration, nil)
	require.NoError(t, err)
	assert.Equal(t, trace.ConsentSummary{Accepted: 2, Refused: 1, Deferred: 1, CheckIn: 1}, got.Metrics.Consent)
}
