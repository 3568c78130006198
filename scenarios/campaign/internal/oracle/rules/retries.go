package rules

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// retries checks when nodes resend unanswered messages: later handshake messages, proposals,
// introductions and warnings. See docs/protocols.md, "Handshake states" and "Facts".
func retries(r *replay) *finding {
	m := &retryModel{replay: r, requests: map[pair]int{}, waiting: map[pair]map[string]*unanswered{}, blocked: map[pair]bool{}}
	changes := record.Kinds(trace.NodeUp, trace.NodeDown, trace.Action, trace.TrustUpdated, trace.HandshakeStarted, trace.HandshakeFailed, trace.SessionOpen, trace.SessionClose)
	if o := r.followSteady(changes|record.SaidCIP|record.HeardCIP, m.take); o != nil {
		return o
	}
	for _, u := range m.all {
		if o := m.overdue(u); o != nil {
			return o
		}
	}
	return nil
}

type retryModel struct {
	*replay
	waiting  map[pair]map[string]*unanswered // by request name; "" for the handshake
	all      []*unanswered
	requests map[pair]int // sent so far
	blocked  map[pair]bool
}

// surelyPending is how many requests to a peer a node keeps before it forgets the oldest.
const surelyPending = 256

// unanswered tracks a message and its retries.
type unanswered struct {
	last     *trace.Event
	ids      []string
	answered bool
	due      clock.Time // of the next retry; Never if there is none
	jitter   time.Duration
	until    clock.Time // when the wait may have been cancelled, or else the end of the run
}

func (m *retryModel) take(e *trace.Event) *finding {
	if e.Kind == trace.TrustUpdated {
		m.blocked[pair{e.Node, e.Peer}] = trust.Level(e.To) == trust.Blocked
	}
	switch {
	case e.Kind == trace.NodeUp && e.Lose >= trace.LoseState:
		forgetPeers(m.blocked, e.Node)
	case e.Kind == trace.NodeDown:
		for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
			m.endAll(pair{e.Node, peer}, e.T)
		}
	case e.Kind == trace.Action, e.Kind == trace.TrustUpdated && trust.Level(e.To) == trust.Blocked:
		m.endAll(pair{e.Node, e.Peer}, e.T)
	case e.Kind == trace.HandshakeStarted, e.Kind == trace.HandshakeFailed, e.Kind == trace.SessionOpen, e.Kind == trace.SessionClose:
		m.end(pair{e.Node, e.Peer}, "", e.T)
	}
	if to, ok := record.Says(e); ok && m.cip(e) != nil && m.PayloadOf(e).BuiltIn {
		return m.sends(e, pair{e.Node, to}, m.cip(e))
	}
	if _, ok := record.Heard(e); ok && m.cip(e) != nil {
		m.gets(e, m.cip(e))
	}
	return nil
}

// end stops tracking a message.
func (m *retryModel) end(of pair, name string, now clock.Time) {
	if u := m.waiting[of][name]; u != nil {
		u.until = min(u.until, now)
	}
}

func (m *retryModel) endAll(of pair, now clock.Time) {
	for name := range m.waiting[of] {
		m.end(of, name, now)
	}
}

func (m *retryModel) gets(e *trace.Event, said *cipText) {
	of := pair{e.Node, said.sender}
	for name, u := range m.waiting[of] {
		switch answers := slices.Contains(u.ids, said.inReplyTo); {
		case e.T > u.due.Add(u.jitter): // the retry was already overdue
		case answers && said.choice == "deferred":
			u.ids, u.due, u.jitter = nil, e.T.Add(said.retryAfter), 0
		case answers:
			u.ids, u.answered, u.due = nil, true, clock.Never
		case name == "" && (e.Type == "HELLO" || e.Type == "HELLO_ACK" || e.Type == "STATE_UPDATE"):
			m.end(of, name, e.T)
		}
	}
}

// begins reports whether a message is certainly a first attempt.
func (m *retryModel) begins(e *trace.Event, said *cipText) bool {
	switch prompt := m.Prompt(e); {
	case prompt == nil:
		return false
	case e.Type == "HELLO_ACK":
		return m.Causes(prompt, trace.HandshakeStarted)
	case e.Type == "STATE_UPDATE":
		return said.answer != "" && m.Causes(prompt, trace.HandshakeCompleted)
	}
	return said.goal == "ask"
}

func (m *retryModel) sends(e *trace.Event, of pair, said *cipText) *finding {
	if said.request != "" {
		if m.requests[of]++; m.requests[of] > surelyPending {
			m.endAll(of, e.T)
			delete(m.waiting, of)
			return nil
		}
	}
	if said.relayed != nil || said.request == "" && said.answer == "" && said.goal != "ask" {
		return nil
	}
	if m.waiting[of] == nil {
		m.waiting[of] = map[string]*unanswered{}
	}
	u := m.waiting[of][said.request]
	switch {
	case m.begins(e, said), u == nil && said.request != "":
		m.end(of, said.request, e.T)
		u = &unanswered{until: clock.Time(m.Scenario.Duration)}
		if m.blocked[of] { // it was still trusted earlier in the same step
			u.until = e.T
		}
		m.waiting[of][said.request], m.all = u, append(m.all, u)
	case u == nil || u.until <= e.T || u.last.Type != e.Type || m.Prompt(e) != nil:
		m.end(of, said.request, e.T)
		return nil
	case u.answered:
		return object(e, "%s resends a %s that %s has already answered", m.Name(e.Node), e.Type, m.Name(of[1]))
	case u.due == clock.Never:
		return object(e, "%s resends a %s to %s after its last attempt", m.Name(e.Node), e.Type, m.Name(of[1]))
	case e.T.Sub(u.due).Abs() > u.jitter:
		return object(e, "%s resends a %s to %s after %v; expected: %v ± %v", m.Name(e.Node), e.Type, m.Name(of[1]), e.T.Sub(u.last.T), u.due.Sub(u.last.T), u.jitter)
	}
	u.last, u.ids = e, append(u.ids, said.id)
	m.schedule(u, said.request != "")
	return nil
}

// schedule computes when the next retry is due. Later rounds of a handshake start with a HELLO,
// which the handshakes rule checks.
func (m *retryModel) schedule(u *unanswered, inRounds bool) {
	c, before := &m.Scenario.Handshake, int64(len(u.ids)-1)
	try, round := before%c.Tries, before/c.Tries
	wait := c.Retry << try
	if try+1 == c.Tries {
		if !inRounds || round+1 == c.Rounds {
			u.due = clock.Never
			return
		}
		wait += c.Backoff << round
	}
	u.due, u.jitter = u.last.T.Add(wait), jitterOf(wait, c.Jitter)
}

// overdue reports a retry that was never sent.
func (m *retryModel) overdue(u *unanswered) *finding {
	if u.until <= u.due.Add(u.jitter) {
		return nil
	}
	return object(u.last, "%s does not resend a %s; the retry was due at %v", m.Name(u.last.Node), u.last.Type, u.due)
}
