package selfcheck

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/fuzz/oracle"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// row with sessions, so narrow that messages wait for room while n1 is down.
var talking = strings.Replace(row, "[[traffic]]", `[session]
enabled = true
window = 1
max_queue = 2
heartbeat = "50ms"
heartbeat_timeout = "200ms"
block_timeout = "80ms"
[[traffic]]`, 1)

// The oracle of sessions sees a message that waits on though its session has closed, and
// one of which its twin tells nothing.
func TestSessionsSeeDoctoredEvents(t *testing.T) {
	t.Parallel()
	c := ranCase(t, strings.Replace(talking, "[session]", "[session]\non_reconnect = 'clear'", 1)) // with resume, messages may wait on
	require.Empty(t, sessions(c))
	first := func(kind trace.Kind, why string) *trace.Event {
		for i := range c.Events {
			if e := &c.Events[i]; e.Kind == kind && e.Why == why {
				return e
			}
		}
		require.Fail(t, "no such event", why)
		return nil
	}
	first(trace.SessionDrop, "timeout")
	late := *first(trace.SessionDrop, "disconnected") // which is told before the session is closed
	late.Why = "timeout"
	c.Events = append(c.Events, late)
	assert.Contains(t, sessions(c), "in a session that has closed: session_offer")
	assert.Equal(t, c.Schema(), evidenceOf(c))
}

// What a message may come to depends on whether its session resumes.
func TestLedger(t *testing.T) {
	t.Parallel()
	id := trace.EnvelopeID{1}
	offer := trace.Event{Kind: trace.SessionOffer, Node: 0, Peer: 1, Payload: trace.Payload{ID: id}}
	read := trace.Event{Kind: trace.SessionDeliver, Node: 1, Peer: 0, Payload: trace.Payload{ID: id}}
	drop := func(node sim.NodeID, why string) trace.Event {
		return trace.Event{Kind: trace.SessionDrop, Node: node, Peer: 1 - node, Payload: trace.Payload{ID: id, Why: why}}
	}
	for _, row := range []struct {
		events          []trace.Event
		resumes, clears string // what is wrong
	}{
		{[]trace.Event{offer, read}, "", ""},
		{[]trace.Event{offer}, "neither read nor dropped", "neither read nor dropped"},
		{[]trace.Event{offer, read, read}, "read 2 times", "read 2 times"},
		{[]trace.Event{offer, drop(0, "drop_oldest")}, "", ""},
		{[]trace.Event{offer, drop(0, "lost")}, `dropped with the reason ["lost"]`, ""},
		{[]trace.Event{offer, read, drop(0, "lost")}, `dropped with the reason ["lost"]`, ""},
		{[]trace.Event{offer, drop(1, "unread")}, `dropped with the reason ["unread"]`, ""},
	} {
		l := newLedger()
		for i := range row.events {
			l.Emit(&row.events[i])
		}
		for resumes, want := range map[bool]string{true: row.resumes, false: row.clears} {
			what := l.byID[id].problem(resumes)
			assert.True(t, what == want || want != "" && strings.Contains(what, want), "%q, expected: %q", what, want)
		}
	}
}

// The twin of sessions keeps what loses messages until faults are over, and nothing after.
func TestSessionTwin(t *testing.T) {
	t.Parallel()
	c := ranCase(t, strings.Replace(talking, `latency = "10ms"`, "latency = \"10ms\"\nloss = \"10%\"\nduplicate = \"20%\"", 1)+`
[[action]]
at = "300ms"
node = "n0"
kind = "disconnect"
peer = "n2"
`)
	s := c.sessionVariant()
	assert.True(t, s.Session.Enabled)
	assert.Zero(t, s.Link.Loss)
	assert.Zero(t, s.Link.Duplicate)
	bad := s.Faults[len(s.Faults)-1]
	assert.Equal(t, c.Scenario.Duration, bad.Until)
	assert.Equal(t, schema.LinkValues{Latency: &c.Scenario.Link.Latency, Loss: &c.Scenario.Link.Loss, Duplicate: &c.Scenario.Link.Duplicate}, bad.Kind.(schema.LinkChange).Set)
	require.Len(t, s.Actions, 2)
	assert.Equal(t, schema.Action{At: c.Scenario.Duration, Node: "n0", Kind: schema.Reconnect{Peer: "n2"}}, s.Actions[1])
	assert.Empty(t, sessions(c))
}

// A stuck run's report names the step that was due when it got stuck.
func TestStuckRunNamesTheMissingStep(t *testing.T) {
	t.Parallel()
	p := &tape{t: t, scenario: must(load.Bytes([]byte(talking), "talking.toml"))}
	p.run()
	due := *p.find("envelope_sent type=RTT_HEARTBEAT")
	p.events = p.events[:due.Seq-1]
	p.result.SimNS, p.result.Stuck = int64(due.T), "a timer"
	_, f := p.examine(named(t, "queues"))
	assert.Equal(t, oracle.Signature("stuck"), f.Signature)
	assert.Regexp(t, `^a timer; in that run, n\d does not send RTT_HEARTBEAT`, f.Detail)
}
