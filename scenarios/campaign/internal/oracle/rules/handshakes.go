package rules

import (
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// handshakes checks the responses and retries in a handshake against the state table in
// docs/protocols.md, "Handshake states".
func handshakes(r *replay) *finding {
	m := &handshakeModel{replay: r, ends: map[[2]sim.NodeID]*handshakeEnd{}, overloaded: map[sim.NodeID]bool{}}
	about := record.Kinds(trace.NodeUp, trace.HandshakeStarted, trace.HandshakeCompleted, trace.HandshakeFailed, trace.SessionOpen, trace.Action)
	return r.followSteady(about|record.SaidCIP|record.HeardCIP, m.take)
}

// handshakeEnd is the state of one end of a handshake.
type handshakeEnd struct {
	state       string
	hellos      map[string]bool // nonces sent in this attempt: true for a HELLO, false for a HELLO_ACK
	fingerprint string          // of the node
	last        *trace.Event    // the unanswered HELLO
	tries       int             // in this round; 0 if unknown
	rounds      int
	spoke       clock.Time // when it last sent a message of this handshake
	unproven    bool       // its proof is unanswered
	incarnation int64      // the peer's newest known incarnation
}

type handshakeModel struct {
	*replay
	ends       map[[2]sim.NodeID]*handshakeEnd // by node and peer
	overloaded map[sim.NodeID]bool
}

func (m *handshakeModel) end(node, peer sim.NodeID) *handshakeEnd {
	h := m.ends[pair{node, peer}]
	if h == nil {
		h = &handshakeEnd{state: "idle", hellos: map[string]bool{}}
		m.ends[pair{node, peer}] = h
	}
	return h
}

func (m *handshakeModel) take(e *trace.Event) *finding {
	switch e.Kind {
	case trace.NodeUp:
		for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
			delete(m.ends, [2]sim.NodeID{e.Node, peer})
		}
		m.overloaded[e.Node] = m.overloaded[e.Node] && e.Lose < trace.LoseState
	case trace.HandshakeStarted:
		m.end(e.Node, e.Peer).begin(e.Incarnation)
	case trace.HandshakeCompleted:
		m.end(e.Node, e.Peer).state = "established"
	case trace.HandshakeFailed:
		delete(m.ends, [2]sim.NodeID{e.Node, e.Peer})
	case trace.SessionOpen: // a newer incarnation voids the handshake with the older one
		h := m.end(e.Node, e.Peer)
		if g := m.anySegment(m.Prompt(e)); g != nil && int64(g.From) > max(h.incarnation, 1) && (h.state == "ack_sent" || h.state == "established") {
			delete(m.ends, [2]sim.NodeID{e.Node, e.Peer})
		}
	case trace.Action:
		if m.Overrides(e) {
			delete(m.ends, [2]sim.NodeID{e.Node, e.Peer})
		} else if set, ok := m.Obeyed(e).(schema.SetPresence); ok {
			m.overloaded[e.Node] = mesh.Presence(set.Presence) == mesh.Overloaded
		}
	case trace.EnvelopeSent:
		return m.sends(e)
	case trace.EnvelopeDelivered:
		return m.gets(e)
	}
	return nil
}

// begin starts an attempt. If the peer is a newer incarnation, the messages sent to the older one
// are void, except for HELLOs.
func (h *handshakeEnd) begin(peer int64) {
	fresh := h.state == "idle"
	for nonce, hello := range h.hellos {
		if fresh || !hello {
			delete(h.hellos, nonce)
		}
	}
	h.last, h.tries, h.rounds, h.incarnation = nil, 1, 0, max(h.incarnation, peer)
	if h.state == "established" {
		h.state = "renewed"
	}
}

// sends records a handshake message that a node sends, and checks the timing of retries.
func (m *handshakeModel) sends(e *trace.Event) *finding {
	if e.Type != "HELLO" && e.Type != "HELLO_ACK" && e.Type != "STATE_UPDATE" {
		return nil
	}
	said := m.cip(e)
	if said == nil {
		return nil
	}
	h := m.end(e.Node, e.Destination)
	h.fingerprint = said.fingerprint
	switch {
	case e.Type == "HELLO":
		if o := m.retries(e, h); o != nil {
			return o
		}
		h.hellos[said.nonce], h.state, h.last, h.spoke = true, "hello_sent", e, e.T
	case e.Type == "HELLO_ACK":
		h.hellos[said.nonce], h.last, h.tries = false, nil, 0
		if h.state != "established" {
			h.state, h.spoke = "ack_sent", e.T
		}
	case said.answer != "":
		if !h.unproven { // a proof for another HELLO_ACK doesn't restart the timer
			h.spoke = e.T
		}
		h.state, h.last, h.tries, h.unproven = "established", nil, 0, true
	}
	return nil
}

// mayPause reports whether a node may have started to back off for the next round since its last HELLO.
func (m *handshakeModel) mayPause(e *trace.Event, h *handshakeEnd) bool {
	c := &m.Scenario.Handshake
	if h.last == nil || h.tries == 0 {
		return true
	}
	wait := c.Retry << (h.tries - 1)
	return h.tries >= int(c.Tries) && e.T.Sub(h.last.T) > wait-jitterOf(wait, c.Jitter)
}

// retries checks the time since the last HELLO, if the peer has not responded.
func (m *handshakeModel) retries(e *trace.Event, h *handshakeEnd) *finding {
	c := &m.Scenario.Handshake
	if h.last == nil || h.tries == 0 {
		return nil
	}
	wait := c.Retry << (h.tries - 1)
	if h.tries++; h.tries > int(c.Tries) {
		wait += c.Backoff << h.rounds
		h.tries = 1
		h.rounds++
	}
	waited := e.T.Sub(h.last.T)
	jitter := jitterOf(wait, c.Jitter)
	if waited < wait-jitter || waited > wait+jitter {
		return object(e, "%s resends HELLO to %s after %v; expected: %v ± %v", m.Name(e.Node), m.Name(e.Destination), waited, wait, jitter)
	}
	return nil
}

// gets checks the response to a message that a node accepted.
func (m *handshakeModel) gets(e *trace.Event) *finding {
	said := m.cip(e)
	if e.Type != "HELLO" && e.Type != "HELLO_ACK" && e.Type != "STATE_UPDATE" && e.Type != "INTENT" || said == nil {
		return nil
	}
	from := said.sender // the author, even if another node replays the message
	if from < 0 {
		return nil
	}
	h := m.end(e.Node, from)
	h.incarnation = max(h.incarnation, said.incarnation)
	isHello, sent := h.hellos[said.inReplyTo]
	want, typ := false, ""
	switch {
	case e.Type == "HELLO":
		if h.state == "hello_sent" && m.mayPause(e, h) {
			h.tries = 0
			return nil
		}
		want, typ = h.state != "hello_sent" || said.fingerprint < h.fingerprint, "HELLO_ACK"
	case e.Type == "HELLO_ACK":
		want, typ = sent && isHello && h.state != "idle", "STATE_UPDATE"
	case m.mayHaveGivenUp(e, h):
		return nil
	case e.Type == "STATE_UPDATE" && said.answer != "":
		want, typ = sent && !isHello && (h.state == "ack_sent" || h.state == "established"), "STATE_UPDATE"
	case e.Type == "INTENT" && said.goal == "ask":
		want, typ = h.state == "established", "DECISION_SHARE"
	case e.Type == "STATE_UPDATE":
		h.unproven = false
		return nil
	default:
		return nil
	}
	answers := m.Replies(e, from, typ)
	if got := len(answers) > 0; got != want {
		return object(e, "%s answers the %s from %s with %s: %v; expected in state %s: %v", m.Name(e.Node), e.Type, m.Name(from), typ, got, h.state, want)
	}
	if want && e.Type == "STATE_UPDATE" {
		h.state, h.unproven = "established", false
	}
	if want && e.Type == "INTENT" {
		return m.decides(answers[0])
	}
	return nil
}

// decides checks that a node defers a peer's intent if and only if the node is overloaded.
func (m *handshakeModel) decides(e *trace.Event) *finding {
	want, wait := "accepted", time.Duration(0)
	if m.overloaded[e.Node] {
		want, wait = "deferred", m.Scenario.Handshake.RetryAfter.Truncate(time.Millisecond)
	}
	said := m.cip(e)
	if said == nil {
		return nil
	}
	got, after := said.choice, said.retryAfter
	if got != want || after != wait {
		return object(e, "%s answers %s with %q and a retry delay of %v; expected: %q and %v", m.Name(e.Node), m.Name(e.Destination), got, after, want, wait)
	}
	return nil
}

// mayHaveGivenUp reports whether a node may have stopped waiting for a proof, or for the response
// to its own proof. No event records that.
func (m *handshakeModel) mayHaveGivenUp(e *trace.Event, h *handshakeEnd) bool {
	retry := m.Scenario.Handshake.Retry
	waits := h.state == "ack_sent" || h.state == "established" && h.unproven
	return waits && e.T.Sub(h.spoke) >= retry-jitterOf(retry, m.Scenario.Handshake.Jitter)
}
