package trace

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/sim"
)

// receivedClaim returns the event that alfa received claim c.
func receivedClaim(sender sim.NodeID, tier string) Event {
	return Event{Kind: ClaimReceived, Node: alfa, Peer: sender, Payload: Payload{Claim: "c", Statement: "f1", Holds: true, Source: "s", Tier: tier}}
}

// resolvedClaim returns the event that alfa resolved claim c of delta.
func resolvedClaim(state ClaimState, rule int64, voices ...sim.NodeID) Event {
	return Event{Kind: ClaimResolved, Node: alfa, Peer: delta, Payload: Payload{Claim: "c", State: state.String(), Rule: rule, Voices: voices}}
}

// trustedPeer returns the event that alfa began to trust a peer.
func trustedPeer(peer sim.NodeID) Event {
	return Event{Kind: TrustUpdated, Node: alfa, Peer: peer, Payload: Payload{From: probing, To: trusted, Evidence: byVerified}}
}

// TestClaimCheck checks events at alfa, which trusts charlie and delta.
func TestClaimCheck(t *testing.T) {
	low, medium := receivedClaim(delta, "low"), receivedClaim(delta, "medium")
	echoSends, echoTrusted, echoBlocked := receivedClaim(echo, "high"), trustedPeer(echo), trustedPeer(echo)
	echoBlocked.From, echoBlocked.To, echoBlocked.Evidence = trusted, blocked, byMalicious
	ofEcho := func(e Event) Event { e.Peer = echo; return e }
	disputed := resolvedClaim(ClaimDisputed, 3, charlie)
	lost := Event{Kind: NodeUp, Node: alfa, Payload: Payload{Lose: LoseState}}
	checks := func(levels *Peers) CheckingSink { return NewClaimCheck(levels, fiveNames, 2) }
	const resolved = `claim_resolved at alfa for claim "c": `
	for _, tt := range []struct {
		name   string
		events []Event
		detail string
	}{
		{"by its source", []Event{medium, resolvedClaim(ClaimAccepted, 5)}, ""},
		{"corroborated", []Event{low, echoTrusted, resolvedClaim(ClaimAccepted, 6, charlie, echo)}, ""},
		{"of a blocked source", []Event{receivedClaim(delta, "blocked"), resolvedClaim(ClaimRejected, 1)}, ""},
		{"of a blocked sender", []Event{echoSends, echoTrusted, echoBlocked, ofEcho(resolvedClaim(ClaimRejected, 1))}, ""},
		{"disputed, then accepted", []Event{low, disputed, echoTrusted, resolvedClaim(ClaimAccepted, 7, charlie, echo)}, ""},
		{"disputed, then rejected", []Event{low, disputed, echoTrusted, resolvedClaim(ClaimRejected, 7, charlie, echo)}, ""},
		{"dropped", []Event{low, resolvedClaim(ClaimDropped, 0)}, ""},
		{"disputed, then dropped", []Event{low, disputed, resolvedClaim(ClaimDropped, 0)}, ""},
		{"the same id from two senders", []Event{medium, echoSends, resolvedClaim(ClaimAccepted, 5), ofEcho(resolvedClaim(ClaimDropped, 0))}, ""},
		{"again after it was forgotten", []Event{medium, resolvedClaim(ClaimAccepted, 5), lost, medium, resolvedClaim(ClaimAccepted, 5)}, ""},

		{"received twice", []Event{low, low}, `claim_received at alfa for claim "c": the claim was already received`},
		{"never received", []Event{resolvedClaim(ClaimAccepted, 5)}, resolved + "the claim was never received"},
		{"received by another node", []Event{func() Event { e := medium; e.Node = charlie; return e }(), resolvedClaim(ClaimAccepted, 5)}, resolved + "the claim was never received"},
		{"forgotten", []Event{medium, lost, resolvedClaim(ClaimAccepted, 5)}, resolved + "the claim was never received"},
		{"of another sender", []Event{medium, ofEcho(resolvedClaim(ClaimAccepted, 5))}, resolved + "the claim came from delta, not from echo"},
		{"accepted is final", []Event{medium, resolvedClaim(ClaimAccepted, 5), resolvedClaim(ClaimRejected, 7, charlie, echo)}, resolved + `the state can't change from accepted to "rejected"`},
		{"rejected is final", []Event{receivedClaim(delta, "blocked"), resolvedClaim(ClaimRejected, 1), resolvedClaim(ClaimAccepted, 5)}, resolved + `the state can't change from rejected to "accepted"`},
		{"dropped is final", []Event{medium, resolvedClaim(ClaimDropped, 0), resolvedClaim(ClaimAccepted, 5)}, resolved + `the state can't change from dropped to "accepted"`},
		{"disputed twice", []Event{medium, disputed, disputed}, resolved + `the state can't change from disputed to "disputed"`},
		{"back to pending", []Event{medium, disputed, resolvedClaim(ClaimPending, 4)}, resolved + `the state can't change from disputed to "pending"`},
		{"no such state", []Event{medium, func() Event { e := resolvedClaim(ClaimAccepted, 5); e.State = "believed"; return e }()}, resolved + `the state can't change from pending to "believed"`},
		{"by the rule of another state", []Event{medium, resolvedClaim(ClaimAccepted, 3)}, resolved + "rule 3 can't result in accepted"},
		{"by a source of a low tier", []Event{low, resolvedClaim(ClaimAccepted, 5)}, resolved + "the source has tier low, below medium"},
		{"by its source, of a sender not trusted", []Event{echoSends, ofEcho(resolvedClaim(ClaimAccepted, 5))}, resolved + "the sender is unknown, not trusted"},
		{"corroborated by too few", []Event{low, resolvedClaim(ClaimAccepted, 6, charlie)}, resolved + "needs 2 votes, has 1"},
		{"corroborated by its sender", []Event{low, resolvedClaim(ClaimAccepted, 6, charlie, delta)}, resolved + "delta is not allowed to vote"},
		{"corroborated by one not trusted", []Event{low, resolvedClaim(ClaimAccepted, 6, charlie, echo)}, resolved + "the vote of echo was counted, but its level is unknown"},
		{"a dispute ended by one twice", []Event{low, disputed, resolvedClaim(ClaimRejected, 7, charlie, charlie)}, resolved + "the vote of charlie was counted twice"},
		{"nothing is blocked", []Event{low, resolvedClaim(ClaimRejected, 1)}, resolved + "neither the source (tier low) nor the sender (trusted) is blocked"},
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
	lost := Event{Kind: NodeUp, Node: alfa, Payload: Payload{Lose: LoseIdentity}}
	for _, tt := range []struct {
		name   string
		events []Event
		want   ClaimSummary
		state  ClaimState
	}{
		{"none", []Event{lost}, ClaimSummary{}, NoClaim},
		{"pending", []Event{lie}, ClaimSummary{Received: 1, FalseReceived: 1, Pending: 1}, ClaimPending},
		{"accepted", []Event{receivedClaim(delta, "low"), accepted}, ClaimSummary{Received: 1, Accepted: 1}, ClaimAccepted},
		{"a lie accepted", []Event{lie, accepted}, ClaimSummary{Received: 1, FalseReceived: 1, Accepted: 1, FalseAccepted: 1}, ClaimAccepted},
		{"disputed", []Event{lie, resolvedClaim(ClaimDisputed, 3)}, ClaimSummary{Received: 1, FalseReceived: 1, Disputed: 1}, ClaimDisputed},
		{"then rejected", []Event{lie, resolvedClaim(ClaimDisputed, 3), resolvedClaim(ClaimRejected, 7)}, ClaimSummary{Received: 1, FalseReceived: 1, Rejected: 1}, ClaimRejected},
		{"forgotten, once accepted", []Event{lie, accepted, lost}, ClaimSummary{Received: 1, FalseReceived: 1, Accepted: 1, FalseAccepted: 1}, NoClaim},
		{"forgotten, while disputed", []Event{lie, resolvedClaim(ClaimDisputed, 3), lost}, ClaimSummary{Received: 1, FalseReceived: 1, Dropped: 1}, NoClaim},
		{"the first decision counts", []Event{lie, accepted, resolvedClaim(ClaimRejected, 1)}, ClaimSummary{Received: 1, FalseReceived: 1, Accepted: 1, FalseAccepted: 1}, ClaimRejected},
		{"forgotten, and received again", []Event{lie, resolvedClaim(ClaimDropped, 0), lost, lie}, ClaimSummary{Received: 2, FalseReceived: 2, Pending: 1, Dropped: 1}, ClaimPending},
		{"crash without loss", []Event{lie, restarts(LoseNothing)}, ClaimSummary{Received: 1, FalseReceived: 1, Pending: 1}, ClaimPending},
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
