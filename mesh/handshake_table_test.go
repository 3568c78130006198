package mesh

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/trace"
	"meshsim/trust"
)

// handshakeScene is a node with one peer. Tests bring it to a state by a real exchange.
type handshakeScene struct {
	*handshakeHarness
	*fakePeer
	hello, ack, proof *cipMessage // the latest sent ones, or nil
}

// takeReplies remembers the node's messages for later answers, and returns takeLog.
func (s *handshakeScene) takeReplies() string {
	for _, m := range s.handshakeHarness.sent {
		switch {
		case m.typ == typeCIPHello:
			s.hello = m
		case m.typ == typeHelloAck:
			s.ack = m
		case m.typ == typeStateUpdate && m.answer != nil:
			s.proof = m
		}
	}
	return s.takeLog()
}

func (s *handshakeScene) do(steps ...func(*handshakeScene)) {
	for _, step := range steps {
		step(s)
		s.takeReplies()
	}
}

// Steps that bring a node to a state, or are inputs there.
func wantsHandshake(s *handshakeScene)   { s.wantHandshake(s.fakePeer.ID) }
func timerFires(s *handshakeScene)       { s.fireTimer() }
func peerSendsHello(s *handshakeScene)   { s.deliver(s.fakePeer.hello()) }
func peerSendsAck(s *handshakeScene)     { s.deliver(s.fakePeer.ack(orEmpty(s.hello))) }
func peerSendsProof(s *handshakeScene)   { s.deliver(s.fakePeer.proof(orEmpty(s.ack))) }
func peerAnswersProof(s *handshakeScene) { s.deliver(s.reply(typeStateUpdate, orEmpty(s.proof), "")) }
func peerRestarts(s *handshakeScene)     { s.fakePeer.incarnation++ }
func sessionSeesRestart(s *handshakeScene) {
	c := s.router.protocols.context(0, s.now, &s.out)
	s.out.Reset()
	s.input(c, s.peer(s.fakePeer.ID), inPeerRestarted, nil)
	for _, f := range s.out.Facts {
		s.eventLog = append(s.eventLog, f.Kind.String()[len("handshake_"):])
	}
	for _, a := range s.out.Acts {
		if a.Kind == ActSend {
			s.handshakeHarness.sent = append(s.handshakeHarness.sent, a.Envelope.Payload.(*cipMessage))
		}
	}
}

// orEmpty replaces a message that the node has not sent by one that can't be answered.
func orEmpty(m *cipMessage) *cipMessage {
	if m == nil {
		return &cipMessage{cipPayload: cipPayload{nonce: token{9, 9}, challenge: token{9, 8}}}
	}
	return m
}

func timerFiresUntil(state handshakeState) func(*handshakeScene) {
	return func(s *handshakeScene) {
		for s.peer(s.fakePeer.ID).state != state {
			s.fireTimer()
			s.takeReplies()
		}
	}
}

var stateNames = [hsStates]string{"idle", "hello_sent", "ack_sent", "established", "backoff"}

// TestHandshakeTable checks the table of docs/spec/protocols.md, "Handshake states", cell by
// cell: what the node sends and records, and its new state. – means that nothing
// happens.
func TestHandshakeTable(t *testing.T) {
	type steps = []func(*handshakeScene)
	crossed := steps{wantsHandshake, peerSendsHello} // of the smaller fingerprint
	states := []struct {
		name string
		by   steps
	}{
		{"idle", nil},
		{"hello_sent", steps{wantsHandshake}},
		{"ack_sent", crossed},
		{"ack_sent, no wish", steps{peerSendsHello}},
		{"established", steps{wantsHandshake, peerSendsAck}},
		{"established, no wish", steps{peerSendsHello, peerSendsProof}},
		{"established, crossed", append(crossed[:2:2], peerSendsProof)},
		{"backoff", steps{wantsHandshake, timerFiresUntil(hsBackoff)}},
		{"backoff, met", append(crossed[:2:2], peerSendsAck, timerFiresUntil(hsBackoff))},
	}
	const (
		none = "–"
		ack  = "HELLO_ACK → ack_sent"
	)
	for _, row := range []struct {
		input string
		by    steps
		cells []string
	}{
		{"start", steps{wantsHandshake}, []string{
			"HELLO, started → hello_sent", none, none, none, none, none, none, none, none,
		}},
		{"valid HELLO", steps{peerSendsHello}, []string{
			"HELLO_ACK, started → ack_sent", ack, ack, ack, "HELLO_ACK → established", "HELLO_ACK → established", "HELLO_ACK → established",
			ack, ack,
		}},
		{"valid HELLO of a newer incarnation", steps{peerRestarts, peerSendsHello}, []string{
			"HELLO_ACK, started → ack_sent", ack, "HELLO_ACK, started → ack_sent", "HELLO_ACK, started → ack_sent",
			"HELLO_ACK, started → ack_sent", "HELLO_ACK, started → ack_sent", "HELLO_ACK, started → ack_sent",
			ack, "HELLO_ACK, started → ack_sent",
		}},
		{"valid HELLO_ACK", steps{peerSendsAck}, []string{
			none, "proof, unknown→probing, completed → established", "proof, unknown→probing, completed → established", none,
			"proof → established", none, "proof → established", "proof, unknown→probing, completed → established", "proof → established",
		}},
		{"valid HELLO_ACK of a newer incarnation", steps{peerRestarts, peerSendsAck}, []string{
			none, "proof, unknown→probing, completed → established", "proof, unknown→probing, started, completed → established", none,
			"proof, started, completed → established", none, "proof, started, completed → established",
			"proof, unknown→probing, completed → established", "proof, started, completed → established",
		}},
		{"valid proof", steps{peerSendsProof}, []string{
			none, none, "STATE_UPDATE, unknown→probing, completed → established", "STATE_UPDATE, unknown→probing, completed → established",
			none, "STATE_UPDATE → established", "STATE_UPDATE → established", none, none,
		}},
		{"STATE_UPDATE that answers the proof", steps{peerAnswersProof}, []string{
			none, none, none, none, "INTENT → established", none, none, none, none,
		}},
		{"retry timer", steps{timerFires}, []string{
			"", "HELLO → hello_sent", "HELLO_ACK → ack_sent", "HELLO_ACK → ack_sent", "proof → established", "", "",
			"HELLO → hello_sent", "HELLO → hello_sent",
		}},
		{"newer incarnation seen by a session", steps{sessionSeesRestart}, []string{
			none, none, "HELLO, failed, started → hello_sent", "failed → idle", "HELLO, started → hello_sent", " → idle", "HELLO, started → hello_sent",
			none, none,
		}},
	} {
		for i, state := range states {
			t.Run(row.input+" in "+state.name, func(t *testing.T) {
				if row.cells[i] == "" {
					t.Skip("there is no timer")
				}
				n := newHandshakeHarness(t)
				s := &handshakeScene{handshakeHarness: n, fakePeer: newFakePeer(n, smaller(t))}
				s.do(state.by...)
				p := s.peer(s.fakePeer.ID)
				before, timer := p.state, p.timer
				require.Contains(t, state.name, stateNames[before])
				s.do(row.by[:len(row.by)-1]...)
				row.by[len(row.by)-1](s)
				if row.cells[i] == none {
					assert.Empty(t, s.takeLog())
					assert.Equal(t, []any{before, timer}, []any{p.state, p.timer}, "nothing happens")
					return
				}
				assert.Equal(t, row.cells[i], fmt.Sprintf("%s → %s", s.takeLog(), stateNames[p.state]))
			})
		}
	}
}

// TestSimultaneousOpen checks that a node with the smaller fingerprint ignores a HELLO
// that crosses its own, in either order.
func TestSimultaneousOpen(t *testing.T) {
	n := newHandshakeHarness(t)
	s := &handshakeScene{handshakeHarness: n, fakePeer: newFakePeer(n, larger(t))}
	s.do(wantsHandshake)
	peerSendsHello(s)
	assert.Empty(t, s.takeReplies(), "the peer will answer the node's")
	assert.Equal(t, hsHelloSent, s.peer(s.fakePeer.ID).state)
	peerSendsAck(s)
	assert.Equal(t, "proof, unknown→probing, completed", s.takeReplies())
	peerAnswersProof(s)
	assert.Equal(t, "INTENT", s.takeReplies())
}

// TestHandshakeTimes checks the retry limits, from tries to backoff or idle and from
// rounds to failed, with exact times because there is no jitter.
func TestHandshakeTimes(t *testing.T) {
	for _, tt := range []struct {
		name string
		by   []func(*handshakeScene)
		want []string
	}{
		{"no answer to HELLO", []func(*handshakeScene){wantsHandshake}, []string{
			"1s: HELLO", "2s: HELLO", "4s: ", "10s: HELLO", "1s: HELLO", "2s: HELLO", "4s: ", "20s: HELLO",
		}},
		{"no proof", []func(*handshakeScene){peerSendsHello}, []string{"1s: HELLO_ACK", "2s: HELLO_ACK", "4s: failed"}},
		{"a second HELLO, no proof", []func(*handshakeScene){peerSendsHello, timerFires, peerSendsHello}, []string{"1s: HELLO_ACK", "2s: HELLO_ACK", "4s: failed"}},
		{"no proof, own wish", []func(*handshakeScene){peerSendsHello, wantsHandshake}, []string{
			"1s: HELLO_ACK", "2s: HELLO_ACK", "4s: ", "10s: HELLO", "1s: HELLO", "2s: HELLO", "4s: ", "20s: HELLO",
		}},
		{"no answer to the proof", []func(*handshakeScene){wantsHandshake, peerSendsAck}, []string{
			"1s: proof", "2s: proof", "4s: ", "10s: HELLO", "1s: HELLO", "2s: HELLO", "4s: ", "20s: HELLO",
		}},
		{"no decision", []func(*handshakeScene){wantsHandshake, peerSendsAck, peerAnswersProof}, []string{"1s: INTENT", "2s: INTENT", "4s: "}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			n := newHandshakeHarness(t)
			s := &handshakeScene{handshakeHarness: n, fakePeer: newFakePeer(n, smaller(t))}
			s.do(tt.by...)
			var got []string
			const maxTimers = 8 // an initiator never gives up
			for s.wake != nil && len(got) < maxTimers {
				a := s.wake
				s.wake = nil
				s.now = s.now.Add(a.After)
				s.handshakeHarness.step(Input{Kind: Timer, Tag: a.Tag})
				got = append(got, fmt.Sprintf("%v: %s", a.After, s.takeReplies()))
			}
			assert.Equal(t, tt.want, got)
		})
	}
}

// TestHandshakeJitter checks that jitter is a share of the time in both directions,
// drawn anew each time.
func TestHandshakeJitter(t *testing.T) {
	n := newHandshakeHarness(t)
	n.Jitter = 100_000_000
	c, p, seen := n.router.protocols.context(0, n.now, &n.out), n.peer(1), map[time.Duration]bool{}
	for range 1000 {
		d := n.jittered(c, p, time.Second)
		require.True(t, d >= 900*time.Millisecond && d <= 1100*time.Millisecond, d.String())
		seen[d] = true
	}
	assert.Greater(t, len(seen), 990)
}

// TestTimerOfAnEarlierAttempt checks that only the latest timer has an effect.
func TestTimerOfAnEarlierAttempt(t *testing.T) {
	n := newHandshakeHarness(t)
	s := &handshakeScene{handshakeHarness: n, fakePeer: newFakePeer(n, smaller(t))}
	s.do(wantsHandshake)
	early := *s.wake
	s.do(peerSendsAck, peerAnswersProof)
	s.handshakeHarness.step(Input{Kind: Timer, Tag: early.Tag})
	assert.Empty(t, s.takeReplies())
	assert.Equal(t, hsEstablished, s.peer(s.fakePeer.ID).state)
}

// TestInvalidMessages checks that each kind of invalid message is dropped with its
// reason in every state, and changes no trust level. With on_replay = "malicious", a
// replay blocks the peer, whoever delivers it.
func TestInvalidMessages(t *testing.T) {
	type spoil func(s *handshakeScene) *cipMessage
	old := func(age time.Duration) func(*cipMessage) {
		return func(m *cipMessage) { m.timestamp = m.timestamp.Add(-age) }
	}
	for _, tt := range []struct {
		name   string
		spoil  spoil
		reason trace.Reason
	}{
		{"altered after signing", func(s *handshakeScene) *cipMessage {
			m := s.fakePeer.hello()
			m.incarnation++
			return m
		}, trace.BadSignature},
		{"signed by another", func(s *handshakeScene) *cipMessage {
			other := newFakePeer(s.handshakeHarness, identity(4, 2))
			return other.hello(func(m *cipMessage) { m.sender, m.key = s.fakePeer.ID, s.fakePeer.public })
		}, trace.BadSignature},
		{"too old", func(s *handshakeScene) *cipMessage { return s.fakePeer.hello(old(window + 1)) }, trace.Stale},
		{"too new", func(s *handshakeScene) *cipMessage { return s.fakePeer.hello(old(-window - 1)) }, trace.Stale},
		{"at the edge of the window", func(s *handshakeScene) *cipMessage { return s.fakePeer.hello(old(window)) }, trace.NoReason},
		{"of an older incarnation", func(s *handshakeScene) *cipMessage {
			s.fakePeer.incarnation = 3
			s.deliver(s.fakePeer.hello())
			s.takeReplies()
			s.fakePeer.incarnation = 2
			return s.fakePeer.hello()
		}, trace.Stale},
		{"said before", func(s *handshakeScene) *cipMessage {
			m := s.fakePeer.hello()
			s.deliver(m)
			s.takeReplies()
			return m
		}, trace.Replay},
		{"a repeated nonce", func(s *handshakeScene) *cipMessage {
			m := s.fakePeer.hello()
			s.deliver(m)
			s.takeReplies()
			return s.fakePeer.hello(func(again *cipMessage) { again.nonce = m.nonce })
		}, trace.Replay},
		{"another key for a pinned id", func(s *handshakeScene) *cipMessage {
			s.do(wantsHandshake, peerSendsAck)
			id := s.fakePeer.Identity.Renewed(1, keysOf(4)[s.fakePeer.ID], 1)
			s.fakePeer.Identity = id
			s.author.Renew(id)
			return s.fakePeer.hello()
		}, trace.IdentityConflict},
	} {
		for _, malicious := range []bool{false, true} {
			for _, brought := range []bool{false, true} {
				t.Run(fmt.Sprintf("%s, malicious %v, brought %v", tt.name, malicious, brought), func(t *testing.T) {
					n := newHandshakeHarness(t)
					n.Malicious = malicious
					s := &handshakeScene{handshakeHarness: n, fakePeer: newFakePeer(n, smaller(t))}
					m := tt.spoil(s)
					level := n.Trust.Level(s.fakePeer.ID)
					if brought {
						newFakePeer(n, identity(4, 2)).deliver(m)
					} else {
						s.deliver(m)
					}
					if tt.reason == trace.NoReason {
						assert.Empty(t, n.drops)
						return
					}
					if malicious && tt.reason == trace.Replay {
						assert.Equal(t, trust.Blocked, n.Trust.Level(s.fakePeer.ID))
						assert.Equal(t, "unknown→blocked, drop replay", s.takeReplies())
						return
					}
					assert.Equal(t, "drop "+tt.reason.String(), s.takeReplies(), "nothing else happens")
					assert.Equal(t, level, n.Trust.Level(s.fakePeer.ID))
				})
			}
		}
	}
}
