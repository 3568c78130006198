package mesh

import (
	"meshsim/sim"
	"meshsim/trace"
)

// ProofRecord is a proof against a peer that a node has checked.
type ProofRecord struct {
	From       string            `json:"from,omitempty"` // the warner; "" if the node is the witness
	AtNS       int64             `json:"at_ns"`          // by the node's own clock
	Outcome    ProofOutcome      `json:"outcome"`        // "lies" and "equivocation" convict; any other says why the proof failed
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
