package trace

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/sim"
)

// sessionEvent returns an event of message n in a session from alfa to bravo.
func sessionEvent(k Kind, n int, more ...func(*Event)) Event {
	e := Event{Kind: k, Node: alfa, Peer: bravo, Payload: Payload{ID: EnvelopeID{byte(n), byte(n >> 8), 0xee}, Type: "NOTE", Flow: Flow{Name: "t1"}, N: int64(n), Channel: "state", Session: 7}}
	if k == SessionDeliver {
		e.Node, e.Peer, e.Index, e.SegmentHops = bravo, alfa, int64(n), 3
	}
	for _, change := range more {
		change(&e)
	}
	return e
}

func withDuration(d time.Duration) func(*Event) { return func(e *Event) { e.Latency = d } }
func withReason(why string) func(*Event)        { return func(e *Event) { e.Why = why } }
func withIndex(i int64) func(*Event)            { return func(e *Event) { e.Index = i } }
func withSession(s uint64) func(*Event)         { return func(e *Event) { e.Session = s } }

func TestMetricsOfSessions(t *testing.T) {
	down := Event{Kind: NodeDown, Node: alfa, Peer: sim.NoNode}
	type counts struct{ sent, delivered, inFlight, lost int64 }
	for _, c := range []struct {
		name  string
		story []Event
		want  counts
	}{
		{"offered", []Event{sessionEvent(SessionOffer, 1), sessionEvent(SessionOffer, 2)}, counts{sent: 2, inFlight: 2}},
		{"delivered", []Event{sessionEvent(SessionOffer, 1), sessionEvent(SessionDeliver, 1, withDuration(5))}, counts{sent: 1, delivered: 1}},
		{"dropped by a full queue", []Event{sessionEvent(SessionOffer, 1), sessionEvent(SessionDrop, 1, withReason("error"))}, counts{sent: 1}},
		{"lost", []Event{sessionEvent(SessionOffer, 1), sessionEvent(SessionDrop, 1, withReason("lost"))}, counts{sent: 1, lost: 1}},
		{"lost, according to its sender", []Event{sessionEvent(SessionOffer, 1), sessionEvent(SessionDeliver, 1), sessionEvent(SessionDrop, 1, withReason("lost"))}, counts{sent: 1, delivered: 1, lost: 1}},
		{"lost, but already in flight", []Event{sessionEvent(SessionOffer, 1), sessionEvent(SessionDrop, 1, withReason("lost")), sessionEvent(SessionDeliver, 1)}, counts{sent: 1, delivered: 1, lost: 1}},
		{"its sender goes down", []Event{sessionEvent(SessionOffer, 1), sessionEvent(SessionOffer, 2), sessionEvent(SessionDeliver, 1), down}, counts{sent: 2, delivered: 1, lost: 1}},
		{"its receiver goes down", []Event{sessionEvent(SessionOffer, 1), {Kind: NodeDown, Node: bravo}}, counts{sent: 1, inFlight: 1}},
		{"a reused place", []Event{sessionEvent(SessionOffer, 1), sessionEvent(SessionDeliver, 1), sessionEvent(SessionOffer, 2), down, sessionEvent(SessionOffer, 3)}, counts{sent: 3, delivered: 1, inFlight: 1, lost: 1}},
		{"of traffic that no entry asked for", []Event{sessionEvent(SessionOffer, 1, func(e *Event) { e.Flow = Flow{} }), sessionEvent(SessionDeliver, 1, func(e *Event) { e.Flow = Flow{} })}, counts{}},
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
	emit := func(k Kind, reconnects int64) {
		s.Emit(&Event{Kind: k, Node: alfa, Peer: bravo, Payload: Payload{Reconnects: reconnects}})
	}
	emit(SessionOpen, 0)
	assert.True(t, s.Up(alfa, bravo))
	assert.False(t, s.Up(bravo, alfa), "the other end has not reported anything")
	emit(HeartbeatTimeout, 0)
	emit(SessionClose, 0)
	assert.False(t, s.Up(alfa, bravo))
	emit(SessionOpen, 1)
	emit(SessionRetransmit, 0)
	emit(SessionOverflow, 0)
	emit(SessionOverflow, 0)
	assert.Equal(t, SessionSummary{Opened: 2, Closed: 1, Reconnects: 1, Retransmits: 1, Overflow: 2}, s.Summary())
	emit(NodeDown, 0)
	assert.False(t, s.Up(alfa, bravo), "it went down with its node")
}

func TestInvariantsOfSessions(t *testing.T) {
	for _, c := range []struct {
		name        string
		story       []Event
		once, order string // violation at the last event
	}{
		{"in order", []Event{sessionEvent(SessionDeliver, 1), sessionEvent(SessionDeliver, 2), sessionEvent(SessionDeliver, 4)}, "", ""},
		{"twice", []Event{sessionEvent(SessionDeliver, 1), sessionEvent(SessionDeliver, 2), sessionEvent(SessionDeliver, 1, withIndex(3))}, "bravo receives NOTE t1/1 from alfa twice in their session", ""},
		{"twice, in another session", []Event{sessionEvent(SessionDeliver, 1), sessionEvent(SessionDeliver, 1, withIndex(0), withSession(8))}, "bravo receives NOTE t1/1 from alfa twice in their session", ""},
		{"overtaken", []Event{sessionEvent(SessionDeliver, 2), sessionEvent(SessionDeliver, 1)}, "", "bravo receives message 1 on channel state from alfa after message 2"},
		{"the same place", []Event{sessionEvent(SessionDeliver, 2), sessionEvent(SessionDeliver, 3, withIndex(2))}, "", "bravo receives message 2 on channel state from alfa after message 2"},
		{"another channel", []Event{sessionEvent(SessionDeliver, 2), sessionEvent(SessionDeliver, 1, func(e *Event) { e.Channel = "control" })}, "", ""},
		{"another session", []Event{sessionEvent(SessionDeliver, 2), sessionEvent(SessionDeliver, 1, withSession(8))}, "", ""},
		{"another pair", []Event{sessionEvent(SessionDeliver, 2), sessionEvent(SessionDeliver, 1, func(e *Event) { e.Peer = charlie })}, "", ""},
		{"not a delivery", []Event{sessionEvent(SessionDeliver, 1), sessionEvent(SessionOffer, 1), sessionEvent(SessionDrop, 1)}, "", ""},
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
		e := sessionEvent(SessionDeliver, n, func(e *Event) { e.ID[5] = byte(n >> 16) })
		c.Emit(&e)
	}
	assert.Len(t, c.known, maxDeliveries)
	assert.Len(t, c.ring, maxDeliveries)
	e := sessionEvent(SessionDeliver, 10)
	c.Emit(&e)
	assert.Equal(t, "failed", c.Result().Verdict, "the oldest that it knows")
}

// TestBlockedCheckOfSessions checks that a session must not deliver messages of a
// blocked peer.
func TestBlockedCheckOfSessions(t *testing.T) {
	peers := NewPeers(MetricsConfig{Nodes: len(fourNames)})
	c := NewBlockedCheck(peers, fourNames)
	e := sessionEvent(SessionDeliver, 1)
	c.Emit(&e)
	assert.Equal(t, "passed", c.Result().Verdict)
	peers.Emit(&Event{Kind: TrustUpdated, Node: bravo, Peer: alfa, Payload: Payload{From: unknown, To: blocked, Evidence: byMalicious}})
	c.Emit(&e)
	assert.Equal(t, "bravo accepts NOTE t1/1 from its session with alfa, which it has blocked", c.Result().Detail)
}

func TestWordsOfSessions(t *testing.T) {
	for k, want := range map[Kind]string{
		SessionOpen: "session with bravo reopened (reconnect 2)", SessionClose: "session with bravo closed: peer",
		HeartbeatTimeout: "heartbeat from bravo timed out", SessionRetransmit: "retransmits segment 4 to bravo (state)",
		SessionOverflow: "queue to bravo is full (state, block)", SessionOffer: "submits NOTE t1/1 to the session with bravo (state)",
		SessionDeliver: "receives NOTE t1/1 from the session with bravo (state 1), after 5ns", SessionDrop: "session with bravo drops NOTE t1/1: peer",
	} {
		e := sessionEvent(k, 1, withDuration(5), withReason("peer"), func(e *Event) { e.Node, e.Peer, e.Reconnects, e.Seqno, e.Policy = alfa, bravo, 2, 4, "block" })
		assert.Equal(t, want, Words(fourNames, &e))
	}
}

func TestBlockedCheckOutlastsOtherOpinions(t *testing.T) {
	peers := NewPeers(MetricsConfig{Nodes: len(fourNames)})
	peers.set(0, 1, opinion{level: blocked})
	peers.set(0, 2, opinion{level: trusted})
	c := NewBlockedCheck(peers, fourNames)
	c.Emit(&Event{Kind: SessionDeliver, Node: 0, Peer: 1})
	if got := c.Result().Violations; got != 1 {
		t.Errorf("%d violations, want 1", got)
	}
}

// A message behind a gap is unread at its receiver and unacknowledged at its sender, so both ends drop it.
func TestMessageThatBothEndsDropIsLostOnce(t *testing.T) {
	for _, reasons := range [][]string{{"unread", LostInSession}, {LostInSession, "unread"}} {
		o := observe(10, MetricsConfig{To: clock.Never})
		o.emit(sessionEvent(SessionOffer, 1))
		for _, why := range reasons {
			o.emit(sessionEvent(SessionDrop, 1, withReason(why)))
		}
		s := o.Metrics.Summary()
		assert.EqualValues(t, 1, s.Sessions.Lost, reasons)
		assert.EqualValues(t, 1, s.Traffic.LostBy.Of(SessionEnd), reasons)
	}
}
