package trust

// Level is how far a node trusts a peer.
type Level uint8

// These are the levels.
const (
	Unknown Level = iota
	Probing
	Trusted
	Blocked
	levelCount
)

var levelNames = [levelCount]string{"unknown", "probing", "trusted", "blocked"}

func (l Level) String() string { return levelNames[l] }

// Event is a kind of evidence.
type Event uint8

// These are the kinds of evidence. See docs/spec/protocols.md, "Trust", for what counts as
// each.
const (
	Handshake    Event = iota // the peer answered a challenge
	Introduction              // a trusted peer introduced the peer
	Verified                  // a fact that the peer signed was confirmed
	Conflict                  // a fact that the peer signed was contradicted
	Malicious                 // the peer provably lied, as by equivocation
	Override                  // an operator forgave the peer
	Decay                     // nothing was heard of the peer for long
	Block                     // an operator blocked the peer
	eventCount
)

var eventNames = [eventCount]string{"handshake", "introduction", "verified", "conflict", "malicious", "override", "decay", "block"}

func (e Event) String() string { return eventNames[e] }

// transitions is the table of the state machine. By decision, verified does not move an
// unknown or blocked peer, and only override leads out of blocked.
var transitions = [levelCount][eventCount]Level{
	//        Handshake Introduction Verified Conflict Malicious Override Decay Block
	Unknown: {Probing, Probing, Unknown, Unknown, Blocked, Unknown, Unknown, Blocked},
	Probing: {Probing, Probing, Trusted, Blocked, Blocked, Probing, Probing, Blocked},
	Trusted: {Trusted, Trusted, Trusted, Probing, Blocked, Trusted, Probing, Blocked},
	Blocked: {Blocked, Blocked, Blocked, Blocked, Blocked, Probing, Blocked, Blocked},
}

// Next returns the level after an event.
func Next(from Level, e Event) Level { return transitions[from][e] }
