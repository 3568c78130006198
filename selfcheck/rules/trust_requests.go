package rules

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/selfcheck/cipmodel"
	"meshsim/trace"
	"meshsim/trust"
)

// maxRequests is the number of unanswered requests that a node keeps for each peer.
const maxRequests = 256

// trustRequest is a proposal, question, introduction or warning that awaits an answer.
type trustRequest struct {
	cipmodel.Schedule
	rule  string
	first *trustStep
	poll  *factPoll // nil unless it is a question
	ids   []string  // of its tries
	retry *trustTimer

	madeAt   clock.Time // by the node's clock
	dueBy    clock.Time // when that timer is due at the latest, even if the node is paused then
	stopped  bool       // its round is over, but a try may still wait for its turn
	backsOff bool       // the next try begins a new round, and so follows a second timer
	stalls   bool       // a stalled session may add any number of timers
}

// active reports whether the node still retries a request, or waits for the answer to its last try.
func (r *trustRequest) active() bool { return r.retry.isPending() && (r.poll == nil || !r.poll.closed) }

// mayBeRetracted reports whether a request may be a deception of an adversary that has since been honest (A1).
// The node drops such a request without an event.
func (m *trustModel) mayBeRetracted(r *trustRequest) bool {
	stopped := func(a *adversaryEntry) bool {
		before, now := a.switchesUntil(r.madeAt), a.switchesUntil(m.localNow())
		return now != before && (now != before+1 || a.activeAt(r.madeAt))
	}
	d := &m.deceivers[m.n.Node()]
	if r.first.act == actPropose {
		return d.lying != nil && stopped(d.lying)
	}
	return slices.ContainsFunc(d.campaigns, func(c deception) bool { return c.act == r.first.act && stopped(c.adversaryEntry) })
}

// lapses reports whether the log leaves open that the node has given up on a request. Unless it is a deception,
// that happens only if the first try is also the last, since its timer is then one of several that the step sets.
// With pacing, any step may set several.
func (m *trustModel) lapses(r *trustRequest) bool {
	return m.mayBeRetracted(r) || r.Last && r.retry != nil && (r.retry.mayHaveFired || m.Paces() && m.isDue(r.retry))
}

// request expects a new request, and its retries.
func (m *trustModel) request(rule string, to *trustPeer, want trustMove, q *factPoll, grounds ...*trace.Event) *trustStep {
	if len(to.requests) == maxRequests {
		m.n.inDoubt = m.n.inDoubt || m.Paces() || slices.ContainsFunc(to.requests, m.lapses) // replacements leave no event
		victim := cipmodel.Victim(m.Run, to.requests, func(r *trustRequest) (bool, bool) { return r.first.act == actWarn, r.Endless })
		if victim.active() {
			m.expect("T16", trustMove{act: actEvict, peer: to.id, detail: trace.EvictedRequests}, victim.first.event)
		}
		m.forget(to, victim)
	}
	s := m.expect(rule, want, grounds...)
	if s != nil {
		r := &trustRequest{rule: rule, first: s, poll: q, madeAt: m.localNow()}
		r.Endless = want.act == actPropose || want.act == actWarn
		if want.act == actPropose && !m.Paces() { // an earlier try of this step would seem to be the last
			to.letRunOut(want)
		}
		to.requests = append(to.requests, r)
		if !s.isQueued() {
			m.recordTry(to, r, s)
		}
	}
	return s
}

// checkOwnProposal handles a proposal of the node's application.
func (m *trustModel) checkOwnProposal(s *trustStep) {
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
		if s := &unread[i]; s.act != actEvict || s.detail != trace.EvictedRequests {
			if s.logged == nil && s.event.T == m.Now() {
				return s
			}
			break
		}
	}
	return &unread[0]
}

// recordTry records one try of a request, and expects the next. After the last one, the node gives up.
func (m *trustModel) recordTry(to *trustPeer, r *trustRequest, s *trustStep) {
	r.ids = append(r.ids, s.said.ID)
	wait, pause := r.Try(&m.Scenario.Handshake)
	m.expectRetry(to, r, s, wait, pause)
}

// expectRetry sets the timer of a request, for a timeout and a pause that may be 0. s is one of its tries.
func (m *trustModel) expectRetry(to *trustPeer, r *trustRequest, s *trustStep, wait, pause time.Duration) {
	if m.Paces() && (!r.Last || r.stopped) { // the oracle retries checks the bounds
		return
	}
	c := &m.Scenario.Handshake
	jitter := jitterOf(wait, c.Jitter)
	r.dueBy, r.backsOff = m.clock.After(m.Now(), wait+jitter), pause > 0
	due := record.Window{Earliest: m.clock.After(m.Now(), wait-jitter), Latest: m.Unpaused(to.Node(), r.dueBy)}
	if r.backsOff {
		due = m.Fires(to.Node(), due, pause, jitterOf(pause, c.Jitter))
	}
	r.stalls = !r.Last && s.event.Kind == trace.SessionOffer && m.Stalls.Possible(to.Node(), to.id, due.Earliest, due.Latest)
	if r.stalls {
		due.Latest = m.AfterStalls(to.Node(), to.id, due)
		r.dueBy = due.Latest
	}
	r.retry.cancel()
	r.retry = m.setTimerWithin(retryTimer, due, func() {
		switch {
		case m.n.inDoubt, r.poll != nil && r.poll.closed:
		case r.Last:
			m.forget(to, r)
			delete(to.told, notice{s.subject, s.act}) // it may be sent again
		case m.mayBeRetracted(r):
			m.n.inDoubt = true
		default:
			m.fail(to, r.rule, s.event, "%s does not retry to %s; try %d is due between %v and %v",
				m.Name(to.Node()), m.words(s.trustMove), len(r.ids)+1, due.Earliest, due.Latest).
				Given("handshake.retry handshake.tries handshake.backoff handshake.rounds").Since(r.first.event)
		}
	})
	r.retry.alone = len(r.ids) > 1 && r.Last && !m.Paces()
}

// retriedBy returns the request that a step repeats, if its timer is due and may be the current one.
func (m *trustModel) retriedBy(s *trustStep) *trustRequest {
	for _, r := range m.peer(s.peer).requests {
		if r.first.trustMove != s.trustMove || !r.active() || !m.isDue(r.retry) || r.Last || !sameRequest(r.first.said, s.said) {
			continue
		}
		timer := m.step
		if r.backsOff {
			timer = m.setterOf(m.n.Node(), timer)
		}
		for r.stalls && timer != nil && timer.SetIn > r.retry.setIn {
			timer = m.setterOf(m.n.Node(), timer)
		}
		if timer != nil && timer.SetIn == r.retry.setIn {
			return r
		}
	}
	return nil
}

func sameRequest(a, b *cipText) bool {
	return a.Request == b.Request && a.Hops == b.Hops && a.Expires == b.Expires && a.holds == b.holds && a.version == b.version &&
		(a.relayed == nil || a.relayed.ID == b.relayed.ID) && messageIDs(a.proof) == messageIDs(b.proof)
}

// answered ends the request that a message answers, and returns its poll, if any.
func (m *trustModel) answered(from *trustPeer, said *cipText) *factPoll {
	for _, r := range from.requests {
		if slices.Contains(r.ids, said.InReplyTo) {
			m.n.inDoubt = m.n.inDoubt || r.first.act != actPropose && m.lapses(r) && (r.poll == nil || !r.poll.closed)
			from.Note(m.input)
			m.forget(from, r)
			m.statementAnswered(from, r, said)
			return r.poll
		}
	}
	return nil
}

func (m *trustModel) forget(p *trustPeer, r *trustRequest) {
	r.retry.cancel()
	p.requests = slices.DeleteFunc(p.requests, func(other *trustRequest) bool { return other == r })
}
