package rules

import (
	"slices"

	"meshsim/scenarios/campaign/internal/oracle/machine"
	"meshsim/trace"
	"meshsim/trust"
)

// maxRequests is the number of unanswered requests that a node keeps for each peer.
const maxRequests = 256

// trustRequest is a proposal, question, introduction or warning that awaits an answer.
type trustRequest struct {
	rule  string
	first *trustStep
	poll  *factPoll // nil unless it is a question
	ids   []string  // of its tries
	retry machine.Timer

	mayHaveLapsed bool // its poll or round ended at about the time when the node gave up on it
}

// active reports whether the node still retries a request, or waits for the answer to its last try.
func (r *trustRequest) active() bool { return r.retry.Pending() && (r.poll == nil || !r.poll.closed) }

// lapses reports whether the trace leaves open that the node has given up on a request.
func (m *trustModel) lapses(r *trustRequest) bool {
	return r.mayHaveLapsed || r.retry.Due() && m.lastTry(r)
}

func (m *trustModel) lastTry(r *trustRequest) bool {
	return int64(len(r.ids)) == m.Scenario.Handshake.Tries*m.Scenario.Handshake.Rounds
}

// request expects a new request, and its retries.
func (m *trustModel) request(rule string, to *trustPeer, want trustMove, q *factPoll, grounds ...*trace.Event) *trustStep {
	if len(to.requests) == maxRequests {
		m.n.inDoubt = m.n.inDoubt || slices.ContainsFunc(to.requests, m.lapses)
		if to.requests[0].active() {
			m.expect("T16", trustMove{act: evicts, peer: to.id, detail: trace.EvictedRequests}, to.requests[0].first.event)
		}
		m.forget(to, to.requests[0])
	}
	s := m.expect(rule, want, grounds...)
	if s != nil {
		r := &trustRequest{rule: rule, first: s, poll: q}
		to.requests = append(to.requests, r)
		m.tries(to, r, s)
	}
	return s
}

// proposes handles a proposal of the node's application.
func (m *trustModel) proposes(s *trustStep) {
	if p := m.peer(s.peer); p.level == trust.Blocked || m.nonces[s.said.Request] != nil {
		m.forbid(s)
	} else {
		m.checkProposal(s)
		m.request("K6", p, s.trustMove, nil)
	}
}

// nextRequest returns the next step or, if that evicts a request, the step for which it makes room.
func (m *trustModel) nextRequest() *trustStep {
	unread := m.unread[m.n.Node()]
	for i := range unread {
		if s := &unread[i]; s.act != evicts || s.detail != trace.EvictedRequests {
			if s.event.T == m.Now() {
				return s
			}
			break
		}
	}
	return &unread[0]
}

// tries records one try of a request, and expects the next. After the last one, the node gives up.
func (m *trustModel) tries(to *trustPeer, r *trustRequest, s *trustStep) {
	c, before := &m.Scenario.Handshake, int64(len(r.ids))
	r.ids = append(r.ids, s.said.ID)
	wait := c.Retry << (before % c.Tries)
	jitter := jitterOf(wait, c.Jitter)
	if pause := c.Backoff << (before / c.Tries); (before+1)%c.Tries == 0 && !m.lastTry(r) {
		wait, jitter = wait+pause, jitter+jitterOf(pause, c.Jitter)
	}
	due := m.Now().Add(wait)
	to.Expect(&r.retry, m.after(due.Add(-jitter), due.Add(jitter), func() {
		switch {
		case m.n.inDoubt, r.poll != nil && r.poll.closed:
			r.mayHaveLapsed = m.lastTry(r)
		case m.lastTry(r):
			m.forget(to, r)
			delete(to.told, notice{s.subject, s.act}) // it may be sent again
		default:
			m.fail(to, r.rule, s.event, "%s does not retry to %s; try %d is due at %v ± %v", m.Name(to.Node()), m.words(s.trustMove), len(r.ids)+1, due, jitter).
				Given("handshake.retry handshake.tries handshake.backoff handshake.rounds").Since(r.first.event)
		}
	}))
}

// retries accepts a step if it is a retry that is due.
func (m *trustModel) retries(s *trustStep) bool {
	if s.said == nil {
		return false
	}
	to := m.peer(s.peer)
	repeats := func(r *trustRequest) bool {
		a, b := r.first.said, s.said
		return r.first.trustMove == s.trustMove && r.active() && r.retry.Due() && !m.lastTry(r) &&
			a.Request == b.Request && a.Hops == b.Hops && a.Expires == b.Expires && a.holds == b.holds && a.version == b.version &&
			(a.relayed == nil || a.relayed.ID == b.relayed.ID)
	}
	i := slices.IndexFunc(to.requests, repeats)
	if i < 0 {
		return false
	}
	// The same text may also be the retry of another request, or a new question that a timer calls for.
	q := m.pollOf(s)
	m.n.inDoubt = m.n.inDoubt || slices.ContainsFunc(to.requests[i+1:], repeats) ||
		q != nil && (q.timeout.Due() || !slices.Contains(q.asked, to) && len(m.agesDue()) > 0)
	m.tries(to, to.requests[i], m.consume())
	return true
}

// answered ends the request that a message answers, and returns its poll, if any.
func (m *trustModel) answered(from *trustPeer, said *cipText) *factPoll {
	for _, r := range from.requests {
		if slices.Contains(r.ids, said.InReplyTo) {
			m.n.inDoubt = m.n.inDoubt || r.first.act != proposes && m.lapses(r) && (r.poll == nil || !r.poll.closed)
			from.Note(m.input)
			m.forget(from, r)
			return r.poll
		}
	}
	return nil
}

func (m *trustModel) forget(p *trustPeer, r *trustRequest) {
	r.retry.Cancel()
	p.requests = slices.DeleteFunc(p.requests, func(other *trustRequest) bool { return other == r })
}
