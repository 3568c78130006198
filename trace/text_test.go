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
		{trustMoves(unknown, probing, byHandshake), "trust in bravo: unknown → probing, evidence: handshake"},
		{withVoices(trustMoves(probing, trusted, byVerified), "quorum", charlie, delta), "trust in bravo: probing → trusted, evidence: verified, quorum, votes from charlie,delta"},
		{Event{Kind: Introduced, Node: alfa, Peer: bravo, Payload: Payload{Subject: delta, HopsLeft: 2}}, "bravo introduces delta, 2 hops left"},
		{Event{Kind: Warned, Node: alfa, Peer: bravo, Payload: Payload{Subject: delta}}, "bravo warns about delta"},
		{Event{Kind: Evicted, Node: alfa, Peer: bravo, Payload: Payload{Name: EvictedPolls}}, "too many polls: evicts the oldest (peer bravo)"},
		{denies, "claim c from delta: not f1, source s (low)"},
		{resolvedClaim(ClaimAccepted, 6, bravo, charlie), "claim c from delta accepted by rule 6, votes from bravo,charlie"},
		{resolvedClaim(ClaimDropped, 0), "claim c from delta dropped"},
		{Event{Kind: Action, Node: alfa, Peer: sim.NoNode, Payload: Payload{What: "override", Detail: "bravo"}}, "operator: override bravo"},
	} {
		assert.Equal(t, tt.want, Words(fiveNames, &tt.event))
	}
}
