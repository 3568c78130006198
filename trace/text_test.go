package trace

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/sim"
)

func TestWordsOfTrustAndClaims(t *testing.T) {
	denies := receivedClaim(delta, "low")
	denies.Holds = false
	for _, tt := range []struct {
		event Event
		want  string
	}{
		{trustMoves(TrustUnknown, TrustProbing, ByHandshake), "trust in bravo: unknown → probing, evidence: handshake"},
		{withVoices(trustMoves(TrustProbing, TrustTrusted, ByVerified), "quorum", charlie, delta), "trust in bravo: probing → trusted, evidence: verified, quorum, votes from charlie,delta"},
		{Event{Kind: Introduced, Node: alfa, Peer: bravo, Payload: Payload{Subject: delta, HopsLeft: 2}}, "bravo introduces delta, 2 hops left"},
		{Event{Kind: Warned, Node: alfa, Peer: bravo, Payload: Payload{Subject: delta}}, "bravo warns about delta"},
		{Event{Kind: Evicted, Node: alfa, Peer: bravo, Payload: Payload{Name: EvictedPolls}}, "too many polls: evicts the oldest (peer bravo)"},
		{denies, "claim c from delta: not f1, source s (low)"},
		{resolvedClaim("accepted", 6, bravo, charlie), "claim c from delta accepted by rule 6, votes from bravo,charlie"},
		{resolvedClaim("dropped", 0), "claim c from delta dropped"},
		{Event{Kind: Action, Node: alfa, Peer: sim.NoNode, Payload: Payload{What: "override", Detail: "bravo"}}, "operator: override bravo"},
	} {
		assert.Equal(t, tt.want, Words(fiveNames, &tt.event))
	}
}

func receivedClaim(sender sim.NodeID, tier string) Event {
	claim := Payload{Claim: "c", Statement: "f1", Holds: true, Source: "s", Tier: tier}
	return Event{Kind: ClaimReceived, Node: alfa, Peer: sender, Payload: claim}
}

func resolvedClaim(state string, rule int64, voices ...sim.NodeID) Event {
	return Event{Kind: ClaimResolved, Node: alfa, Peer: delta, Payload: Payload{Claim: "c", State: state, Rule: rule, Voices: voices}}
}

func trustMoves(from, to Trust, by Evidence) Event {
	return Event{Kind: TrustUpdated, Node: alfa, Peer: bravo, Payload: Payload{From: from, To: to, Evidence: by}}
}

func withVoices(e Event, by string, voices ...sim.NodeID) Event {
	e.By, e.Voices = by, voices
	return e
}
