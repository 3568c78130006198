package rules

import (
	"slices"

	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// maxOpenPolls is the number of unverified statements that a node keeps.
const maxOpenPolls = 4096

// factPoll is a peer's statement that a node has yet to judge.
type factPoll struct {
	author    *trustPeer
	statement *heardStatement // the latest repetition
	first     *trace.Event    // its first delivery
	closed    bool

	asked, answered    []*trustPeer // in this round and still silent; in any round
	last               *trustPeer   // the peer that was asked last
	round              *trace.Event // the first question of this round
	timeout            *trustTimer
	confirms, disputes []*vote
}

// vote is a peer's answer in a poll, or its warning.
type vote struct {
	by       *trustPeer
	key      string
	delivery *trace.Event
	spent    bool
}

// validVotes returns the votes that count now: one per key, from trusted peers that are old enough.
func validVotes(all []*vote) (valid []*vote) {
	var keys []string
	for _, v := range all {
		counts := !v.spent && v.by.level == trust.Trusted && !v.by.young
		if counts && !slices.Contains(keys, v.key) {
			valid = append(valid, v)
		}
		if counts || v.spent {
			keys = append(keys, v.key)
		}
	}
	return valid
}

// openPoll handles a peer's own statement, unless the node has judged it before.
func (m *trustModel) openPoll(author *trustPeer, s *heardStatement) {
	if author.refuted[s.Request] || author.key == s.Fingerprint && author.verified[s.fact] >= s.version && !m.contradicts(s) {
		return
	}
	i := slices.IndexFunc(m.n.polls, func(q *factPoll) bool {
		t := q.statement
		return q.author == author && t.fact == s.fact && t.holds == s.holds && t.version == s.version && t.Fingerprint == s.Fingerprint
	})
	if i < 0 {
		if len(m.n.polls) == maxOpenPolls {
			m.expect("T16", trustMove{act: actEvict, peer: m.n.polls[0].author.id, detail: trace.EvictedPolls})
			m.closePoll(m.n.polls[0], "was evicted")
		}
		i, m.n.polls = len(m.n.polls), append(m.n.polls, &factPoll{author: author, first: m.input})
	}
	m.n.polls[i].statement = s
	m.review(m.n.polls[i])
}

// review judges the statement of an authenticated peer if that is possible, and otherwise asks for votes.
func (m *trustModel) review(q *factPoll) {
	p, s := q.author, q.statement
	if q.closed || p.key != s.Fingerprint {
		return
	}
	verify := func(v evidence) {
		m.closePoll(q, "has verified the statement ("+v.by+")")
		put(&p.verified, s.fact, s.version)
		v.kind, v.delivery = trust.Verified, q.first
		m.weigh(p, v)
	}
	switch yes, no, k := validVotes(q.confirms), validVotes(q.disputes), int(m.rules.Quorum); {
	case m.contradicts(s):
		m.closePoll(q, "is needless: the node knows that the statement is false")
		m.refute(p, s, q.first)
	case m.belief(s.fact).knows && m.rules.Verify != "quorum":
		verify(evidence{rule: "T2", by: "local"})
	case m.rules.Verify == "local":
		m.closePoll(q, "is ruled out by trust.verify")
	case len(yes) >= k:
		verify(evidence{rule: "T3", by: "quorum", votes: yes})
	case len(no) >= k:
		m.closePoll(q, "ended with a quorum of challenges")
	default:
		m.ask(q)
	}
}

// ask expects questions to the next trusted peers in rank order, until 2k are outstanding.
func (m *trustModel) ask(q *factPoll) {
	node, s := m.n.Node(), q.statement
	if m.n.inDoubt {
		return
	}
	var next []*trustPeer
	for _, p := range m.n.ranked {
		if p.level == trust.Trusted && p != q.author && p.id != node && !slices.Contains(q.asked, p) && !slices.Contains(q.answered, p) {
			next = append(next, p)
		}
	}
	order := m.ranking.Of(node).Of(q.author.id).For(sim.Hash(s.fact))
	slices.SortFunc(next, func(a, b *trustPeer) int { return order.Compare(a.id, b.id) })
	if i := slices.IndexFunc(next, func(p *trustPeer) bool { return q.last == nil || order.Less(q.last.id, p.id) }); i > 0 {
		next = slices.Concat(next[i:], next[:i])
	}
	for _, p := range next[:min(len(next), 2*int(m.rules.Quorum)-len(q.asked))] {
		question := m.request("T8", p, trustMove{actPoll, p.id, q.author.id, s.fact}, q, q.round, s.delivery)
		if question == nil {
			return
		}
		m.checkQuestion(question, s.cipText)
		if q.asked, q.last = append(q.asked, p), p; !q.timeout.isPending() {
			wait := m.RetryWait(m.n.Node(), m.localNow(), m.rules.VerifyTimeout)
			q.timeout = m.setTimer(pollTimer, m.localNow().Add(wait), func() { m.pollTimesOut(q) })
			q.round = question.event
		}
	}
}

// checkQuestion checks that a new question repeats a statement.
func (m *trustModel) checkQuestion(question *trustStep, s *cipText) {
	if question.isQueued() {
		question.said.relayed = s
	}
	question.whenSent(func(question *trustStep) {
		carries(m, "T8", question, "the relayed msg_id", question.said.relayed.ID, s.ID)
		if !s.external {
			carries(m, "T8", question, "proposal", question.said.Request, s.Request)
		}
		carries(m, "T8", question, "holds", question.said.holds, s.holds)
		carries(m, "T8", question, "version", question.said.version, s.version)
		carries(m, "T8", question, "incarnation", question.said.Incarnation, m.n.up.Incarnation)
	})
}

// pollTimesOut starts the next round. Late answers to earlier rounds still count.
func (m *trustModel) pollTimesOut(q *factPoll) {
	m.stopAsking(q)
	m.review(q)
}

// stopAsking ends a round, and the retries of its questions.
func (m *trustModel) stopAsking(q *factPoll) {
	for _, p := range q.asked {
		for _, r := range p.requests {
			if r.poll == q {
				r.retry.cancel()
				r.stopped = true
			}
		}
	}
	q.asked = nil
	q.timeout.cancel()
}

// pollOf returns the open poll to which a step belongs, or nil.
func (m *trustModel) pollOf(s *trustStep) *factPoll {
	for _, q := range m.n.polls {
		if q.asks(s) {
			return q
		}
	}
	return nil
}

// asks reports whether a step may be a question of the poll.
func (q *factPoll) asks(s *trustStep) bool {
	if s.act == actPoll && s.isQueued() {
		return q.author.id == s.subject && q.statement.fact == s.detail
	}
	return s.act == actPoll && q.statement.ID == s.said.relayed.ID
}

// getsAnswer handles the answer to a proposal. The first answer of each peer to a poll is its vote.
func (m *trustModel) getsAnswer(from *trustPeer, said *cipText) {
	q, asserted := m.answered(from, said), asserts(m.input.Type, said.reason)
	if asserted && m.equivocates(from, &heardStatement{said, m.input}) || q == nil || q.closed {
		return
	}
	q.author.Note(m.input)
	q.asked = slices.DeleteFunc(q.asked, func(p *trustPeer) bool { return p == from })
	if slices.Contains(q.answered, from) || from.key != said.Fingerprint || from.key == q.statement.Fingerprint {
		return
	}
	q.answered = append(q.answered, from)
	switch v, agrees := (&vote{by: from, key: from.key, delivery: m.input}), said.holds == q.statement.holds; {
	case said.fact != q.statement.fact:
	case m.input.Type == "FACT_CONFIRM" && agrees:
		q.confirms = append(q.confirms, v)
	case said.reason == "conflict" && !agrees:
		q.disputes = append(q.disputes, v)
	}
	if max(len(validVotes(q.confirms)), len(validVotes(q.disputes))) >= int(m.rules.Quorum) {
		m.review(q)
	}
}

// closePoll ends a poll. outcome completes "the poll …" in findings.
func (m *trustModel) closePoll(q *factPoll, outcome string) {
	q.closed = true
	put(&q.author.outcomes, q.statement.fact, outcome)
	q.timeout.cancel()
	m.n.polls = slices.DeleteFunc(m.n.polls, func(other *factPoll) bool { return other == q })
}

func (m *trustModel) closePolls(author *trustPeer) {
	for _, q := range slices.Clone(m.n.polls) {
		if q.author == author {
			m.closePoll(q, "ended with a block or override of the author")
		}
	}
}
