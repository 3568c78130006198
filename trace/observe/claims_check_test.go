package observe

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/sim"
	"meshsim/trace"
)

// receivedClaim returns the event that alfa received claim c.
func receivedClaim(sender sim.NodeID, tier string) trace.Event {
	return trace.Event{Kind: trace.ClaimReceived, Node: alfa, Peer: sender, Payload: trace.Payload{Claim: "c", Statement: "f1", Holds: true, Source: "s", Tier: tier}}
}

// resolvedClaim returns the event that alfa resolved claim c of delta.
func resolvedClaim(state ClaimState, rule int64, voices ...sim.NodeID) trace.Event {
	return trace.Event{Kind: trace.ClaimResolved, Node: alfa, Peer: delta, Payload: trace.Payload{Claim: "c", State: state.String(), Rule: rule, Voices: voices}}
}

// trustedPeer returns the event that alfa began to trust a peer.
func trustedPeer(peer sim.NodeID) trace.Event {
	return trace.Event{Kind: trace.TrustUpdated, Node: alfa, Peer: peer, Payload: trace.Payload{From: trace.TrustProbing, To: trace.TrustTrusted, Evidence: trace.ByVerified}}
}

// TestClaimCheck checks events at alfa, which trusts charlie and delta.
func TestClaimCheck(t *testing.T) {
	low, medium := receivedClaim(delta, "low"), receivedClaim(delta, "medium")
	echoSends, echoTrusted, echoBlocked := receivedClaim(echo, "high"), trustedPeer(echo), trustedPeer(echo)
	echoBlocked.From, echoBlocked.To, echoBlocked.Evidence = trace.TrustTrusted, trace.TrustBlocked, trace.ByMalicious
	ofEcho := func(e trace.Event) trace.Event { e.Peer = echo; return e }
	disputed := resolvedClaim(ClaimDisputed, 3, charlie)
	lost := trace.Event{Kind: trace.NodeUp, Node: alfa, Payload: trace.Payload{Lose: trace.LoseState}}
	checks := func(levels *Peers) trace.CheckingSink { return NewClaimCheck(levels, fiveNames, 2) }
	const resolved = `claim_resolved at alfa for claim "c": `
	for _, tt := range []struct {
		name   string
		events []trace.Event
		detail string
	}{
		{"by its source", []trace.Event{medium, resolvedClaim(ClaimAccepted, 5)}, ""},
		{"corroborated", []trace.Event{low, echoTrusted, resolvedClaim(ClaimAccepted, 6, charlie, echo)}, ""},
		{"of a blocked source", []trace.Event{receivedClaim(delta, "blocked"), resolvedClaim(ClaimRejected, 1)}, ""},
		{"of a blocked sender", []trace.Event{echoSends, echoTrusted, echoBlocked, ofEcho(resolvedClaim(ClaimRejected, 1))}, ""},
		{"disputed, then accepted", []trace.Event{low, disputed, echoTrusted, resolvedClaim(ClaimAccepted, 7, charlie, echo)}, ""},
		{"disputed, then rejected", []trace.Event{low, disputed, echoTrusted, resolvedClaim(ClaimRejected, 7, charlie, echo)}, ""},
		{"dropped", []trace.Event{low, resolvedClaim(ClaimDropped, 0)}, ""},
		{"disputed, then dropped", []trace.Event{low, disputed, resolvedClaim(ClaimDropped, 0)}, ""},
		{"the same id from two senders", []trace.Event{medium, echoSends, resolvedClaim(ClaimAccepted, 5), ofEcho(resolvedClaim(ClaimDropped, 0))}, ""},
		{"again after it was forgotten", []trace.Event{medium, resolvedClaim(ClaimAccepted, 5), lost, medium, resolvedClaim(ClaimAccepted, 5)}, ""},

		{"received twice", []trace.Event{low, low}, `claim_received at alfa for claim "c": the claim was already received`},
		{"never received", []trace.Event{resolvedClaim(ClaimAccepted, 5)}, resolved + "the claim was never received"},
		{"received by another node", []trace.Event{func() trace.Event { e := medium; e.Node = charlie; return e }(), resolvedClaim(ClaimAccepted, 5)}, resolved + "the claim was never received"},
		{"forgotten", []trace.Event{medium, lost, resolvedClaim(ClaimAccepted, 5)}, resolved + "the claim was never received"},
		{"of another sender", []trace.Event{medium, ofEcho(resolvedClaim(ClaimAccepted, 5))}, resolved + "the claim came from delta, not from echo"},
		{"accepted is final", []trace.Event{medium, resolvedClaim(ClaimAccepted, 5), resolvedClaim(ClaimRejected, 7, charlie, echo)}, resolved + `the state can't change from accepted to "rejected"`},
		{"rejected is final", []trace.Event{receivedClaim(delta, "blocked"), resolvedClaim(ClaimRejected, 1), resolvedClaim(ClaimAccepted, 5)}, resolved + `the state can't change from rejected to "accepted"`},
		{"dropped is final", []trace.Event{medium, resolvedClaim(ClaimDropped, 0), resolvedClaim(ClaimAccepted, 5)}, resolved + `the state can't change from dropped to "accepted"`},
		{"disputed twice", []trace.Event{medium, disputed, disputed}, resolved + `the state can't change from disputed to "disputed"`},
		{"back to pending", []trace.Event{medium, disputed, resolvedClaim(ClaimPending, 4)}, resolved + `the state can't change from disputed to "pending"`},
		{"no such state", []trace.Event{medium, func() trace.Event { e := resolvedClaim(ClaimAccepted, 5); e.State = "believed"; return e }()}, resolved + `the state can't change from pending to "believed"`},
		{"by the rule of another state", []trace.Event{medium, resolvedClaim(ClaimAccepted, 3)}, resolved + "rule 3 can't result in accepted"},
		{"by a source of a low tier", []trace.Event{low, resolvedClaim(ClaimAccepted, 5)}, resolved + "the source has tier low, below medium"},
		{"by its source, of a sender not trusted", []trace.Event{echoSends, ofEcho(resolvedClaim(ClaimAccepted, 5))}, resolved + "the sender is unknown, not trusted"},
		{"corroborated by too few", []trace.Event{low, resolvedClaim(ClaimAccepted, 6, charlie)}, resolved + "needs 2 votes, has 1"},
		{"corroborated by its sender", []trace.Event{low, resolvedClaim(ClaimAccepted, 6, charlie, delta)}, resolved + "delta is not allowed to vote"},
		{"corroborated by one not trusted", []trace.Event{low, resolvedClaim(ClaimAccepted, 6, charlie, echo)}, resolved + "the vote of echo was counted, but its level is unknown"},
		{"a dispute ended by one twice", []trace.Event{low, disputed, resolvedClaim(ClaimRejected, 7, charlie, charlie)}, resolved + "the vote of charlie was counted twice"},
		{"nothing is blocked", []trace.Event{low, resolvedClaim(ClaimRejected, 1)}, resolved + "neither the source (tier low) nor the sender (trusted) is blocked"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			assert.Equal(t, tt.detail, firstViolationWithLevels(checks, tt.events))
			assert.Empty(t, firstViolationWithLevels(checks, tt.events, alfa), "dishonest nodes are not checked")
		})
	}
}

func TestMetricsOfClaims(t *testing.T) {
	lie := receivedClaim(delta, "low")
	lie.Holds = false
	accepted := resolvedClaim(ClaimAccepted, 6, bravo, charlie)
	lost := trace.Event{Kind: trace.NodeUp, Node: alfa, Payload: trace.Payload{Lose: trace.LoseIdentity}}
	for _, tt := range []struct {
		name   string
		events []trace.Event
		want   trace.ClaimSummary
		state  ClaimState
	}{
		{"none", []trace.Event{lost}, trace.ClaimSummary{}, NoClaim},
		{"pending", []trace.Event{lie}, trace.ClaimSummary{Received: 1, FalseReceived: 1, Pending: 1}, ClaimPending},
		{"accepted", []trace.Event{receivedClaim(delta, "low"), accepted}, trace.ClaimSummary{Received: 1, Accepted: 1}, ClaimAccepted},
		{"a lie accepted", []trace.Event{lie, accepted}, trace.ClaimSummary{Received: 1, FalseReceived: 1, Accepted: 1, FalseAccepted: 1}, ClaimAccepted},
		{"disputed", []trace.Event{lie, resolvedClaim(ClaimDisputed, 3)}, trace.ClaimSummary{Received: 1, FalseReceived: 1, Disputed: 1}, ClaimDisputed},
		{"then rejected", []trace.Event{lie, resolvedClaim(ClaimDisputed, 3), resolvedClaim(ClaimRejected, 7)}, trace.ClaimSummary{Received: 1, FalseReceived: 1, Rejected: 1}, ClaimRejected},
		{"forgotten, once accepted", []trace.Event{lie, accepted, lost}, trace.ClaimSummary{Received: 1, FalseReceived: 1, Accepted: 1, FalseAccepted: 1}, NoClaim},
		{"forgotten, while disputed", []trace.Event{lie, resolvedClaim(ClaimDisputed, 3), lost}, trace.ClaimSummary{Received: 1, FalseReceived: 1, Dropped: 1}, NoClaim},
		{"the first decision counts", []trace.Event{lie, accepted, resolvedClaim(ClaimRejected, 1)}, trace.ClaimSummary{Received: 1, FalseReceived: 1, Accepted: 1, FalseAccepted: 1}, ClaimRejected},
		{"forgotten, and received again", []trace.Event{lie, resolvedClaim(ClaimDropped, 0), lost, lie}, trace.ClaimSummary{Received: 2, FalseReceived: 2, Pending: 1, Dropped: 1}, ClaimPending},
		{"crash without loss", []trace.Event{lie, restarts(trace.LoseNothing)}, trace.ClaimSummary{Received: 1, FalseReceived: 1, Pending: 1}, ClaimPending},
	} {
		t.Run(tt.name, func(t *testing.T) {
			honest, liars := NewClaims(5), NewClaims(5, alfa)
			for i := range tt.events {
				honest.Emit(&tt.events[i])
				liars.Emit(&tt.events[i])
			}
			assert.Equal(t, tt.want, honest.Summary())
			assert.Equal(t, tt.state, honest.State(alfa, "c"))
			assert.Equal(t, NoClaim, honest.State(bravo, "c"))
			assert.Zero(t, liars.Summary())
			assert.Equal(t, tt.state, liars.State(alfa, "c"))
		})
	}
}
