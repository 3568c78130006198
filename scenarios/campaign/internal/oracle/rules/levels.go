package rules

import (
	"meshsim/clock"
	"meshsim/scenarios/build"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// trustTopics are the topics from which judgementModel learns trust levels and which peers are
// authenticated.
var trustTopics = record.Kinds(trace.NodeUp, trace.HandshakeCompleted, trace.Action, trace.TrustUpdated)

// belief is a node's first-hand knowledge of a fact.
type belief struct{ knows, holds bool }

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

// judgementModel tracks the trust levels that a trace reports, for rules that depend on them.
// trustModel checks those levels.
type judgementModel struct {
	*replay
	*knowledge
	levels map[pair]trust.Level
	proven map[pair]bool       // the peer's key is pinned
	ofAge  map[pair]clock.Time // when a trusted peer may vote; anchors have no entry at first
}

func newJudgementModel(r *replay) *judgementModel {
	m := &judgementModel{r, r.knowledgeAtStart(), map[pair]trust.Level{}, map[pair]bool{}, map[pair]clock.Time{}}
	for node := range sim.NodeID(len(r.Mesh.Nodes)) {
		m.trustAnchors(node)
	}
	return m
}

func (m *judgementModel) trustAnchors(node sim.NodeID) {
	for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
		if m.anchors.Has(node, peer) {
			m.levels[pair{node, peer}], m.proven[pair{node, peer}] = trust.Trusted, true
		}
	}
}

// take is followLevels for use with Replay.
func (m *judgementModel) take(e *trace.Event) *finding {
	m.followLevels(e)
	return nil
}

// followLevels updates the trust levels.
func (m *judgementModel) followLevels(e *trace.Event) {
	switch of := (pair{e.Node, e.Peer}); {
	case e.Kind == trace.NodeUp && e.Lose >= trace.LoseState:
		forgetPeers(m.levels, e.Node)
		forgetPeers(m.proven, e.Node)
		forgetPeers(m.ofAge, e.Node)
		m.trustAnchors(e.Node)
	case e.Kind == trace.HandshakeCompleted:
		m.proven[of] = true
	case m.Overrides(e):
		m.proven[of] = false
	case e.Kind == trace.TrustUpdated:
		if m.levels[of] = trust.Level(e.To); m.levels[of] == trust.Trusted {
			m.ofAge[of] = e.T.Add(m.Scenario.Trust.MinAge)
		}
		m.proven[of] = m.proven[of] || trust.Event(e.Evidence) == trust.Handshake
	}
}

// mayVote reports whether a node trusts a peer, and has done so for long enough at a time.
func (m *judgementModel) mayVote(of pair, now clock.Time) bool {
	return m.levels[of] == trust.Trusted && now >= m.ofAge[of]
}
