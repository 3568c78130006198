package cipmodel

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// handshakeState is one end of a handshake. Its methods are the rows of the table in
// docs/spec/protocols.md, "Handshake states". States are copied, so their lists are never changed in place.
type handshakeState struct {
	handshakePhase
	challenges       []handshakeStep // this attempt's HELLOs and HELLO_ACKs, with their nonces
	proofs, intents  []string        // message ids
	earliest, latest clock.Time      // of the retry timer

	owed []handshakeStep // what the node must do next, in order
	cell handshakeCell   // why
}

// handshakePhase is the comparable part of a state.
type handshakePhase struct {
	name          string // the column of the table, or "queued" while the first HELLO waits for its turn
	initiator     bool
	completed     bool // in this attempt
	confirmed     bool // the peer is known to be established too
	intentSent    bool
	tries, rounds int64
	hurries       int           // how often a sign of life has started the tries over
	wait          time.Duration // of the retry timer, without jitter; 0 if it isn't set
	hello, ack    string        // the nonces that the node's HELLO_ACK and proof answer

	incarnation int64      // of the peer
	sessionKey  *keyRecord // the key under which a session last reported a newer incarnation
	inSession   int64      // that incarnation
}

// handshakeCell identifies the latest transition.
type handshakeCell struct {
	rule, input, from string
	event             *trace.Event
}

// handshakeStep is a message or event of a handshake.
type handshakeStep struct {
	what        string
	refers      string // the nonce or message id that it answers, or the reason for a failure
	incarnation int64  // the peer's
}

// The values of handshakeStep.what. Each completes "n0 does not …".
const (
	stepStart    = "start a handshake with"
	stepComplete = "complete the handshake with"
	stepFail     = "give up the handshake with"
	stepDefer    = "record a deferral by"
	stepHello    = "send HELLO to"
	stepAck      = "send HELLO_ACK to"
	stepProof    = "send a proof (STATE_UPDATE) to"
	stepReply    = "send the reply to a proof (STATE_UPDATE) to"
	stepIntent   = "send INTENT to"
	stepDecision = "send DECISION_SHARE to"
)

func (s *handshakeState) String() string {
	if s.wait == 0 {
		return s.name
	}
	return fmt.Sprintf("%s (tries: %d, rounds: %d)", s.name, s.tries, s.rounds)
}

func (s *handshakeState) window() string {
	if s.earliest == s.latest {
		return fmt.Sprintf("at %v", s.latest)
	}
	return fmt.Sprintf("between %v and %v", s.earliest, s.latest)
}

func (s *handshakeState) is(names ...string) bool { return slices.Contains(names, s.name) }

func (s *handshakeState) owe(what, refers string) {
	step := handshakeStep{what: what, refers: refers}
	if what == stepStart || what == stepComplete {
		step.incarnation = s.incarnation
	}
	s.owed = append(slices.Clip(s.owed), step)
}

// handshakeTiming is the scenario's settings, and the interval in which a node makes a transition.
type handshakeTiming struct {
	*schema.Handshake
	run  *record.Run
	node sim.NodeID
	when record.Window
}

// setTimer sets the retry timer, with the scenario's jitter.
func (s *handshakeState) setTimer(t handshakeTiming, wait time.Duration) {
	s.setTimerWithin(t, wait, JitterOf(wait, t.Jitter))
}

// setDeferral sets the timer for the wait that a peer has asked for. A node with a radio waits up to half as long again.
func (s *handshakeState) setDeferral(t handshakeTiming, wait time.Duration) {
	s.setTimerWithin(t, wait, 0)
	if t.run.Mesh.Nodes[t.node].Radio {
		s.latest = fires(t.run, t.node, t.when, wait+wait/2, 0).Latest
	}
}

func (s *handshakeState) setTimerWithin(t handshakeTiming, wait, jitter time.Duration) {
	due := fires(t.run, t.node, t.when, wait, jitter)
	s.wait, s.earliest, s.latest = wait, due.Earliest, due.Latest
}

// try sends a message that needs an answer.
func (s *handshakeState) try(t handshakeTiming, what, refers string) {
	s.owe(what, refers)
	s.setTimer(t, t.Retry<<s.tries)
	s.tries++
}

// begin starts an attempt, in which earlier messages can't be answered.
func (s *handshakeState) begin() {
	s.challenges, s.proofs, s.intents = nil, nil, nil
	s.completed, s.confirmed, s.intentSent, s.tries, s.rounds = false, false, false, 0, 0
	s.hurries = 0
	s.owe(stepStart, "")
}

// end ends the attempt.
func (s *handshakeState) end(name string) {
	*s = handshakeState{owed: s.owed, cell: s.cell, handshakePhase: handshakePhase{
		name: name, initiator: s.initiator, incarnation: s.incarnation, sessionKey: s.sessionKey, inSession: s.inSession,
	}}
}

func (s *handshakeState) onStart(t handshakeTiming) {
	if s.initiator = true; s.is("idle") {
		s.begin()
		if t.run.Paces() { // the turn is like a timer that is due at once
			s.name, s.wait, s.earliest, s.latest = "queued", time.Nanosecond, t.when.Earliest, t.when.Latest
			return
		}
		s.name = "hello_sent"
		s.try(t, stepHello, "")
	}
}

// learn notes the incarnation in a message. known is what the node has under the message's key, or nil.
func (s *handshakeState) learn(said *Message, known *keyRecord) {
	var before int64
	if known != nil {
		if before = known.incarnation; known == s.sessionKey {
			before = max(before, s.inSession)
		}
	}
	if s.incarnation = max(before, said.Incarnation); before != 0 && s.incarnation > before && !s.is("idle", "queued") {
		hellos := slices.DeleteFunc(slices.Clone(s.challenges), func(c handshakeStep) bool { return c.what != stepHello })
		s.begin()
		s.challenges = hellos
	}
}

// noNonce is how a node refers to an external HELLO without a nonce: 16 zero bytes.
const noNonce = "AAAAAAAAAAAAAAAAAAAAAA=="

// onHello takes a HELLO. wins says whether the node has the smaller fingerprint.
func (s *handshakeState) onHello(t handshakeTiming, said *Message, known *keyRecord, wins bool) {
	s.learn(said, known)
	if s.is("hello_sent") {
		if s.cell.rule = "H10"; wins {
			return
		}
	}
	if s.hello = cmp.Or(said.Nonce, noNonce); s.is("established") && s.completed {
		s.owe(stepAck, s.hello)
		return
	}
	if s.is("idle") {
		s.begin()
	}
	s.name, s.tries = "ack_sent", 0
	s.try(t, stepAck, s.hello)
}

func (s *handshakeState) onAck(t handshakeTiming, said *Message, known *keyRecord) {
	if !slices.Contains(s.challenges, handshakeStep{what: stepHello, refers: said.InReplyTo}) {
		return
	}
	s.learn(said, known)
	if s.ack = said.Nonce; s.is("established") && s.completed {
		s.owe(stepProof, s.ack)
		return
	}
	s.establish()
	s.try(t, stepProof, s.ack)
}

func (s *handshakeState) establish() {
	if !s.completed {
		s.owe(stepComplete, "")
	}
	s.name, s.completed, s.confirmed, s.tries = "established", true, false, 0
}

// confirm stops the wait for the peer.
func (s *handshakeState) confirm() {
	if !s.confirmed {
		s.confirmed, s.rounds, s.wait = true, 0, 0
	}
}

func (s *handshakeState) onProof(said *Message, known *keyRecord) {
	if !s.is("ack_sent", "established") || !slices.Contains(s.challenges, handshakeStep{what: stepAck, refers: said.InReplyTo}) {
		return
	}
	if s.learn(said, known); s.is("ack_sent") {
		s.establish()
	}
	s.confirm()
	s.owe(stepReply, said.ID)
}

func (s *handshakeState) onReply(t handshakeTiming, said *Message) {
	if !s.is("established") || !slices.Contains(s.proofs, said.InReplyTo) {
		return
	}
	if s.confirm(); s.initiator && !s.intentSent {
		s.intentSent, s.tries = true, 0
		s.askIntent(t)
	}
}

func (s *handshakeState) askIntent(t handshakeTiming) {
	if s.try(t, stepIntent, ""); s.tries == t.Tries {
		s.wait = 0
	}
}

func (s *handshakeState) onIntent(said *Message) {
	if s.is("established") {
		s.owe(stepDecision, said.ID)
	}
}

func (s *handshakeState) onDecision(t handshakeTiming, said *Message) {
	if !slices.Contains(s.intents, said.InReplyTo) {
		return
	}
	if s.intents, s.tries, s.wait = nil, 0, 0; said.Choice == "deferred" {
		s.owe(stepDefer, "")
		s.setDeferral(t, said.RetryAfter)
	}
}

// timerRule returns the rule that governs the retry timer.
func (s *handshakeState) timerRule() string {
	switch {
	case s.is("queued"):
		return "H19"
	case !s.is("established") || !s.confirmed:
		return "H8"
	case s.tries == 0:
		return "H3"
	}
	return "H4"
}

func (s *handshakeState) onTimer(t handshakeTiming) {
	switch {
	case s.is("backoff", "queued"):
		s.name, s.tries = "hello_sent", 0
		s.try(t, stepHello, "")
	case s.tries >= t.Tries && s.is("ack_sent") && !s.initiator:
		s.owe(stepFail, "no proof")
		s.end("idle")
	case s.tries >= t.Tries:
		s.name = "backoff"
		s.setTimer(t, Pause(t.Handshake, s.rounds))
		s.rounds++
	case s.is("hello_sent"):
		s.try(t, stepHello, "")
	case s.is("ack_sent"):
		s.try(t, stepAck, s.hello)
	case s.confirmed:
		s.askIntent(t)
	default:
		s.try(t, stepProof, s.ack)
	}
}

// onSignOfLife starts the slow retries of an unfinished handshake over.
func (s *handshakeState) onSignOfLife(t handshakeTiming) {
	tries := s.rounds * t.Tries
	if !s.is("backoff") {
		tries += s.tries
	}
	finished := s.is("established") && s.confirmed
	if !finished && tries >= triesBeforeHurry<<s.hurries {
		s.tries, s.rounds = 0, 0
		s.hurries++
		s.setTimer(t, t.Retry)
	}
}

// onSession takes the incarnation that a session saw under a key.
func (s *handshakeState) onSession(t handshakeTiming, incarnation int64, key *keyRecord) {
	if !s.is("ack_sent", "established") || incarnation <= s.incarnation {
		return
	}
	if s.incarnation, s.sessionKey, s.inSession = incarnation, key, incarnation; !s.completed {
		s.owe(stepFail, "a newer incarnation")
	}
	if s.end("idle"); s.initiator {
		s.onStart(t)
	}
}

// pay takes the first owed step off the list. said is its message, or nil.
func (s *handshakeState) pay(said *Message) {
	switch what := s.owed[0].what; what {
	case stepHello, stepAck:
		s.challenges = latest(s.challenges, handshakeStep{what: what, refers: said.Nonce}, maxAnswerable)
	case stepProof:
		s.proofs = latest(s.proofs, said.ID, maxAnswerable)
	case stepIntent:
		s.intents = latest(s.intents, said.ID, maxAnswerable)
	}
	s.owed = s.owed[1:]
}

// sameAs reports whether two states differ at most in the interval of the timer.
func (s *handshakeState) sameAs(o *handshakeState) bool {
	return s.handshakePhase == o.handshakePhase && slices.Equal(s.owed, o.owed) &&
		slices.Equal(s.challenges, o.challenges) && slices.Equal(s.proofs, o.proofs) && slices.Equal(s.intents, o.intents)
}
