package rules

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/fuzz/oracle/record"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// notice is an introduction or warning, without its sender and recipient.
type notice struct {
	subject sim.NodeID
	act     trustAct
}

func (m *trustModel) noticeIn(said *cipText) notice {
	subject, _ := m.Mesh.Lookup(said.topic)
	if said.Goal == "warn" {
		return notice{subject, actWarn}
	}
	return notice{subject, actIntroduce}
}

// heldIntroduction is an introduction that a node has received.
type heldIntroduction struct {
	*cipText
	subject  sim.NodeID
	delivery *trace.Event
}

// brief expects a trusted peer to be sent all warnings and introductions that it has not had yet.
func (m *trustModel) brief(to *trustPeer) {
	for _, subject := range m.n.ranked {
		m.tell(to, subject)
	}
	for _, i := range m.n.relays {
		m.relay(to, i)
	}
}

// spread expects all trusted peers to be told about a subject. A proof also goes to untrusted ones.
func (m *trustModel) spread(subject *trustPeer) {
	for _, to := range m.n.ranked {
		if to.level == trust.Trusted {
			m.tell(to, subject)
		} else {
			m.passProof(to, subject)
		}
	}
}

// tell expects a warning about a subject or an introduction of it, if one is due.
func (m *trustModel) tell(to, subject *trustPeer) {
	switch {
	case to == subject:
	case m.UsesProofs() && subject.level == trust.Blocked:
		m.passProof(to, subject)
	case subject.denounced || subject.caught && m.rules.Warnings != "none":
		if about := (notice{subject.id, actWarn}); m.isNews(to, about, 1) {
			m.recommend("T11", to, about, nil)
		}
	case subject.level == trust.Trusted && m.rules.Introductions != "none":
		if about := (notice{subject.id, actIntroduce}); m.isNews(to, about, m.rules.IntroductionHops) {
			m.recommend("T23", to, about, nil)
		}
	}
}

// relay expects an introduction with hops left to be passed on.
func (m *trustModel) relay(to *trustPeer, i *heldIntroduction) {
	if about := (notice{i.subject, actIntroduce}); to.id != i.subject && !m.expired(i) && m.isNews(to, about, i.Hops-1) {
		m.recommend("T23", to, about, i)
	}
}

// isNews reports whether a peer has yet to be sent a notice with at least this hop limit, and records
// that it is sent.
func (m *trustModel) isNews(to *trustPeer, about notice, hops int64) bool {
	if slices.ContainsFunc(to.requests, func(r *trustRequest) bool { return about == notice{r.first.subject, r.first.act} && m.lapses(r) }) {
		m.n.inDoubt = true
	}
	if to.told[about] >= hops {
		return false
	}
	put(&to.told, about, hops)
	return true
}

// recommend expects an introduction or warning. relayed is nil if the node is its author.
func (m *trustModel) recommend(rule string, to *trustPeer, about notice, relayed *heldIntroduction) {
	subject := m.peer(about.subject)
	ground := subject.since
	if relayed != nil {
		ground = relayed.delivery
	}
	passing := m.failure == nil
	s := m.request(rule, to, trustMove{about.act, to.id, about.subject, ""}, nil, ground)
	if s == nil {
		if passing && m.failure != nil && relayed != nil {
			m.failure.Because(fmt.Sprintf("the node must keep %s's introduction for relaying until it expires or the node loses its state", m.Name(relayed.Sender)))
		}
		return
	}
	if relayed != nil && s.isQueued() {
		s.said.Request, s.said.Hops = relayed.Request, relayed.Hops-1
	}
	key, proof := subject.key, messageIDs(proofFor(rule, to, subject))
	s.whenSent(func(s *trustStep) { m.checkRecommendation(rule, s, key, proof, relayed) })
}

// checkRecommendation checks the first message of an introduction or warning, given its subject's key and the
// ids of the statements against it.
func (m *trustModel) checkRecommendation(rule string, s *trustStep, key, proof string, relayed *heldIntroduction) {
	if key != unusedKey {
		carries(m, rule, s, "fingerprint", s.said.topicKey, key)
	}
	if relayed != nil {
		carries(m, rule, s, "hops", s.said.Hops, relayed.Hops-1)
		carries(m, rule, s, "expires", s.said.Expires, relayed.Expires)
		carries(m, rule, s, "nonce", s.said.Request, relayed.Request)
		return
	}
	if s.act == actIntroduce {
		carries(m, rule, s, "hops", s.said.Hops, m.rules.IntroductionHops)
		carries(m, rule, s, "expires", s.said.Expires, s.said.Timestamp.Add(m.rules.IntroductionExpire))
	} else {
		carries(m, "T29", s, "the statements", messageIDs(s.said.proof), proof)
	}
	if first := m.nonces[s.said.Request]; first != nil {
		m.fail(m.peer(s.peer), rule, s.event, "%s reuses a nonce to %s", m.Name(s.event.Node), m.words(s.trustMove)).Since(first)
	}
	m.nonces[s.said.Request] = s.event
}

// getsRecommendation handles an introduction or warning. A warning from a peer that is not
// authenticated gets no answer, so that the peer retries it.
func (m *trustModel) getsRecommendation(from *trustPeer, said *cipText) {
	about := m.noticeIn(said)
	if about.act == actWarn && from.key != said.Fingerprint {
		return
	}
	if s := m.expect("T6", trustMove{act: actAcknowledge, peer: from.id}); s != nil {
		carries(m, "T6", s, "in_reply_to", s.said.InReplyTo, said.ID)
		carries(m, "T6", s, "choice", s.said.Choice, "accepted")
	}
	switch subject := m.touch(about.subject); {
	case subject == from, subject.id == from.Node():
	case about.act == actWarn && m.UsesProofs():
		m.getsProof(from, subject, said)
	case about.act == actWarn:
		if !slices.ContainsFunc(subject.warnings, func(v *vote) bool { return v.by == from }) {
			subject.warnings = append(subject.warnings, &vote{by: from, key: from.key, delivery: m.input})
			m.expect("T12", trustMove{actRecordWarning, from.id, subject.id, ""})
			m.countWarnings()
		}
	case !from.introductionNonces[said.Request]:
		put(&from.introductionNonces, said.Request, true)
		if s := m.expect("T6", trustMove{actRecordIntroduction, from.id, subject.id, ""}); s != nil {
			carries(m, "T6", s, "hops_left", s.event.HopsLeft, said.Hops)
		}
		m.hold(&from.waiting, &heldIntroduction{said, subject.id, m.input}, "T15", trace.EvictedIntroductions)
		m.applyIntroductions(from)
	}
}

// hold adds an introduction to a bounded list.
func (m *trustModel) hold(list *[]*heldIntroduction, i *heldIntroduction, rule, name string) {
	if len(*list) == int(cmp.Or(m.rules.IntroductionsMax, 1024)) {
		oldest := (*list)[0]
		if *list = (*list)[1:]; !m.expired(oldest) {
			m.expect(rule, trustMove{act: actEvict, peer: oldest.Sender, detail: name}, oldest.delivery)
		}
	}
	*list = append(*list, i)
}

// applyIntroductions applies a peer's waiting introductions if it is trusted.
func (m *trustModel) applyIntroductions(from *trustPeer) {
	if from.level != trust.Trusted {
		return
	}
	waiting := from.waiting
	from.waiting = nil
	for _, i := range waiting {
		if m.expired(i) || from.key != i.Fingerprint {
			continue
		}
		m.weigh(m.peer(i.subject), evidence{rule: "T6", kind: trust.Introduction, delivery: i.delivery})
		m.meet(m.peer(i.subject), i)
		if i.Hops <= 1 {
			continue
		}
		m.hold(&m.n.relays, i, "T16", trace.EvictedRelays)
		for _, to := range m.n.ranked {
			if to.level == trust.Trusted {
				m.relay(to, i)
			}
		}
	}
}

// meet requires a handshake with an introduced peer.
func (m *trustModel) meet(p *trustPeer, i *heldIntroduction) {
	if m.rules.Introductions == "meet" && p.level != trust.Blocked && !m.n.inDoubt && !m.hasGreeted(p) {
		m.fail(p, "T6", i.delivery, "%s does not start a handshake with %s at %v, although its trusted peer %s has introduced it",
			m.Name(p.Node()), m.Name(p.id), m.Now(), m.Name(i.Sender)).Given("trust.introductions")
	}
}

// hasGreeted reports whether a handshake with a peer has started between the node's latest start and now.
func (m *trustModel) hasGreeted(p *trustPeer) bool {
	if p.greeted != nil && p.greeted.Seq > m.n.up.Seq {
		return true
	}
	for k, b := range m.Index.About(record.Kinds(trace.HandshakeStarted)) {
		if e := &m.Events[k]; b.Node == p.Node() && b.T <= m.Now() && e.Peer == p.id && e.Seq > m.n.up.Seq {
			p.greeted = e
			return true
		}
	}
	return false
}

// expired reports whether an introduction has expired by the node's own clock.
func (m *trustModel) expired(i *heldIntroduction) bool { return m.localNow() > i.Expires }

// countWarnings turns each full set of valid warnings into one conflict.
func (m *trustModel) countWarnings() {
	for _, subject := range m.n.ranked {
		valid := validVotes(subject.warnings)
		if len(valid) > 0 && m.rules.Warnings == "relay" && !subject.denounced {
			subject.denounced = true
			m.spread(subject)
		}
		if len(valid) < int(m.rules.Warners) {
			continue
		}
		valid = valid[:m.rules.Warners]
		for _, v := range valid {
			v.spent = true
		}
		kind := trust.Conflict
		if subject.level == trust.Unknown {
			kind = trust.Introduction
		}
		m.weigh(subject, evidence{rule: "T12", kind: kind, by: "warnings", votes: valid})
	}
}
