package selfcheck

import "time"

// A session outlasts silence, and then a restart of its receiver.
var _ = doctored(`version = 5
duration = "8s"
topology = { kind = "line", nodes = 2 }
link.latency = "10ms"
session = { enabled = true, heartbeat_timeout = "2s" }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "600ms" }]
fault = [
  { kind = "link_down", links = ["n0-n1"], at = "1s", until = "4s" },
  { kind = "crash", nodes = ["n1"], at = "6s", until = "6500ms", lose = "nothing" },
]`,
	breach{"S17", "segments", tooLittle, remove(`envelope_sent type=RTT_HEARTBEAT has="retry":`)},
	breach{"S17", "segments", tooMuch, repeat(`envelope_sent type=RTT_HEARTBEAT has="retry":`, time.Millisecond)},
	breach{"S15", "queues", tooMuch, rewrite("envelope_sent type=RTT_OPEN from_time=2s", `"attempt":1`, `"attempt":2`)},
	breach{"S16", "segments", tooLittle, remove("envelope_sent node=n1 type=RTT_OPEN from_time=6s")},
)

// n1 can decide no claim. It turns n0's second one away until the first is stale, but has room for that of n2.
var _ = doctored(`version = 5
duration = "10s"
topology = { kind = "full", nodes = 4 }
trust = { anchors = "honest", verify_timeout = "50ms", claims_max = 1 }
knowledge.facts = [{ id = "f1", known_by = ["n0"] }, { id = "f2", known_by = ["n2"] }]
action = [
  { at = "100ms", node = "n0", kind = "claim", peer = "n1", fact = "f1" },
  { at = "230ms", node = "n0", kind = "claim", peer = "n1", fact = "f1" },
  { at = "9s", node = "n2", kind = "claim", peer = "n1", fact = "f2" },
]`,
	breach{"C1", "claim_rules", tooLittle, ranWith("trust.claims_overflow=block")},
	breach{"C7", "claim_rules", tooLittle, removeOnly("claim_resolved state=dropped")},
	breach{"C7", "rounds", tooLittle, ranWith("trust.claims_overflow=block")},
	breach{"C7", "rounds", tooMuch, ranWith("trust.claims_overflow=drop_oldest")},
)

// The sessions with n2 are stalled, so no node may retry a request to n2 or poll it again.
var _ = doctored(`version = 5
duration = "8s"
topology = { kind = "full", nodes = 3 }
session.enabled = true
trust = { anchors = "honest", pacing = false, verify_timeout = "500ms" }
knowledge.facts = [{ id = "f1", known_by = ["n0"] }]
traffic = [{ kind = "facts", from = "n0", to = ["n2"], arrivals = "periodic", interval = "1s", count = 1 }]
action = [
  { at = "100ms", node = "n0", kind = "claim", peer = "n1", fact = "f1" },
  { at = "100ms", node = "n0", kind = "claim", peer = "n2", fact = "f1" },
]
fault = [{ kind = "isolate", nodes = ["n2"], at = "0s" }]`,
	breach{"K6", "retries", tooMuch, repeat("session_offer type=FACT_PROPOSE", time.Second)},
	breach{"C11", "claim_rules", tooMuch, repeat("session_offer type=LIP_EVIDENCE peer=n2", time.Second)},
	breach{"C4", "rounds", tooMuch, repeat("session_offer type=LIP_FETCH", 500*time.Millisecond)},
)

// n1 loses its state, but n0 remembers their handshake, and the human's consent stays revoked.
var _ = doctored(`version = 5
duration = "4s"
topology = { kind = "line", nodes = 2 }
knowledge.facts = [{ id = "f1", known_by = "*" }]
traffic = [
  { kind = "handshakes", from = "n0", to = ["n1"], arrivals = "periodic", interval = "100ms", count = 1 },
  { kind = "facts", from = "n0", to = ["n1"], arrivals = "periodic", start = "3s", interval = "100ms", count = 1 },
]
action = [
  { at = "1500ms", node = "n1", kind = "set_human", consent = "revoked" },
  { at = "2500ms", node = "n0", kind = "submit", peer = "n1", type = "HCP_HELLO" },
]
fault = [{ kind = "crash", nodes = ["n1"], at = "1s", until = "2s", lose = "state" }]`,
	breach{"H19", "handshakes", tooLittle, both(remove("envelope_sent node=n1 type=HELLO from_time=2s"), remove("handshake_started node=n1 from_time=2s"))},
	breach{"G1", "consent", tooMuch, rewrite("envelope_sent node=n1 type=HCP_DECISION", `"refused"`, `"accepted"`)},
)

// n2 loses its log, and reads it back over narrow links.
var _ = doctored(`version = 5
duration = "4s"
topology = { kind = "full", nodes = 4 }
link.mtu = 1500
memory.sync_interval = "500ms"
traffic = [{ kind = "reflections", from = "n0", rate = "20/s", size = 400, count = 8 }]
fault = [{ kind = "crash", nodes = ["n2"], at = "2s", until = "3s", lose = "state" }]`,
	breach{"M2", "records", tooLittle, remove("envelope_sent node=n0 type=SYNC_GRAPH_REQUEST from_time=400ms #2")},
	breach{"M2", "records", tooMuch, rewrite(`envelope_sent has="sum":`, `"sum":\d+`, `"sum":1`)},
	breach{"M3", "records", tooMuch, ranWith("link.mtu=9000")},
)
