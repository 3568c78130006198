package selfcheck

import "meshsim/trace"

const repairingTrust = `duration = "8s"
link.latency = "10ms"
handshake = { auto = "all", retry = "100ms", tries = 2, backoff = "300ms", rounds = 2 }
knowledge.facts = [{ id = "noon", known_by = "*" }]
`

const statesOnce = `traffic = [{ kind = "facts", to = "each", arrivals = "periodic", start = "500ms", interval = "1s", count = 1 }]
`

var _ = doctored(repairingTrust+statesOnce+`topology = { kind = "line", nodes = 2 }
trust.pacing = false
fault = [{ kind = "crash", nodes = "n1", at = "2s", until = "3s", lose = "state" }]`,
	breach{"T24", "statements", tooLittle, remove("envelope_sent type=FACT_PROPOSE from_time=3s")},
	breach{"T24", "statements", tooMuch, rewrite("envelope_sent type=FACT_PROPOSE from_time=3s", `"proposal":"`, `${0}x`)},
)

// The partition outlasts the configured rounds.
var _ = doctored(repairingTrust+statesOnce+`topology = { kind = "line", nodes = 2 }
trust.pacing = false
routing = { strategy = "link_state", hello_interval = "100ms" }
action = [{ at = "1s", node = "n0", kind = "claim", peer = "n1", fact = "noon" }]
fault = [{ kind = "isolate", nodes = "n1", at = "0s", until = "6s" }]`,
	breach{"H8", "handshakes", tooLittle, remove("envelope_sent type=HELLO from_time=2s")},
	breach{"C11", "claim_rules", tooLittle, remove("envelope_sent type=LIP_EVIDENCE from_time=3s")},
	breach{"F6", "forwarding", tooLittle, both(
		change("envelope_transmitted type=HELLO", func(e *trace.Event) { e.Path = e.Path[:1] }),
		dropsInstead("envelope_transmitted type=HELLO", trace.NoRoute),
	)},
	breach{"K6", "retries", tooLittle, remove("envelope_sent type=FACT_PROPOSE from_time=6s")},
)

var _ = doctored(repairingTrust+statesOnce+`topology = { kind = "line", nodes = 2 }
trust.decay = "1s"
fault = [{ kind = "clock_skew", nodes = "n1", at = "0s", until = "1s", offset = "20s" }]`,
	breach{"T7", "decay", tooLittle, remove("trust_updated node=n1 event=decay")},
)

// n0 has never met n2.
var _ = doctored(repairingTrust+statesOnce+`topology = { kind = "line", nodes = 3 }
trust.warnings = "first_hand"
trust.warners = 1
action = [{ at = "1s", node = "n1", kind = "warn", peer = "n0", subject = "n2" }]
fault = [{ kind = "isolate", nodes = "n2", at = "0s" }]`,
	breach{"T12", "recommendations", tooLittle, remove("trust_updated node=n0 by=warnings")},
)
