package observe

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// echo is unknown to alfa, whose anchors are charlie and delta.
const echo = sim.NodeID(4)

var fiveNames = []string{"alfa", "bravo", "charlie", "delta", "echo"}

// firstViolationWithLevels is like firstViolation for a checker that needs the current
// trust levels.
func firstViolationWithLevels(check func(*Peers) trace.CheckingSink, events []trace.Event, dishonest ...sim.NodeID) string {
	levels := NewPeers(MetricsConfig{Nodes: len(fiveNames), Anchors: Anchors{alfa: {charlie, delta}}, Dishonest: dishonest})
	c := check(levels)
	for i := range events {
		if events[i].Seq == 0 {
			events[i].Seq = uint64(100 + i)
		}
		levels.Emit(&events[i])
		if s, ok := c.(trace.Selective); ok && s.Reads(events[i].Kind) {
			c.Emit(&events[i])
		}
	}
	return c.Result().Detail
}

// withVoices returns a transition based on these voices, with as many causes.
func withVoices(e trace.Event, by string, voices ...sim.NodeID) trace.Event {
	e.By, e.Voices, e.Cause = by, voices, 50
	for i := range voices[min(1, len(voices)):] {
		e.Because = append(e.Because, uint64(51+i))
	}
	return e
}

func withCause(e trace.Event, cause uint64, because ...uint64) trace.Event {
	e.Cause, e.Because = cause, because
	return e
}

func TestQuorum(t *testing.T) {
	verified, conflict := trustMoves(trace.TrustProbing, trace.TrustTrusted, trace.ByVerified), trustMoves(trace.TrustProbing, trace.TrustBlocked, trace.ByConflict)
	fallen := trace.Event{Kind: trace.TrustUpdated, Node: alfa, Peer: delta, Payload: trace.Payload{From: trace.TrustTrusted, To: trace.TrustProbing, Evidence: trace.ByDecay}}
	checks := func(levels *Peers) trace.CheckingSink { return NewQuorum(levels, fiveNames, 2, 1) }
	for _, tt := range []struct {
		name   string
		events []trace.Event
		detail string
	}{
		{"enough", []trace.Event{withVoices(verified, "quorum", charlie, delta)}, ""},
		{"enough that warn", []trace.Event{withVoices(conflict, "warnings", delta)}, ""},
		{"first-hand knowledge", []trace.Event{withCause(withVoices(verified, "local"), 9)}, ""},
		{"contradicting first-hand knowledge", []trace.Event{withVoices(conflict, "contradiction")}, ""},
		{"no detail needed", []trace.Event{trustMoves(trace.TrustUnknown, trace.TrustProbing, trace.ByHandshake)}, ""},
		{"malice without detail", []trace.Event{trustMoves(trace.TrustProbing, trace.TrustBlocked, trace.ByMalicious)}, `alfa changes its trust in bravo on evidence malicious (""): no rule allows this evidence`},
		{"one only", []trace.Event{withVoices(verified, "quorum", charlie)}, `alfa changes its trust in bravo on evidence verified ("quorum"): needs 2 votes, has 1`},
		{"none that warns", []trace.Event{withVoices(conflict, "warnings")}, `alfa changes its trust in bravo on evidence conflict ("warnings"): needs 1 votes, has 0`},
		{"one twice", []trace.Event{withVoices(verified, "quorum", charlie, charlie)}, `alfa changes its trust in bravo on evidence verified ("quorum"): the vote of charlie was counted twice`},
		{"the peer itself", []trace.Event{withVoices(verified, "quorum", charlie, bravo)}, `alfa changes its trust in bravo on evidence verified ("quorum"): bravo is not allowed to vote`},
		{"the node itself", []trace.Event{withVoices(verified, "quorum", alfa, charlie)}, `alfa changes its trust in bravo on evidence verified ("quorum"): alfa is not allowed to vote`},
		{"one that is not trusted", []trace.Event{withVoices(verified, "quorum", charlie, echo)}, `alfa changes its trust in bravo on evidence verified ("quorum"): the vote of echo was counted, but its level is unknown`},
		{"one that was", []trace.Event{fallen, withVoices(verified, "quorum", charlie, delta)}, `alfa changes its trust in bravo on evidence verified ("quorum"): the vote of delta was counted, but its level is probing`},
		{"one event for two", []trace.Event{withCause(withVoices(verified, "quorum", charlie, delta), 50, 50, 50)}, `alfa changes its trust in bravo on evidence verified ("quorum"): needs 2 supporting events, has 1`},
		{"no cause but two reasons", []trace.Event{withCause(withVoices(verified, "quorum", charlie, delta), 0, 50, 51)}, ""},
		{"a detail of other evidence", []trace.Event{withVoices(verified, "warnings", charlie, delta)}, `alfa changes its trust in bravo on evidence verified ("warnings"): no rule allows this evidence`},
		{"unknown grounds", []trace.Event{withVoices(verified, "hearsay", charlie, delta)}, `alfa changes its trust in bravo on evidence verified ("hearsay"): no rule allows this evidence`},
		{"no grounds", []trace.Event{verified}, `alfa changes its trust in bravo on evidence verified (""): no rule allows this evidence`},
	} {
		t.Run(tt.name, func(t *testing.T) {
			assert.Equal(t, tt.detail, firstViolationWithLevels(checks, tt.events))
			assert.Empty(t, firstViolationWithLevels(checks, tt.events, alfa), "dishonest nodes are not checked")
		})
	}
}

func TestBlocked(t *testing.T) {
	blocks := trustMoves(trace.TrustUnknown, trace.TrustBlocked, trace.ByMalicious)
	takes := func(kind trace.Kind, node sim.NodeID, path ...sim.NodeID) trace.Event {
		e := trace.Event{Kind: kind, Node: node, Peer: sim.NoNode, Payload: trace.Payload{Origin: path[0], Path: append(path, node)}}
		if e.Peer = path[len(path)-1]; e.Peer == node {
			e.Peer = sim.NoNode
		}
		return e
	}
	stores := trace.Event{Kind: trace.StorePut, Node: alfa}
	blocksAt5 := blocks
	blocksAt5.Seq = 5
	sendsStored := func(put uint64, path ...sim.NodeID) trace.Event {
		e := takes(trace.EnvelopeForwarded, alfa, path...)
		e.Cause = put
		return e
	}
	checks := func(levels *Peers) trace.CheckingSink { return NewBlockedCheck(levels, fiveNames) }
	const over = "alfa accepts envelope 00000000-0000-0000-0000-000000000000 (path "
	for _, tt := range []struct {
		name   string
		events []trace.Event
		detail string
	}{
		{"before it is blocked", []trace.Event{takes(trace.EnvelopeDelivered, alfa, bravo), blocks}, ""},
		{"by another", []trace.Event{blocks, takes(trace.EnvelopeDelivered, charlie, bravo)}, ""},
		{"over the link as an earlier hop", []trace.Event{blocks, takes(trace.EnvelopeDelivered, alfa, charlie, bravo, delta)}, ""},
		{"refused", []trace.Event{blocks, takes(trace.EnvelopeDropped, alfa, bravo)}, ""},
		{"forgiven", []trace.Event{blocks, trustMoves(trace.TrustBlocked, trace.TrustProbing, trace.ByOverride), takes(trace.EnvelopeDelivered, alfa, bravo)}, ""},
		{"forgotten in a crash", []trace.Event{blocks, restarts(trace.LoseState), takes(trace.EnvelopeDelivered, alfa, bravo)}, ""},
		{"stored before the block", []trace.Event{stores, blocksAt5, sendsStored(1, charlie, bravo)}, ""},
		{"stored after the block", []trace.Event{stores, blocksAt5, sendsStored(6, charlie, bravo)}, over + "charlie → bravo → alfa) although it has blocked bravo"},
		{"stored, but written by it", []trace.Event{stores, blocksAt5, sendsStored(1, bravo)}, over + "bravo → alfa) although it has blocked bravo"},
		{"its own", []trace.Event{blocks, takes(trace.EnvelopeDelivered, alfa, alfa)}, ""},
		{"of it", []trace.Event{blocks, takes(trace.EnvelopeDelivered, alfa, bravo, charlie)}, over + "bravo → charlie → alfa) although it has blocked bravo"},
		{"from it", []trace.Event{blocks, takes(trace.EnvelopeDelivered, alfa, charlie, bravo)}, over + "charlie → bravo → alfa) although it has blocked bravo"},
		{"passed on", []trace.Event{blocks, takes(trace.EnvelopeForwarded, alfa, bravo)}, over + "bravo → alfa) although it has blocked bravo"},
		{"remembered after a crash", []trace.Event{blocks, restarts(trace.LoseNothing), takes(trace.EnvelopeDelivered, alfa, bravo)}, over + "bravo → alfa) although it has blocked bravo"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			assert.Equal(t, tt.detail, firstViolationWithLevels(checks, tt.events))
			assert.Empty(t, firstViolationWithLevels(checks, tt.events, alfa), "dishonest nodes are not checked")
		})
	}
}

func TestQuorumChecksDefences(t *testing.T) {
	struck := withVoices(trustMoves(trace.TrustProbing, trace.TrustBlocked, trace.ByConflict), "strikes")
	trustsEcho := withVoices(trustMoves(trace.TrustProbing, trace.TrustTrusted, trace.ByVerified), "local")
	trustsEcho.Peer, trustsEcho.T = echo, 5
	warned := func(at clock.Time, by sim.NodeID) trace.Event {
		e := withVoices(trustMoves(trace.TrustProbing, trace.TrustBlocked, trace.ByConflict), "warnings", by)
		e.T = at
		return e
	}
	checks := func(levels *Peers) trace.CheckingSink {
		q := NewQuorum(levels, fiveNames, 2, 1)
		q.Strikes, q.MinAge = 3, 10
		return q
	}
	assert.Empty(t, firstViolationWithLevels(checks, []trace.Event{withCause(struck, 9, 7, 8)}))
	assert.Contains(t, firstViolationWithLevels(checks, []trace.Event{withCause(struck, 9, 8, 8)}), "needs 3 strikes, has 2")
	assert.Empty(t, firstViolationWithLevels(checks, []trace.Event{warned(0, delta)}), "an anchor")
	assert.Empty(t, firstViolationWithLevels(checks, []trace.Event{trustsEcho, warned(15, echo)}))
	assert.Contains(t, firstViolationWithLevels(checks, []trace.Event{trustsEcho, warned(14, echo)}), "trusted for only 9ns")
	claim := trace.Event{Kind: trace.ClaimResolved, T: 14, Node: alfa, Peer: bravo, Payload: trace.Payload{Voices: []sim.NodeID{echo}}}
	assert.Contains(t, firstViolationWithLevels(checks, []trace.Event{trustsEcho, claim}), "trusted for only 9ns")
}
