package rules

import (
	"cmp"
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/trust"
)

// The part of trustModel for docs/spec/protocols.md, "Proofs".

// The limits of a dossier.
const (
	maxKeptLies   = 64
	maxKeptProofs = 8
)

// dossier holds the signed statements that a node keeps against a peer.
type dossier struct {
	lies, opposites []*cipText
	proofs          [][]*cipText
	forgivenAt      *clock.Time // by the node's clock
}

func (d *dossier) addLie(s *cipText) {
	if len(d.lies) == maxKeptLies {
		oldest := max(0, slices.IndexFunc(d.lies, func(old *cipText) bool { return old.fact == s.fact }))
		d.lies = slices.Delete(d.lies, oldest, oldest+1)
	}
	d.lies = append(d.lies, s)
}

// lacks reports whether a proof is worth keeping beside the earlier ones.
func (d *dossier) lacks(proof []*cipText) bool {
	needed := factsToCheck(proof)
	for _, held := range d.proofs {
		if !slices.ContainsFunc(factsToCheck(held), func(fact string) bool { return !slices.Contains(needed, fact) }) {
			return false
		}
	}
	return len(d.proofs) < maxKeptProofs
}

// factsToCheck returns the facts that a node must know to accept a proof.
func factsToCheck(proof []*cipText) (facts []string) {
	for _, s := range proof {
		if s.fact == proof[0].fact && s.holds != proof[0].holds {
			return nil
		}
		facts = append(facts, s.fact)
	}
	return facts
}

// liesToConvict returns the number of lies in a proof. The table of evidence blocks a trusted peer at the second.
func (m *trustModel) liesToConvict() int {
	if m.rules.Strikes == 1 {
		return 1
	}
	return 2
}

// proofIn returns the statements that convict a peer at the current node, or nil.
func (m *trustModel) proofIn(statements []*cipText, p *trustPeer) []*cipText {
	type position struct {
		fact                 string
		incarnation, version int64
		holds                bool
	}
	taken, counted := map[position]*cipText{}, map[string]bool{}
	var lies []*cipText
	for _, s := range statements {
		if !m.binds(s, p) {
			continue
		}
		if opposite := taken[position{s.fact, s.Incarnation, s.version, !s.holds}]; opposite != nil {
			return []*cipText{opposite, s}
		}
		own := position{s.fact, s.Incarnation, s.version, s.holds}
		taken[own] = cmp.Or(taken[own], s)
		if s.wireType == "FACT_PROPOSE" && !counted[s.Request] && m.contradicts(&heardStatement{cipText: s}) {
			counted[s.Request] = true
			lies = append(lies, s)
		}
	}
	if len(lies) < m.liesToConvict() {
		return nil
	}
	return lies[len(lies)-m.liesToConvict():]
}

// binds reports whether a message is a statement for which a peer must answer.
func (m *trustModel) binds(s *cipText, p *trustPeer) bool {
	pinned := cmp.Or(p.key, p.releasedKey, m.firstKey[p.id])
	signed := s.Sender == p.id && !s.unsigned && cmp.Or(s.Fingerprint, pinned) == pinned
	states := s.wireType == "FACT_PROPOSE" && s.relayed == nil || asserts(s.wireType, s.reason)
	return signed && states && (p.forgivenAt == nil || s.Timestamp > *p.forgivenAt)
}

// assembleProof keeps the proof that the node has witnessed against a newly blocked peer, if any.
func (m *trustModel) assembleProof(p *trustPeer) {
	if !m.UsesProofs() || p.proofs != nil {
		return
	}
	if proof := m.proofIn(slices.Concat(p.opposites, p.lies), p); proof != nil {
		p.proofs = append(p.proofs, proof)
	}
}

// getsProof handles a warning from an authenticated peer.
func (m *trustModel) getsProof(from, subject *trustPeer, said *cipText) {
	proof := m.proofIn(said.proof, subject)
	if proof == nil || !subject.lacks(proof) {
		return
	}
	m.expect("T27", trustMove{actRecordWarning, from.id, subject.id, ""})
	if subject.level == trust.Blocked || !m.backs(subject.id) {
		subject.proofs = append(subject.proofs, proof)
		m.weigh(subject, evidence{rule: "T27", kind: trust.Malicious, by: "proof"})
		m.spread(subject)
	}
}

// awaitsSecondLie reports whether a peer's latest lie must not block it.
func (m *trustModel) awaitsSecondLie(p *trustPeer) bool {
	return m.UsesProofs() && p.level == trust.Probing && len(p.lies) < m.liesToConvict()
}

// passProof expects the proof against a subject to be sent to a peer, if that is due.
func (m *trustModel) passProof(to, subject *trustPeer) {
	listens := to.level == trust.Trusted || to.level != trust.Blocked && to.key != ""
	about := notice{subject.id, actWarn}
	for i := range subject.proofs {
		inReach := subject.caught && i == 0 || m.Mesh.Link(to.Node(), to.id) != nil && !m.AwayIn(m.step, to.Node(), to.id)
		if listens && inReach && m.isNews(to, about, int64(i+1)) {
			m.recommend("T29", to, about, nil)
		}
	}
}

// proofFor returns the statements for a new warning that a rule calls for.
func proofFor(rule string, to, subject *trustPeer) []*cipText {
	switch {
	case rule == "T29": // passProof has just counted it
		return subject.proofs[to.told[notice{subject.id, actWarn}]-1]
	case subject.proofs != nil:
		return subject.proofs[0]
	}
	return subject.lies
}

func messageIDs(messages []*cipText) string {
	var ids []string
	for _, s := range messages {
		ids = append(ids, s.ID)
	}
	return "[" + strings.Join(ids, " ") + "]"
}
