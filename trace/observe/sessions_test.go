package observe

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// sessionEvent returns an event of message n in a session from alfa to bravo.
func sessionEvent(k trace.Kind, n int, more ...func(*trace.Event)) trace.Event {
	e := trace.Event{Kind: k, Node: alfa, Peer: bravo, Payload: trace.Payload{ID: trace.EnvelopeID{byte(n), byte(n >> 8), 0xee}, Type: "NOTE", Flow: trace.Flow{Name: "t1"}, N: int64(n), Channel: "state", Session: 7}}
	if k == trace.SessionDeliver {
		e.Node, e.Peer, e.Index, e.SegmentHops = bravo, alfa, int64(n), 3
	}
	for _, change := range more {
		change(&e)
	}
	return e
}

func withDuration(d time.Duration) func(*trace.Event) { return func(e *trace.Event) { e.Latency = d } }
func withReason(why string) func(*trace.Event)        { return func(e *trace.Event) { e.Why = why } }
func withIndex(i int64) func(*trace.Event)            { return func(e *trace.Event) { e.Index = i } }
func withSession(s uint64) func(*trace.Event)         { return func(e *trace.Event) { e.Session = s } }

func TestMetricsOfSessions(t *testing.T) {
	down := trace.Event{Kind: trace.NodeDown, Node: alfa, Peer: sim.NoNode}
	type counts struct{ sent, delivered, inFlight, lost int64 }
	for _, c := range []struct {
		name  string
		story []trace.Event
		want  counts
	}{
		{"offered", []trace.Event{sessionEvent(trace.SessionOffer, 1), sessionEvent(trace.SessionOffer, 2)}, counts{sent: 2, inFlight: 2}},
		{"delivered", []trace.Event{sessionEvent(trace.SessionOffer, 1), sessionEvent(trace.SessionDeliver, 1, withDuration(5))}, counts{sent: 1, delivered: 1}},
		{"dropped by a full queue", []trace.Event{sessionEvent(trace.SessionOffer, 1), sessionEvent(trace.SessionDrop, 1, withReason("error"))}, counts{sent: 1}},
		{"lost", []trace.Event{sessionEvent(trace.SessionOffer, 1), sessionEvent(trace.SessionDrop, 1, withReason("lost"))}, counts{sent: 1, lost: 1}},
		{"lost, according to its sender", []trace.Event{sessionEvent(trace.SessionOffer, 1), sessionEvent(trace.SessionDeliver, 1), sessionEvent(trace.SessionDrop, 1, withReason("lost"))}, counts{sent: 1, delivered: 1, lost: 1}},
		{"lost, but already in flight", []trace.Event{sessionEvent(trace.SessionOffer, 1), sessionEvent(trace.SessionDrop, 1, withReason("lost")), sessionEvent(trace.SessionDeliver, 1)}, counts{sent: 1, delivered: 1, lost: 1}},
		{"its sender goes down", []trace.Event{sessionEvent(trace.SessionOffer, 1), sessionEvent(trace.SessionOffer, 2), sessionEvent(trace.SessionDeliver, 1), down}, counts{sent: 2, delivered: 1, lost: 1}},
		{"its receiver goes down", []trace.Event{sessionEvent(trace.SessionOffer, 1), {Kind: trace.NodeDown, Node: bravo}}, counts{sent: 1, inFlight: 1}},
		{"a reused place", []trace.Event{sessionEvent(trace.SessionOffer, 1), sessionEvent(trace.SessionDeliver, 1), sessionEvent(trace.SessionOffer, 2), down, sessionEvent(trace.SessionOffer, 3)}, counts{sent: 3, delivered: 1, inFlight: 1, lost: 1}},
		{"of traffic that no entry asked for", []trace.Event{sessionEvent(trace.SessionOffer, 1, func(e *trace.Event) { e.Flow = trace.Flow{} }), sessionEvent(trace.SessionDeliver, 1, func(e *trace.Event) { e.Flow = trace.Flow{} })}, counts{}},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := observe(100, MetricsConfig{To: clock.Never})
			o.emit(c.story...)
			s := o.Metrics.Summary()
			assert.Equal(t, c.want, counts{s.Traffic.Sent, s.Traffic.Delivered, s.Traffic.InFlight, s.Sessions.Lost})
			assert.Equal(t, c.want.sent, s.Traffic.Expected)
			if c.want.delivered > 0 {
				assert.EqualValues(t, 3, s.Traffic.Hops.Max)
			}
		})
	}
}

// TestSegmentsAreNotCountedAsMessages checks that a segment does not count as a
// message, while its copies count as application traffic.
func TestSegmentsAreNotCountedAsMessages(t *testing.T) {
	o := observe(100, MetricsConfig{To: clock.Never})
	sent := envelopeEvents{1, alfa, bravo, "t1"}.sent(1)
	sent.Type = "RTT_DATA"
	o.emit(sent)
	s := o.Metrics.Summary()
	assert.Zero(t, s.Traffic.Sent)
	assert.Zero(t, s.Traffic.InFlight)
	assert.Zero(t, s.Control.Envelopes)
}

func TestCountsOfSessions(t *testing.T) {
	s := NewSessions(len(fourNames))
	emit := func(k trace.Kind, reconnects int64) {
		s.Emit(&trace.Event{Kind: k, Node: alfa, Peer: bravo, Payload: trace.Payload{Reconnects: reconnects}})
	}
	emit(trace.SessionOpen, 0)
	assert.True(t, s.Up(alfa, bravo))
	assert.False(t, s.Up(bravo, alfa), "the other end has not reported anything")
	emit(trace.HeartbeatTimeout, 0)
	emit(trace.SessionClose, 0)
	assert.False(t, s.Up(alfa, bravo))
	emit(trace.SessionOpen, 1)
	emit(trace.SessionRetransmit, 0)
	emit(trace.SessionOverflow, 0)
	emit(trace.SessionOverflow, 0)
	assert.Equal(t, trace.SessionSummary{Opened: 2, Closed: 1, Reconnects: 1, Retransmits: 1, Overflow: 2}, s.Summary())
	emit(trace.NodeDown, 0)
	assert.False(t, s.Up(alfa, bravo), "it went down with its node")
}

func TestInvariantsOfSessions(t *testing.T) {
	for _, c := range []struct {
		name        string
		story       []trace.Event
		once, order string // violation at the last event
	}{
		{"in order", []trace.Event{sessionEvent(trace.SessionDeliver, 1), sessionEvent(trace.SessionDeliver, 2), sessionEvent(trace.SessionDeliver, 4)}, "", ""},
		{"twice", []trace.Event{sessionEvent(trace.SessionDeliver, 1), sessionEvent(trace.SessionDeliver, 2), sessionEvent(trace.SessionDeliver, 1, withIndex(3))}, "bravo receives NOTE t1/1 from alfa twice in their session", ""},
		{"twice, in another session", []trace.Event{sessionEvent(trace.SessionDeliver, 1), sessionEvent(trace.SessionDeliver, 1, withIndex(0), withSession(8))}, "bravo receives NOTE t1/1 from alfa twice in their session", ""},
		{"overtaken", []trace.Event{sessionEvent(trace.SessionDeliver, 2), sessionEvent(trace.SessionDeliver, 1)}, "", "bravo receives message 1 on channel state from alfa after message 2"},
		{"the same place", []trace.Event{sessionEvent(trace.SessionDeliver, 2), sessionEvent(trace.SessionDeliver, 3, withIndex(2))}, "", "bravo receives message 2 on channel state from alfa after message 2"},
		{"another channel", []trace.Event{sessionEvent(trace.SessionDeliver, 2), sessionEvent(trace.SessionDeliver, 1, func(e *trace.Event) { e.Channel = "control" })}, "", ""},
		{"another session", []trace.Event{sessionEvent(trace.SessionDeliver, 2), sessionEvent(trace.SessionDeliver, 1, withSession(8))}, "", ""},
		{"another pair", []trace.Event{sessionEvent(trace.SessionDeliver, 2), sessionEvent(trace.SessionDeliver, 1, func(e *trace.Event) { e.Peer = charlie })}, "", ""},
		{"not a delivery", []trace.Event{sessionEvent(trace.SessionDeliver, 1), sessionEvent(trace.SessionOffer, 1), sessionEvent(trace.SessionDrop, 1)}, "", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			once, order := NewSessionOnce(fourNames), NewChannelOrder(fourNames)
			for i, e := range c.story {
				require.Equal(t, "passed", once.Result().Verdict)
				require.Equal(t, "passed", order.Result().Verdict)
				e.Seq = uint64(i + 1)
				once.Emit(&e)
				order.Emit(&e)
			}
			assert.Equal(t, c.once, once.Result().Detail)
			assert.Equal(t, c.order, order.Result().Detail)
			assert.Equal(t, once.Result().Evaluations, order.Result().Evaluations)
		})
	}
}

// TestSessionOnceForgets checks that SessionOnce forgets the oldest deliveries.
func TestSessionOnceForgets(t *testing.T) {
	c := NewSessionOnce(fourNames)
	for n := range maxDeliveries + 10 {
		e := sessionEvent(trace.SessionDeliver, n, func(e *trace.Event) { e.ID[5] = byte(n >> 16) })
		c.Emit(&e)
	}
	assert.Len(t, c.known, maxDeliveries)
	assert.Len(t, c.ring, maxDeliveries)
	e := sessionEvent(trace.SessionDeliver, 10)
	c.Emit(&e)
	assert.Equal(t, "failed", c.Result().Verdict, "the oldest that it knows")
}

// TestBlockedCheckOfSessions checks that a session must not deliver messages of a
// blocked peer.
func TestBlockedCheckOfSessions(t *testing.T) {
	peers := NewPeers(MetricsConfig{Nodes: len(fourNames)})
	c := NewBlockedCheck(peers, fourNames)
	e := sessionEvent(trace.SessionDeliver, 1)
	c.Emit(&e)
	assert.Equal(t, "passed", c.Result().Verdict)
	peers.Emit(&trace.Event{Kind: trace.TrustUpdated, Node: bravo, Peer: alfa, Payload: trace.Payload{From: trace.TrustUnknown, To: trace.TrustBlocked, Evidence: trace.ByMalicious}})
	c.Emit(&e)
	assert.Equal(t, "bravo accepts NOTE t1/1 from its session with alfa, which it has blocked", c.Result().Detail)
}

func TestWordsOfSessions(t *testing.T) {
	for k, want := range map[trace.Kind]string{
		trace.SessionOpen: "session with bravo reopened (reconnect 2)", trace.SessionClose: "session with bravo closed: peer",
		trace.HeartbeatTimeout: "heartbeat from bravo timed out", trace.SessionRetransmit: "retransmits segment 4 to bravo (state)",
		trace.SessionOverflow: "queue to bravo is full (state, block)", trace.SessionOffer: "submits NOTE t1/1 to the session with bravo (state)",
		trace.SessionDeliver: "receives NOTE t1/1 from the session with bravo (state 1), after 5ns", trace.SessionDrop: "session with bravo drops NOTE t1/1: peer",
	} {
		e := sessionEvent(k, 1, withDuration(5), withReason("peer"), func(e *trace.Event) { e.Node, e.Peer, e.Reconnects, e.Seqno, e.Policy = alfa, bravo, 2, 4, "block" })
		assert.Equal(t, want, trace.Words(fourNames, &e))
	}
}

func TestBlockedCheckOutlastsOtherOpinions(t *testing.T) {
	peers := NewPeers(MetricsConfig{Nodes: len(fourNames)})
	peers.set(0, 1, opinion{level: trace.TrustBlocked})
	peers.set(0, 2, opinion{level: trace.TrustTrusted})
	c := NewBlockedCheck(peers, fourNames)
	c.Emit(&trace.Event{Kind: trace.SessionDeliver, Node: 0, Peer: 1})
	if got := c.Result().Violations; got != 1 {
		t.Errorf("%d violations, want 1", got)
	}
}

// A message behind a gap is unread at its receiver and unacknowledged at its sender, so both ends drop it.
func TestMessageThatBothEndsDropIsLostOnce(t *testing.T) {
	for _, reasons := range [][]string{{"unread", LostInSession}, {LostInSession, "unread"}} {
		o := observe(10, MetricsConfig{To: clock.Never})
		o.emit(sessionEvent(trace.SessionOffer, 1))
		for _, why := range reasons {
			o.emit(sessionEvent(trace.SessionDrop, 1, withReason(why)))
		}
		s := o.Metrics.Summary()
		assert.EqualValues(t, 1, s.Sessions.Lost, reasons)
		assert.EqualValues(t, 1, s.Traffic.LostBy.Of(trace.SessionEnd), reasons)
	}
}
