package explain_test

import (
	"encoding/json"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/explain"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/trace/analysis"
)

const fiveNodes = `version = 5
name = "five"
duration = "3s"
[topology]
kind = "full"
nodes = 5
[routing]
strategy = "direct"
[link]
latency = { uniform = { min = "1ms", max = "90ms" } }
`

// script is a protocol made of one function. m is nil for inputs other than messages.
type script func(c *mesh.Context, in mesh.InputKind, m []byte, from sim.NodeID)

func (script) Types() []string                        { return []string{"MSG"} }
func (s script) Tell(c *mesh.Context, in *mesh.Input) { s(c, in.Kind, nil, sim.NoNode) }
func (s script) Take(c *mesh.Context, e *mesh.Envelope, _ sim.NodeID) trace.Reason {
	m, _ := mesh.BytesOf(e.Payload)
	s(c, mesh.Arrive, m, e.Origin)
	return trace.NoReason
}

func scripted(of func(world.NodeEnv) script) scenarios.Options {
	return scenarios.Options{NewProtocols: func(env world.NodeEnv) ([]mesh.Protocol, error) { return []mesh.Protocol{of(env)}, nil }}
}

// vectorClocks returns nodes that gossip vector clocks, which survive crashes, and emit them in
// each step. They do so after sending, so the event is in the receiver's past only because a step
// is atomic.
func vectorClocks() scenarios.Options {
	var clocks [5][5]int
	return scripted(func(env world.NodeEnv) script {
		if env.Self == 0 { // which never restarts, so a new run begins
			clocks = [5][5]int{}
		}
		own := &clocks[env.Self]
		return func(c *mesh.Context, in mesh.InputKind, m []byte, _ sim.NodeID) {
			var other [5]int
			_ = json.Unmarshal(m, &other)
			for i := range own {
				own[i] = max(own[i], other[i])
			}
			own[env.Self]++
			draw := env.Draws.Draw(sim.Key{N: uint64(own[env.Self])}, 0)
			if in == mesh.Timer || draw%3 == 0 {
				text, _ := json.Marshal(own)
				c.Send("MSG", mesh.NewBytes(text), (env.Self+1+sim.NodeID(draw/3%4))%5)
			}
			if in == mesh.Start || in == mesh.Timer {
				c.Wake(time.Duration(50+draw%200)*time.Millisecond, 0)
			}
			c.Event("clock", own)
		}
	})
}

// The nodes' own vector clocks are a reference that uses none of the causes in the events.
func TestCausalPastAgreesWithVectorClocks(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s := mustLoad(t, fiveNodes, `loss = "10%"
[[fault]]
kind = "crash"
nodes = ["n1"]
lose = "state"
at = "500ms"
until = "1s"
[[fault]]
kind = "partition"
mode = "halves"
at = "1200ms"
until = "1800ms"
[[fault]]
kind = "pause"
nodes = ["n3"]
at = "2s"
until = "2400ms"`)
	for seed := range sim.Seed(6) {
		filter := []trace.Filter{everything, {Level: trace.LevelProtocol}}[seed%2]
		lines := record(t, s.WithSeed(seed), vectorClocks(), filter)
		order, r := analysis.NewCausality(5), reader(t, lines)
		var events []trace.Event
		clocks := map[uint64][5]int{}
		for e, err := r.Next(); err == nil; e, err = r.Next() {
			if order.Emit(e); e.Kind == trace.ProgramEvent {
				var clock [5]int
				require.NoError(t, json.Unmarshal([]byte(e.Detail), &clock))
				events, clocks[e.Seq] = append(events, e.Clone()), clock
			}
		}
		require.Greater(t, len(events), 100)
		before := func(a, b *trace.Event) bool { return clocks[a.Seq][a.Node] <= clocks[b.Seq][a.Node] }
		for _, b := range events {
			past := order.Past(b.Seq)
			for _, a := range events {
				if past.Contains(&a) != before(&a, &b) {
					require.Failf(t, "wrong order", "seed %d: #%d %s and #%d %s", seed, a.Seq, a.Detail, b.Seq, b.Detail)
				}
			}
		}

		last := &events[len(events)-1]
		x, err := explain.ExplainEvent(traceOfOlderEngine(t, lines), last.Seq)
		require.NoError(t, err)
		shown := 0
		for _, step := range x.Accounts[0].Steps {
			if i := slices.IndexFunc(events, func(e trace.Event) bool { return e.Seq == step.Seq }); i >= 0 {
				assert.True(t, before(&events[i], last) && !step.Concurrent, step.Text)
				shown++
			}
		}
		inPast := len(slices.DeleteFunc(slices.Clone(events), func(e trace.Event) bool { return !before(&e, last) }))
		assert.Contains(t, x.Accounts[0].Omitted, explain.OmittedEvents{Type: `"clock"`, Count: int64(inPast - shown)})
		assert.Equal(t, seed%2 == 1, strings.Contains(strings.Join(x.Notes, "\n"), "lacks some events"))
	}
}

func traceOfOlderEngine(t *testing.T, lines []string) *explain.RecordedRun {
	text := regexp.MustCompile(`"engine":\d+`).ReplaceAllString(strings.Join(lines, ""), `"engine":99`)
	p, err := explain.OfTrace(func() (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(text)), nil }, scenarios.Options{})
	require.NoError(t, err)
	require.Nil(t, p.Scenario)
	return p
}

// forgetfulVoter runs two elections among much routine work. n2 votes for n0, restarts, and votes
// for n4. If it panics instead, it does so in a step that follows events of other nodes.
func forgetfulVoter(panics bool) scenarios.Options {
	return scripted(func(env world.NodeEnv) script {
		ticks := 0
		return func(c *mesh.Context, in mesh.InputKind, m []byte, from sim.NodeID) {
			switch {
			case in == mesh.Start || in == mesh.Timer:
				c.Wake(5*time.Millisecond, 0)
				c.Event("tick", ticks)
				if ticks++; env.Self == 0 && ticks == 100 || env.Self == 4 && ticks == 400 {
					c.Event("candidate", "term 1")
					c.Send("MSG", mesh.NewBytes([]byte("request")), 2)
				}
			case string(m) == "request" && panics && from == 4:
				panic("voted twice")
			case string(m) == "request":
				c.Send("MSG", mesh.NewBytes([]byte("vote")), from)
				c.Event("voted", env.Names[from])
			case string(m) == "vote":
				c.Event("leader", "term 1")
			}
		}
	})
}

const voterCrashes = `[[fault]]
name = "reboot"
kind = "crash"
nodes = ["n2"]
lose = "state"
at = "1s"
until = "1100ms"`

func explained(t *testing.T, o scenarios.Options) (*explain.Explanation, string) {
	p, err := explain.OfScenario(mustLoad(t, fiveNodes, voterCrashes), o)
	require.NoError(t, err)
	x, err := explain.ExplainFailure(p)
	require.NoError(t, err)
	var story []string
	for _, s := range x.Accounts[0].Steps {
		if !strings.Contains(s.Text, "tick") {
			text, _, _ := strings.Cut(s.Text, " (envelope")
			story = append(story, map[bool]string{true: "∥ "}[s.Concurrent]+text)
		}
	}
	assert.LessOrEqual(t, len(x.Accounts[0].Steps), 30, "of 2,000 events")
	return x, strings.Join(story, "\n")
}

func TestHistoryOfACustomInvariant(t *testing.T) {
	t.Parallel()
	for name, message := range map[string]func(first *trace.Event) string{
		"names the node":  func(*trace.Event) string { return "n0 already leads" },
		"cites the event": func(first *trace.Event) string { return fmt.Sprintf("see #%d, not n1", first.Seq) },
		"says neither":    func(*trace.Event) string { return "two leaders" },
	} {
		o := forgetfulVoter(false)
		o.NewChecks = func([]string) []trace.CheckingSink {
			var first *trace.Event
			return []trace.CheckingSink{trace.NewCheck("one_leader", func(e *trace.Event) string {
				if e.What != "leader" {
					return ""
				}
				if first != nil {
					return message(first)
				}
				first = new(e.Clone())
				return ""
			})}
		}
		x, story := explained(t, o)
		assert.Regexp(t, `^related event #\d+, at .*: n0: leader "term 1"$`, x.Related[0], name)
		assert.Len(t, x.Answer, 1, "explain -q prints the answer, so it is frozen")
		assert.Equal(t, `n0: candidate "term 1"
n2: voted "n0"
∥ n0: leader "term 1"
n2: node down (crash "reboot")
n2: node restarted (incarnation 2), lost its state
n4: candidate "term 1"
n4 sends MSG to n2
n2 sends MSG to n4
n2: voted "n4"
n4: leader "term 1"`, story, name)
	}
}

func TestHistoryOfAPanic(t *testing.T) {
	t.Parallel()
	x, story := explained(t, forgetfulVoter(true))
	assert.Contains(t, x.Question, "why n2 panicked")
	assert.Equal(t, "voted twice", x.Answer[0])
	assert.Equal(t, `n0: candidate "term 1"
n2: voted "n0"
n2: node down (crash "reboot")
n2: node restarted (incarnation 2), lost its state
n4: candidate "term 1"
n4 sends MSG to n2
n2 panics`, story)
}

// No event precedes the submission of a message by traffic.
func TestPanicWithoutATriggerNamesItsNode(t *testing.T) {
	t.Parallel()
	p, err := explain.OfScenario(mustLoad(t, fiveNodes, `[[traffic]]
from = "n3"
to = "n1"
interval = "1s"`), scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) { return panicsOnSubmit{}, nil }})
	require.NoError(t, err)
	x, err := explain.ExplainFailure(p)
	require.NoError(t, err)
	assert.Contains(t, x.Question, "why n3 panicked")
}

type panicsOnSubmit struct{}

func (panicsOnSubmit) Step(_ clock.Time, in *mesh.Input, _ *mesh.Outbox) {
	if in.Kind == mesh.Submit {
		panic("no route")
	}
}

func TestHistoryDescribesAFaultThatLeavesNoCausalLink(t *testing.T) {
	t.Parallel()
	p, err := explain.OfScenario(mustLoad(t, fiveNodes, `[[fault]]
name = "split"
kind = "partition"
groups = [["n0", "n1"], ["*"]]
oneway = true
at = "100ms"`), vectorClocks())
	require.NoError(t, err)
	var last uint64
	all := &analysis.Recording{}
	_, err = p.Play(all)
	require.NoError(t, err)
	for _, e := range all.Events {
		if e.Kind == trace.ProgramEvent && e.Node == 4 {
			last = e.Seq
		}
	}
	x, err := explain.ExplainEvent(p, last)
	require.NoError(t, err)
	text, _ := json.Marshal(x.Accounts[0])
	assert.Regexp(t, `split.* begin \(groups = .*, oneway = true\); it drops \d+ packets, including some to n4 from n0, n1"`, string(text))
}

func TestHistoryOfACheckAtTheEnd(t *testing.T) {
	t.Parallel()
	o := forgetfulVoter(false)
	o.NewChecks = func([]string) []trace.CheckingSink {
		return []trace.CheckingSink{trace.NewEndCheck("final", nil, func() error { return fmt.Errorf("n4 still leads") })}
	}
	x, story := explained(t, o)
	assert.Equal(t, "why invariant final was violated at the end of the run", x.Question)
	assert.Contains(t, story, `n4: leader "term 1"`)
}
