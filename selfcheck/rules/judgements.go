package rules

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// peerEvidence is what an override discards.
type peerEvidence struct {
	said     map[string]*heardStatement // by fact: its newest statement
	verified map[string]int64           // by fact: the newest version that verified it
	refuted  map[string]bool            // proposals that counted against it
	strikes  []strike
	dossier

	warnings           []*vote // about it
	caught, denounced  bool    // by the node itself; by trusted peers, whose warnings the node relays
	witnessed          bool    // the node's own evidence has lowered its level
	introductionNonces map[string]bool
}

// heardStatement is a statement and its delivery.
type heardStatement struct {
	*cipText
	delivery *trace.Event
}

// evidence is a reason to change a trust level.
type evidence struct {
	rule     string
	kind     trust.Event
	by       string
	votes    []*vote
	delivery *trace.Event // of the statement or introduction, if that is not the current input
}

// trustChange is a new level whose consequences are due.
type trustChange struct {
	peer  *trustPeer
	level trust.Level
}

// levelAfter is the table in docs/spec/protocols.md, "Trust".
func levelAfter(level trust.Level, kind trust.Event) trust.Level {
	switch {
	case kind == trust.Malicious, kind == trust.Block, level == trust.Probing && kind == trust.Conflict:
		return trust.Blocked
	case level == trust.Probing && kind == trust.Verified:
		return trust.Trusted
	case level == trust.Unknown && (kind == trust.Handshake || kind == trust.Introduction),
		level == trust.Trusted && (kind == trust.Conflict || kind == trust.Decay),
		level == trust.Blocked && kind == trust.Override:
		return trust.Probing
	}
	return level
}

// weigh expects the change of level that a piece of evidence calls for, if any, and its consequences.
func (m *trustModel) weigh(p *trustPeer, v evidence, strikes ...*trace.Event) {
	to := levelAfter(p.level, v.kind)
	if to == p.level || (v.kind == trust.Conflict || v.kind == trust.Malicious) && m.backs(p.id) {
		return
	}
	grounds, voters := strikes, []sim.NodeID(nil)
	for _, vote := range v.votes {
		grounds, voters = append(grounds, vote.delivery), append(voters, vote.by.id)
	}
	if v.delivery != nil {
		grounds = append(grounds, v.delivery)
	}
	want := changeOf(p.id, v.kind, v.by)
	s := m.expect(v.rule, want, grounds...)
	if s == nil {
		return
	}
	e := s.event
	carries(m, v.rule, s, "event", trust.Event(e.Evidence), v.kind)
	carries(m, "T1", s, "from", trust.Level(e.From), p.level)
	carries(m, "T1", s, "to", trust.Level(e.To), to)
	if !slices.Equal(e.Voices, voters) {
		carries(m, v.rule, s, "the voters", m.voterNames(e.Voices), m.voterNames(voters))
	}
	var because []uint64
	for _, g := range grounds {
		if g.Seq != e.Cause {
			because = append(because, g.Seq)
		}
	}
	got := slices.DeleteFunc(slices.Clone(e.Because), func(seq uint64) bool { return seq > 0 && m.Events[seq-1].Kind == trace.FaultBegin }) // a pause
	if !slices.Equal(got, because) {
		carries(m, "T1", s, "the numbers of the deliveries that carried it", fmt.Sprint(got), fmt.Sprint(because))
	}
	m.record(p, e)
}

func (m *trustModel) voterNames(ids []sim.NodeID) string {
	var names []string
	for _, id := range ids {
		names = append(names, m.Name(id))
	}
	return fmt.Sprint(names)
}

// OwnEvidence lists the first-hand evidence that lets a node warn others about a peer that it
// blocked for a conflict. A node may always warn about malicious behaviour, which it witnessed
// itself.
var OwnEvidence = map[string]bool{"contradiction": true, "citation": true, "strikes": true}

// record applies a change of level from the trace, and expects its consequences.
func (m *trustModel) record(p *trustPeer, e *trace.Event) {
	m.setLevel(p, trust.Level(e.To), e)
	switch kind := trust.Event(e.Evidence); {
	case kind == trust.Decay: // the next true statement verifies the peer again
		p.verified = nil
	case e.By == "proof": // the node is no witness
	case p.level == trust.Blocked && (kind == trust.Malicious || OwnEvidence[e.By]):
		p.caught = true
	case p.level == trust.Blocked && kind == trust.Conflict:
		p.caught = p.witnessed
	case OwnEvidence[e.By]:
		p.witnessed = true
	}
	m.changed = append(m.changed, trustChange{p, p.level})
	if m.rules.Strikes > 0 && (e.By == "contradiction" || e.By == "citation") {
		delivery := append(slices.Clone(e.Because), e.Cause)[0]
		m.strike(p, &m.Events[max(delivery, 1)-1])
	}
	m.applyConsequences()
}

func (m *trustModel) setLevel(p *trustPeer, level trust.Level, e *trace.Event) {
	p.level, p.since, p.young = level, e, level == trust.Trusted && m.rules.MinAge > 0
	if p.ofAge.cancel(); p.young {
		p.ofAgeLocal = m.localNow().Add(m.rules.MinAge)
		m.awaitAge(p)
	}
}

// applyConsequences expects the consequences of changed levels, one change after the other.
func (m *trustModel) applyConsequences() {
	if m.busy {
		return
	}
	m.busy = true
	for i := 0; i < len(m.changed); i++ {
		switch c := m.changed[i]; c.level {
		case trust.Trusted:
			m.applyIntroductions(c.peer)
			m.countWarnings()
			for _, q := range slices.Clone(m.n.polls) {
				m.review(q)
			}
			m.brief(c.peer)
			m.spread(c.peer)
		case trust.Blocked:
			m.closePolls(c.peer)
			for _, r := range c.peer.requests {
				r.retry.cancel()
			}
			c.peer.requests = nil
			m.assembleProof(c.peer)
			m.spread(c.peer)
		}
		// A change may expose false citations, which the claims rule checks.
		for s := m.next(); s != nil && s.event.By == "citation" && m.latest != nil && s.event.Cause == m.latest.event.Cause; s = m.next() {
			m.record(m.peer(s.peer), m.consume().event)
		}
	}
	m.changed, m.busy = m.changed[:0], false
}

// overrides handles an override.
func (m *trustModel) overrides(p *trustPeer) {
	p.peerEvidence = peerEvidence{refuted: p.refuted}
	p.forgivenAt = new(m.localNow())
	p.key, p.releasedKey, p.announced = "", cmp.Or(p.key, p.releasedKey), nil
	p.proof = nil
	m.closePolls(p)
	for _, other := range m.n.ranked {
		delete(other.told, notice{p.id, actWarn})
		other.letRunOut(trustMove{act: actWarn, peer: other.id, subject: p.id})
	}
	m.weigh(p, evidence{rule: "T14", kind: trust.Override})
}

// getsProposal handles a peer's own statement, or one that it relays for a vote.
func (m *trustModel) getsProposal(from *trustPeer, said *cipText) {
	author, s := from, &heardStatement{cmp.Or(said.relayed, said), m.input}
	if said.relayed != nil {
		author = m.touch(s.Sender)
	}
	if _, known := m.domains[s.fact]; !known {
		m.answer(from, said, m.ignorance(s.domain, s.version))
		return
	}
	if author != from && m.backs(author.id) {
		m.backProposal(from, said)
		return
	}
	if forged := author != from && s.unsigned; author.level == trust.Blocked || forged || m.equivocates(author, s) {
		reason := "blocked"
		if forged && author.level != trust.Blocked {
			reason = "bad_signature"
		}
		if _, version := m.says(from, s.fact, nil); author != from {
			m.answer(from, said, factAnswer{"K5", "FACT_REJECT", reason, false, version})
		}
		return
	}
	m.answer(from, said, m.opinion(from, s))
	if author == from {
		m.openPoll(author, s)
	} else if m.contradicts(s) && author.key == s.Fingerprint {
		m.refute(author, s, nil)
	}
}

// factAnswer is the answer to a proposal.
type factAnswer struct {
	rule, typ, reason string
	holds             bool // false unless the answer asserts something
	version           int64
}

// opinion returns the current node's answer to a valid statement.
func (m *trustModel) opinion(to *trustPeer, s *heardStatement) (a factAnswer) {
	switch own, version := m.says(to, s.fact, m.upcoming(trustMove{act: actAnswer, peer: to.id})); {
	case own.knows && own.holds == s.holds:
		a = factAnswer{"K1", "FACT_CONFIRM", "", own.holds, version}
	case own.knows:
		a = factAnswer{"K2", "FACT_CHALLENGE", "conflict", own.holds, version}
	default:
		a = m.ignorance(m.domains[s.fact], version)
	}
	if m.deceivers[to.Node()].lying != nil {
		a.rule = "A2"
	}
	return a
}

// ignorance returns the current node's answer to a statement about a fact that it doesn't know.
func (m *trustModel) ignorance(domain string, version int64) factAnswer {
	if m.knowsOfDomain(domain) {
		return factAnswer{"K3", "FACT_CHALLENGE", "insufficient_evidence", false, version}
	}
	return factAnswer{"K4", "FACT_CHALLENGE", "cannot_verify", false, version}
}

// answer expects the answer to a proposal.
func (m *trustModel) answer(to *trustPeer, proposal *cipText, want factAnswer) {
	s := m.expect(want.rule, trustMove{act: actAnswer, peer: to.id})
	if s == nil {
		return
	}
	carries(m, want.rule, s, "type", s.event.Type, want.typ)
	carries(m, want.rule, s, "reason", s.said.reason, want.reason)
	carries(m, want.rule, s, "fact_ref", s.said.InReplyTo, proposal.ID)
	carries(m, want.rule, s, "statement", s.said.fact, proposal.fact)
	carries(m, want.rule, s, "incarnation", s.said.Incarnation, m.n.up.Incarnation)
	carries(m, want.rule, s, "version", s.said.version, want.version)
	carries(m, want.rule, s, "holds", s.said.holds, want.holds)
}

// asserts reports whether an answer is also a statement about the fact.
func asserts(typ, reason string) bool { return typ == "FACT_CONFIRM" || reason == "conflict" }

// equivocates records a peer's statement, and reports whether the peer has signed the opposite.
func (m *trustModel) equivocates(p *trustPeer, s *heardStatement) bool {
	if p.key != s.Fingerprint {
		return false
	}
	before := p.said[s.fact]
	if before == nil || cmp.Or(cmp.Compare(s.Incarnation, before.Incarnation), cmp.Compare(s.version, before.version)) > 0 {
		put(&p.said, s.fact, s)
		return false
	}
	opposite := s.Incarnation == before.Incarnation && s.version == before.version && s.holds != before.holds
	if opposite {
		p.opposites = []*cipText{before.cipText, s.cipText}
		m.weigh(p, evidence{rule: "T5", kind: trust.Malicious, by: "equivocation", delivery: before.delivery})
	}
	return opposite
}

// refute counts a statement that contradicts first-hand knowledge, once per proposal.
func (m *trustModel) refute(p *trustPeer, s *heardStatement, delivery *trace.Event) {
	if p.refuted[s.Request] {
		return
	}
	put(&p.refuted, s.Request, true)
	if m.UsesProofs() {
		p.addLie(s.cipText)
	}
	switch {
	case !m.awaitsSecondLie(p):
		m.weigh(p, evidence{rule: m.ruleForLie(p), kind: trust.Conflict, by: "contradiction", delivery: delivery})
	case m.rules.Strikes > 0 && !m.backs(p.id):
		m.strike(p, cmp.Or(delivery, m.input))
	}
}

// ruleForLie returns the rule that decides what a peer's false proposal does to its level.
func (m *trustModel) ruleForLie(p *trustPeer) string {
	switch {
	case m.UsesProofs() && p.level == trust.Probing:
		return "T28"
	case m.rules.Strikes > 0:
		return "T19"
	}
	return "T4"
}

func (m *trustModel) belief(fact string) belief {
	if beliefs := m.beliefs[fact]; beliefs != nil {
		return beliefs[m.n.Node()]
	}
	return belief{}
}

func (m *trustModel) contradicts(s *heardStatement) bool {
	return m.belief(s.fact) == belief{knows: true, holds: !s.holds}
}

// knowsOfDomain reports whether the current node knows any fact of a domain.
func (m *trustModel) knowsOfDomain(domain string) bool {
	for fact, of := range m.domains {
		if of == domain && m.belief(fact).knows {
			return true
		}
	}
	return false
}
