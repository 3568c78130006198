package explain

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"meshsim/internal/protocol/pacing"
	"meshsim/mesh"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/run"
	"meshsim/sim"
	"meshsim/trace"
)

// summaryLines is the number of lines of a counterexample that the summary of a run shows.
const summaryLines = 3

// noteLimit records that a known limit of the trust rules explains the example. The first one is kept.
func (s *trustSurvey) noteLimit(format string, args ...any) {
	if s.limit == "" {
		s.limit = fmt.Sprintf(format, args...)
	}
}

// answer returns the explanation, with the limit and any relevant bottleneck where a summary shows them.
func (s *trustSurvey) answer() []string {
	switch full := s.bottleneck(); {
	case full == "" || len(s.lines) == 0:
	case s.delayed:
		s.lines = slices.Insert(s.lines, 1, full)
	default:
		s.lines = append(s.lines, full)
	}
	if s.limit == "" {
		return s.lines
	}
	return slices.Insert(s.lines, min(summaryLines-1, len(s.lines)), s.limit)
}

func (s *trustSurvey) recordOf(x subject) mesh.PeerRecord {
	state := s.world.State(x.node)
	return peerRecord(&state, s.name(x.peer))
}

// noteAccusation names the setting that let an event lower the trust in an honest peer. e may be nil.
func (s *trustSurvey) noteAccusation(e *trace.Event) {
	if e == nil || len(s.rolesOf(e.Peer)) > 0 {
		return
	}
	if e.By == "warnings" {
		s.noteLimit(`%s believed hearsay; with trust.warnings = "proof" (the default), accusations need evidence`, s.name(e.Node))
		return
	}
	s.noteMistakes(subject{e.Node, e.Peer})
}

// noteMistakes says if an honest peer was convicted because it or its judge is mistaken.
func (s *trustSurvey) noteMistakes(x subject) {
	proof := s.recordOf(x).Conviction
	if proof == nil || proof.Outcome != mesh.ProofLies {
		return
	}
	mistaken := x.node
	if strings.HasPrefix(proof.Statements[0].Statement, "not ") {
		mistaken = x.peer
	}
	remedy := `trust.model = "beta" tolerates a few`
	switch {
	case int64(len(proof.Statements)) == s.scenario.Trust.Strikes:
		remedy = "trust.strikes limits them"
	case s.scenario.Trust.Model == "beta":
		remedy = "a higher trust.tolerance allows more"
	case s.otherModel:
		remedy = "the trust model decides how many"
	}
	s.noteLimit(`with trust.warnings = "proof", repeated honest mistakes convict, here %s's (wrong_at); %s`, s.name(mistaken), remedy)
}

// convictions returns the proofs that honest nodes hold against a peer.
func (s *trustSurvey) convictions(peer sim.NodeID) (all []mesh.ProofRecord) {
	for node := range sim.NodeID(len(s.names)) {
		if proof := s.recordOf(subject{node, peer}).Conviction; proof != nil && len(s.rolesOf(node)) == 0 {
			all = append(all, *proof)
		}
	}
	return all
}

// uncheckableFact returns a fact in a proof that the node would have to know, or "".
func (s *trustSurvey) uncheckableFact(node sim.NodeID, proof mesh.ProofRecord) string {
	firstHand := s.world.State(node).FirstHand
	for _, signed := range proof.Statements {
		if proof.Outcome != mesh.ProofEquivocation && !knows(firstHand, signed.Statement) {
			return strings.TrimPrefix(signed.Statement, "not ")
		}
	}
	return ""
}

// noteUnconvinced says why the proofs that other nodes hold have not made a node block an adversary.
func (s *trustSurvey) noteUnconvinced(x subject) {
	node, peer := s.name(x.node), s.name(x.peer)
	convictions := s.convictions(x.peer)
	if len(convictions) == 0 {
		if block := s.lastEvent(func(e *trace.Event) bool { return s.isHonestBlock(e) && e.Peer == x.peer }); block != nil {
			s.noteLimit(`%s blocked %s, but no honest node holds a proof, which trust.warnings = "proof" requires for an accusation`,
				s.name(block.Node), peer)
		}
		return
	}
	canCheck := slices.ContainsFunc(convictions, func(p mesh.ProofRecord) bool { return s.uncheckableFact(x.node, p) == "" })
	switch ignored := ignoredProof(node, s.recordOf(x)); {
	case ignored != "":
		s.noteLimit("%s", ignored)
		return
	case !canCheck:
		s.noteLimit(`%s can't check %q (known_by), so with trust.warnings = "proof" it ignores the proof against %s`,
			node, s.uncheckableFact(x.node, convictions[0]), peer)
		return
	case s.hasHeardProof(x):
		return
	case s.addWaiting(func(r request) bool { return r.kind == pacing.Warning && x == subject{r.to, r.about} }):
	case s.hasIgnorantNode(convictions[0]):
		s.noteLimit(`%s holds no proof against %s, although others do; with trust.warnings = "proof", `+
			`nodes that can't check its facts (known_by) don't pass it on`, node, peer)
	default:
		s.add("%s holds no proof against %s, although others do", node, peer)
	}
	s.addLosses("with accusations or other intents for "+node, func(m *protocolMessage) bool { return m.typ == "INTENT" && m.to == x.node })
}

const pacedLies = "with trust.pacing, a statement or claim is a lie only if its turn comes during the attack"

// noteUnseenLies says if no trust model could have blocked a liar, because none was given one of its lies.
func (s *trustSurvey) noteUnseenLies(peer sim.NodeID) {
	lies := func(a run.AdversaryResult) bool { return a.Behaviour == "lie" || a.Behaviour == "equivocate" }
	if !slices.ContainsFunc(s.rolesOf(peer), lies) {
		return
	}
	if !slices.ContainsFunc(s.rolesOf(peer), func(a run.AdversaryResult) bool { return a.Deceptions > 0 }) {
		s.noteLimit("%s said nothing that it knew to be false; check the domain and times of its [[adversary]] entry", s.name(peer))
		return
	}
	isMistake := func(statement string) bool { return strings.HasPrefix(statement, "not ") }
	for node := range sim.NodeID(len(s.names)) {
		if len(s.rolesOf(node)) > 0 {
			continue
		}
		mayBelieveLies := slices.ContainsFunc(s.world.State(node).FirstHand, isMistake)
		if mayBelieveLies || s.recordOf(subject{node, peer}).Conflicts > 0 {
			return
		}
	}
	forgets := func(e *trace.Event) bool { return losesState(e) && len(s.rolesOf(e.Node)) == 0 }
	unseen := "trust models don't see lost or uncheckable lies, and see false answers only if the liar contradicts itself"
	if effective.Paces(s.scenario) {
		unseen += "; " + pacedLies
	}
	if s.lastEvent(forgets) != nil {
		s.add("no honest node remembers a false proposal by %s, but restarts may have erased one; %s", s.name(peer), unseen)
		return
	}
	s.noteLimit("no honest node judged a false proposal by %s; %s", s.name(peer), unseen)
}

func (s *trustSurvey) isHonestBlock(e *trace.Event) bool {
	return e.Kind == trace.TrustUpdated && e.To == blocked && len(s.rolesOf(e.Node)) == 0
}

// hasHeardProof reports whether a node refused a proof, or blocked the peer before an override.
func (s *trustSurvey) hasHeardProof(x subject) bool {
	refused := slices.ContainsFunc(s.recordOf(x).FailedProofs, func(p mesh.ProofRecord) bool { return p.Outcome != mesh.ProofEmpty })
	return refused || slices.ContainsFunc(s.trustChanges(x.node, x.peer, math.MaxUint64), s.isHonestBlock)
}

func (s *trustSurvey) hasIgnorantNode(proof mesh.ProofRecord) bool {
	for node := range sim.NodeID(len(s.names)) {
		if len(s.rolesOf(node)) == 0 && s.uncheckableFact(node, proof) != "" {
			return true
		}
	}
	return false
}

// noteDeception names the setting that let a node accept a false claim.
func (s *trustSurvey) noteDeception(x subject) {
	if effective.Proofs(s.scenario) && s.level(x) != "blocked" {
		s.noteUnconvinced(x)
	}
}
