package selfcheck

import "time"

// n1 gets actions and packets during a pause, and handles them in order at 1 s. It polls about the claim
// before it is overloaded, and accepts only the first consent request. No event shows when its own request
// was submitted.
var _ = doctored(`duration = "3s"
topology = { kind = "full", nodes = 3 }
trust = { anchors = "honest", quorum = 1, claims_max = 2, pacing = false }
knowledge.facts = [{ id = "f1", known_by = ["n0", "n2"] }, { id = "f2", known_by = "*" }]
action = [
  { at = "200ms", node = "n0", kind = "claim", peer = "n1", fact = "f1" },
  { at = "300ms", node = "n1", kind = "set_presence", presence = "overloaded" },
  { at = "400ms", node = "n0", kind = "submit", peer = "n1", type = "HCP_INTENT" },
  { at = "500ms", node = "n1", kind = "set_human", pressure = 90 },
  { at = "600ms", node = "n0", kind = "submit", peer = "n1", type = "HCP_INTENT" },
  { at = "700ms", node = "n1", kind = "claim", peer = "n2", fact = "f2" },
  { at = "1500ms", node = "n1", kind = "set_presence", presence = "focused" },
  { at = "2s", node = "n0", kind = "claim", peer = "n2", fact = "f2" },
  { at = "2s", node = "n0", kind = "submit", peer = "n1", type = "HCP_INTENT" },
]
traffic = [{ from = "n1", to = "n2", type = "HCP_INTENT", start = "550ms", arrivals = "periodic", rate = "1/s", count = 1 }]
fault = [{ kind = "pause", nodes = ["n1"], at = "100ms", until = "1s" }]`,
	breach{"C3", "claim_rules", tooLittle, both(remove("claim_resolved node=n1"), remove("envelope_sent node=n1 type=LIP_ACCEPT"))},
	breach{"C4", "rounds", tooMuch, repeat("envelope_sent node=n1 type=LIP_FETCH", 0)},
	breach{"C8", "claim_rules", tooLittle, remove("envelope_sent node=n1 type=LIP_EVIDENCE from_time=2s")},
	breach{"C10", "claim_rules", tooLittle, remove("envelope_sent node=n1 type=LIP_EVIDENCE")},
	breach{"G5", "consent", tooMuch, rewrite("envelope_sent node=n1 type=HCP_INTENT", `"pressure":90`, `"pressure":50`)},
	breach{"G1", "consent", tooMuch, rewrite("envelope_sent type=HCP_DECISION #2", "deferred", "accepted")},
	breach{"G1", "consent", tooLittle, remove("envelope_sent type=HCP_DECISION from_time=2s")},
)

// n1's poll times out during the pause, and the trace doesn't show whether that precedes the overload.
var _ = doctored(`duration = "3s"
topology = { kind = "full", nodes = 3 }
trust = { anchors = "honest", verify_timeout = "500ms" }
knowledge.facts = [{ id = "f1", known_by = ["n0"] }]
action = [
  { at = "100ms", node = "n0", kind = "claim", peer = "n1", fact = "f1" },
  { at = "400ms", node = "n1", kind = "set_presence", presence = "overloaded" },
  { at = "450ms", node = "n1", kind = "set_presence", presence = "focused" },
  { at = "800ms", node = "n1", kind = "set_presence", presence = "overloaded" },
]
fault = [{ kind = "crash", nodes = ["n2"], at = "0s" }, { kind = "pause", nodes = ["n1"], at = "300ms", until = "1s" }]`,
	breach{"C4", "rounds", tooMuch, repeat("envelope_sent type=LIP_FETCH from_time=1s", time.Second)},
)

// n1 restarts during a pause, and a link comes up. Its clock is 10 % fast.
var _ = doctored(`duration = "5s"
topology = { kind = "full", nodes = 3 }
node_defaults.clock_drift_ppm = 100000
memory.sync_interval = "500ms"
traffic = [{ kind = "reflections", from = "n0", start = "100ms", rate = "10/s", count = 3 }]
fault = [
  { kind = "pause", nodes = ["n1"], at = "1s", until = "2s" },
  { kind = "crash", nodes = ["n1"], at = "1100ms", until = "1200ms", lose = "state" },
  { kind = "link_down", links = [["n0", "n1"]], at = "1300ms", until = "1400ms" },
]`,
	breach{"M2", "records", tooLittle, remove("envelope_sent node=n1 type=SYNC_GRAPH_REQUEST from_time=2s #2")},
	breach{"M2", "records", tooLittle, ranWith("node_defaults.clock_drift_ppm=0")},
	breach{"M2", "records", tooMuch, shift("envelope_sent node=n1 type=SYNC_GRAPH_REQUEST from_time=2100ms", -100*time.Millisecond)},
	breach{"M4", "records", tooLittle, remove("memory_updated node=n1 from_time=2s")},
)

// n1 accepts external messages of each protocol, and then built-in ones.
var _ = doctored(`duration = "2s"
topology = { kind = "full", nodes = 3 }
trust = { anchors = "honest", quorum = 1 }
memory.sync_interval = "500ms"
knowledge.facts = [{ id = "f1", known_by = "*" }, { id = "f2", known_by = ["n0"] }]
action = [
  `+submitLIP("100ms", "n0", "LIP_EVIDENCE", `"claims":["f2"]`)+`,
  `+submitLIP("200ms", "n0", "LIP_FETCH", `"query":"f1"`)+`,
  `+submitLIP("300ms", "n0", "LIP_EVIDENCE", `"claims":["no fact"],"id":"x"`)+`,
  `+submitLIP("450ms", "n2", "LIP_EVIDENCE", `"claims":["f2"]`)+`,
  { at = "100ms", node = "n0", kind = "submit", peer = "n1", type = "HCP_DECISION", payload = '{"hcp":"1.0","payload":{"decision":"check_in","in_reply_to":"x"}}' },
  { at = "100ms", node = "n0", kind = "submit", peer = "n1", type = "PUSH_REFLECTION", payload = '{"id":"first record"}' },
  { at = "200ms", node = "n0", kind = "submit", peer = "n1", type = "SYNC_GRAPH_CHUNK", payload = '{"chunk":[{"id":"second"}]}' },
  { at = "300ms", node = "n0", kind = "submit", peer = "n1", type = "SYNC_GRAPH_REQUEST", payload = '{"limit":1}' },
  { at = "1s", node = "n0", kind = "claim", peer = "n2", fact = "f1" },
  { at = "1s", node = "n0", kind = "submit", peer = "n1", type = "HCP_INTENT" },
]
fault = [{ kind = "crash", nodes = ["n2"], at = "50ms", until = "400ms", lose = "nothing" }]`,
	breach{"C3", "claim_rules", tooLittle, both(remove("claim_resolved node=n1"), remove("envelope_sent node=n1 type=LIP_ACCEPT"))},
	breach{"C4", "rounds", tooMuch, repeat("envelope_sent node=n1 type=LIP_FETCH", time.Millisecond)},
	breach{"C8", "claim_rules", tooLittle, remove("envelope_sent node=n1 type=LIP_EVIDENCE")},
	breach{"C8", "claim_rules", tooLittle, remove("envelope_sent node=n1 type=LIP_EVIDENCE from_time=1s")},
	breach{"C9", "claim_rules", tooLittle, remove("envelope_sent node=n1 type=LIP_REJECT")},
	breach{"G4", "consent", tooLittle, remove("envelope_sent type=HCP_FEEDBACK")},
	breach{"G1", "consent", tooLittle, remove("envelope_sent node=n1 type=HCP_DECISION")},
	breach{"M3", "records", tooLittle, remove("envelope_sent node=n1 type=SYNC_GRAPH_CHUNK from_time=300ms")},
	breach{"M4", "records", tooLittle, remove("memory_updated node=n1 #2")},
	breach{"M4", "records", tooLittle, remove("memory_updated node=n2")},
)

// submitLIP returns an action that sends n1 an external LIP message with the given members in its payload.
func submitLIP(at, from, typ, members string) string {
	return `{ at = "` + at + `", node = "` + from + `", kind = "submit", peer = "n1", type = "` + typ + `", payload = '{"lip":"1.0","type":"` + typ +
		`","msg_id":"00000000-0000-4000-8000-000000000000","source":{"retrieved_at":"2025-01-01T00:00:00Z"},"payload":{` + members + `}}' }`
}
