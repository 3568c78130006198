package explain

import (
	"fmt"

	"meshsim/clock"
	"meshsim/mesh"
)

// proofFlaws apply both to a proof and to one of its statements.
var proofFlaws = map[mesh.ProofOutcome]string{
	mesh.ProofLies:         "statements that contradict first-hand knowledge",
	mesh.ProofEquivocation: "statements that contradict each other",
	mesh.ProofExcused:      "the receiver's trust model or collusion excuses the peer",
	mesh.ProofUnknownFact:  "the receiver doesn't know the fact first-hand",
	mesh.ProofForgiven:     "the statement predates an override",
	mesh.ProofWrongKey:     "the receiver has not pinned the signing key",
	mesh.ProofBadSignature: "the signature is invalid",
	mesh.ProofWrongAuthor:  "another node made the statement",
	mesh.ProofAgrees:       "the statement matches the receiver's knowledge",
	mesh.ProofRepeated:     "a copy of a statement doesn't count again",
	mesh.ProofNoProposal:   "the message is not the peer's own proposal",
	mesh.ProofTooFew:       "it has too few false statements for the trust model",
	mesh.ProofEmpty:        `it has no signed statement, which trust.warnings = "proof" requires`,
}

// ProofLines lists the statements that convicted a peer, or else says why each warning about it failed.
func ProofLines(d *mesh.PeerRecord) (lines []string) {
	if p := d.Conviction; p != nil {
		source := "witnessed directly"
		if p.From != "" {
			source = "passed on by " + p.From
		}
		return withStatements(fmt.Sprintf("convicted by %s, %s", proofFlaws[p.Outcome], source), p)
	}
	for _, p := range d.FailedProofs {
		title := fmt.Sprintf("the accusation by %s did not convict %s: %s", p.From, d.Peer, proofFlaws[p.Outcome])
		lines = append(lines, withStatements(title, &p)...)
	}
	return lines
}

func withStatements(title string, p *mesh.ProofRecord) []string {
	lines := []string{title}
	for _, s := range p.Statements {
		line := fmt.Sprintf("  %s told %s %q (version %d), dated %v", s.Author, s.To, s.Statement, s.Version, clock.Time(s.SignedNS))
		if s.Flaw != "" {
			line += "; not counted: " + proofFlaws[s.Flaw]
		}
		lines = append(lines, line)
	}
	return lines
}
