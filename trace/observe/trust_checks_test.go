package observe

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/sim"
	"meshsim/trace"
)

func trustMoves(from, to trace.Trust, by trace.Evidence) trace.Event {
	return trace.Event{Kind: trace.TrustUpdated, Node: alfa, Peer: bravo, Payload: trace.Payload{From: from, To: to, Evidence: by}}
}

// overrideOf returns the event that an operator makes alfa forgive a peer.
func overrideOf(peer sim.NodeID) trace.Event {
	return trace.Event{Kind: trace.Action, Node: alfa, Peer: peer, Payload: trace.Payload{What: "override"}}
}

func restarts(lose trace.StateLoss) trace.Event {
	return trace.Event{Kind: trace.NodeUp, Node: alfa, Payload: trace.Payload{Lose: lose}}
}

// firstViolation passes events to a checker and returns its description of the first
// violation.
func firstViolation(c trace.CheckingSink, events []trace.Event) (detail string, violations uint64) {
	for i := range events {
		events[i].Seq = uint64(i + 1)
		c.Emit(&events[i])
	}
	return c.Result().Detail, uint64(c.Result().Violations)
}

func TestTrustTransitions(t *testing.T) {
	meet := trustMoves(trace.TrustUnknown, trace.TrustProbing, trace.ByHandshake)
	pushed := overrideOf(bravo)
	pushed.What = "introduce"
	const anew = "alfa changes its trust in bravo from unknown to probing on evidence handshake; the level was probing"
	for _, tt := range []struct {
		name   string
		events []trace.Event
		detail string
	}{
		{"up and down again", []trace.Event{
			restarts(trace.NoLose), meet, trustMoves(trace.TrustProbing, trace.TrustTrusted, trace.ByVerified), trustMoves(trace.TrustTrusted, trace.TrustBlocked, trace.ByMalicious), trustMoves(trace.TrustBlocked, trace.TrustProbing, trace.ByOverride),
		}, ""},
		{"crash without loss", []trace.Event{meet, restarts(trace.LoseNothing), trustMoves(trace.TrustProbing, trace.TrustTrusted, trace.ByVerified)}, ""},
		{"a crash that lost the state", []trace.Event{meet, restarts(trace.LoseState), meet}, ""},
		{"no such step", []trace.Event{trustMoves(trace.TrustUnknown, trace.TrustTrusted, trace.ByVerified)}, "alfa changes its trust in bravo from unknown to trusted on evidence verified; the level was unknown"},
		{"no step at all", []trace.Event{meet, trustMoves(trace.TrustProbing, trace.TrustProbing, trace.ByHandshake)}, "alfa changes its trust in bravo from probing to probing on evidence handshake; the level was probing"},
		{"out of blocked", []trace.Event{trustMoves(trace.TrustUnknown, trace.TrustBlocked, trace.ByMalicious), trustMoves(trace.TrustBlocked, trace.TrustProbing, trace.ByHandshake)}, "alfa changes its trust in bravo from blocked to probing on evidence handshake; the level was blocked"},
		{"another key after an override", []trace.Event{meet, overrideOf(bravo), meet}, ""},
		{"the same key after an override", []trace.Event{trustMoves(trace.TrustUnknown, trace.TrustBlocked, trace.ByMalicious), overrideOf(bravo), trustMoves(trace.TrustBlocked, trace.TrustProbing, trace.ByOverride), trustMoves(trace.TrustProbing, trace.TrustTrusted, trace.ByVerified)}, ""},
		{"another key later after an override", []trace.Event{trustMoves(trace.TrustUnknown, trace.TrustBlocked, trace.ByMalicious), overrideOf(bravo), trustMoves(trace.TrustBlocked, trace.TrustProbing, trace.ByOverride), meet}, ""},
		{"another key after an override, twice", []trace.Event{meet, overrideOf(bravo), meet, meet}, anew},
		{"another key after an override of another peer", []trace.Event{meet, overrideOf(charlie), meet}, anew},
		{"another key after another action", []trace.Event{meet, pushed, meet}, anew},
		{"an override forgotten in a crash", []trace.Event{meet, overrideOf(bravo), restarts(trace.LoseState), meet, meet}, anew},
		{"an override opens no other step", []trace.Event{meet, overrideOf(bravo), trustMoves(trace.TrustTrusted, trace.TrustBlocked, trace.ByMalicious)},
			"alfa changes its trust in bravo from trusted to blocked on evidence malicious; the level was probing"},
		{"forwarded from another node", []trace.Event{meet, meet}, "alfa changes its trust in bravo from unknown to probing on evidence handshake; the level was probing"},
		{"remembered after a crash that lost the state", []trace.Event{meet, restarts(trace.LoseIdentity), trustMoves(trace.TrustProbing, trace.TrustTrusted, trace.ByVerified)}, "alfa changes its trust in bravo from probing to trusted on evidence verified; the level was unknown"},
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
		checks func() trace.CheckingSink
		events []trace.Event
		detail string
	}{
		{"moves from trusted", func() trace.CheckingSink { return NewTrustTransitions(fourNames, anchors) },
			[]trace.Event{trustMoves(trace.TrustTrusted, trace.TrustProbing, trace.ByConflict), restarts(trace.LoseState), trustMoves(trace.TrustTrusted, trace.TrustBlocked, trace.ByMalicious)}, ""},
		{"moves from where it would be without", func() trace.CheckingSink { return NewTrustTransitions(fourNames, anchors) },
			[]trace.Event{trustMoves(trace.TrustUnknown, trace.TrustProbing, trace.ByHandshake)}, "alfa changes its trust in bravo from unknown to probing on evidence handshake; the level was trusted"},
		{"needs no handshake", func() trace.CheckingSink { return NewTrustHandshake(fourNames, anchors) },
			[]trace.Event{trustMoves(trace.TrustTrusted, trace.TrustProbing, trace.ByDecay), trustMoves(trace.TrustProbing, trace.TrustTrusted, trace.ByVerified)}, ""},
		{"an anchor of another node", func() trace.CheckingSink { return NewTrustHandshake(fourNames, Anchors{charlie: {bravo}}) },
			[]trace.Event{trustMoves(trace.TrustUnknown, trace.TrustProbing, trace.ByIntroduction), trustMoves(trace.TrustProbing, trace.TrustTrusted, trace.ByVerified)}, "alfa trusts bravo, which never answered a challenge"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			detail, _ := firstViolation(tt.checks(), tt.events)
			assert.Equal(t, tt.detail, detail)
		})
	}
}

func TestTrustHandshake(t *testing.T) {
	introduced, trusts := trustMoves(trace.TrustUnknown, trace.TrustProbing, trace.ByIntroduction), trustMoves(trace.TrustProbing, trace.TrustTrusted, trace.ByVerified)
	completed := trace.Event{Kind: trace.HandshakeCompleted, Node: alfa, Peer: bravo}
	const never = "alfa trusts bravo, which never answered a challenge"
	for _, tt := range []struct {
		name   string
		events []trace.Event
		detail string
	}{
		{"met", []trace.Event{trustMoves(trace.TrustUnknown, trace.TrustProbing, trace.ByHandshake), trusts}, ""},
		{"introduced, then met", []trace.Event{introduced, completed, trusts}, ""},
		{"met before a crash that lost nothing", []trace.Event{introduced, completed, restarts(trace.LoseNothing), trusts}, ""},
		{"introduced", []trace.Event{introduced, trusts}, never},
		{"an answer by another key", []trace.Event{trustMoves(trace.TrustUnknown, trace.TrustProbing, trace.ByHandshake), overrideOf(bravo), introduced, trusts}, never},
		{"met before a crash that lost it", []trace.Event{introduced, completed, restarts(trace.LoseState), introduced, trusts}, never},
		{"met by another", []trace.Event{introduced, {Kind: trace.HandshakeCompleted, Node: bravo, Peer: alfa}, trusts}, never},
	} {
		t.Run(tt.name, func(t *testing.T) {
			detail, _ := firstViolation(NewTrustHandshake(fourNames, nil), tt.events)
			assert.Equal(t, tt.detail, detail)
		})
	}
}
