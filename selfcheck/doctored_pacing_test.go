package selfcheck

import "time"

const paced = `version = 5
duration = "8s"
topology = { kind = "full", nodes = 4 }
link = { latency = "10ms", bandwidth = "250kbit/s" }
handshake.auto = "all"
trust.anchors = ["n2", "n3"]
knowledge.facts = [{ id = "noon", known_by = ["n0", "n2", "n3"] }]
traffic = [{ kind = "facts", from = "n0", to = ["n1"], arrivals = "periodic", start = "2s", interval = "1s", count = 1 }]
action = [{ at = "4s", node = "n0", kind = "claim", peer = "n1", fact = "noon" }]
`

var _ = doctored(paced,
	breach{"T30", "pacing", tooMuch, ranWith("trust.pacing=false")},
	breach{"T30", "pacing", tooLittle, remove("envelope_sent node=n0 type=FACT_PROPOSE")},
	breach{"A2", "statements", tooMuch, rewrite("envelope_sent node=n0 type=FACT_PROPOSE", `"holds":true`, `"holds":false`)},
	breach{"T8", "polls", tooLittle, removeOnly("request_queued node=n1 kind=question #2")},
	breach{"T8", "polls", tooMuch, repeat("envelope_sent node=n1 type=FACT_PROPOSE", time.Second)},
	breach{"T3", "polls", tooLittle, removeOnly("trust_updated node=n1 by=quorum")},
	breach{"C10", "claim_rules", tooLittle, both(removeOnly("request_queued kind=claim"), remove("envelope_sent type=LIP_EVIDENCE"))},
	breach{"C11", "claim_rules", tooLittle, remove("envelope_sent type=LIP_EVIDENCE")},
	breach{"C4", "rounds", tooMuch, repeat("envelope_sent type=LIP_FETCH", 0)},
)

var _ = doctored(paced+`fault = [{ kind = "crash", nodes = "n1", at = "1ms" }]`,
	breach{"H12", "handshakes", tooMuch, ranWith("handshake.retry=100ms")},
	breach{"H8", "handshakes", tooLittle, ranWith("handshake.retry=1m")},
	breach{"K6", "retries", tooMuch, ranWith("handshake.retry=100ms")},
	breach{"K6", "retries", tooLittle, ranWith("handshake.retry=1m")},
	breach{"C11", "claim_rules", tooMuch, ranWith("handshake.retry=100ms")},
)

// On these links, a message may be two minutes old, but only 30 s ahead.
var _ = doctored(paced+`node = [{ id = "n0", clock_offset = "1m" }]`,
	breach{"H15", "validity", tooMuch, ranWith("trust.timestamp_window=2m")},
	breach{"H15", "validity", tooLittle, ranWith("trust.timestamp_window=30s")},
)

var _ = doctored(paced+`trust.pacing_rate = "64kbit/s"
fault = [{ kind = "crash", nodes = "n1", at = "1ms" }]`,
	breach{"T30", "pacing", tooMuch, ranWith("trust.pacing_rate=250kbit/s")},
)

// The links set the age of a valid message, whatever the pacing rate.
var _ = doctored(paced+`trust.pacing_rate = "10Mbit/s"
node = [{ id = "n0", clock_offset = "1m" }]`,
	breach{"H15", "validity", tooLittle, ranWith("trust.timestamp_window=30s")},
)
