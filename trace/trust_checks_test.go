package trace

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/sim"
)

func trustMoves(from, to Trust, by Evidence) Event {
	return Event{Kind: TrustUpdated, Node: alfa, Peer: bravo, Payload: Payload{From: from, To: to, Evidence: by}}
}

// overrideOf returns the event that an operator makes alfa forgive a peer.
func overrideOf(peer sim.NodeID) Event {
	return Event{Kind: Action, Node: alfa, Peer: peer, Payload: Payload{What: "override"}}
}

func restarts(lose StateLoss) Event {
	return Event{Kind: NodeUp, Node: alfa, Payload: Payload{Lose: lose}}
}

// firstViolation passes events to a checker and returns its description of the first
// violation.
func firstViolation(c CheckingSink, events []Event) (detail string, violations uint64) {
	for i := range events {
		events[i].Seq = uint64(i + 1)
		c.Emit(&events[i])
	}
	return c.Result().Detail, uint64(c.Result().Violations)
}

func TestTrustTransitions(t *testing.T) {
	meet := trustMoves(unknown, probing, byHandshake)
	pushed := overrideOf(bravo)
	pushed.What = "introduce"
	const anew = "alfa changes its trust in bravo from unknown to probing on evidence handshake; the level was probing"
	for _, tt := range []struct {
		name   string
		events []Event
		detail string
	}{
		{"up and down again", []Event{
			restarts(NoLose), meet, trustMoves(probing, trusted, byVerified), trustMoves(trusted, blocked, byMalicious), trustMoves(blocked, probing, byOverride),
		}, ""},
		{"crash without loss", []Event{meet, restarts(LoseNothing), trustMoves(probing, trusted, byVerified)}, ""},
		{"a crash that lost the state", []Event{meet, restarts(LoseState), meet}, ""},
		{"no such step", []Event{trustMoves(unknown, trusted, byVerified)}, "alfa changes its trust in bravo from unknown to trusted on evidence verified; the level was unknown"},
		{"no step at all", []Event{meet, trustMoves(probing, probing, byHandshake)}, "alfa changes its trust in bravo from probing to probing on evidence handshake; the level was probing"},
		{"out of blocked", []Event{trustMoves(unknown, blocked, byMalicious), trustMoves(blocked, probing, byHandshake)}, "alfa changes its trust in bravo from blocked to probing on evidence handshake; the level was blocked"},
		{"another key after an override", []Event{meet, overrideOf(bravo), meet}, ""},
		{"the same key after an override", []Event{trustMoves(unknown, blocked, byMalicious), overrideOf(bravo), trustMoves(blocked, probing, byOverride), trustMoves(probing, trusted, byVerified)}, ""},
		{"another key later after an override", []Event{trustMoves(unknown, blocked, byMalicious), overrideOf(bravo), trustMoves(blocked, probing, byOverride), meet}, ""},
		{"another key after an override, twice", []Event{meet, overrideOf(bravo), meet, meet}, anew},
		{"another key after an override of another peer", []Event{meet, overrideOf(charlie), meet}, anew},
		{"another key after another action", []Event{meet, pushed, meet}, anew},
		{"an override forgotten in a crash", []Event{meet, overrideOf(bravo), restarts(LoseState), meet, meet}, anew},
		{"an override opens no other step", []Event{meet, overrideOf(bravo), trustMoves(trusted, blocked, byMalicious)},
			"alfa changes its trust in bravo from trusted to blocked on evidence malicious; the level was probing"},
		{"forwarded from another node", []Event{meet, meet}, "alfa changes its trust in bravo from unknown to probing on evidence handshake; the level was probing"},
		{"remembered after a crash that lost the state", []Event{meet, restarts(LoseIdentity), trustMoves(probing, trusted, byVerified)}, "alfa changes its trust in bravo from probing to trusted on evidence verified; the level was unknown"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			detail, violations := firstViolation(NewTrustTransitions(fourNames, nil), tt.events)
			assert.Equal(t, tt.detail, detail)
			assert.Equal(t, tt.detail != "", violations == 1)
		})
	}
}

// TestAnchorsAreTrustedFromTheStart checks that an anchor is trusted from the start,
// and again after a crash that lost the state.
func TestAnchorsAreTrustedFromTheStart(t *testing.T) {
	anchors := Anchors{alfa: {bravo}}
	for _, tt := range []struct {
		name   string
		checks func() CheckingSink
		events []Event
		detail string
	}{
		{"moves from trusted", func() CheckingSink { return NewTrustTransitions(fourNames, anchors) },
			[]Event{trustMoves(trusted, probing, byConflict), restarts(LoseState), trustMoves(trusted, blocked, byMalicious)}, ""},
		{"moves from where it would be without", func() CheckingSink { return NewTrustTransitions(fourNames, anchors) },
			[]Event{trustMoves(unknown, probing, byHandshake)}, "alfa changes its trust in bravo from unknown to probing on evidence handshake; the level was trusted"},
		{"needs no handshake", func() CheckingSink { return NewTrustHandshake(fourNames, anchors) },
			[]Event{trustMoves(trusted, probing, byDecay), trustMoves(probing, trusted, byVerified)}, ""},
		{"an anchor of another node", func() CheckingSink { return NewTrustHandshake(fourNames, Anchors{charlie: {bravo}}) },
			[]Event{trustMoves(unknown, probing, byIntroduction), trustMoves(probing, trusted, byVerified)}, "alfa trusts bravo, which never answered a challenge"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			detail, _ := firstViolation(tt.checks(), tt.events)
			assert.Equal(t, tt.detail, detail)
		})
	}
}

func TestTrustHandshake(t *testing.T) {
	introduced, trusts := trustMoves(unknown, probing, byIntroduction), trustMoves(probing, trusted, byVerified)
	completed := Event{Kind: HandshakeCompleted, Node: alfa, Peer: bravo}
	const never = "alfa trusts bravo, which never answered a challenge"
	for _, tt := range []struct {
		name   string
		events []Event
		detail string
	}{
		{"met", []Event{trustMoves(unknown, probing, byHandshake), trusts}, ""},
		{"introduced, then met", []Event{introduced, completed, trusts}, ""},
		{"met before a crash that lost nothing", []Event{introduced, completed, restarts(LoseNothing), trusts}, ""},
		{"introduced", []Event{introduced, trusts}, never},
		{"an answer by another key", []Event{trustMoves(unknown, probing, byHandshake), overrideOf(bravo), introduced, trusts}, never},
		{"met before a crash that lost it", []Event{introduced, completed, restarts(LoseState), introduced, trusts}, never},
		{"met by another", []Event{introduced, {Kind: HandshakeCompleted, Node: bravo, Peer: alfa}, trusts}, never},
	} {
		t.Run(tt.name, func(t *testing.T) {
			detail, _ := firstViolation(NewTrustHandshake(fourNames, nil), tt.events)
			assert.Equal(t, tt.detail, detail)
		})
	}
}
