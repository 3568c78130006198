package mesh

import "slices"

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

// MainFlaw returns why a proof failed, given the flaws of its statements.
func MainFlaw(flaws []ProofOutcome) ProofOutcome {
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
