package rules

import (
	"slices"

	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/world"
	"meshsim/trace"
)

// With pacing, the step that makes a request is its request_queued event, which trustModel predicts as
// exactly as any other step. It doesn't predict the tries. Each must belong to a request, and have its content.
//
// Until the first try, the step's text holds only what identifies the message, as far as that is known.

// moveOfQueued classifies a request_queued event.
func moveOfQueued(e *trace.Event) (move trustMove, ok bool) {
	switch e.What {
	case record.QueuedStatement:
		return trustMove{act: actPropose, peer: e.Peer, detail: e.Statement}, true
	case record.QueuedWarning:
		return trustMove{actWarn, e.Peer, e.Subject, ""}, true
	case record.QueuedIntroduction:
		return trustMove{actIntroduce, e.Peer, e.Subject, ""}, true
	}
	return trustMove{actPoll, e.Peer, e.Subject, e.Statement}, e.Claim == ""
}

func (s *trustStep) isQueued() bool { return s.event.Kind == trace.RequestQueued }

// whenSent checks the first message of a request, now or in its turn.
func (s *trustStep) whenSent(check func(sent *trustStep)) {
	if s.isQueued() {
		s.checkFirstTry = check
	} else {
		check(s)
	}
}

// isPacedTry reports whether an event sends a request that was queued.
func (m *trustModel) isPacedTry(e *trace.Event) bool {
	if _, sends := record.Says(e); !sends || !m.Paces() {
		return false
	}
	said := m.cip(e)
	return said != nil && said.Sender == e.Node && !said.external && said.isRequest()
}

// takeTry checks a try. The model has already followed the rest of its step.
func (m *trustModel) takeTry(e *trace.Event) {
	move, _ := m.moveOfMessage(e)
	s := &trustStep{trustMove: move, event: e, said: m.cip(e)}
	m.turn(e.Node, &world.Step{T: e.T, First: e.Seq}, func() {
		p := m.peer(s.peer)
		switch r := m.requestOf(p, s); {
		case m.n.inDoubt:
			if s.act == actPropose && m.nonces[s.said.Request] == nil {
				m.checkStatement(s)
			}
		case r == nil && p.since != nil && p.since.T == e.T: // the step went on to block the peer
			m.n.inDoubt = true
		case r == nil, r.Last, r.ids != nil && !sameRequest(r.first.said, s.said):
			m.fail(p, m.ruleAgainst(s), e, "%s has no reason to %s, since it has no such request with a try left", m.Name(e.Node), m.words(move))
		default:
			if r.ids == nil {
				r.first.checkFirstTry(s)
				*r.first.said = *s.said
			}
			m.recordTry(p, r, s)
		}
	})
}

// requestOf returns the request that a try belongs to, or nil.
func (m *trustModel) requestOf(p *trustPeer, s *trustStep) *trustRequest {
	var same, unsent []*trustRequest
	for _, r := range p.requests {
		switch known := r.first.said; {
		case r.first.trustMove != s.trustMove || r.first.event.Seq > s.event.Seq:
		case s.act == actPoll:
			if known.relayed.ID == s.said.relayed.ID {
				same = append(same[:0], r) // a new round replaces the question
			}
		case known.Request == "":
			unsent = append(unsent, r)
		case known.Request == s.said.Request && known.Hops == s.said.Hops:
			same = append(same, r)
		}
	}
	switch {
	case same != nil:
		m.n.inDoubt = m.n.inDoubt || len(same) > 1 // an introduction was relayed twice
		return same[0]
	case unsent == nil, m.nonces[s.said.Request] != nil:
		return nil
	case s.act != actPropose:
		m.n.inDoubt = m.n.inDoubt || len(unsent) > 1 && m.mayBeRetracted(unsent[0])
		return unsent[0]
	}
	// The newest statement has replaced the others, but a store records a message after the later requests of its step.
	for len(unsent) > 1 && !(m.stores && unsent[0].first.event.T == m.Now()) {
		m.forget(p, unsent[0])
		unsent = unsent[1:]
	}
	return unsent[0]
}

// timeoutBehind returns the due timer of the poll that asks a question, or nil.
func (m *trustModel) timeoutBehind(s *trustStep, due []*trustTimer) (timeout *trustTimer) {
	for _, q := range m.n.polls {
		if q.asks(s) && slices.Contains(due, q.timeout) {
			if timeout != nil { // request_queued doesn't say which of an author's statements on a fact it is about
				m.n.inDoubt = true
			}
			timeout = q.timeout
		}
	}
	return timeout
}
