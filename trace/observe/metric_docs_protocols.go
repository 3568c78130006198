package observe

import "maps"

func init() { maps.Copy(MetricDocs, protocolMetricDocs) }

// protocolMetricDocs is the part of MetricDocs about handshakes, trust, claims and memory.
var protocolMetricDocs = map[string]string{
	"handshakes": "Handshakes of all nodes, counted at both endpoints. Those that end during the warm-up don't count. " +
		"In this and the following sections, the grace period is `[trust] settle` or a tenth of the run's duration, whichever is less. " +
		"A node is running from its `node_up` to its `node_down`, even while it is paused.",
	"handshakes.started":   "completed + failed + abandoned + pending. A handshake that completes and then fails, because the peer never confirms the proof, counts twice",
	"handshakes.completed": "`handshake_completed` events: the peer proved its identity",
	"handshakes.failed":    "`handshake_failed` events: a responder got no proof, or the peer restarted during the handshake. An initiator never gives up",
	"handshakes.deferred":  "`handshake_deferred` events: responses that asked the peer to wait",
	"handshakes.pending":   "(node, peer) pairs with a `handshake_started` that has not completed, failed or been abandoned",
	"handshakes.overdue":   "pending handshakes that are older than the grace period",
	"handshakes.abandoned": "pending handshakes that ended because their node crashed or started a new handshake with the same peer",

	"trust": "Trust levels of honest nodes. A level is the `to` field of the last `trust_updated`. At the start, and after a restart that loses state or identity, " +
		"it is `trusted` for anchors and `unknown` for other peers. Levels rank `blocked` < `unknown` < `probing` < `trusted`. " +
		"False accusations, oscillations, votes and finished durations don't count during the warm-up.",
	"trust.transitions":    "`trust_updated` events, including those at dishonest nodes and during the warm-up",
	"trust.levels.unknown": "ordered pairs of honest nodes not counted under the other three levels, such as pairs with a crashed node",
	"trust.levels.probing": "ordered pairs of running honest nodes at `probing`",
	"trust.levels.trusted": "ordered pairs of running honest nodes at `trusted`",
	"trust.levels.blocked": "ordered pairs of honest nodes at `blocked` whose first node is running",
	"trust.converged": "whether the trust levels between honest nodes have stopped changing\n\n" +
		"Trust has converged if the levels between honest nodes have been stable for `settle`, " +
		"no message that they depend on is overdue, and no scheduled handshake or statement would raise one. " +
		"It doesn't mean that everybody is trusted; check `trust.trusted_ratio` for that. " +
		"A warning tells you when meshsim can't foresee further changes.\n\n" +
		"The specification has the [exact conditions](../spec/protocols.md#convergence). " +
		"In an expectation, the value is determined at the end of the run and applies from the last change onwards",
	"trust.converged_at_ns": "time of the last level change between honest nodes; 0 if trust did not converge. Among expectations, only `at_end` can use it",
	"trust.false_blocked":   "the same as `trust.levels.blocked`",
	"trust.missed_liars": "undetected (node, liar) pairs: those in `trust.met_liars` where the node has not blocked the liar. " +
		"Even one lie counts, including one that no trust model sees because it is lost, can't be checked, or is only an answer. " +
		"To test a trust rule, use `trust.tolerated_lies`",
	"trust.judged_lies": "false proposals, false citations and equivocations that honest nodes detected first-hand " +
		"in adversaries that they did not block yet, including during the warm-up. Votes and accusations don't count",
	"trust.tolerated_lies": "the most `trust.judged_lies` that one node has had from one peer without blocking it: " +
		"2 if it blocks at the third. A later block or crash doesn't lower it. " +
		"A pair's count restarts when the node loses its state or overrides the peer, and each id of a peer has its own count",
	"trust.met": "ordered pairs of running honest nodes in which the first has met the second. A node has met a peer after a `handshake_completed`, or a `trust_updated` with the evidence `handshake`. " +
		"Any other `trust_updated` from `unknown` resets this. At the start, and after losing its state, a node has met only its anchors",
	"trust.met_liars": "pairs of a running honest node and a liar that it has met, after that liar's first possible lie\n\nA liar has the behaviour `lie` or `equivocate`. " +
		"Such a pair still counts after the node loses its state.\n\n" +
		"A liar's first possible lie is the first `FACT_PROPOSE`, `FACT_CONFIRM`, `FACT_CHALLENGE`, `LIP_EVIDENCE` or `LIP_CONFLICT` that it sends or offers while its `[[adversary]]` entry is active " +
		"and a fact of its `domain` that it knows (`known_by`, `wrong_at`) is in play. A fact comes into play at the `start` of traffic of kind `facts` or `claims` in its domain, " +
		"at a `claim` action about it, or at a `submit` action with a protocol's message type. With Sybil identities, external nodes or Go code, all facts are in play from time 0",
	"trust.false_accusations": "`trust_updated` events with the evidence `conflict` or `malicious` between honest nodes; a pair can count several times",
	"trust.oscillations":      "`trust_updated` events that raise an honest node's level for any peer, when the previous change lowered it and the node has not lost its state since",
	"trust.convinced":         "total number of votes (`voices`) in the `trust_updated` events of honest nodes",
	"trust.evicted.introductions": "introductions evicted while waiting for their sender to become trusted (limit: `[trust] introductions_max`). " +
		"Each `trust.evicted` metric counts the `evicted` events of that name at all nodes, including during the warm-up",
	"trust.evicted.relays":    "introductions evicted from the list of those to relay (limit: `[trust] introductions_max`)",
	"trust.evicted.requests":  "unanswered proposals, introductions and accusations evicted by their sender (limit: 256 per peer)",
	"trust.evicted.polls":     "statements evicted while waiting for verification (limit: 4,096 per node)",
	"trust.evicted.claims":    "unanswered claims that their sender stopped retrying (limit: 1,024)",
	"trust.attacker_pairs":    "pairs of a running honest node and an adversary. Adversaries of every behaviour count, including Sybil identities and those that are down or not yet active, unless the failure of `[each_failure]` keeps them from acting",
	"trust.met_attackers":     "pairs in `trust.attacker_pairs` in which the node has met the adversary",
	"trust.blocked_attackers": "pairs in `trust.attacker_pairs` at `blocked`, whatever the reason for the block",
	"trust.trusted_liars":     "pairs in `trust.attacker_pairs` at `trusted`",
	"trust.eclipse_ratio":     "the largest fraction of adversaries among the trusted peers of one running honest node. Honest peers count only while they are running. Undefined if no such node trusts a peer",
	"trust.detection_ratio": "the detection rate: blocked_attackers / attacker_pairs. " +
		"A node that never met an adversary counts as not having detected it; `trust.missed_liars` counts only nodes that have met a liar",
	"trust.exposed_ratio": "the fraction of adversaries that at least one running honest node blocks, whatever the reason for the block. " +
		"Adversaries count as in `trust.attacker_pairs`. Undefined if there is no such pair",
	"trust.trusted_ratio": "the fraction of ordered pairs of running honest nodes in which the first trusts the second. " +
		"Undefined if fewer than two honest nodes are running. While at least half of the honest nodes are down, " +
		"a check is vacuous if it would fail with their pairs counted as not trusting; `down_nodes` in `allow_warnings` accepts that",
	"trust.false_positive_ratio": "the false-positive rate: false_blocked / the pairs that are in `trust.met` or `trust.false_blocked`",
	"trust.distrust_ns": "time from a liar's first possible lie until an honest node that has met the liar next blocks it, measured once per pair. " +
		"Pairs in `trust.missed_liars` without such a block are censored. It may overestimate the time, but never underestimates it",

	"claims": "Claims sent to honest nodes. A claim is `pending` from its `claim_received`, and then has the state of its last `claim_resolved`. " +
		"`accepted`, `rejected` and `dropped` are final, and stay counted when the node forgets the claim. " +
		"A claim counts either in all of these metrics or in none. It counts unless it ended during the warm-up, " +
		"or was first sent during the drain and is neither final nor older than the grace period. " +
		"A received claim ends when it becomes final, and any other when it arrives or is lost.",
	"claims.received":       "pending + accepted + rejected + disputed + dropped. A claim that is forgotten and received again counts twice",
	"claims.pending":        "claims waiting for confirmation, including those at a crashed node",
	"claims.accepted":       "claims accepted",
	"claims.rejected":       "claims rejected",
	"claims.disputed":       "claims contradicted by other peers and not yet decided",
	"claims.dropped":        "claims dropped from a full queue, or undecided at a restart that loses state or identity",
	"claims.false_received": "received claims that are false: `holds` is false",
	"claims.false_accepted": "accepted claims that are false, from any sender",
	"claims.true_rejected":  "rejected claims that are true, from any sender",
	"claims.sent": "claims sent to honest nodes, each counted once however often it is retried. A claim travels in a `LIP_EVIDENCE` whose `cause` is not the delivery of a `LIP_FETCH`. " +
		"Each claim has arrived, is lost or is in flight. Events don't name the claim in a message, so a summary from a trace alone counts each message as a claim",
	"claims.lost": "claims whose messages have all been lost so far: dropped, ignored by a full queue, " +
		"or held by the session of a sender that crashed. " +
		"With `trust.pacing`, also claims that an eviction or a crash kept from their first turn. " +
		"A retry takes the loss back. A broadcast claim is lost immediately, because nodes reject it",
	"claims.honest_rejected": "the part of `claims.true_rejected` whose senders are not adversaries",
	"claims.honest_unsent":   "the part of `claims.unsent` whose senders are not adversaries",
	"claims.unsent": "claims for honest nodes that were not sent, because their sender was down, or is paused at the end of the run. " +
		"They cause no event, so a summary from a trace alone has none",
	"claims.in_flight": "claims that have not arrived, and have a message in flight or wait for their first turn under `trust.pacing`",
	"claims.overdue":   "claims of honest senders that are older than the grace period, and are in flight or lost",
	"claims.decided_ratio": "the fraction of claims that were decided: (accepted + rejected) / (received + overdue + honest_unsent). " +
		"A claim that has not arrived counts as undecided if its sender is honest, and it is overdue or unsent. " +
		"Undefined if the denominator is 0",
	"claims.send_to_decision_ns": "time from a claim's first message, or its `request_queued`, " +
		"until it is first accepted or rejected. Undecided claims are censored as in `claims.decision_ns`, " +
		"including those of honest senders that have not arrived",
	"claims.decision_ns": "time from the receipt of a claim until it is accepted or rejected. Pending, disputed and dropped claims are censored " +
		"if the time since their receipt exceeds the grace period or the longest finished duration (0 if there is none)",

	"consent": "Decisions on requests to the nodes' humans: the `consent_decided` events after the warm-up. " +
		"A decision counts even if its answer is lost. Results omit this group if there was no decision.",
	"consent.accepted": "requests accepted",
	"consent.refused":  "requests refused, because consent is revoked",
	"consent.deferred": "requests deferred, because of high pressure or low clarity",
	"consent.check_in": "requests whose sender had to check in first; the decision after the check-in counts too",

	"memory": "The shared memory. A record appears with its first `memory_updated`; its author is that event's peer, or its node if it has no peer. " +
		"A node has received a record if it has had a `memory_updated` for it since it last lost its state. Apart from `memory.records`, only honest nodes and records of honest authors count.",
	"memory.records": "records that have appeared, including during the warm-up",
	"memory.completeness": "fraction of all records that a node has received, averaged over running nodes. " +
		"Records that appear during the drain don't count, unless there are no others. " +
		"A node's count is capped at `[memory] limit`, and is 0 for an external node in mode `node`. " +
		"The metric is 0 if there are no records or no running nodes",
	"memory.behind": "running nodes that are missing a record that appeared before their last `node_up` or is older than the grace period",
	"memory.sync_latency_ns": "time from a `node_up` at which a node is missing records until it has all records that appeared before its last `node_up`\n\nCatching up during the warm-up does not count. " +
		"If the node crashes again before it has caught up, the time still counts from the earlier start. Running nodes that have not caught up are censored " +
		"if their time so far exceeds the grace period or the longest finished duration (0 if there is none)",
}
