package mesh

import (
	"slices"

	"meshsim/sim"
	"meshsim/trace"
)

// ProofOutcome says how a proof convicted a peer, or why it or one of its statements didn't count.
type ProofOutcome string

// The first two outcomes are convictions. A failed proof has the first of the others that applies.
const (
	ProofLies         ProofOutcome = "lies"          // enough proposals contradict the node's knowledge
	ProofEquivocation ProofOutcome = "equivocation"  // two statements contradict each other
	ProofExcused      ProofOutcome = "excused"       // the proof holds, but the node's model tolerates it, or the node colludes
	ProofUnknownFact  ProofOutcome = "unknown_fact"  // the node doesn't know the fact at first hand
	ProofForgiven     ProofOutcome = "forgiven"      // signed before an override
	ProofWrongKey     ProofOutcome = "wrong_key"     // not signed with the key that the node has pinned
	ProofBadSignature ProofOutcome = "bad_signature" // altered or unsigned
	ProofWrongAuthor  ProofOutcome = "wrong_author"  // by another node
	ProofAgrees       ProofOutcome = "agrees"        // matches the node's knowledge
	ProofRepeated     ProofOutcome = "repeated"      // a copy or retry of a proposal that has counted
	ProofNoProposal   ProofOutcome = "no_proposal"   // a poll's question, an answer or another message
	ProofTooFew       ProofOutcome = "too_few"       // all statements are false, but the rules tolerate that many
	ProofEmpty        ProofOutcome = "empty"         // the warning carried no readable statement
)

// mainFlaw returns why a proof failed, given the flaws of its statements.
func mainFlaw(flaws []ProofOutcome) ProofOutcome {
	if len(flaws) == 0 {
		return ProofEmpty
	}
	for _, flaw := range []ProofOutcome{
		ProofUnknownFact, ProofForgiven, ProofWrongKey, ProofBadSignature, ProofWrongAuthor, ProofAgrees, ProofRepeated, ProofNoProposal,
	} {
		if slices.Contains(flaws, flaw) {
			return flaw
		}
	}
	return ProofTooFew
}

// ProofRecord is a proof against a peer that a node has checked.
type ProofRecord struct {
	From       string            `json:"from,omitempty"` // the warner; "" if the node is the witness
	AtNS       int64             `json:"at_ns"`          // by the node's own clock
	Outcome    ProofOutcome      `json:"outcome"`
	Statements []SignedStatement `json:"statements,omitempty"`
}

// SignedStatement is a message that is held against a peer.
type SignedStatement struct {
	ID          string       `json:"id"` // its msg_id
	Type        string       `json:"type"`
	Author      string       `json:"author"`
	To          string       `json:"to"`
	Statement   string       `json:"statement"` // the fact's id, with "not " before it if denied
	Version     uint64       `json:"version"`
	Incarnation uint64       `json:"incarnation"`
	SignedNS    int64        `json:"signed_ns"`      // by the author's clock
	Flaw        ProofOutcome `json:"flaw,omitempty"` // "" if it counts
}

// recordCharges adds the statements that are held against a peer to its record.
func (j *Judgement) recordCharges(d *PeerRecord, f *charges) {
	d.Lies = j.signedStatements(f.lies)
	if f.convictions != nil {
		d.Conviction = new(j.proofRecord(f.convictions[0]))
	}
	for _, t := range f.failed {
		d.FailedProofs = append(d.FailedProofs, j.proofRecord(t))
	}
}

func (j *Judgement) proofRecord(t *trial) ProofRecord {
	r := ProofRecord{AtNS: int64(t.at), Outcome: t.outcome, Statements: j.signedStatements(t.statements)}
	if t.from != sim.NoNode {
		r.From = j.h.Codec.names[t.from]
	}
	for i, flaw := range t.flaws {
		r.Statements[i].Flaw = flaw
	}
	return r
}

func (j *Judgement) signedStatements(messages []*cipMessage) (all []SignedStatement) {
	names := j.h.Codec.names
	for _, m := range messages {
		s := SignedStatement{
			ID: trace.EnvelopeID(m.id).String(), Type: m.typ, Author: names[m.sender], To: names[m.receiver],
			Incarnation: m.incarnation, SignedNS: int64(m.timestamp),
		}
		if m.fact != nil {
			s.Statement, s.Version = m.fact.about.ID, m.fact.version
			if !m.fact.holds {
				s.Statement = "not " + s.Statement
			}
		}
		all = append(all, s)
	}
	return all
}
