package rules

import (
	"meshsim/fuzz/oracle/record"
	"meshsim/selfcheck/cipmodel"
	"meshsim/selfcheck/routemodel"
)

// Rule is an oracle that only reads a run's events and payloads.
type Rule struct {
	Name, Doc string
	model     func(*replay) *finding
}

// Check returns the first violation in a run, or nil.
func (r Rule) Check(run *record.Run) *record.Finding { return r.model(newReplay(run)) }

// ofRun adapts a model from another package.
func ofRun(model func(*record.Run) *finding) func(*replay) *finding {
	return func(r *replay) *finding { return model(r.Run) }
}

// All lists the rules in the order in which they are checked.
var All = []Rule{
	{"encoding", "messages have new ids, are canonical JSON, have the members that their type requires, and state the correct sender, time and size", encoding},
	{"registry", "nodes keep initial and discovered peers until the entries expire, and announce themselves on schedule", cipRule(cipmodel.Registry)},
	{"forwarding", "nodes deliver, forward or drop each packet according to the forwarding rules, and send it to the next hops that their strategy selects", ofRun(routemodel.Forwarding)},
	{"rate_limit", "nodes drop exactly the packets that exceed a neighbour's rate limit", ofRun(routemodel.RateLimit)},
	{"routes", "under link_state and distance_vector, nodes send exactly the hellos, adverts and requests that are due, and select the routes that these imply", ofRun(routemodel.Routes)},
	{"adaptive", "under adaptive routing, nodes send to the neighbour with the best estimate or flood, and acknowledge exactly the packets that they can prove to have arrived", ofRun(routemodel.Adaptive)},
	{"segments", "sessions send, acknowledge, retransmit and deliver exactly as a reference model says, within their credit, congestion window and pacing", segments},
	{"queues", "sessions drop messages only when full and according to their policy, and send heartbeats, close and reopen on schedule", queues},
	{"validity", "CIP messages describe their sender correctly, and nodes refuse stale, replayed and forged ones, but no others", cipRule(cipmodel.Validity)},
	{"pacing", "with trust.pacing, nodes pause after each request, and are not idle while one waits", turns},
	{"handshakes", "nodes start handshakes when they must, and send exactly the messages that the state table gives, on time", cipRule(cipmodel.Handshakes)},
	{"retries", "nodes retry unanswered proposals, introductions and warnings with exponential backoff, and stop after a response or the last attempt", cipRule(cipmodel.Retries)},
	{"statements", "nodes propose only facts that they know, liars say the opposite while they are active, and slanderers, introducers and sybils approach each peer once", trustRule("statements")},
	{"collusion", "colluding liars confirm each other's proposals and claims, and hold no evidence against each other", collusion},
	{"judgements", "nodes answer statements according to their knowledge, and update trust immediately", trustRule("judgements")},
	{"polls", "nodes poll their trusted peers in rank order, twice the quorum per round, and decide as soon as a quorum agrees", trustRule("polls")},
	{"decay", "trust decays after the configured period of silence, and no earlier", decay},
	{"blocks", "nodes block a peer immediately when an action tells them to", trustRule("blocks")},
	{"strikes", "nodes block a peer at the configured number of unexpired strikes, and no earlier", trustRule("strikes")},
	{"vote_age", "nodes count only the votes of peers that they have trusted for the minimum age", voteAge},
	{"recommendations", "nodes send each warning and introduction once and when it is due, and count, store and relay those that they receive", trustRule("recommendations")},
	{"claim_rules", "nodes decide and answer claims according to the claim rules, vote according to their knowledge, and retry their own claims until they are answered", claims},
	{"rounds", "nodes poll exactly the peers whose turn it is about a waiting claim, after each verification timeout or pause", rounds},
	{"consent", "nodes answer consent requests and update subscribers according to their human's state, and withhold what consent doesn't cover", consent},
	{"records", "nodes store every new record, ask their peers in turn and on schedule, and answer a sync request with the next records in their log", records},
	{"replies", "applications answer each request exactly once", replies},
	{"forgeries", "sinkholes advertise false routes while they are active, and only then", ofRun(routemodel.Forgeries)},
	{"misdeeds", "adversaries misbehave exactly as and when the scenario specifies, and no node accepts a packet that they altered", misdeeds},
	{"rejoins", "an adversary's ids run one after another, on schedule and with the links of the first", rejoins},
}
