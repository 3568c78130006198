package rules

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"meshsim/fuzz/oracle/record"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// trustAct is a kind of step that trustModel predicts.
type trustAct uint8

const (
	actInput trustAct = iota
	actChange
	actAnswer
	actPropose
	actPoll
	actIntroduce
	actWarn
	actAcknowledge
	actRecordIntroduction
	actRecordWarning
	actEvict
)

// trustActs holds the rule that forbids each act by default, and its description. The arguments are
// the peer, the subject and the detail.
var trustActs = [...]struct{ rule, words string }{
	actChange:             {"T1", "apply %[3]s to its trust in %[1]s"},
	actAnswer:             {"K1", "answer a proposal from %[1]s"},
	actPropose:            {"K6", "propose %[3]s to %[1]s"},
	actPoll:               {"T8", "poll %[1]s about %[2]s's statement on %[3]s"},
	actIntroduce:          {"T23", "introduce %[2]s to %[1]s"},
	actWarn:               {"T11", "warn %[1]s about %[2]s"},
	actAcknowledge:        {"T6", "acknowledge an introduction or warning from %[1]s"},
	actRecordIntroduction: {"T6", "record %[1]s's introduction of %[2]s"},
	actRecordWarning:      {"T12", "record %[1]s's warning about %[2]s"},
	actEvict:              {"T16", "evict an entry for %[1]s from its list of %[3]s"},
}

// rulesByDetail holds the rule for each kind of evidence, reason in an answer, and bounded list.
var rulesByDetail = map[string]string{
	"local": "T2", "quorum": "T3", "contradiction": "T4", "equivocation": "T5", "replay": "H18",
	"introduction": "T6", "warnings": "T12", "override": "T14", "block": "T18", "strikes": "T20", "proof": "T27",
	"conflict": "K2", "insufficient_evidence": "K3", "cannot_verify": "K4", "blocked": "K5", trace.EvictedIntroductions: "T15",
}

// trustRules holds what makes a step due under each rule, and the scenario keys that it depends on.
var trustRules = map[string]struct{ although, settings string }{
	"A2":  {"", "knowledge.facts adversary"},
	"A10": {"the author is its accomplice", "adversary"},
	"A20": {"it misbehaves and has authenticated that peer", "adversary"},
	"H18": {"a message in that peer's name was replayed", "trust.on_replay"},
	"T1":  {"that peer has answered its challenge", ""},
	"T2":  {"it knows that the peer's statement is true", "trust.verify"},
	"T3":  {"a quorum has confirmed the peer's statement", "trust.verify trust.quorum"},
	"T4":  {"it knows that the peer's statement is false", "knowledge.facts"},
	"T5":  {"the peer has signed opposite statements", ""},
	"T6":  {"the message is valid", "trust.introduction_expire"},
	"T8":  {"the statement is unverified and this trusted peer is next in the round", "trust.quorum trust.verify_timeout"},
	"T11": {"it has a warning that this trusted peer has not been sent", "trust.warnings"},
	"T12": {"each warning from an authenticated peer counts once", "trust.warners"},
	"T14": {"an operator has forgiven that peer", "action"},
	"T15": {"the list is full", "trust.introductions_max"},
	"T16": {"the list is full", "trust.introductions_max"},
	"T18": {"an operator has blocked that peer", "action"},
	"T19": {"it knows that the peer's new proposal is false", "trust.strikes"},
	"T20": {"the peer has reached the limit", "trust.strikes trust.strike_expire"},
	"T21": {"enough warners are now old enough", "trust.min_age trust.warners"},
	"T22": {"a voter has just come of age", "trust.min_age"},
	"T23": {"this trusted peer has not been sent that introduction", "trust.introductions trust.introduction_hops trust.introduction_expire"},
	"T24": {"that peer has not answered the statement since either node restarted", ""},
	"T27": {"the statements in the warning convict its subject", "trust.warnings knowledge.facts"},
	"T28": {"the peer has told enough lies for a proof", "trust.warnings trust.strikes"},
	"T29": {"it has a proof that this authenticated peer has not been sent", "trust.warnings"},
}

// trustMove identifies a step.
type trustMove struct {
	act           trustAct
	peer, subject sim.NodeID
	detail        string
}

// moveOf classifies an event. It returns false if the event has no bearing on trust.
func (m *trustModel) moveOf(e *trace.Event) (move trustMove, ok bool) {
	switch e.Kind {
	case trace.NodeUp, trace.NodeDown, trace.Action:
		return move, true
	case trace.RouteChanged:
		return move, m.ShowsLife(e)
	case trace.TrustUpdated:
		return changeOf(e.Peer, trust.Event(e.Evidence), e.By), true
	case trace.RequestQueued:
		return moveOfQueued(e)
	case trace.Introduced:
		return trustMove{actRecordIntroduction, e.Peer, e.Subject, ""}, true
	case trace.Warned:
		return trustMove{actRecordWarning, e.Peer, e.Subject, ""}, true
	case trace.Evicted:
		return trustMove{act: actEvict, peer: e.Peer, detail: e.Name}, e.Name != trace.EvictedClaims
	}
	return m.moveOfMessage(e)
}

// moveOfMessage classifies an event that sends, delivers or refuses a message.
func (m *trustModel) moveOfMessage(e *trace.Event) (move trustMove, ok bool) {
	said := m.cip(e)
	to, sends := record.Says(e)
	_, hears := record.Heard(e)
	switch {
	case said == nil || said.Sender < 0 || sends && (said.Sender != e.Node || said.external):
		return move, false
	case !sends && !hears:
		return move, m.rules.OnReplay == "malicious" && (e.Reason == trace.Replay || e.Why == "replay")
	case hears, said.Goal == "ask":
		return move, hears
	case e.Type == "INTENT":
		about := m.noticeIn(said)
		return trustMove{about.act, to, about.subject, ""}, true
	case e.Type == "DECISION_SHARE":
		prompt := m.Prompt(e)
		return trustMove{act: actAcknowledge, peer: to}, prompt == nil || m.cip(prompt) == nil || m.cip(prompt).Goal != "ask"
	case said.relayed != nil:
		return trustMove{actPoll, to, said.relayed.Sender, said.fact}, true
	case e.Type == "FACT_PROPOSE":
		return trustMove{act: actPropose, peer: to, detail: said.fact}, true
	}
	return trustMove{act: actAnswer, peer: to}, strings.HasPrefix(e.Type, "FACT_")
}

func changeOf(peer sim.NodeID, kind trust.Event, by string) trustMove {
	if by == "" {
		by = kind.String()
	}
	return trustMove{act: actChange, peer: peer, detail: by}
}

// next returns the current node's next step, if it takes one before its next input and in this
// instant. It accepts and skips the steps that it can't predict.
func (m *trustModel) next() *trustStep {
	for m.failure == nil {
		unread := m.unread[m.n.Node()]
		if len(unread) == 0 || unread[0].act == actInput || unread[0].event.T != m.Now() {
			break
		}
		s := &unread[0]
		if m.predicts(s.trustMove) {
			return s
		}
		if s.act == actPropose && m.nonces[s.said.Request] == nil {
			m.checkProposal(s)
		}
		switch p := m.peer(m.consume().peer); {
		case s.act == actChange:
			m.record(p, s.event)
		case s.act == actPoll && m.Prompt(s.event) != nil && (p.level != trust.Trusted || s.peer == s.subject):
			m.forbid(s)
		}
	}
	return nil
}

func (m *trustModel) isNext(s *trustStep) bool {
	next := m.next()
	return next != nil && next.event == s.event
}

// consume accepts the next step.
func (m *trustModel) consume() *trustStep {
	unread := &m.unread[m.n.Node()]
	m.latest, *unread = &(*unread)[0], (*unread)[1:]
	m.peer(m.latest.peer).Note(m.latest.event)
	return m.latest
}

// expect requires a step, and returns it. It returns nil if the step is missing or can't be predicted.
// grounds are the earlier events that make the step due.
func (m *trustModel) expect(rule string, want trustMove, grounds ...*trace.Event) *trustStep {
	if !m.predicts(want) {
		return nil
	}
	unread, later := m.unread[m.n.Node()], m.indexOf(want)
	if later > 0 && m.stores && unread[later].event.Kind == trace.EnvelopeSent { // a message that enters a store is recorded last
		s := unread[later]
		copy(unread[1:], unread[:later])
		unread[0] = s
	}
	s := m.next()
	if s != nil && s.trustMove == want {
		return m.consume()
	}
	p := m.peer(want.peer)
	switch {
	case s != nil && m.pollOf(s) != nil && slices.Contains(m.pollOf(s).answered, m.peer(s.peer)):
		m.forbid(s)
	case s != nil && s.act == actPoll && want.act == actPoll && s.subject == want.subject && s.detail == want.detail:
		m.fail(p, "R15", s.event, "%s polls %s about %s's statement on %s, but the next peer in rank order is %s",
			m.Name(p.Node()), m.Name(s.peer), m.Name(s.subject), s.detail, m.Name(want.peer)).Given("ties trust.quorum").Since(m.groundsFor(want, grounds)...)
	case s != nil && (later > 0 || s.act == want.act):
		if later > 0 { // it is not missing, so the other step is wrong
			p, rule = m.peer(s.peer), m.ruleAgainst(s)
		}
		m.fail(p, rule, s.event, "%s must %s, but its next step is to %s", m.Name(p.Node()), m.words(want), m.words(s.trustMove)).Since(m.groundsFor(want, grounds)...)
	default:
		m.reportMissing(rule, want, grounds...)
	}
	return nil
}

// groundsFor completes the earlier events that make a step due.
func (m *trustModel) groundsFor(want trustMove, given []*trace.Event) []*trace.Event {
	all := slices.Concat([]*trace.Event{m.input}, given, []*trace.Event{m.peer(want.peer).since})
	return slices.DeleteFunc(all, func(e *trace.Event) bool { return e == nil })
}

// reportMissing reports a missing step.
func (m *trustModel) reportMissing(rule string, want trustMove, grounds ...*trace.Event) {
	if grounds = m.groundsFor(want, grounds); m.aged != nil && want.act == actChange {
		rule, grounds = "T22", append(grounds, m.aged.since)
		if want.detail == "warnings" {
			rule = "T21"
		}
	}
	m.fail(m.peer(want.peer), rule, append(grounds, m.n.up)[0], "%s does not %s at %v, although %s", m.Name(m.n.Node()), m.words(want), m.Now(),
		cmp.Or(trustRules[rule].although, "it has accepted the proposal")).Given(trustRules[rule].settings).Since(grounds...)
}

// indexOf returns the position of a step that the current node takes before its next input and in this
// instant, or -1. Messages enter a store only after a segment has delivered all of its own.
func (m *trustModel) indexOf(want trustMove) int {
	for i := range m.unread[m.n.Node()] {
		switch s := &m.unread[m.n.Node()][i]; {
		case s.logged != nil, s.event.T != m.Now():
			return -1
		case s.act == actInput && !(m.stores && (s.event.Kind == trace.SessionDeliver || s.event.Kind == trace.SessionDrop)):
			return -1
		case s.trustMove == want && !(m.stores && m.followsBlock(s)):
			return i
		}
	}
	return -1
}

// upcoming returns the step that indexOf finds, or nil.
func (m *trustModel) upcoming(want trustMove) *trustStep {
	if i := m.indexOf(want); i >= 0 {
		return &m.unread[m.n.Node()][i]
	}
	return nil
}

// followsBlock reports whether a step is a message that the node drops for a block that is yet to come.
// It is recorded before the earlier messages that entered the store.
func (m *trustModel) followsBlock(s *trustStep) bool {
	if s.event.Kind != trace.EnvelopeSent || m.peer(s.peer).level == trust.Blocked || int(s.event.Seq) == len(m.Events) {
		return false
	}
	next := &m.Events[s.event.Seq]
	return next.ID == s.event.ID && next.Reason == trace.Blocked
}

// ruleAgainst returns the rule that a step breaks if nothing calls for it.
func (m *trustModel) ruleAgainst(s *trustStep) string {
	switch q := slices.IndexFunc(m.n.polls, func(q *factPoll) bool { return q.author.id == s.peer }); {
	case s.act == actAnswer:
		return cmp.Or(rulesByDetail[s.said.reason], "K1")
	case s.detail == "introduction" && m.peer(s.peer).level == trust.Blocked:
		return "T10"
	case s.detail == "contradiction":
		return m.ruleForLie(m.peer(s.peer))
	case s.act == actChange && q >= 0 && slices.ContainsFunc(s.event.Voices, func(id sim.NodeID) bool { return m.peer(id).young }):
		return "T22"
	case s.act == actChange, s.act == actEvict:
		return cmp.Or(rulesByDetail[s.detail], trustActs[s.act].rule)
	case slices.ContainsFunc(m.n.deceptions, func(d deceptionState) bool { return d.act == s.act }):
		return "A20"
	case s.act == actRecordWarning && m.UsesProofs():
		return "T27"
	case s.act == actWarn && m.UsesProofs():
		return "T29"
	}
	return trustActs[s.act].rule
}

// forbid reports a step that nothing calls for.
func (m *trustModel) forbid(s *trustStep) {
	p, rule := m.peer(s.peer), m.ruleAgainst(s)
	m.fail(p, rule, s.event, "%s has no reason to %s, %s", m.Name(p.Node()), m.words(s.trustMove), m.whyNot(p, s)).Given(trustRules[rule].settings).Since(m.Prompt(s.event), p.since)
}

// whyNot describes the state that rules out a step.
func (m *trustModel) whyNot(p *trustPeer, s *trustStep) string {
	q, told := m.pollOf(s), p.told[notice{s.subject, s.act}] > 0
	switch {
	case s.act == actPropose && p.level != trust.Blocked:
		return "since no retry of that proposal is due"
	case s.act == actPoll && q == nil:
		return "since that poll " + cmp.Or(m.peer(s.subject).outcomes[s.detail], "is not open")
	case s.act == actPoll && slices.Contains(q.answered, p):
		return "since that peer has answered this poll, which the node must record"
	case s.act == actPoll && !slices.Contains(q.asked, p) && slices.ContainsFunc(p.requests, func(r *trustRequest) bool { return r.poll == q }):
		return "since the round in which it asked that peer is over, which stops the retries of that question"
	case s.act == actPoll && p.level == trust.Trusted:
		return fmt.Sprintf("since neither a retry nor a round is due; unanswered questions: %d", len(q.asked))
	case told:
		return "since it has done so and no retry is due"
	case s.act == actWarn, s.act == actIntroduce:
		return fmt.Sprintf("while the level of %s is %s and that of %s is %s", m.Name(p.id), p.level, m.Name(s.subject), m.peer(s.subject).level)
	case s.act == actAnswer, s.act == actAcknowledge, s.act == actRecordIntroduction, s.act == actRecordWarning:
		return "since no new, valid message calls for that"
	case s.act == actEvict:
		return "since no entry that is still needed has to make room"
	}
	return m.whyNoEvidence(p, s)
}

// whyNoEvidence describes the evidence that a step lacks, or else the peer's level.
func (m *trustModel) whyNoEvidence(p *trustPeer, s *trustStep) string {
	switch {
	case s.detail == "warnings":
		return fmt.Sprintf("with %d of %d unused warnings from trusted peers of age", len(validVotes(p.warnings)), m.rules.Warners)
	case s.detail == "quorum":
		return fmt.Sprintf("since no open poll has %d such votes from trusted peers of age; it counts %s", m.rules.Quorum, m.voterNames(s.event.Voices))
	case s.detail == "strikes":
		return fmt.Sprintf("after %d of %d strikes", len(p.strikes), m.rules.Strikes)
	case s.act == actChange && trust.Level(s.event.From) != p.level:
		return fmt.Sprintf("and has changed the level from %s to %s without an event", p.level, s.event.From)
	}
	return fmt.Sprintf("while the level of %s is %s", m.Name(p.id), p.level)
}

func (m *trustModel) words(s trustMove) string {
	if s.act == actChange {
		s.detail = fmt.Sprintf("the evidence %q", s.detail)
	}
	return fmt.Sprintf(trustActs[s.act].words, m.Name(s.peer), m.Name(s.subject), s.detail)
}

// fail records the first violation, and returns the finding so that the caller can complete it.
func (m *trustModel) fail(p *trustPeer, rule string, e *trace.Event, format string, args ...any) *finding {
	f := p.Violation(rule, e, format, args...)
	if m.failure == nil {
		m.failure = f
	}
	return f
}

// carries checks a value in a step.
func carries[T comparable](m *trustModel, rule string, s *trustStep, name string, got, want T) {
	if got != want {
		m.fail(m.peer(s.peer), rule, s.event, "%s must %s with %s = %v, but uses %v", m.Name(s.event.Node), m.words(s.trustMove), name, want, got).
			Given(trustRules[rule].settings).Since(m.input)
	}
}
