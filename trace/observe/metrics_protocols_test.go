package observe

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// summaryAt returns the summary at the end of a run in which event i happens at 10·(i + 1).
func summaryAt(end clock.Time, cfg MetricsConfig, events ...trace.Event) trace.Summary {
	o := observe(10, cfg)
	for node := range sim.NodeID(len(fourNames)) {
		o.Metrics.onProtocol(new(up(node)))
	}
	o.emit(events...)
	o.Metrics.Peers().End(end)
	o.Metrics.Advance(end)
	return o.Metrics.Summary()
}

// inSession returns a session event of a message from alfa to bravo, or of its answer.
func inSession(k trace.Kind, id byte, typ string) trace.Event {
	e := trace.Event{Kind: k, Node: alfa, Peer: bravo, Payload: trace.Payload{ID: trace.EnvelopeID{15: id}, Type: typ}}
	if k == trace.SessionDeliver {
		e.Node, e.Peer = bravo, alfa
	}
	return e
}

func handshakeEvent(k trace.Kind) trace.Event { return trace.Event{Kind: k, Node: alfa, Peer: bravo} }

func TestMetricsOfHandshakes(t *testing.T) {
	started, completed, failed := handshakeEvent(trace.HandshakeStarted), handshakeEvent(trace.HandshakeCompleted), handshakeEvent(trace.HandshakeFailed)
	for _, tt := range []struct {
		rule   string
		warmup clock.Time
		events []trace.Event
		want   trace.HandshakeSummary
	}{
		{"older than the grace period", 0, []trace.Event{started}, trace.HandshakeSummary{Started: 1, Pending: 1, Overdue: 1}},
		{"exactly as old", 0, []trace.Event{up(delta), started}, trace.HandshakeSummary{Started: 1, Pending: 1}},
		{"completed", 0, []trace.Event{started, completed}, trace.HandshakeSummary{Started: 1, Completed: 1}},
		{"failed after all", 0, []trace.Event{started, completed, failed}, trace.HandshakeSummary{Started: 2, Completed: 1, Failed: 1}},
		{"replaced", 0, []trace.Event{started, started}, trace.HandshakeSummary{Started: 2, Abandoned: 1, Pending: 1}},
		{"the node crashes", 0, []trace.Event{started, down(alfa)}, trace.HandshakeSummary{Started: 1, Abandoned: 1}},
		{"the peer crashes", 0, []trace.Event{started, down(bravo)}, trace.HandshakeSummary{Started: 1, Pending: 1, Overdue: 1}},
		{"ends during the warm-up", 21, []trace.Event{started, failed}, trace.HandshakeSummary{}},
		{"is carried in", 20, []trace.Event{started, failed}, trace.HandshakeSummary{Started: 1, Failed: 1}},
	} {
		assert.Equal(t, tt.want, summaryAt(100, MetricsConfig{Grace: 80, From: tt.warmup}, tt.events...).Handshakes, tt.rule)
	}
}

func TestTrustDoesNotConvergeWithUnfinishedWork(t *testing.T) {
	started, failed := handshakeEvent(trace.HandshakeStarted), handshakeEvent(trace.HandshakeFailed)
	meet, verified := trustMoves(trace.TrustUnknown, trace.TrustProbing, trace.ByHandshake), trustMoves(trace.TrustProbing, trace.TrustTrusted, trace.ByVerified)
	propose := func(id byte) trace.Event { return inSession(trace.SessionOffer, id, "FACT_PROPOSE") }
	answer := between(alfa, bravo, inSession(trace.SessionDeliver, 9, "FACT_CHALLENGE"))
	arrives := inSession(trace.SessionDeliver, 1, "FACT_PROPOSE")
	probed, probesThird, hearsThird := between(bravo, alfa, meet), between(alfa, charlie, meet), between(alfa, charlie, arrives)
	for _, tt := range []struct {
		rule      string
		events    []trace.Event
		converged bool
	}{
		{"an overdue handshake", []trace.Event{started}, false},
		{"with a dishonest peer", []trace.Event{between(alfa, delta, started)}, true},
		{"given up", []trace.Event{started, failed}, false},
		{"given up, and met later", []trace.Event{started, failed, meet}, true},
		{"given up, and the peer is down", []trace.Event{started, failed, down(bravo)}, true},
		{"overdue, and the peer is down", []trace.Event{started, down(bravo)}, true},
		{"a missing vote", []trace.Event{meet, verified, probesThird, hearsThird, propose(1)}, false},
		{"a vote that arrived", []trace.Event{meet, verified, probesThird, hearsThird, propose(1), answer}, true},
		{"nothing to vote on", []trace.Event{meet, verified, probesThird, propose(1)}, true},
		{"a statement that never arrived", []trace.Event{probed, propose(1)}, false},
		{"one whose author restarted", []trace.Event{probed, propose(1), down(alfa), up(alfa)}, false},
		{"one whose receiver is down", []trace.Event{probed, propose(1), down(bravo)}, true},
		{"one that arrived", []trace.Event{probed, propose(1), between(bravo, alfa, arrives)}, true},
		{"one that can't raise a level", []trace.Event{meet, verified, propose(1), propose(2)}, true},
	} {
		cfg := MetricsConfig{Settle: 20, Grace: 20, Dishonest: []sim.NodeID{delta}}
		assert.Equal(t, tt.converged, summaryAt(100, cfg, tt.events...).Trust.Converged, tt.rule)
	}
}

func TestMetricsOfClaimMessages(t *testing.T) {
	offer := func(id byte) trace.Event { return inSession(trace.SessionOffer, id, "LIP_EVIDENCE") }
	arrives := func(id byte) trace.Event { return inSession(trace.SessionDeliver, id, "LIP_EVIDENCE") }
	dropped := func(id byte) trace.Event { return inSession(trace.SessionDrop, id, "LIP_EVIDENCE") }
	claims := func(events ...trace.Event) []trace.Event {
		for i := range events {
			events[i].Type = "LIP_EVIDENCE"
		}
		return events
	}
	vote := offer(1)
	vote.Cause = 1
	one, all := envelopeEvents{1, alfa, bravo, ""}, envelopeEvents{1, alfa, sim.Everyone, ""}
	for _, tt := range []struct {
		rule   string
		warmup clock.Time
		events []trace.Event
		want   trace.ClaimSummary
	}{
		{"in flight for too long", 0, []trace.Event{offer(1)}, trace.ClaimSummary{Sent: 1, InFlight: 1, Overdue: 1}},
		{"arrived", 0, []trace.Event{offer(1), arrives(1)}, trace.ClaimSummary{Sent: 1}},
		{"dropped by its session", 0, []trace.Event{offer(1), dropped(1)}, trace.ClaimSummary{Sent: 1, Lost: 1, Overdue: 1}},
		{"its sender crashes", 0, []trace.Event{offer(1), down(alfa)}, trace.ClaimSummary{Sent: 1, Lost: 1, Overdue: 1}},
		{"a later claim arrives", 0, []trace.Event{offer(1), dropped(1), offer(2), arrives(2)}, trace.ClaimSummary{Sent: 2, Lost: 1, Overdue: 1}},
		{"an earlier claim arrives", 0, []trace.Event{offer(1), offer(2), dropped(2), arrives(1)}, trace.ClaimSummary{Sent: 2, Lost: 1, Overdue: 1}},
		{"a vote", 0, []trace.Event{inSession(trace.SessionDeliver, 9, "LIP_FETCH"), vote}, trace.ClaimSummary{}},
		{"to a dishonest node", 0, []trace.Event{between(alfa, delta, offer(1))}, trace.ClaimSummary{}},
		{"from a dishonest node", 0, []trace.Event{between(delta, bravo, offer(1)), dropped(1)}, trace.ClaimSummary{Sent: 1, Lost: 1}},
		{"lost during the warm-up", 21, []trace.Event{offer(1), dropped(1)}, trace.ClaimSummary{}},
		{"carried in", 20, []trace.Event{offer(1), arrives(1)}, trace.ClaimSummary{Sent: 1}},
		{"arrived during the warm-up", 21, []trace.Event{offer(1), arrives(1)}, trace.ClaimSummary{}},
		{"lost after the warm-up", 20, []trace.Event{offer(1), dropped(1)}, trace.ClaimSummary{Sent: 1, Lost: 1, Overdue: 1}},
		{"in flight since the warm-up", 20, []trace.Event{offer(1)}, trace.ClaimSummary{Sent: 1, InFlight: 1, Overdue: 1}},
		{"one of two copies is lost", 0, claims(one.sent(2), one.notTaken(alfa)), trace.ClaimSummary{Sent: 1, InFlight: 1, Overdue: 1}},
		{"both are lost", 0, claims(one.sent(2), one.notTaken(alfa), one.notTaken(alfa)), trace.ClaimSummary{Sent: 1, Lost: 1, Overdue: 1}},
		{"an envelope arrives", 0, claims(one.sent(1), one.transmitted(0, alfa, bravo), one.delivered(0, alfa, bravo)), trace.ClaimSummary{Sent: 1}},
		{"a broadcast", 0, claims(all.sent(1)), trace.ClaimSummary{Sent: 1, Lost: 1, Overdue: 1}},
	} {
		cfg := MetricsConfig{Grace: 20, From: tt.warmup, To: clock.Never, Dishonest: []sim.NodeID{delta}}
		got := summaryAt(100, cfg, tt.events...).Claims
		got.SendToDecisionNS = trace.LatencySummary{}
		tt.want.Due = tt.want.Overdue // none of these claims is received
		assert.Equal(t, tt.want, got, tt.rule)
	}
}

func TestTimesOfDecisions(t *testing.T) {
	received, accepted := receivedClaim(delta, "low"), resolvedClaim(ClaimAccepted, 6)
	truth, lie := received, received
	truth.Holds, lie.Holds = true, false
	for _, tt := range []struct {
		rule                    string
		warmup                  clock.Time
		events                  []trace.Event
		claims, censored, worst int64
	}{
		{"a dispute is no decision", 0, []trace.Event{received, resolvedClaim(ClaimDisputed, 3), accepted}, 1, 0, 20},
		{"pending", 0, []trace.Event{received}, 1, 1, 90},
		{"dropped", 0, []trace.Event{received, resolvedClaim(ClaimDropped, 0)}, 1, 1, 90},
		{"decided during the warm-up", 21, []trace.Event{received, accepted}, 0, 0, 0},
		{"carried in", 20, []trace.Event{truth, accepted}, 1, 0, 10},
		{"a wrong decision on a claim of the warm-up", 20, []trace.Event{lie, accepted}, 1, 0, 10},
	} {
		c := summaryAt(100, MetricsConfig{Grace: 20, From: tt.warmup, To: clock.Never}, tt.events...).Claims
		assert.Equal(t, [3]int64{tt.claims, tt.censored, tt.worst}, [3]int64{c.Received, c.DecisionNS.Censored, c.DecisionNS.Max}, tt.rule)
	}
}

func TestOnlyAcceptedAndRejectedClaimsAreDecided(t *testing.T) {
	for state, want := range map[ClaimState]float64{ClaimAccepted: 1, ClaimRejected: 1, ClaimDisputed: 0, ClaimDropped: 0} {
		c := summaryAt(100, MetricsConfig{Grace: 20, To: clock.Never}, receivedClaim(delta, "low"), resolvedClaim(state, 0)).Claims
		assert.Equal(t, want, c.DecidedRatio, "state %d", state)
	}
}

// Expectations skip a metric of OfProtocols until the next event that is not about an envelope.
func TestOfProtocolsExcludesWhatChangesWithTime(t *testing.T) {
	for metric, stable := range map[string]bool{
		"trust.levels.trusted": true, "handshakes.pending": true, "claims.accepted": true,
		"handshakes.overdue": false, "claims.lost": false, "memory.behind": false, "trust.distrust_ns.max": false, "traffic.sent": false,
		"claims.decided_ratio": false,
	} {
		assert.Equal(t, stable, OfProtocols(metric), metric)
	}
}

// Once a level has fallen twice, the final quiet period must be the longest one.
func TestOscillatingTrustDoesNotConverge(t *testing.T) {
	rises, falls, quiet := trustMoves(trace.TrustProbing, trace.TrustTrusted, trace.ByVerified), trustMoves(trace.TrustTrusted, trace.TrustProbing, trace.ByDecay), up(delta)
	once := []trace.Event{rises, falls, quiet, quiet, rises} // 30 ns without a change, until 50 ns
	twice := append(once[:5:5], falls)
	converged := func(end clock.Time, events []trace.Event) bool {
		return summaryAt(end, MetricsConfig{Settle: 5}, events...).Trust.Converged
	}
	assert.True(t, converged(55, once))
	assert.False(t, converged(90, twice))
	assert.True(t, converged(91, twice))
}
