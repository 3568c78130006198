package rules

import (
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/build"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// judgements recomputes how nodes answer statements, and how they immediately update their trust in
// the authors. See docs/protocols.md, "Facts" and "Trust".
func judgements(r *replay) *finding {
	if len(r.Scenario.Knowledge.Facts) == 0 {
		return nil
	}
	m := newJudgementModel(r)
	return r.followHonest(trustTopics|record.HeardCIP, m.take)
}

// trustTopics are the topics from which judgementModel learns trust levels and which peers are
// authenticated.
var trustTopics = record.Kinds(trace.NodeUp, trace.HandshakeCompleted, trace.Action, trace.TrustUpdated)

// belief is a node's first-hand knowledge of a fact.
type belief struct{ knows, holds bool }

type assertion struct {
	version, incarnation int64
	holds                bool
}

// peerFact is a fact that a node hears of from a peer.
type peerFact struct {
	node, peer sim.NodeID
	fact       string
}

// knowledge holds the nodes' beliefs and trust anchors at the start of the scenario.
type knowledge struct {
	anchors trace.Anchors
	domains map[string]string // by fact
	beliefs map[string][]belief
}

// knowledgeAtStart returns the run's initial knowledge. The caller must not modify it.
func (r *replay) knowledgeAtStart() *knowledge {
	k := &knowledge{anchors: r.Scenario.Anchors(r.Mesh), domains: map[string]string{}, beliefs: map[string][]belief{}}
	b := &build.Builder{Scenario: (*schema.Scenario)(r.Scenario), Mesh: r.Mesh}
	for i := range r.Scenario.Knowledge.Facts {
		f := &r.Scenario.Knowledge.Facts[i]
		k.domains[f.ID] = f.Domain
		for _, known := range b.Beliefs(f) {
			k.beliefs[f.ID] = append(k.beliefs[f.ID], belief{known != 0, known == 1})
		}
	}
	return k
}

type judgementModel struct {
	*replay
	*knowledge
	levels   map[[2]sim.NodeID]trust.Level // by node and peer
	proven   map[[2]sim.NodeID]bool        // the peer has answered a challenge
	ofAge    map[pair]clock.Time           // when a trusted peer may vote; anchors have no entry at first
	renewed  map[sim.NodeID]bool           // nodes that restarted with a new key
	said     map[peerFact]assertion
	refuted  map[[2]sim.NodeID][]string   // proposals that counted against the peer
	perhaps  map[string]bool              // early proposals that may have counted; a node keeps only some
	verified map[peerFact]int64           // newest version that verified the peer
	early    map[[2]sim.NodeID][]*cipText // statements from before the peer answered a challenge
}

func newJudgementModel(r *replay) *judgementModel {
	m := &judgementModel{
		replay: r, knowledge: r.knowledgeAtStart(), levels: map[[2]sim.NodeID]trust.Level{}, proven: map[[2]sim.NodeID]bool{},
		renewed: map[sim.NodeID]bool{}, said: map[peerFact]assertion{}, refuted: map[[2]sim.NodeID][]string{}, verified: map[peerFact]int64{}, early: map[[2]sim.NodeID][]*cipText{},
		perhaps: map[string]bool{}, ofAge: map[pair]clock.Time{},
	}
	for node := range sim.NodeID(len(r.Mesh.Nodes)) {
		m.trustAnchors(node)
	}
	return m
}

// forget resets a node to its initial state.
func (m *judgementModel) forget(node sim.NodeID) {
	for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
		delete(m.proven, pair{node, peer})
		delete(m.levels, pair{node, peer})
		delete(m.ofAge, pair{node, peer})
		delete(m.refuted, pair{node, peer})
		m.forgetPeer(node, peer)
	}
	m.trustAnchors(node)
}

func (m *judgementModel) trustAnchors(node sim.NodeID) {
	for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
		if m.anchors.Has(node, peer) {
			m.levels[pair{node, peer}], m.proven[pair{node, peer}] = trust.Trusted, true
		}
	}
}

// forgetPeer discards a peer's statements.
func (m *judgementModel) forgetPeer(node, peer sim.NodeID) {
	delete(m.early, [2]sim.NodeID{node, peer})
	if m.Scenario.Trust.Strikes == 0 { // with strikes, a forgiven lie never counts again
		delete(m.refuted, pair{node, peer})
	}
	for fact := range m.domains {
		delete(m.said, peerFact{node, peer, fact})
		delete(m.verified, peerFact{node, peer, fact})
	}
}

// proves records that a peer answered a challenge. Its earlier statements count from now on.
func (m *judgementModel) proves(pair [2]sim.NodeID) {
	m.proven[pair] = true
	for _, p := range m.early[pair] {
		if own := m.beliefs[p.fact][pair[0]]; own.knows && own.holds != p.holds {
			m.perhaps[p.request] = true
		} else if own.knows {
			fact := peerFact{pair[0], pair[1], p.fact}
			m.verified[fact] = max(m.verified[fact], p.version)
		}
	}
	delete(m.early, pair)
}

func (m *judgementModel) take(e *trace.Event) *finding {
	pair := [2]sim.NodeID{e.Node, e.Peer}
	switch e.Kind {
	case trace.NodeUp:
		if m.renewed[e.Node] = m.renewed[e.Node] || e.Lose == trace.LoseIdentity; e.Lose >= trace.LoseState {
			m.forget(e.Node)
		}
		return nil
	case trace.HandshakeCompleted:
		m.proves(pair)
	case trace.Action:
		if m.Overrides(e) {
			m.proven[pair] = false
			m.forgetPeer(e.Node, e.Peer)
		}
	case trace.TrustUpdated:
		if m.levels[pair] = trust.Level(e.To); m.levels[pair] == trust.Trusted {
			m.ofAge[pair] = e.T.Add(m.Scenario.Trust.MinAge)
		}
		if trust.Event(e.Evidence) == trust.Handshake {
			m.proves(pair)
		}
		for fact := range m.domains {
			if trust.Event(e.Evidence) == trust.Decay { // the next true statement verifies the peer again
				delete(m.verified, peerFact{e.Node, e.Peer, fact})
			}
		}
	}
	if _, ok := record.Heard(e); ok && e.Type == "FACT_PROPOSE" {
		return m.judges(e)
	}
	return nil
}

// mayVote reports whether a node trusts a peer, and has done so for long enough at a time.
func (m *judgementModel) mayVote(of pair, now clock.Time) bool {
	return m.levels[of] == trust.Trusted && now >= m.ofAge[of]
}

// judges checks the response to a statement, and the resulting trust changes.
func (m *judgementModel) judges(e *trace.Event) *finding {
	p := m.cip(e)
	if p == nil || m.beliefs[p.fact] == nil {
		return nil
	}
	from := p.sender // the author, even if another node replays the message
	if from < 0 || m.renewed[from] || !m.Honest(from) && m.concludes(e, from, trust.Malicious) {
		return nil
	}
	own := m.beliefs[p.fact][e.Node]
	if p.relayed != nil {
		return m.answersRelayed(e, from, own, p)
	}
	pair, fact := [2]sim.NodeID{e.Node, from}, peerFact{e.Node, from, p.fact}
	if before, ok := m.said[fact]; ok && m.proven[pair] && before.version == p.version && before.incarnation == p.incarnation && before.holds != p.holds {
		if !m.concludes(e, from, trust.Malicious) && m.levels[pair] != trust.Blocked {
			return object(e, "%s does not block %s, which contradicted its earlier statement about %s", m.Name(e.Node), m.Name(from), p.fact)
		}
		return nil
	}
	if o := m.answers(e, from, own, p.fact, p.holds); o != nil {
		return o
	}
	if !m.proven[pair] {
		m.early[pair] = append(m.early[pair], p)
		return nil
	}
	if before, ok := m.said[fact]; !ok || p.incarnation > before.incarnation || p.incarnation == before.incarnation && p.version > before.version {
		m.said[fact] = assertion{p.version, p.incarnation, p.holds}
	}
	return m.concludesFromOwn(e, from, own, p)
}

// concludesFromOwn checks how a node updates trust after a statement about a fact that it knows at
// first hand.
func (m *judgementModel) concludesFromOwn(e *trace.Event, from sim.NodeID, own belief, p *cipText) *finding {
	pair := [2]sim.NodeID{e.Node, from}
	fact, level := peerFact{e.Node, from, p.fact}, m.levels[pair]
	switch {
	case own.knows && own.holds != p.holds:
		again := slices.Contains(m.refuted[pair], p.request)
		m.refuted[pair] = append(m.refuted[pair], p.request)
		if want := !again && (level == trust.Probing || level == trust.Trusted); want != m.concludes(e, from, trust.Conflict) && (again || !m.perhaps[p.request]) {
			return object(e, "%s knows that %s is wrong about %s; conflict recorded: %v; expected at level %s: %v", m.Name(e.Node), m.Name(from), p.fact, !want, level, want)
		}
	case own.knows && m.Scenario.Trust.Verify != "quorum":
		again := m.verified[fact] >= p.version
		m.verified[fact] = max(m.verified[fact], p.version)
		if want := !again && level == trust.Probing; want && !m.concludes(e, from, trust.Verified) {
			return object(e, "%s knows that %s is right about %s, but does not trust it", m.Name(e.Node), m.Name(from), p.fact)
		}
	}
	return nil
}

// concludes reports whether e changes the trust in a peer, with the given kind of evidence.
func (m *judgementModel) concludes(e *trace.Event, peer sim.NodeID, by trust.Event) bool {
	for effect := range m.CausedBy(e) {
		if effect.Kind == trace.TrustUpdated && effect.Peer == peer && trust.Event(effect.Evidence) == by {
			return true
		}
	}
	return false
}

// answers checks the response to a statement.
func (m *judgementModel) answers(e *trace.Event, to sim.NodeID, own belief, fact string, holds bool) *finding {
	want, why := "FACT_CHALLENGE", "cannot_verify"
	switch {
	case own.knows && own.holds == holds:
		want, why = "FACT_CONFIRM", ""
	case own.knows:
		why = "conflict"
	case m.knowsOfDomain(e.Node, m.domains[fact]):
		why = "insufficient_evidence"
	}
	return m.answersWith(e, to, want, why)
}

func (m *judgementModel) answersWith(e *trace.Event, to sim.NodeID, want, why string) *finding {
	var got []string
	for _, typ := range []string{"FACT_CONFIRM", "FACT_CHALLENGE", "FACT_REJECT"} {
		for _, a := range m.Replies(e, to, typ) {
			if said := m.cip(a); said != nil && typ == "FACT_CHALLENGE" && said.reason != why {
				return object(a, "%s challenges a statement from %s with the reason %q; expected: %q", m.Name(e.Node), m.Name(to), said.reason, why)
			}
			got = append(got, typ)
		}
	}
	if !slices.Equal(got, []string{want}) {
		return object(e, "%s answers a statement from %s with %v; expected: %s", m.Name(e.Node), m.Name(to), got, want)
	}
	return nil
}

// knowsOfDomain reports whether a node knows any fact of a domain.
func (m *judgementModel) knowsOfDomain(node sim.NodeID, domain string) bool {
	for fact, of := range m.domains {
		if of == domain && m.beliefs[fact][node].knows {
			return true
		}
	}
	return false
}

// answersRelayed checks the response to a statement that a peer relays for a vote.
func (m *judgementModel) answersRelayed(e *trace.Event, from sim.NodeID, own belief, p *cipText) *finding {
	author := p.relayed.sender
	if author < 0 || !m.Honest(author) || m.renewed[author] {
		return nil
	}
	if m.levels[[2]sim.NodeID{e.Node, author}] == trust.Blocked {
		return m.answersWith(e, from, "FACT_REJECT", "")
	}
	return m.answers(e, from, own, p.fact, p.relayed.holds)
}
