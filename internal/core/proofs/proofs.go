// Package proofs names the outcomes of checking a proof against a peer.
package proofs

import "slices"

// Outcome says how a proof convicted a peer, or why it or one of its statements didn't count.
type Outcome string

// The first two outcomes are convictions. A failed proof has the first of the others that applies.
const (
	Lies         Outcome = "lies"          // enough proposals contradict the node's knowledge
	Equivocation Outcome = "equivocation"  // two statements contradict each other
	Excused      Outcome = "excused"       // the proof holds, but the node's model tolerates it, or the node colludes
	UnknownFact  Outcome = "unknown_fact"  // the node doesn't know the fact at first hand
	Forgiven     Outcome = "forgiven"      // signed before an override
	WrongKey     Outcome = "wrong_key"     // not signed with the key that the node has pinned
	BadSignature Outcome = "bad_signature" // altered or unsigned
	WrongAuthor  Outcome = "wrong_author"  // by another node
	Agrees       Outcome = "agrees"        // matches the node's knowledge
	Repeated     Outcome = "repeated"      // a copy or retry of a proposal that has counted
	NoProposal   Outcome = "no_proposal"   // a poll's question, an answer or another message
	TooFew       Outcome = "too_few"       // all statements are false, but the rules tolerate that many
	Empty        Outcome = "empty"         // the warning carried no readable statement
)

// MainFlaw returns why a proof failed, given the flaws of its statements.
func MainFlaw(flaws []Outcome) Outcome {
	if len(flaws) == 0 {
		return Empty
	}
	for _, flaw := range []Outcome{
		UnknownFact, Forgiven, WrongKey, BadSignature, WrongAuthor, Agrees, Repeated, NoProposal,
	} {
		if slices.Contains(flaws, flaw) {
			return flaw
		}
	}
	return TooFew
}
