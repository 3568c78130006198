package rules

import (
	"slices"

	"meshsim/trace"
	"meshsim/trust"
)

// The part of trustModel that repeats statements. See docs/spec/protocols.md, "Facts".

// keptStatement is a node's latest proposal about a fact to a peer.
type keptStatement struct {
	*cipText
	ownIncarnation, peerIncarnation int64 // at the latest answer
}

// keepStatement records a new proposal.
func (m *trustModel) keepStatement(s *trustStep) {
	key := pair{m.n.Node(), s.peer}
	for _, kept := range m.stated[key] {
		if kept.fact == s.said.fact {
			*kept = keptStatement{cipText: s.said}
			return
		}
	}
	put(&m.stated, key, append(m.stated[key], &keptStatement{cipText: s.said}))
}

func (m *trustModel) statementAnswered(by *trustPeer, r *trustRequest, answer *cipText) {
	for _, kept := range m.stated[pair{m.n.Node(), by.id}] {
		if kept.isSentIn(r) {
			kept.ownIncarnation, kept.peerIncarnation = m.n.up.Incarnation, answer.Incarnation
		}
	}
}

func (s *keptStatement) isSentIn(r *trustRequest) bool {
	return r.first.said == s.cipText || s.Request != "" && r.first.said.Request == s.Request
}

// restate expects the statements that a newly authenticated peer may lack.
func (m *trustModel) restate(p *trustPeer) {
	for _, kept := range m.stated[pair{m.n.Node(), p.id}] {
		restarted := kept.ownIncarnation != m.n.up.Incarnation || kept.peerIncarnation < p.incarnation
		if !restarted {
			continue
		}
		if i := slices.IndexFunc(p.requests, kept.isSentIn); i >= 0 {
			m.n.inDoubt = m.n.inDoubt || m.mayBeRetracted(p.requests[i])
			continue
		}
		want := trustMove{act: actPropose, peer: p.id, detail: kept.fact}
		now, _ := m.says(p, kept.fact, m.upcoming(want))
		isNew := now.holds != kept.holds || kept.Request == "" // or it never had its turn
		if isNew && p.level == trust.Blocked && m.upcoming(want) == nil {
			continue // a blocked peer gets no new proposal
		}
		switch s := m.request("T24", p, want, nil); {
		case s == nil:
		case isNew:
			m.checkProposal(s)
		default:
			m.checkRestatement(s, kept.cipText)
		}
	}
}

func (m *trustModel) checkRestatement(s *trustStep, kept *cipText) {
	if s.isQueued() {
		s.said.Request = kept.Request
	}
	s.whenSent(func(s *trustStep) {
		carries(m, "T24", s, "proposal", s.said.Request, kept.Request)
		carries(m, "T24", s, "holds", s.said.holds, kept.holds)
		carries(m, "T24", s, "version", s.said.version, kept.version)
		carries(m, "T24", s, "incarnation", s.said.Incarnation, m.n.up.Incarnation)
	})
}

// hurry applies a peer's sign of life.
func (m *trustModel) hurry(p *trustPeer) {
	for _, r := range p.requests {
		if r.Hurry() {
			m.expectRetry(p, r, r.first, m.Scenario.Handshake.Retry, 0)
		}
	}
}

// takeRouteChanges applies the routes that a node updates before it obeys an action, such as those through
// a peer that it has just blocked.
func (m *trustModel) takeRouteChanges(action *trace.Event) {
	for unread := &m.unread[action.Node]; len(*unread) > 0; *unread = (*unread)[1:] {
		e := (*unread)[0].input
		if e == nil || e.Kind != trace.RouteChanged || e.Cause != action.Seq || e.T != m.Now() {
			return
		}
		m.hurry(m.peer(e.Destination))
	}
}

// letRunOut limits the rounds of the requests that repeat a step.
func (p *trustPeer) letRunOut(step trustMove) {
	for _, r := range p.requests {
		if r.first.trustMove == step {
			r.Endless = false
		}
	}
}
