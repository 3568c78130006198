package cipmodel

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// Handshakes replays the state table of docs/spec/protocols.md, "Handshake states", and requires exactly
// the messages and events that it gives.
//
// Two inputs can leave no event: a timer that leads to backoff, and a local start during a handshake.
// So the model keeps every state that is consistent with the trace, and objects when none is left.
func Handshakes(run *record.Run, read Reader) *record.Finding {
	r := newReplay(run, read)
	m := &handshakeModel{replay: r, peers: newPeerTable(r), fingerprints: map[handshakeParty]string{}, numbers: map[[2]handshakeParty]*trace.Event{}}
	m.ends = machine.NewTable(r.Machine, "handshake with", machine.UntilStateLost, func(h *handshakeEnd, peer sim.NodeID) {
		h.peer, h.askedFrom = peer, m.firstRequest(h.Node(), peer)
		h.states = []handshakeState{{handshakePhase: handshakePhase{name: "idle"}, cell: handshakeCell{rule: "H19"}}}
	})
	m.sources = machine.NewTable[string, handshakeSource](r.Machine, "traffic", machine.UntilCrash, nil)
	m.ranking = r.Mesh.Ranking(r.Scenario)
	m.findRequests()
	r.OnGreeting(m.greets)
	m.peers.introduced = m.introduced
	about := record.Kinds(trace.HandshakeCompleted, trace.HandshakeFailed, trace.HandshakeDeferred, trace.SessionOpen, trace.RouteChanged)
	return r.Replay(about|peerTopics, nil, func(e *trace.Event) (f *finding) {
		if r.Honest(e.Node) {
			f = m.take(e)
			if f == nil {
				m.renews(e)
				m.hurry(e)
			}
		}
		m.peers.update(e)
		return f
	})
}

type handshakeModel struct {
	*replay
	peers        *peerTable
	ends         *machine.Table[sim.NodeID, handshakeEnd]
	fingerprints map[handshakeParty]string // by node and key
	requests     []handshakeTraffic
	sources      *machine.Table[string, handshakeSource]
	numbers      map[[2]handshakeParty]*trace.Event // the latest completion between two parties
	ranking      sim.Ranking
	lastAuto     *trace.Event // the latest handshake that a startup began
	jitter       jitterWatch
}

// handshakeEnd is a node's handshake with a peer.
type handshakeEnd struct {
	machine.State
	peer      sim.NodeID
	states    []handshakeState // the possible ones
	askedFrom clock.Time       // from then on, traffic may start the handshake
	steppedAt clock.Time       // of its latest step, which may begin a rest
	next      machine.Timer    // the earliest time at which a state may become impossible
}

const handshakeSettings = "handshake.retry handshake.tries handshake.backoff handshake.rounds handshake.jitter"

func (m *handshakeModel) take(e *trace.Event) *finding {
	switch e.Kind {
	case trace.NodeUp:
		m.restarts(e)
	case trace.Action:
		if m.Overrides(e) && m.ignoresOverride(e) {
			return m.ends.At(e.Node, e.Peer).Violation("H19", e, "%s does not start a handshake with %s after an override", m.Name(e.Node), m.Name(e.Peer))
		}
	case trace.TrustUpdated:
		if trust.Event(e.Evidence) == trust.Handshake && !m.isAnswered(e) {
			return m.ends.At(e.Node, e.Peer).Violation("H1", e, "%s authenticates %s without an answer to its challenge", m.Name(e.Node), m.Name(e.Peer))
		}
	case trace.SessionOpen:
		if m.ends.Find(e.Node, e.Peer) != nil {
			p, incarnation := m.peers.Peek(e.Node, e.Peer), m.peers.sessionIncarnation(e)
			return m.input(e, e.Peer, "H9", "a new session", func(s *handshakeState) {
				s.onSession(m.timing(e.Node), incarnation, p.key(p.envelopeKey))
			})
		}
	case trace.HandshakeStarted:
		if m.peers.startsOverride(e) {
			m.start(&m.Events[e.Cause-1], e.Peer, "an override", true, func(s *handshakeState) { s.end("idle") })
		}
		return cmp.Or(m.output(e, e.Peer, handshakeStep{what: stepStart, incarnation: e.Incarnation}), m.inRankOrder(e))
	case trace.HandshakeCompleted:
		return cmp.Or(m.output(e, e.Peer, handshakeStep{what: stepComplete, incarnation: e.Incarnation}), m.completes(e))
	case trace.HandshakeFailed:
		return m.output(e, e.Peer, handshakeStep{what: stepFail, refers: e.Detail})
	case trace.HandshakeDeferred:
		return m.output(e, e.Peer, handshakeStep{what: stepDefer})
	case trace.EnvelopeSent:
		if said := m.peers.written(e); said != nil {
			m.fingerprints[handshakeParty{node: e.Node, key: m.peers.lives[e.Node].key}] = said.Fingerprint
			return m.sends(e, said)
		}
	case trace.EnvelopeDelivered:
		if said := m.peers.accepted(e); said != nil && m.peers.follows(e, said) {
			return m.gets(e, said)
		}
	}
	return nil
}

func (m *handshakeModel) gets(e *trace.Event, said *Message) *finding {
	t, known := m.timing(e.Node), m.peers.Peek(e.Node, said.Sender).key(m.peers.keyOf(e.Node, said))
	switch from := said.Sender; {
	case e.Type == "HELLO":
		own, other := m.fingerprints[handshakeParty{node: e.Node, key: m.peers.lives[e.Node].key}], said.Fingerprint
		if other == "" {
			other = m.fingerprints[handshakeParty{node: from, key: m.peers.keyOf(e.Node, said)}]
		}
		wins := own < other || other == "" && len(m.Replies(e, from, "HELLO_ACK")) == 0 // only the answer shows the order of an unused key
		return m.input(e, from, "H5", "a HELLO", func(s *handshakeState) { s.onHello(t, said, known, wins) })
	case e.Type == "HELLO_ACK":
		return m.answers(e, from, m.input(e, from, "H6", "a HELLO_ACK", func(s *handshakeState) { s.onAck(t, said, known) }))
	case e.Type == "STATE_UPDATE" && said.Answer != "":
		return m.answers(e, from, m.input(e, from, "H7", "a proof", func(s *handshakeState) { s.onProof(said, known) }))
	case e.Type == "STATE_UPDATE":
		return m.input(e, from, "H20", "the reply to a proof", func(s *handshakeState) { s.onReply(t, said) })
	case e.Type == "INTENT" && said.Goal == "ask":
		return m.input(e, from, "H2", "an INTENT", func(s *handshakeState) { s.onIntent(said) })
	case e.Type == "DECISION_SHARE":
		return m.input(e, from, "H3", "a DECISION_SHARE", func(s *handshakeState) { s.onDecision(t, said) })
	}
	return nil
}

// isAnswered reports whether an event follows a valid answer to the node's challenge.
func (m *handshakeModel) isAnswered(e *trace.Event) bool {
	prompt := m.Prompt(e)
	if prompt == nil || m.cip(prompt) == nil || m.cip(prompt).Answer == "" {
		return false
	}
	return m.peers.Peek(e.Node, e.Peer).external || slices.ContainsFunc(m.ends.Peek(e.Node, e.Peer).states, func(s handshakeState) bool { return len(s.owed) > 0 })
}

// answers checks that the answer to a challenge makes an unknown peer probing, unless there is an earlier finding.
func (m *handshakeModel) answers(e *trace.Event, from sim.NodeID, earlier *finding) *finding {
	p := m.peers.Peek(e.Node, from)
	renewed := p.released != 0 && p.released != m.peers.keyOf(e.Node, m.cip(e))
	if earlier != nil || p.level != trust.Unknown && !renewed || p.external || m.Causes(e, trace.TrustUpdated) || !m.peers.authenticates(e) {
		return earlier
	}
	return p.Violation("H1", e, "%s does not raise its trust in %s from unknown to probing, although it accepts the answer to its challenge", m.Name(e.Node), m.Name(from))
}

func (m *handshakeModel) sends(e *trace.Event, said *Message) *finding {
	step := handshakeStep{refers: said.InReplyTo}
	switch prompt := m.Prompt(e); {
	case e.Type == "HELLO":
		step.what = stepHello
	case e.Type == "HELLO_ACK":
		step.what = stepAck
	case e.Type == "STATE_UPDATE" && said.Answer != "":
		step.what = stepProof
	case e.Type == "STATE_UPDATE":
		step.what = stepReply
	case e.Type == "INTENT" && said.Goal == "ask":
		step.what = stepIntent
	case e.Type == "DECISION_SHARE" && (prompt == nil || m.cip(prompt) == nil || m.cip(prompt).Request == "" && m.peers.follows(prompt, m.cip(prompt))):
		step.what = stepDecision
		if f := m.decides(e, said); f != nil {
			return f
		}
	default:
		return nil
	}
	return m.output(e, e.Destination, step)
}

// handshakeParty is an incarnation of a node, with its key.
type handshakeParty struct {
	node        sim.NodeID
	key         int
	incarnation int64
}

// completes checks that both ends give a handshake the same number.
func (m *handshakeModel) completes(e *trace.Event) *finding {
	life, p := &m.peers.lives[e.Node], m.peers.Peek(e.Node, e.Peer)
	own, other := handshakeParty{e.Node, life.key, life.incarnation}, handshakeParty{e.Peer, p.pinned, e.Incarnation}
	m.numbers[[2]handshakeParty{own, other}] = e
	if first := m.numbers[[2]handshakeParty{other, own}]; first != nil && first.Session != e.Session && !p.external {
		return p.Violation("H1", e, "%s gives its handshake with %s the number %d, but the peer has %d", m.Name(e.Node), m.Name(e.Peer), e.Session, first.Session).Since(first)
	}
	return nil
}

// decides checks that a node defers a peer's intent if and only if the node is overloaded.
func (m *handshakeModel) decides(e *trace.Event, said *Message) *finding {
	presence := m.peers.agentAt(e).Presence
	choice, wait := "accepted", time.Duration(0)
	if presence == "overloaded" {
		choice, wait = "deferred", m.Scenario.Handshake.RetryAfter.Truncate(time.Millisecond)
	}
	if said.Choice == choice && said.RetryAfter == wait {
		return nil
	}
	return m.ends.At(e.Node, e.Destination).Violation("H2", e, "%s, which is %s, answers the INTENT of %s with %q and retry_after %v; expected: %q and %v",
		m.Name(e.Node), presence, m.Name(e.Destination), said.Choice, said.RetryAfter, choice, wait).Given("handshake.retry_after")
}

// isDue reports whether the timer of a state may fire at a time.
func (s *handshakeState) isDue(now clock.Time) bool {
	return s.wait != 0 && len(s.owed) == 0 && s.earliest <= now
}

// branch adds the states that inputs without an event may have led to by now.
func (m *handshakeModel) branch(h *handshakeEnd, now clock.Time) {
	for i := 0; i < len(h.states); i++ {
		if s := h.states[i]; h.askedFrom <= now && !s.initiator && !s.is("idle") {
			s.initiator = true
			h.add(&s)
		}
		if s := h.states[i]; s.isDue(now) && s.tries >= m.Scenario.Handshake.Tries && !s.is("backoff") {
			fired := record.Window{Earliest: s.earliest, Latest: min(m.deadline(h, &s), now)}
			if s.onTimer(handshakeTiming{&m.Scenario.Handshake, m.Run, h.Node(), fired}); len(s.owed) == 0 {
				h.add(&s)
			}
		}
	}
}

// add adds a possible state.
func (h *handshakeEnd) add(s *handshakeState) {
	for i := range h.states {
		if o := &h.states[i]; o.sameAs(s) {
			o.earliest, o.latest = min(o.earliest, s.earliest), max(o.latest, s.latest)
			return
		}
	}
	h.states = append(h.states, *s)
}

// keep replaces the states by those that step accepts, which may change them. If it accepts none, keep
// returns the most recently added state.
func (m *handshakeModel) keep(h *handshakeEnd, now clock.Time, step func(*handshakeState) bool) *handshakeState {
	m.branch(h, now)
	before := h.states
	h.states = h.states[:0]
	last := before[len(before)-1]
	for i := range before {
		if step(&before[i]) {
			h.add(&before[i])
		}
	}
	switch {
	case len(h.states) > 0:
		m.watch(h)
	case m.peers.Peek(h.Node(), h.peer).external:
		h.states = append(h.states, last)
	default:
		return new(last)
	}
	return nil
}

// deadline returns when a state's next step is overdue.
func (m *handshakeModel) deadline(h *handshakeEnd, s *handshakeState) clock.Time {
	switch {
	case len(s.owed) > 0 && s.cell.event != nil && s.cell.event.Kind == trace.NodeUp: // a paused node starts when it resumes
		return max(m.Now(), m.Unpaused(h.Node(), s.cell.event.T))
	case len(s.owed) > 0:
		return m.Now()
	case s.is("queued"):
		return m.LatestTurn(h.Node(), s.latest)
	case s.wait != 0 && m.Paces():
		return m.LatestRetry(h.Node(), h.peer, max(s.latest, h.steppedAt))
	case s.wait != 0:
		return s.latest
	}
	return clock.Never
}

// watch sets a deadline that removes the states whose next step is overdue.
func (m *handshakeModel) watch(h *handshakeEnd) {
	first := clock.Never
	for i := range h.states {
		first = min(first, m.deadline(h, &h.states[i]))
	}
	if h.next.Cancel(); first == clock.Never {
		return
	}
	h.Expect(&h.next, machine.Deadline{Latest: first, Adjusted: true, Then: func() *finding {
		return m.omission(h, m.keep(h, first, func(s *handshakeState) bool { return m.deadline(h, s) > first }))
	}})
}

// omission reports that a node skips the next step of a state. It returns nil for nil.
func (m *handshakeModel) omission(h *handshakeEnd, s *handshakeState) *finding {
	if s == nil {
		return nil
	}
	node, peer := m.Name(h.Node()), m.Name(h.peer)
	if len(s.owed) > 0 {
		return h.Violation(s.cell.rule, s.cell.event, "%s does not %s %s %s", node, s.owed[0].what, peer, s.cell.text())
	}
	fired := *s
	fired.onTimer(m.timing(h.Node()))
	return h.Violation(s.timerRule(), s.cell.event, "%s does not %s %s in state %v, although its timer is due %s",
		node, fired.owed[0].what, peer, s, s.window()).Given(handshakeSettings)
}

func (c handshakeCell) text() string { return fmt.Sprintf("after %s in state %s", c.input, c.from) }

// input applies a row of the table.
func (m *handshakeModel) input(e *trace.Event, peer sim.NodeID, rule, input string, row func(*handshakeState)) *finding {
	h := m.ends.At(e.Node, peer)
	return m.omission(h, m.keep(h, e.T, func(s *handshakeState) bool {
		if len(s.owed) > 0 {
			return false
		}
		s.cell, s.earliest = handshakeCell{rule, input, s.name, e}, max(s.earliest, e.T)
		row(s)
		return true
	}))
}

// output checks a step that a node takes. Unless it is owed, the timer or traffic must have caused it.
func (m *handshakeModel) output(e *trace.Event, peer sim.NodeID, step handshakeStep) *finding {
	h, prompt := m.ends.At(e.Node, peer), m.Prompt(e)
	unprompted := prompt == nil || prompt.Kind != trace.EnvelopeDelivered
	h.steppedAt = e.T
	var middle, width clock.Time
	exhausted := "" // the state, if the timer ends a round
	s := m.keep(h, e.T, func(s *handshakeState) bool {
		switch {
		case (unprompted || m.Paces()) && s.isDue(e.T): // any answer may end a pause
			middle, width = s.earliest+(s.latest-s.earliest)/2, s.latest-s.earliest
			s.cell = handshakeCell{s.timerRule(), "its retry timer", s.name, e}
			if s.onTimer(m.timing(h.Node())); s.is("backoff") {
				exhausted = s.cell.from
			}
		case e.Cause == 0 && len(s.owed) == 0 && h.askedFrom <= e.T && s.is("idle"):
			s.cell = handshakeCell{"H19", "a request by traffic", s.name, e}
			s.onStart(m.timing(h.Node()))
		}
		if len(s.owed) == 0 || s.owed[0] != step {
			return false
		}
		s.pay(m.cip(e))
		return true
	})
	switch {
	case s != nil && exhausted != "":
		return h.Violation("H8", e, "%s after its last try in state %s, but must back off", m.describe(h, step), exhausted).Given(handshakeSettings).Since(s.cell.event)
	case s != nil:
		return m.wrongStep(e, h, s, step, unprompted)
	case m.showsJitter(e) && m.jitter.constant(e.T-middle, width):
		return h.Violation("H12", e, "%s retries its handshake with %s without random jitter", m.Name(e.Node), m.Name(peer)).Given("handshake.jitter")
	}
	return nil
}

// describe returns a clause such as "n0 sends HELLO to n1".
func (m *handshakeModel) describe(h *handshakeEnd, step handshakeStep) string {
	return fmt.Sprintf("%s %s %s", m.Name(h.Node()), strings.Replace(step.what, " ", "s ", 1), m.Name(h.peer))
}

// wrongStep reports a step that a state doesn't allow.
func (m *handshakeModel) wrongStep(e *trace.Event, h *handshakeEnd, s *handshakeState, step handshakeStep, unprompted bool) *finding {
	did := m.describe(h, step)
	if unprompted && len(s.owed) == 0 && s.wait != 0 {
		fired, rule := *s, s.timerRule()
		fired.onTimer(m.timing(h.Node()))
		if !s.isDue(e.T) || len(fired.owed) == 0 {
			if rule == "H8" && slices.Contains(fired.owed, step) {
				rule = "H12"
			}
			return h.Violation(rule, e, "%s too early, at %v: in state %v, its timer is due %s", did, e.T, s, s.window()).Given(handshakeSettings).Since(s.cell.event)
		}
		fired.cell = handshakeCell{rule, "its retry timer", s.String(), s.cell.event}
		s = &fired
	}
	rule, why := s.cell.rule, ""
	switch {
	case len(s.owed) == 0 && unprompted:
		if why = "in state " + s.name + ", in which no timer is set"; step.what == stepStart {
			rule = "H19"
		} else if s.intentSent && step.what == stepIntent {
			rule = "H4"
		}
		if step.what != stepStart && s.cell.event != nil {
			why += "; the transition " + s.cell.text() + " must cancel its retries"
		}
	case len(s.owed) == 0:
		why = s.cell.text() + ", which is more than the state table allows"
	case s.owed[0].what != step.what:
		why = fmt.Sprintf("%s, but must %s %s", s.cell.text(), s.owed[0].what, m.Name(h.peer))
	case s.owed[0].refers != step.refers:
		why = fmt.Sprintf("%s, and refers to %q; expected: %q", s.cell.text(), step.refers, s.owed[0].refers)
	default:
		if why = fmt.Sprintf("as incarnation %d, but the newest that it knows is %d", step.incarnation, s.owed[0].incarnation); s.cell.event.Kind == trace.NodeUp {
			rule = "X1"
		}
	}
	return h.Violation(rule, e, "%s %s", did, why).Since(s.cell.event)
}
