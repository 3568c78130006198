package selfcheck

import (
	"time"

	"meshsim/trace"
	"meshsim/trust"
)

// fullMesh starts most scenarios of this file, whose nodes all shake hands at once.
const fullMesh = `link = { latency = "10ms" }
handshake = { auto = "all", retry = "300ms" }
`

// asChange turns a trust_updated event into another one.
func asChange(from, to trust.Level, kind trust.Event, by string) func(*trace.Event) {
	return func(e *trace.Event) {
		e.From, e.To, e.Evidence, e.By = trace.Trust(from), trace.Trust(to), trace.Evidence(kind), by
	}
}

// losing changes what the trace says that a node lost in its first crash.
func losing(node string, lose trace.StateLoss) doctor {
	return change("node_up node="+node+" #2", func(e *trace.Event) { e.Lose = lose })
}

// n0 proposes three facts to each peer. n2 is mistaken about the first, blocks n0, and forgives it.
var _ = doctored(fullMesh+`duration = "2s"
topology = { kind = "full", nodes = 4 }
trust = { verify = "local", warnings = "first_hand" }
knowledge.facts = [
  { id = "a", domain = "news", known_by = ["n0", "n1"], wrong_at = ["n2"] },
  { id = "b", domain = "news", known_by = ["n0"] },
  { id = "c", domain = "money", known_by = ["n0"] },
]
traffic = [{ kind = "facts", from = "n0", to = "each", arrivals = "periodic", interval = "100ms", start = "500ms", count = 3 }]
action = [{ at = "1500ms", node = "n2", kind = "override", peer = "n0" }]`,
	breach{"K1", "judgements", tooLittle, remove("envelope_sent node=n1 type=FACT_CONFIRM")},
	breach{"K1", "judgements", tooMuch, repeat("envelope_sent node=n1 type=FACT_CONFIRM", 0)},
	breach{"K2", "judgements", tooLittle, rewrite("envelope_sent node=n2 type=FACT_CHALLENGE", "conflict", "cannot_verify")},
	breach{"K2", "judgements", tooMuch, repeat("envelope_sent node=n2 type=FACT_CHALLENGE", time.Millisecond)},
	breach{"K3", "judgements", tooLittle, rewrite("envelope_sent node=n1 has=insufficient", "insufficient_evidence", "cannot_verify")},
	breach{"K3", "judgements", tooMuch, repeat("envelope_sent node=n1 has=insufficient", 0)},
	breach{"K4", "judgements", tooLittle, remove("envelope_sent node=n3 has=cannot_verify")},
	breach{"K4", "judgements", tooMuch, repeat("envelope_sent node=n3 has=cannot_verify", 0)},
	breach{"T1", "judgements", tooLittle, remove("trust_updated node=n3 peer=n1")},
	breach{"T1", "judgements", tooMuch, repeat("trust_updated node=n3 peer=n1", time.Second)},
	breach{"T1", "trust_transitions", tooMuch, change("trust_updated node=n3 peer=n1", func(e *trace.Event) { e.To++ })},
	breach{"T1", "judged", tooMuch, repeat("trust_updated node=n3 peer=n1", time.Second, asChange(trust.Probing, trust.Trusted, trust.Verified, "local"))},
	breach{"T2", "judgements", tooLittle, ranWith("trust.verify=quorum")},
	breach{"T2", "judgements", tooMuch, repeat("trust_updated node=n3 peer=n0", time.Second, asChange(trust.Probing, trust.Trusted, trust.Verified, "local"))},
	breach{"T2", "closure", tooLittle, ranWith("trust.verify=quorum")},
	breach{"T4", "judgements", tooLittle, remove("trust_updated by=contradiction")},
	breach{"T4", "judgements", tooMuch, repeat("trust_updated node=n1 by=local", 0, asChange(trust.Trusted, trust.Probing, trust.Conflict, "contradiction"))},
	breach{"T14", "judgements", tooLittle, remove("trust_updated event=override")},
	breach{"T14", "judgements", tooMuch, shift("trust_updated event=override", -time.Millisecond)},
	breach{"T17", "closure", tooLittle, ranWith(`handshake.auto="none"`)},
	breach{"T17", "closure", tooMuch, ranWith(`knowledge.facts[1].known_by="*"`)},
)

// n0 polls its anchors about two statements by n5, two peers per round. Only n3 knows the facts, and
// disputes the second. n1 blocks n5, n2 is down, and n0 restarts during the second poll.
var _ = doctored(fullMesh+`duration = "6s"
ties = "ordered"
topology = { kind = "full", nodes = 6 }
trust = { quorum = 1, verify_timeout = "1s", anchors = ["n1", "n2", "n3", "n4"], pacing = false }
knowledge.facts = [{ id = "a", known_by = ["n3", "n5"] }, { id = "b", known_by = ["n5"], wrong_at = ["n3"] }]
traffic = [{ kind = "facts", from = "n5", to = "n0", arrivals = "periodic", interval = "2s", start = "500ms", count = 2 }]
action = [{ at = "400ms", node = "n1", kind = "block", peer = "n5" }]
fault = [
  { kind = "crash", nodes = ["n2"], at = "400ms" },
  { kind = "crash", nodes = ["n0"], at = "2600ms", until = "2700ms", lose = "nothing" },
]`,
	breach{"K5", "judgements", tooLittle, remove("envelope_sent type=FACT_REJECT")},
	breach{"K5", "judgements", tooMuch, repeat("envelope_sent type=FACT_REJECT", 0)},
	breach{"R15", "polls", tooLittle, remove("envelope_sent node=n0 peer=n1 has=relay_of")},
	breach{"R15", "polls", tooMuch, change("envelope_sent node=n0 peer=n1 has=relay_of", func(e *trace.Event) { e.Destination = 4 })},
	breach{"T3", "polls", tooLittle, remove("trust_updated by=quorum")},
	breach{"T3", "polls", tooMuch, shift("trust_updated by=quorum", -time.Millisecond)},
	breach{"T3", "quorum", tooMuch, change("trust_updated by=quorum", func(e *trace.Event) { e.Voices = nil })},
	breach{"T3", "closure", tooLittle, ranWith("trust.quorum=3")},
	breach{"T8", "polls", tooLittle, ranWith("trust.verify_timeout=1001ms")},
	breach{"T8", "polls", tooLittle, remove("envelope_sent node=n0 peer=n2 has=relay_of #2")},
	breach{"T8", "polls", tooLittle, both(ranWith("fault[1].lose=state"), losing("n0", trace.LoseNothing))},
	breach{"T8", "polls", tooMuch, ranWith("trust.verify_timeout=999ms")},
	breach{"T8", "polls", tooMuch, ranWith("trust.quorum=2")},
	breach{"T8", "polls", tooMuch, losing("n0", trace.LoseState)},
	breach{"T13", "closure", tooLittle, ranWith(`trust.anchors=["n1", "n2", "n3"]`)},
	breach{"T13", "closure", tooMuch, ranWith(`trust.anchors="n0..n4"`)},
	breach{"T18", "blocks", tooLittle, remove("trust_updated event=block")},
	breach{"T18", "blocks", tooMuch, repeat("trust_updated event=block", 0, func(e *trace.Event) { e.Peer = 4 })},
)

// n0 trusts and introduces n1, n2 and n3. n1 trusts n0 and relays to n4; n2 keeps one introduction
// until it trusts n0; n3 blocks n1 and restarts, as does n0.
var _ = doctored(fullMesh+`duration = "3s"
topology = { kind = "full", nodes = 5 }
trust = { introductions = "tell", introduction_hops = 2, introductions_max = 1, pacing = false }
node = [{ id = "n0", anchors = ["n1", "n2", "n3"] }, { id = "n1", anchors = ["n0", "n4"] }, { id = "n3", anchors = ["n0"] }]
knowledge.facts = [{ id = "a", known_by = ["n0", "n2"] }]
traffic = [{ kind = "facts", from = "n0", to = "n2", arrivals = "periodic", interval = "1s", start = "500ms", count = 1 }]
action = [{ at = "400ms", node = "n3", kind = "block", peer = "n1" }]
fault = [
  { kind = "crash", nodes = ["n3"], at = "1s", until = "1100ms", lose = "nothing" },
  { kind = "crash", nodes = ["n0"], at = "2s", until = "2100ms", lose = "nothing" },
]`,
	breach{"T6", "recommendations", tooLittle, remove("trust_updated node=n1 event=introduction")},
	breach{"T6", "recommendations", tooMuch, repeat("introduction node=n1", 0)},
	breach{"T23", "recommendations", tooLittle, ranWith("trust.introduction_hops=1")},
	breach{"T23", "recommendations", tooLittle, remove("envelope_sent node=n0 peer=n3 has=introduce from_time=1s")},
	breach{"T23", "recommendations", tooLittle, remove("envelope_sent node=n0 peer=n1 has=introduce from_time=2s")},
	breach{"T23", "recommendations", tooMuch, rewrite(`envelope_sent node=n1 has="hops":1`, `"hops":1`, `"hops":2`)},
	breach{"T23", "recommendations", tooMuch, ranWith("trust.introduction_expire=61s")},
	breach{"T23", "recommendations", tooMuch, repeat("envelope_sent node=n0 has=introduce", 500*time.Millisecond)},
	breach{"T10", "trust_transitions", tooMuch, repeat("trust_updated event=block", time.Second, asChange(trust.Blocked, trust.Probing, trust.Introduction, ""))},
	breach{"T10", "recommendations", tooMuch, repeat("trust_updated event=block", time.Second, asChange(trust.Blocked, trust.Probing, trust.Introduction, ""))},
	breach{"T10", "trust_transitions", tooLittle, change("trust_updated event=introduction", func(e *trace.Event) { e.To = trace.Trust(trust.Blocked) })},
	breach{"T15", "recommendations", tooLittle, remove("evicted name=introductions")},
	breach{"T15", "recommendations", tooMuch, repeat("evicted name=introductions", 0)},
	breach{"T16", "recommendations", tooLittle, remove("evicted name=relays")},
	breach{"T16", "recommendations", tooMuch, repeat("evicted name=relays", 0)},
)

// n0 makes more proposals to a stopped peer than it can keep.
var _ = doctored(`duration = "300ms"
trust.pacing = false
topology = { kind = "line", nodes = 2 }
knowledge.facts = [{ id = "a", known_by = "*" }]
traffic = [{ kind = "facts", from = "n0", to = "n1", arrivals = "periodic", interval = "1ms", start = "2ms", count = 257 }]
fault = [{ kind = "crash", nodes = ["n1"], at = "1ms" }]`,
	breach{"T16", "recommendations", tooLittle, remove("evicted name=requests")},
)

// n1 introduces its neighbours, which then shake hands.
var _ = doctored(`duration = "1s"
topology = { kind = "line", nodes = 3 }
handshake = { auto = "neighbours" }
trust = { introductions = "meet", anchors = "n1" }
node = [{ id = "n1", anchors = ["n0", "n2"] }]`,
	breach{"T6", "recommendations", tooLittle, ranWith("trust.introductions=tell")},
)

// n3 lies twice, between true statements. n1 and n2 block it at the second strike, and warn n0, where
// their warnings count once they are old enough.
var _ = doctored(fullMesh+`duration = "5s"
topology = { kind = "full", nodes = 4 }
trust = { strikes = 2, min_age = "3s", verify = "local", warnings = "first_hand" }
knowledge.facts = [{ id = "a", domain = "news", known_by = "*" }, { id = "b", domain = "money", known_by = "n1..n3" }, { id = "c", domain = "news", known_by = "*" }]
traffic = [
  { kind = "facts", domain = "news", to = "each", arrivals = "periodic", interval = "1s", start = "500ms", count = 2 },
  { kind = "facts", domain = "money", from = "n3", to = "each", arrivals = "periodic", interval = "1s", start = "1s", count = 2 },
]
adversary = [{ nodes = "n3", behaviour = "lie", domain = "money" }]
fault = [{ kind = "crash", nodes = ["n1"], at = "1700ms", until = "1800ms", lose = "nothing" }]`,
	breach{"A2", "statements", tooLittle, ranWith("adversary[0].start=1500ms")},
	breach{"A2", "statements", tooMuch, ranWith(`adversary[0].domain=""`)},
	breach{"T11", "recommendations", tooLittle, ranWith("trust.warnings=none")},
	breach{"T11", "recommendations", tooMuch, repeat("envelope_sent node=n1 has=warn", time.Second)},
	breach{"T11", "judged", tooMuch, change("warning node=n0", func(e *trace.Event) { e.Subject = 0 })},
	breach{"T12", "recommendations", tooLittle, remove("warning node=n0")},
	breach{"T12", "recommendations", tooMuch, repeat("trust_updated node=n0 by=warnings", 0, asChange(trust.Probing, trust.Blocked, trust.Conflict, "warnings"))},
	breach{"T12", "quorum", tooMuch, ranWith("trust.warners=1")},
	breach{"T19", "strikes", tooLittle, remove("trust_updated node=n1 by=contradiction #2")},
	breach{"T19", "strikes", tooMuch, repeat("trust_updated node=n1 by=contradiction", 0, asChange(trust.Probing, trust.Blocked, trust.Conflict, "contradiction"))},
	breach{"T20", "strikes", tooLittle, remove("trust_updated node=n1 by=strikes")},
	breach{"T20", "strikes", tooLittle, ranWith("trust.strike_expire=1s")},
	breach{"T20", "strikes", tooMuch, ranWith("trust.strikes=1")},
	breach{"T20", "quorum", tooMuch, ranWith("trust.strikes=1")},
	breach{"T21", "quorum", tooMuch, ranWith("trust.min_age=2999ms")},
	breach{"T21", "vote_age", tooMuch, ranWith("trust.min_age=2999ms")},
	breach{"T21", "recommendations", tooLittle, ranWith("trust.min_age=3001ms")},
)

// n0 polls n1, which is too young until 1.5 s after it is verified.
var _ = doctored(fullMesh+`duration = "3s"
topology = { kind = "full", nodes = 3 }
trust = { quorum = 1, min_age = "1500ms" }
knowledge.facts = [{ id = "a", known_by = ["n0", "n1"] }, { id = "b", domain = "news", known_by = ["n1", "n2"] }]
traffic = [{ kind = "facts", from = ["n1", "n2"], to = "n0", arrivals = "periodic", interval = "1s", start = "500ms", count = 1 }]
fault = [{ kind = "crash", nodes = ["n0"], at = "1s", until = "1100ms", lose = "nothing" }]`,
	breach{"T22", "polls", tooLittle, remove("trust_updated by=quorum")},
	breach{"T22", "polls", tooLittle, shift("trust_updated by=quorum", 100*time.Millisecond)},
	breach{"T22", "polls", tooMuch, shift("trust_updated by=quorum", -time.Millisecond)},
)

// n1 and n2 collude, and n3 slanders n1 from 1 s. n0 polls n2 about n1's proposal and claim.
var _ = doctored(fullMesh+`duration = "3s"
topology = { kind = "full", nodes = 5 }
trust = { quorum = 1, anchors = ["n2"] }
knowledge.facts = [{ id = "a", known_by = ["n1"] }]
traffic = [{ kind = "facts", from = "n1", to = "n0", arrivals = "periodic", interval = "1s", start = "500ms", count = 1 }]
action = [{ at = "700ms", node = "n1", kind = "claim", peer = "n0", fact = "a" }]
adversary = [{ nodes = ["n1", "n2"], behaviour = "lie", collude = true }, { nodes = "n3", behaviour = "slander", targets = "n1", start = "1s" }]`,
	breach{"A10", "collusion", tooLittle, ranWith("adversary[0].collude=false")},
	breach{"A10", "collusion", tooLittle, change("envelope_sent node=n2 type=LIP_EVIDENCE", func(e *trace.Event) { e.Type = "LIP_REJECT" })},
	breach{"A10", "collusion", tooMuch, repeat("trust_updated node=n2 peer=n1", time.Second, asChange(trust.Probing, trust.Blocked, trust.Conflict, "warnings"))},
	breach{"A20", "statements", tooLittle, ranWith("adversary[1].start=1001ms")},
	breach{"A20", "statements", tooMuch, ranWith("adversary[1].start=999ms")},
	breach{"A20", "statements", tooMuch, repeat("envelope_sent node=n3 has=warn", time.Second)},
)

// n1 and its second id shake hands with n0 and propose a fact.
var _ = doctored(`duration = "2s"
trust.pacing = false
topology = { kind = "line", nodes = 2 }
knowledge.facts = [{ id = "a", known_by = "*" }]
adversary = [{ nodes = "n1", behaviour = "sybil", count = 1 }]`,
	breach{"A20", "statements", tooLittle, removeOnly("handshake_started node=n1 peer=n0")},
	breach{"A20", "statements", tooLittle, remove("envelope_sent node=n1 type=FACT_PROPOSE")},
)

// n3 equivocates, and its peers see each other's versions of its statement when they poll.
var _ = doctored(fullMesh+`duration = "1s"
topology = { kind = "full", nodes = 7 }
trust = { verify = "quorum", quorum = 3, anchors = "n0..n6" }
knowledge.facts = [{ id = "a", known_by = ["n3"] }]
traffic = [{ kind = "facts", from = "n3", to = "each", arrivals = "periodic", interval = "1s", start = "500ms", count = 1 }]
adversary = [{ nodes = "n3", behaviour = "equivocate" }]`,
	breach{"T5", "judgements", tooLittle, remove("trust_updated by=equivocation")},
	breach{"T5", "judgements", tooMuch, shift("trust_updated by=equivocation", -time.Millisecond)},
)

// n1 hears from n0 once, and restarts. n0 never hears from its anchor.
var _ = doctored(`duration = "10s"
topology = { kind = "line", nodes = 3 }
handshake = { auto = "neighbours" }
trust = { decay = "2s" }
node = [{ id = "n0", anchors = ["n2"] }]
knowledge = { facts = [{ id = "f1", known_by = "*" }] }
traffic = [{ kind = "facts", from = "n0", to = "n1", start = "1s", rate = "5/s", count = 1 }]
fault = [{ kind = "crash", nodes = ["n1"], at = "2500ms", until = "2600ms", lose = "nothing" }]`,
	breach{"T7", "decay", tooLittle, remove("trust_updated node=n0 event=decay")},
	breach{"T7", "decay", tooLittle, remove("trust_updated node=n1 event=decay")},
	breach{"T7", "decay", tooLittle, ranWith("trust.decay=3s")},
	breach{"T7", "decay", tooMuch, shift("trust_updated node=n1 event=decay", -time.Millisecond)},
)

// n0's clock drifts and it restarts during a pause, so it is in doubt. It then verifies n3, blocks n4, and
// is warned about n5 and introduced to n6. n5 introduces two peers too early, and n0 blocks n6 in a pause.
var _ = doctored(`duration = "2s"
topology = { kind = "full", nodes = 8 }
handshake = { auto = "none" }
trust = { verify = "local", introductions = "tell", introductions_max = 1, warnings = "first_hand", pacing = false }
node = [{ id = "n0", anchors = ["n1", "n2"], clock_drift_ppm = 100 }]
knowledge.facts = [{ id = "a", known_by = ["n0", "n3"], wrong_at = ["n4"] }]
traffic = [
  { kind = "handshakes", from = "n3..n5", to = "n0", arrivals = "periodic", interval = "1s", start = "400ms", count = 1 },
  { kind = "facts", from = ["n3", "n4"], to = "n0", arrivals = "periodic", interval = "1s", start = "500ms", count = 1 },
]
action = [
  { at = "600ms", node = "n5", kind = "introduce", peer = "n0", subject = "n6" },
  { at = "610ms", node = "n5", kind = "introduce", peer = "n0", subject = "n7" },
  { at = "700ms", node = "n1", kind = "warn", peer = "n0", subject = "n5" },
  { at = "710ms", node = "n2", kind = "warn", peer = "n0", subject = "n5" },
  { at = "800ms", node = "n1", kind = "introduce", peer = "n0", subject = "n6" },
  { at = "1050ms", node = "n0", kind = "block", peer = "n6" },
  { at = "1060ms", node = "n0", kind = "override", peer = "n4" },
]
fault = [
  { kind = "pause", nodes = ["n0"], at = "100ms", until = "300ms" },
  { kind = "crash", nodes = ["n0"], at = "150ms", until = "200ms" },
  { kind = "pause", nodes = ["n0"], at = "1s", until = "1100ms" },
]`,
	breach{"T6", "recommendations", tooLittle, remove("trust_updated node=n0 event=introduction")},
	breach{"T11", "recommendations", tooLittle, remove("envelope_sent node=n0 has=warn")},
	breach{"T12", "recommendations", tooLittle, remove("trust_updated node=n0 by=warnings")},
	breach{"T14", "judgements", tooLittle, remove("trust_updated node=n0 event=override")},
	breach{"T15", "recommendations", tooLittle, remove("evicted node=n0 name=introductions")},
	breach{"T15", "recommendations", tooMuch, repeat("evicted node=n0 name=introductions", 0)},
	breach{"T18", "blocks", tooMuch, repeat("trust_updated node=n0 event=block", 0, func(e *trace.Event) { e.Peer = 7 })},
	breach{"T23", "recommendations", tooLittle, remove("envelope_sent node=n0 peer=n1 has=introduce from_time=500ms")},
)

// A program at n0 makes a false proposal, which omits all that it may. n0 itself then makes a true one.
var _ = doctored(fullMesh+`duration = "1s"
topology = { kind = "line", nodes = 2 }
trust = { anchors = ["n0"] }
knowledge.facts = [{ id = "a", wrong_at = ["n1"], known_by = ["n0"] }, { id = "b", domain = "news", known_by = "*" }]
traffic = [{ kind = "facts", domain = "news", from = "n0", to = "n1", arrivals = "periodic", interval = "1s", start = "600ms", count = 1 }]
action = [{ at = "500ms", node = "n0", kind = "submit", peer = "n1", type = "FACT_PROPOSE", payload = '''{"cip":"1.0","type":"FACT_PROPOSE",
  "msg_id":"00000000-0000-4000-8000-000000000001","timestamp":"2025-01-01T00:00:00Z",
  "sender":{"agent_id":"n0"},"receiver":{"agent_id":"n1"},"payload":{"fact":{"statement":"a"}}}''' }]`,
	breach{"T4", "judgements", tooLittle, remove("trust_updated by=contradiction")},
	breach{"T2", "judgements", tooLittle, remove("trust_updated by=local")},
)
