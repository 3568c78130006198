package sessionmodel

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

type phase string

const (
	idle      phase = ""
	opening   phase = "opening"
	open      phase = "open"
	suspended phase = "disconnected by an operator"
)

// connection is the part of an end that opens and closes sessions.
type connection struct {
	phase                phase
	number, theirs       uint64 // of the session; the peer's incarnation, or 0 if it is unknown
	attempt, peerAttempt uint64
	established          bool  // the session has been open under this name
	opened               name  // the name under which it last opened
	opens                int64 // how often, including sessions that were cleared
	heard, spoke         clock.Time
	openedAt             clock.Time
	keptAttempt          bool // the latest close made no segment stale

	backOff, delay time.Duration // before the next RTT_OPEN, without and with jitter
	retryAt        clock.Time
	waits          int    // since it began to open
	draws          uint64 // of jitter, so far
	segmentsSent   uint64 // selects the jitter of the other timers
}

// send predicts a segment, with the fields that all types have.
func (s *end) send(typ string, why reason) *Segment {
	s.segments = append(s.segments, step{kind: trace.EnvelopeSent, word: typ, key: s.memory.key, reason: why, cause: s.cause, segment: Segment{
		From: s.model.incarnation(s.Node()), To: s.theirs, Number: s.number, Attempt: s.attempt, Echo: s.peerAttempt,
		Ack: s.next, Sack: s.ranges(), Credit: s.grant(), RetryEcho: s.retry,
	}})
	s.spoke, s.granted, s.ackDue = s.now, s.grant(), reason{}
	s.segmentsSent++
	return &s.segments[len(s.segments)-1].segment
}

func (s *end) sendClose(number uint64, word string, final bool, why reason) {
	g := s.send("RTT_CLOSE", why)
	g.Number, g.Reason, g.Final = number, word, final
}

func (s *end) connect(why reason) {
	s.phase, s.backOff, s.waits = opening, 0, 0
	s.sendOpen(why)
}

func (s *end) sendOpen(why reason) {
	s.send("RTT_OPEN", why)
	s.wait()
}

// wait schedules the next RTT_OPEN. Package world documents the stream of the jitter.
func (s *end) wait() {
	m, c := s.model, s.model.config
	s.backOff = min(max(2*s.backOff, c.ReconnectMin), c.ReconnectMax)
	s.draws++
	s.waits++
	stream := m.Scenario.Seed.Stream("node/" + m.Mesh.Nodes[s.Node()].Key + "/session")
	draw := stream.Draw(sim.Key{Source: sim.Hash(m.Mesh.Nodes[s.peer].Key), N: s.draws}, uint32(m.incarnation(s.Node())))
	jitter := sim.ScaleHalfUp(uint64(s.backOff), uint64(c.Jitter), uint64(sim.One))
	s.delay = s.backOff + time.Duration(sim.Below(draw, 2*jitter+1)-jitter)
	s.retryAt = s.now.Add(s.delay)
}

func (s *end) backOffReason() reason {
	return because("S9", "its reconnect back-off of %v, or %v with jitter draw number %d, began at %v", s.backOff, s.delay, s.draws, s.retryAt.Add(-s.delay))
}

// establish opens the session.
func (s *end) establish(why reason) {
	s.openedAt, s.probes, s.memory.open = s.now, 0, true
	if s.established && !s.keptAttempt {
		s.resume()
	}
	s.timeoutAt, s.lossAt = max(s.timeoutAt, s.now), max(s.lossAt, s.now)
	s.opened = name{[2]sim.NodeID{s.Node(), s.peer}, [2]uint64{s.model.incarnation(s.Node()), s.theirs}, s.number}
	if n := &s.opened; s.peer < s.Node() {
		n.nodes, n.incarnations = [2]sim.NodeID{s.peer, s.Node()}, [2]uint64{s.theirs, n.incarnations[0]}
	}
	s.notice(step{kind: trace.SessionOpen, n: uint64(s.opens), reason: why})
	s.phase, s.established, s.memory.incarnation = open, true, s.theirs
	s.opens++
	if s.transmissions == 0 {
		s.quietSince = s.now
	}
}

// leave closes the session if it is open. That ends the current attempt, unless the session outlasts silence.
func (s *end) leave(word string, why reason) {
	if s.phase == open {
		s.notice(step{kind: trace.SessionClose, word: word, reason: why})
	}
	s.memory.open = false
	s.keptAttempt = word == "heartbeat_timeout" && s.model.keepsUnsent(word)
	if !s.keptAttempt {
		s.attempt++
	}
	if !s.model.keepsUnsent(word) {
		s.failWaiting()
	}
}

func (s *end) failWaiting() {
	for _, w := range s.waiting {
		s.drop(w.offer, "disconnected", because("S6", "the session closes while the message waits for room"))
	}
	s.waiting = nil
}

// interrupt closes the session until it reconnects.
func (s *end) interrupt(word string, why reason) {
	s.leave(word, why)
	if opens := s.opens; s.model.config.OnReconnect == "clear" && s.established {
		s.discard(true, because("S11", "it clears the session at a reconnect"))
		s.number, s.opens = s.number+1, opens
	}
	s.phase, s.backOff, s.waits = opening, 0, 0
	s.wait()
}

// giveUp closes a session whose peer is silent.
func (s *end) giveUp() {
	why := because("S8", "it has heard nothing since %v", s.heard)
	s.notice(step{kind: trace.HeartbeatTimeout, reason: why})
	s.interrupt("heartbeat_timeout", why)
}

func (s *end) disconnect() {
	number, was, why := s.number, s.phase, because("S15", "an operator disconnects it")
	if s.interrupt("disconnect", why); was == open {
		s.sendClose(number, "disconnect", false, why)
	}
	s.phase = suspended
}

// terminate ends the session for good, and tells the peer.
func (s *end) terminate(word string, why reason) {
	if s.phase != idle {
		s.leave(word, why)
		s.discard(true, why)
		s.phase, s.number = idle, s.number+1
		s.sendClose(s.number-1, word, true, why)
	}
}

// supersede ends a session that the peer no longer has. An end that is opening keeps trying.
func (s *end) supersede(word string, why reason) {
	if s.phase == open {
		s.leave(word, why)
		s.phase = idle
	}
	s.discard(s.established && !s.model.keepsUnsent(word), why)
}

// discard gives up all that belongs to the session's name and, if queued is set, its send queue.
func (s *end) discard(queued bool, why reason) {
	if queued {
		s.failWaiting()
	}
	for _, f := range s.sent[s.base:] {
		if !f.more {
			s.drop(f.offer, "lost", why)
		}
	}
	s.discardQueue(queued, why)
	s.discardReceived(why)
	s.resetSender()
	s.established, s.opens = false, 0
}

// verdicts describes what an end can do with an arriving segment.
var verdicts = map[trace.Reason]string{
	trace.NoReason: "accept it", trace.Stale: "drop it as stale", trace.Replay: "drop it as a replay",
	trace.IdentityConflict: "drop it as an identity conflict", trace.Session: "drop it for lack of a session",
}

// arrive handles a segment from the peer, and checks whether the node accepts it.
func (s *end) arrive(e *trace.Event, g *Segment) *finding {
	m := s.model
	want, why := trace.IdentityConflict, because("S16", "it is addressed to a key that the node has lost")
	key, known := m.toKey[g] // it is unknown if the peer is not modelled
	if known = known && !m.exempt[s.peer]; known && key == m.key(s.Node(), m.incarnation(s.Node())) || !known && e.Reason != want {
		want, why = s.identify(e, g)
	}
	if e.Reason != want {
		if want == trace.NoReason && (e.Reason != trace.Replay || e.Type != "RTT_DATA") {
			why = because("S15", "its attempt %d, echo %d, session number %d and incarnations %d → %d are current", g.Attempt, g.Echo, g.Number, g.From, g.To)
		}
		return s.violation(why, e, "%s receives %s from %s and must %s, because %v, but its step is to %s", s.who(), segmentName(e.Type, g), s.whom(), verdicts[want], why, verdicts[e.Reason])
	}
	return nil
}

// identify handles the name of a segment: its incarnations, attempt and session number.
func (s *end) identify(e *trace.Event, g *Segment) (trace.Reason, reason) {
	own, opens, closes := s.model.incarnation(s.Node()), e.Type == "RTT_OPEN", e.Type == "RTT_CLOSE"
	if g.From < s.theirs || g.To > own {
		return trace.Stale, because("S16", "it comes from incarnation %d, and the node has met incarnation %d", g.From, s.theirs)
	}
	if g.From > s.theirs && s.theirs > 0 {
		s.supersede("reborn", because("S16", "the peer has restarted as incarnation %d", g.From))
		s.peerAttempt = 0
	}
	s.theirs = g.From
	switch {
	case g.To != 0 && g.To != own && !opens:
		why := because("S16", "the peer addresses incarnation %d, and the node has restarted as %d", g.To, own)
		if !closes {
			s.sendClose(0, "reborn", true, why)
		}
		return trace.Stale, why
	case g.Attempt < s.peerAttempt:
		return trace.Stale, because("L5", "it belongs to attempt %d, and the peer has reached attempt %d", g.Attempt, s.peerAttempt)
	case g.Number < s.number:
		why := because("S15", "the peer uses session number %d, which has ended", g.Number)
		if s.phase == idle && opens {
			s.connect(why)
		} else if !closes && (s.phase == idle || s.phase == suspended) {
			s.sendClose(g.Number, "disconnect", s.phase == idle, why)
		}
		return trace.Stale, why
	case g.Number > s.number && !opens:
		return trace.Stale, because("S15", "no RTT_OPEN has begun session number %d", g.Number)
	case g.Number > s.number:
		s.supersede("renumbered", because("S15", "the peer opens the newer session number %d", g.Number))
		s.number = g.Number
	}
	if closes {
		return s.closed(g)
	}
	return s.accept(e, g)
}

// closed handles an RTT_CLOSE of the current session.
func (s *end) closed(g *Segment) (trace.Reason, reason) {
	if s.phase == open && g.Attempt == s.peerAttempt {
		return trace.Stale, because("L5", "the peer has reopened the session since it sent this")
	}
	s.peerAttempt = g.Attempt
	why := because("S15", "the peer closes the session with RTT_CLOSE (final = %v)", g.Final)
	switch fresh := s.phase == opening && !s.established; {
	case g.Final && s.phase == suspended:
		s.discard(s.established, why)
		s.number++
	case g.Final:
		s.leave("peer", why)
		s.discard(s.established, why)
		if s.phase, s.number = idle, s.number+1; fresh {
			s.connect(because("S15", "the peer has refused a session that never opened, so it tries the next number"))
		}
	case s.phase == open:
		s.interrupt("peer", why)
	}
	return trace.NoReason, why
}

// accept handles any other segment of the current session.
func (s *end) accept(e *trace.Event, g *Segment) (trace.Reason, reason) {
	opens := e.Type == "RTT_OPEN"
	switch {
	case s.phase == suspended:
		why := because("S15", "an operator has disconnected the session")
		s.sendClose(g.Number, "disconnect", false, why)
		return trace.Session, why
	case !opens && (s.phase == idle || s.phase == opening && g.Echo != s.attempt):
		return trace.Stale, because("L5", "the session is not open, and the segment answers no RTT_OPEN of attempt %d", s.attempt)
	case s.phase != open:
		s.establish(because("S15", "the peer's %s opens or answers the current attempt", e.Type))
	case opens && g.Attempt > s.peerAttempt:
		s.resume()
	}
	s.heard, s.peerAttempt = s.now, g.Attempt
	if g.To == 0 || g.To == s.model.incarnation(s.Node()) {
		s.acknowledge(e.Type, g)
	}
	switch {
	case opens:
		s.send("RTT_ACK", because("S3", "an RTT_OPEN has arrived"))
	case e.Type == "RTT_HEARTBEAT" && g.Retry > 0:
		s.retry, s.ackDue = max(s.retry, g.Retry), because("S3", "a probe has arrived")
	case e.Type == "RTT_DATA":
		return s.store(e, g)
	}
	return trace.NoReason, reason{}
}
