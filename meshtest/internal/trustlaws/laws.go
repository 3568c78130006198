package trustlaws

// law is the name of a law. Users' tests have these names, so a released one can't change.
type law string

const (
	lawPeers     law = "other peers change nothing"
	lawCrowds    law = "crowds change nothing"
	lawVotes     law = "other votes change nothing"
	lawIDs       law = "the peer's id changes nothing"
	lawClock     law = "the clock changes nothing"
	lawReconnect law = "a peer's restart keeps its record"
	lawRestart   law = "the node's restart keeps the records"
	lawOverride  law = "an override clears the record"
	lawLie       law = "one more lie never helps"
	lawTruth     law = "one more truth never hurts"
	lawNoTrust   law = "no trust without a truth"
	lawNoBlock   law = "no block without a lie"
	lawProof     law = "a proof blocks"
	lawEnough    law = "enough lies block anyone"

	// These have no exceptions, because they are part of trust.Model or of the Rule.
	lawPromise  law = "the promise holds"
	lawIgnores  law = "ignored evidence changes no block"
	lawVolatile law = "the node's restart clears the records, unless they are Stored"
	lawTwice    law = "the same history gives the same levels"
	lawReads    law = "Count and Describe change nothing"
	lawContract law = "the model keeps the contract of trust.Model"
)

// optionalLaws are those that Rule.Except may name.
var optionalLaws = []law{
	lawPeers, lawCrowds, lawVotes, lawIDs, lawClock, lawReconnect, lawRestart,
	lawOverride, lawLie, lawTruth, lawNoTrust, lawNoBlock, lawProof, lawEnough,
}

// breach is a broken law. A node panics with one. If the two nodes disagree, law is "", and the history's steps tell it.
type breach struct {
	law  law
	text string
	view string // what Describe says about the peer
}
