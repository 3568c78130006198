package selfcheck

import (
	"time"

	"meshsim/trace"
)

const fourSeconds = `duration = "4s"
link.latency = "10ms"
handshake.auto = "all"
`

// n0 lies twice to n1. n3 doesn't know the fact.
const oneWitness = fourSeconds + `topology = { kind = "line", nodes = 5 }
knowledge.facts = [{ id = "noon", known_by = ["n0", "n1", "n2", "n4"] }]
traffic = [{ kind = "facts", from = "n0", to = ["n1"], arrivals = "periodic", start = "1s", interval = "1s", count = 2 }]
adversary = [{ nodes = "n0", behaviour = "lie" }]
`

var _ = doctored(oneWitness+`trust.pacing = false`,
	breach{"T27", "judgements", tooLittle, removeOnly("trust_updated node=n2 by=proof")},
	breach{"T27", "judgements", tooMuch, ranWith(`knowledge.facts[0].known_by="*"`)},
	breach{"T27", "judgements", tooMuch, rewrite(`envelope_sent node=n1 has="proof"`, `"proposal":"[^"]*"`, `"proposal":"same"`)},
	breach{"T27", "judgements", tooMuch, rewrite(`envelope_sent node=n1 has="proof"`, `"agent_id":"n0"`, `"agent_id":"n3"`)},
	breach{"T27", "judged", tooMuch, both(
		change("trust_updated node=n1 by=contradiction", func(e *trace.Event) { e.Peer = 3 }),
		change("warning node=n2", func(e *trace.Event) { e.Subject = 3 }),
		removeOnly("warning node=n4"),
	)},
	breach{"T28", "judgements", tooMuch, ranWith("trust.warnings=first_hand")},
	breach{"T28", "judgements", tooLittle, ranWith("trust.model=beta")},
	breach{"T29", "recommendations", tooLittle, remove(`envelope_sent node=n1 has="proof" #3`)},
	breach{"T29", "recommendations", tooLittle, remove(`envelope_sent node=n4 has="proof"`)},
	breach{"T29", "recommendations", tooLittle, rewrite(`envelope_sent node=n1 has="proof"`, `"proof":`, `"other":`)},
	breach{"T29", "recommendations", tooMuch, repeat(`envelope_sent node=n2 has="proof"`, time.Second)},
)

var _ = doctored(oneWitness+`action = [{ at = "1.5s", node = "n2", kind = "override", peer = "n0" }]`,
	breach{"T27", "judgements", tooMuch, rewrite(`envelope_sent node=n1 has="proof" destination=n4`, `"holds":false`, `"holds":true`)},
	breach{"T27", "judgements", tooLittle, rewrite(`envelope_sent node=n1 has="proof" destination=n2`, `:0[01](\.\d+)?Z"`, `:02Z"`)},
)

var _ = doctored(oneWitness+"session.enabled = true\nlink.mtu = 1500",
	breach{"S2", "segments", tooMuch, change("session_offer type=INTENT", func(e *trace.Event) { e.Channel = "state" })},
)

// Everyone trusts two mistaken nodes. Only n2 knows better, so it must reject their claim without a poll.
var _ = doctored(fourSeconds+`topology = { kind = "full", nodes = 4 }
trust = { anchors = ["n0", "n1"], quorum = 1 }
knowledge.facts = [{ id = "noon", known_by = ["n2"], wrong_at = ["n0", "n1"] }]
action = [{ at = "500ms", node = "n0", kind = "claim", peer = "n2", fact = "noon" }]`,
	breach{"C3", "claim_rules", tooLittle, ranWith(`knowledge.facts[0].known_by=["n3"]`)},
)

// The proposals to n1 overflow the list that holds the warning.
var _ = doctored(fourSeconds+`topology = { kind = "full", nodes = 3 }
trust.pacing = false
knowledge.facts = [{ id = "noon", known_by = "*" }]
action = [{ at = "1s", node = "n0", kind = "warn", peer = "n1", subject = "n2" }]
traffic = [{ kind = "facts", from = "n0", to = ["n1"], arrivals = "periodic", start = "1.1s", interval = "1ms", count = 260 }]
fault = [{ kind = "isolate", nodes = "n1", at = "900ms" }]`,
	breach{"K6", "retries", tooLittle, ranWith("trust.warnings=first_hand")},
)

// Every vote for n0 passes n1.
const overlappingVotes = fourSeconds + statesOnce + `topology = { kind = "line", nodes = 5 }
trust = { votes = "disjoint", verify_timeout = "100ms", pacing = false }
knowledge.facts = [{ id = "noon", known_by = "*" }]
action = [{ at = "1.6s", node = "n3", kind = "claim", peer = "n0", fact = "noon" }]
`

var _ = doctored(overlappingVotes,
	breach{"C12", "rounds", tooLittle, removeAll("envelope_sent type=LIP_FETCH from_time=1.7s")},
	breach{"C12", "rounds", tooMuch, repeat("envelope_sent type=LIP_FETCH", 150*time.Millisecond)},
)

// n4 never answers, so there is no pause.
var _ = doctored(overlappingVotes+`fault = [{ kind = "isolate", nodes = "n4", at = "1.6s" }]`,
	breach{"C4", "rounds", tooLittle, remove("envelope_sent type=LIP_FETCH destination=n2 from_time=1.7s")},
)

// n3 can't check the first proof of n4, and a blackhole drops that of n1. So n4 must pass on both.
var _ = doctored(`version = 5
trust.pacing = false
duration = "50s"
topology = { kind = "links", nodes = 5 }
link.latency = "5ms"
links = [{ between = ["n0", "n1"] }, { between = ["n0", "n4"] }, { between = ["n1", "n2"] }, { between = ["n2", "n3"] }, { between = ["n1", "n4"] }, { between = ["n4", "n3"], latency = "7ms" }]
routing.strategy = "link_state"
handshake.auto = "all"
knowledge.facts = [{ id = "a", domain = "common", known_by = ["n0", "n1", "n3", "n4"] }, { id = "b", domain = "rare", known_by = ["n0", "n4"] }]
traffic = [
  { kind = "facts", domain = "rare", from = "n0", to = ["n4"], arrivals = "periodic", interval = "2s", start = "20s" },
  { kind = "facts", domain = "common", from = "n0", to = ["n1"], arrivals = "periodic", interval = "2s", start = "40s" },
]
adversary = [{ nodes = "n0", behaviour = "lie" }, { nodes = "n2", behaviour = "blackhole", at = "15s" }]`,
	breach{"T29", "recommendations", tooLittle, remove(`envelope_sent node=n4 destination=n3 has="proof" from_time=40s`)},
	breach{"T27", "judgements", tooLittle, removeOnly("trust_updated node=n3 by=proof")},
)
