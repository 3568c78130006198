package selfcheck

import (
	"time"

	"meshsim/trace"
)

// recordedLoss misreports what a node lost in its first crash, so that it seems to keep or forget too much.
func recordedLoss(node string, lose trace.StateLoss) doctor {
	return change("node_up node="+node+" #2", func(e *trace.Event) { e.Lose = lose })
}

// n1 trusts all. Everyone else knows f1, so n1 accepts it; only n0 knows f2, so n1 keeps polling.
var _ = doctored(`duration = "12s"
ties = "ordered"
topology = { kind = "full", nodes = 6 }
trust = { anchors = "honest", quorum = 1, verify_timeout = "500ms", claims_max = 2, claims_overflow = "error", pacing = false }
knowledge.facts = [{ id = "f1", known_by = { all_but = ["n1"] } }, { id = "f2", known_by = ["n0"] }]
knowledge.sources = [{ uri = "s", tier = "high", says = ["f1"] }]
action = [
  { at = "100ms", node = "n0", kind = "claim", peer = "n1", fact = "f1" },
  { at = "200ms", node = "n0", kind = "claim", peer = "n1", fact = "f2" },
  { at = "7100ms", node = "n0", kind = "claim", peer = "n1", fact = "f2" },
  { at = "7200ms", node = "n0", kind = "claim", peer = "n1", fact = "f2" },
  { at = "10s", node = "n0", kind = "claim", peer = "n2", fact = "f2", source = "s" },
]
fault = [{ kind = "crash", nodes = ["n1"], at = "5800ms", until = "6s", lose = "nothing" }]`,
	breach{"C1", "claim_rules", tooLittle, remove("trust_updated by=citation")},
	breach{"C1", "claim_rules", tooMuch, repeat("trust_updated by=citation", 0)},
	breach{"C1", "claim_rules", tooLittle, change("claim_received tier=high", func(e *trace.Event) { e.Tier = "low" })},
	breach{"C2", "claim_rules", tooMuch, repeat("claim_resolved state=accepted", time.Second)},
	breach{"C2", "claims", tooMuch, repeat("claim_resolved state=accepted", time.Second)},
	breach{"C2", "claims", tooLittle, change("claim_resolved state=accepted", func(e *trace.Event) { e.State = "pending" })},
	breach{"C3", "claim_rules", tooLittle, both(remove("claim_resolved"), remove("envelope_sent type=LIP_ACCEPT"))},
	breach{"C3", "claim_rules", tooMuch, removeOnly("envelope_delivered node=n1 type=LIP_EVIDENCE #2")},
	breach{"C4", "rounds", tooLittle, remove("envelope_sent type=LIP_FETCH #2")},
	breach{"C4", "rounds", tooLittle, ranWith("trust.verify_timeout=600ms")},
	breach{"C4", "rounds", tooLittle, both(remove("envelope_sent type=LIP_FETCH from_time=6s"), remove("envelope_sent type=LIP_FETCH from_time=6s"))},
	breach{"C4", "rounds", tooMuch, ranWith("trust.verify_timeout=400ms")},
	breach{"C4", "rounds", tooMuch, ranWith("trust.quorum=2")},
	breach{"C4", "rounds", tooMuch, change("envelope_sent type=LIP_FETCH", func(e *trace.Event) { e.Destination = 5 })},
	breach{"C5", "rounds", tooLittle, both(remove("envelope_sent type=LIP_FETCH from_time=1.5s"), remove("envelope_sent type=LIP_FETCH from_time=1.5s"))},
	breach{"C5", "rounds", tooMuch, shift("envelope_sent type=LIP_FETCH from_time=3s", -500*time.Millisecond)},
	breach{"C6", "claims", tooLittle, removeOnly("claim_received")},
	breach{"C6", "claims", tooMuch, repeat("claim_received", 0)},
	breach{"C6", "claim_rules", tooMuch, repeat("claim_received", time.Millisecond)},
	breach{"C7", "claim_rules", tooLittle, ranWith("trust.claims_max=1")},
	breach{"C7", "claim_rules", tooMuch, ranWith("trust.claims_max=3")},
	breach{"C7", "claim_rules", tooMuch, ranWith("trust.claims_overflow=drop_oldest")},
	breach{"C8", "claim_rules", tooLittle, remove("envelope_sent node=n2 type=LIP_REJECT")},
	breach{"C8", "claim_rules", tooMuch, repeat("envelope_sent node=n2 type=LIP_EVIDENCE", 0)},
	breach{"C9", "claim_rules", tooLittle, remove("envelope_sent type=CLAIM_PENDING")},
	breach{"C9", "claim_rules", tooLittle, ranWith("trust.claims_overflow=drop_newest")},
	breach{"C9", "claim_rules", tooMuch, repeat("envelope_sent type=LIP_ACCEPT", time.Second)},
	breach{"C10", "claim_rules", tooLittle, remove("envelope_sent type=LIP_EVIDENCE")},
	breach{"C10", "claim_rules", tooMuch, rewrite("envelope_sent type=LIP_EVIDENCE", `"holds":true`, `"holds":false`)},
	breach{"C11", "claim_rules", tooMuch, repeat("envelope_sent type=LIP_EVIDENCE", time.Second)},
	breach{"X2", "rounds", tooLittle, recordedLoss("n1", trace.LoseState)},
)

var _ = doctored(`duration = "1s"
topology = { kind = "line", nodes = 2 }
knowledge.facts = [{ id = "f1", known_by = "n0" }, { id = "f2", known_by = "n0" }]
traffic = [{ kind = "claims", from = "n0", to = "n1", arrivals = "periodic", rate = "3/s" }]`,
	breach{"C10", "claim_rules", tooMuch, rewrite("envelope_sent type=LIP_EVIDENCE #2", "f2", "f1")},
)

// n1 is down, so n0 retries its claim, and starts over after its own crash.
var _ = doctored(`duration = "8s"
topology = { kind = "line", nodes = 2 }
handshake = { retry = "200ms", tries = 2, backoff = "1s", rounds = 2 }
knowledge.facts = [{ id = "f1", known_by = ["n0"] }]
action = [{ at = "100ms", node = "n0", kind = "claim", peer = "n1", fact = "f1" }]
fault = [{ kind = "crash", nodes = ["n1"], at = "0s" }, { kind = "crash", nodes = ["n0"], at = "1s", until = "2s", lose = "nothing" }]`,
	breach{"C11", "claim_rules", tooLittle, removeAll("envelope_sent type=LIP_EVIDENCE from_time=3s")},
	breach{"C11", "claim_rules", tooLittle, remove("envelope_sent type=LIP_EVIDENCE from_time=2s")},
	breach{"C11", "claim_rules", tooMuch, ranWith("handshake.tries=3")},
	breach{"C11", "claim_rules", tooMuch, ranWith("handshake.backoff=500ms")},
	breach{"X2", "claim_rules", tooLittle, recordedLoss("n0", trace.LoseState)},
)

var _ = doctored(`duration = "5s"
topology = { kind = "line", nodes = 2 }
action = [
  { at = "100ms", node = "n1", kind = "set_human", affect = "tense" },
  { at = "200ms", node = "n0", kind = "submit", peer = "n1", type = "HCP_HELLO" },
  { at = "2s", node = "n1", kind = "set_human", pressure = 90, consent = "limited" },
  { at = "2500ms", node = "n1", kind = "submit", peer = "n0", type = "HCP_INTENT", payload = '{"goal":"talk"}' },
  { at = "3s", node = "n1", kind = "set_human", consent = "revoked" },
  { at = "4s", node = "n1", kind = "set_human", clarity = 50, consent = "granted" },
]
fault = [{ kind = "crash", nodes = ["n1"], at = "1s", until = "1500ms", lose = "nothing" }]`,
	breach{"G1", "consent", tooLittle, remove("envelope_sent type=HCP_DECISION #2")},
	breach{"G1", "consent", tooMuch, rewrite("envelope_sent type=HCP_DECISION", "check_in", "accepted")},
	breach{"G2", "consent", tooLittle, remove("envelope_sent type=HCP_CONTEXT")},
	breach{"G2", "consent", tooMuch, repeat("envelope_sent type=HCP_CONTEXT", time.Millisecond)},
	breach{"G3", "consent", tooLittle, remove("envelope_sent type=HCP_STATE_UPDATE")},
	breach{"G3", "consent", tooMuch, repeat("envelope_sent type=HCP_STATE_UPDATE #2", time.Second)},
	breach{"G4", "consent", tooLittle, remove("envelope_sent type=HCP_FEEDBACK")},
	breach{"G4", "consent", tooMuch, repeat("envelope_sent type=HCP_FEEDBACK", 0)},
	breach{"G5", "consent", tooLittle, rewrite("envelope_sent type=HCP_HELLO", "granted", "limited")},
	breach{"G5", "consent", tooMuch, rewrite("envelope_sent type=HCP_INTENT", `"pressure":0`, `"pressure":90`)},
	breach{"G5", "consent", tooLittle, rewrite("envelope_sent type=HCP_INTENT", "talk", "")},
	breach{"X2", "consent", tooLittle, recordedLoss("n1", trace.LoseState)},
)

// n2 loses its log, and reads it back from its peers.
var _ = doctored(`duration = "6s"
topology = { kind = "full", nodes = 4 }
memory = { sync_interval = "500ms", chunk_size = 2 }
traffic = [{ kind = "reflections", from = "n0", start = "1s", rate = "10/s", count = 5 }]
fault = [
  { kind = "crash", nodes = ["n2"], at = "2s", until = "3s", lose = "state" },
  { kind = "link_down", links = [["n0", "n1"]], at = "4s", until = "4100ms" },
]`,
	breach{"M1", "records", tooLittle, removeOnly("envelope_sent type=PUSH_REFLECTION")},
	breach{"M1", "records", tooMuch, repeat("envelope_sent type=PUSH_REFLECTION", time.Second)},
	breach{"M2", "records", tooLittle, ranWith("memory.sync_interval=700ms")},
	breach{"M2", "records", tooLittle, remove("envelope_sent node=n2 type=SYNC_GRAPH_REQUEST from_time=3s")},
	breach{"M2", "records", tooLittle, remove("envelope_sent node=n2 type=SYNC_GRAPH_REQUEST from_time=3s #2")},
	breach{"M2", "records", tooLittle, remove("envelope_sent node=n0 type=SYNC_GRAPH_REQUEST from_time=4100ms")},
	breach{"M2", "records", tooMuch, ranWith("memory.sync_interval=300ms")},
	breach{"M2", "records", tooMuch, ranWith("memory.chunk_size=3")},
	breach{"M2", "records", tooMuch, rewrite(`envelope_sent type=SYNC_GRAPH_REQUEST has="position":5`, `"position":5`, `"position":0`)},
	breach{"M3", "records", tooLittle, remove("envelope_sent type=SYNC_GRAPH_CHUNK")},
	breach{"M3", "records", tooMuch, rewrite(`envelope_sent type=SYNC_GRAPH_CHUNK has="chunk_size":2`, `"chunk":\[`, `$0{"id":"x"},`)},
	breach{"M4", "records", tooLittle, remove("memory_updated node=n2 from_time=3s")},
	breach{"M4", "records", tooMuch, repeat("memory_updated node=n1", 0)},
	breach{"M4", "remembered", tooLittle, ranWith("memory.sync_interval=1h")},
	breach{"X2", "records", tooMuch, recordedLoss("n2", trace.LoseNothing)},
)

var _ = doctored(`duration = "1s"
topology = { kind = "line", nodes = 2 }
traffic = [{ kind = "requests", from = "n0", to = "n1", rate = "5/s" }]`,
	breach{"O1", "replies", tooLittle, remove("envelope_sent type=REQUEST_REPLY")},
	breach{"O1", "replies", tooMuch, repeat("envelope_sent type=REQUEST_REPLY", time.Millisecond)},
)

// n1 and n2 vote for n0's claim while they are still too young.
var _ = doctored(`duration = "4s"
topology = { kind = "full", nodes = 4 }
handshake.auto = "all"
trust.min_age = "2s"
knowledge.facts = [{ id = "f1", known_by = "*" }, { id = "f2", known_by = { all_but = ["n3"] } }]
traffic = [{ kind = "facts", to = "n3", start = "100ms", rate = "10/s", count = 2 }]
action = [{ at = "1s", node = "n0", kind = "claim", peer = "n3", fact = "f2" }]`,
	breach{"T22", "claim_rules", tooLittle, ranWith("trust.min_age=2001ms")},
	breach{"C3", "claim_rules", tooMuch, ranWith("trust.min_age=1999ms")},
)
