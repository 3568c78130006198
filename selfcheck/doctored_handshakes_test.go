package selfcheck

import (
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/trace"
)

// asRefused turns a delivery into a drop, and removes its effects.
func asRefused(query string, reason trace.Reason) doctor {
	return both(removeEffectsOf(query), change(query, func(e *trace.Event) { e.Kind, e.Reason, e.Layer = trace.EnvelopeDropped, reason, trace.Node }))
}

// removeEffectsOf removes the effects of an event.
func removeEffectsOf(query string) doctor {
	return func(p *tape) {
		first := p.find(query).Seq
		gone := p.withEffects(p.find(query), clock.Never)
		p.events = slices.DeleteFunc(p.events, func(e trace.Event) bool { return gone[e.Seq] && e.Seq != first })
	}
}

// asAccepted turns a drop into a delivery.
func asAccepted(query string) doctor {
	return change(query, func(e *trace.Event) {
		e.Kind, e.Reason, e.Layer = trace.EnvelopeDelivered, trace.NoReason, trace.NoLayer
	})
}

// copyPayload gives the message of one event the payload of another's.
func copyPayload(from, to string) doctor {
	return func(p *tape) { p.payloads[p.find(to).ID] = p.payloads[p.find(from).ID] }
}

const (
	handshakePair = `duration = "3s"
topology = { kind = "line", nodes = 2 }
link = { latency = "10ms" }
`
	quickRetries = `handshake = { retry = "100ms", tries = 2, backoff = "300ms", rounds = 2, jitter = "0%", retry_after = "500ms" }
`
	n0Initiates = `traffic = [{ kind = "handshakes", from = "n0", to = "n1", arrivals = "periodic", start = "100ms", interval = "1s", count = 1 }]
`
)

// n1 defers the first INTENT.
var _ = doctored(handshakePair+quickRetries+n0Initiates+`action = [
	{ at = "0s", node = "n1", kind = "set_presence", presence = "overloaded" },
	{ at = "400ms", node = "n1", kind = "set_presence", presence = "focused" }]
trust.pacing = false`,
	breach{"H19", "handshakes", tooLittle, both(remove("envelope_sent type=HELLO"), remove("handshake_started"))},
	breach{"H19", "handshakes", tooMuch, repeat("handshake_started node=n0", time.Second)},
	breach{"H5", "handshakes", tooLittle, remove("envelope_sent type=HELLO_ACK")},
	breach{"H5", "handshakes", tooMuch, repeat("envelope_sent type=HELLO_ACK", 0)},
	breach{"H5", "handshakes", tooMuch, rewrite("envelope_sent type=HELLO_ACK", `"in_reply_to":"`, `${0}x`)},
	breach{"H6", "handshakes", tooLittle, removeEffectsOf("envelope_delivered type=HELLO_ACK")},
	breach{"H6", "handshakes", tooMuch, repeat("handshake_completed node=n0", 0)},
	breach{"H7", "handshakes", tooLittle, remove("envelope_sent node=n1 type=STATE_UPDATE")},
	breach{"H7", "handshakes", tooMuch, repeat("envelope_sent node=n1 type=STATE_UPDATE", 0)},
	breach{"H20", "handshakes", tooLittle, remove("envelope_sent type=INTENT")},
	breach{"H20", "handshakes", tooMuch, repeat("envelope_sent type=INTENT", 0)},
	breach{"H1", "handshakes", tooLittle, removeOnly("trust_updated node=n1")},
	breach{"H1", "handshakes", tooMuch, repeat("trust_updated node=n1", time.Second)},
	breach{"H1", "handshakes", tooMuch, change("handshake_completed node=n1", func(e *trace.Event) { e.Session++ })},
	breach{"H1", "trust_handshake", tooMuch, change("trust_updated node=n0", func(e *trace.Event) { e.To, e.Evidence = e.To+1, e.Evidence+1 })},
	breach{"H2", "handshakes", tooLittle, rewrite("envelope_sent type=DECISION_SHARE", "deferred", "accepted")},
	breach{"H2", "handshakes", tooMuch, rewrite("envelope_sent type=DECISION_SHARE #2", "accepted", "deferred")},
	breach{"H2", "handshakes", tooMuch, ranWith("handshake.retry_after=600ms")},
	breach{"H3", "handshakes", tooLittle, remove("envelope_sent type=INTENT #2")},
	breach{"H3", "handshakes", tooMuch, shift("envelope_sent type=INTENT #2", -time.Millisecond)},
	breach{"H4", "handshakes", tooLittle, remove("envelope_delivered type=INTENT")},
	breach{"H4", "handshakes", tooMuch, repeat("envelope_sent type=INTENT #2", time.Second)},

	breach{"H13", "validity", tooLittle, rewrite("envelope_sent type=HELLO", `"session_nonce":"[^"]*"`, `"session_nonce":""`)},
	breach{"H13", "validity", tooMuch, copyPayload("envelope_sent type=INTENT", "envelope_sent type=INTENT #2")},
	breach{"H14", "encoding", tooMuch, rewrite("envelope_sent type=HELLO", `"signature":"`, `${0}AAAA`)},
	breach{"H14", "validity", tooLittle, asRefused("envelope_delivered type=HELLO_ACK", trace.BadSignature)},
	breach{"H15", "validity", tooLittle, ranWith("trust.timestamp_window=5ms")},
	breach{"H15", "validity", tooMuch, rewrite("envelope_sent type=HELLO", `"timestamp":"2`, `"timestamp":"1`)},
	breach{"H16", "validity", tooLittle, asRefused("envelope_delivered type=INTENT #2", trace.Replay)},
	breach{"H17", "validity", tooLittle, asRefused("envelope_delivered type=INTENT", trace.IdentityConflict)},
	breach{"H21", "validity", tooLittle, rewrite("envelope_sent type=INTENT", "probing", "untrusted")},
	breach{"H21", "validity", tooMuch, rewrite("envelope_sent type=HELLO_ACK", `"incarnation":1`, `"incarnation":2`)},
	breach{"H21", "encoding", tooMuch, rewrite("envelope_sent type=INTENT #2", `"timestamp":"2`, `"timestamp":"1`)},

	breach{"E1", "encoding", tooLittle, change("envelope_sent", func(e *trace.Event) { e.ID[6] = 0 })},
	breach{"E1", "encoding", tooMuch, repeat("envelope_sent", time.Second, func(e *trace.Event) { e.ID[0]-- })},
	breach{"E2", "conservation", tooLittle, change("envelope_delivered", func(e *trace.Event) { e.Path = e.Path[:1] })},
	breach{"E2", "conservation", tooMuch, change("envelope_delivered", func(e *trace.Event) { e.Path = append(e.Path, e.Path...) })},
	breach{"E3", "validity", tooLittle, asRefused("envelope_delivered", trace.BadSignature)},
	breach{"E4", "encoding", tooLittle, rewrite("envelope_sent", `("lri":\d+),("presence":"\w+")`, "$2,$1")},
	breach{"E4", "encoding", tooMuch, rewrite("envelope_sent", `"cip":`, `$0 `)},
	breach{"E5", "encoding", tooLittle, change("envelope_sent", func(e *trace.Event) { e.Size-- })},
	breach{"E5", "encoding", tooMuch, change("envelope_sent", func(e *trace.Event) { e.Size++ })},
	breach{"W2", "encoding", tooLittle, rewrite("envelope_sent type=INTENT", `"priority":"normal",`, "")},
	breach{"W2", "encoding", tooMuch, rewrite("envelope_sent type=INTENT", `"priority":`, `"hops":1,$0`)},
)

// n1 never answers.
var _ = doctored(handshakePair+quickRetries+n0Initiates+`fault = [{ kind = "crash", nodes = ["n1"], at = "1ms" }]`,
	breach{"H8", "handshakes", tooLittle, ranWith("handshake.tries=1")},
	breach{"H8", "handshakes", tooLittle, removeAll("envelope_sent type=HELLO from_time=300ms")},
	breach{"H8", "handshakes", tooMuch, ranWith("handshake.tries=3")},
	breach{"H12", "handshakes", tooMuch, ranWith("handshake.backoff=299ms")},
	breach{"H12", "handshakes", tooMuch, shift("envelope_sent type=HELLO #4", -time.Millisecond)},
)

var _ = doctored(handshakePair+`handshake = { auto = "all", retry = "50ms" }
trust.pacing = false
fault = [{ kind = "crash", nodes = ["n1"], at = "1ms" }]`,
	breach{"H12", "handshakes", tooLittle, ranWith("handshake.jitter=0%")},
)

// Both nodes initiate, and n0 restarts twice. The second time, only its session tells n1.
var _ = doctored(handshakePair+`handshake = { auto = "all" }
fault = [
	{ kind = "crash", nodes = ["n0"], at = "1s", until = "1100ms", lose = "nothing" },
	{ kind = "crash", nodes = ["n0"], at = "2s", until = "2100ms", lose = "state" }]`,
	breach{"H10", "handshakes", tooLittle, remove("envelope_sent type=HELLO_ACK")},
	breach{"H10", "handshakes", tooMuch, repeat("envelope_sent type=HELLO_ACK", 0)},
	breach{"H19", "handshakes", tooLittle, removeEffectsOf("node_up incarnation=2")},
	breach{"H11", "trust_transitions", tooLittle, repeat("trust_updated node=n1", 1500*time.Millisecond)},
	breach{"H11", "trust_transitions", tooMuch, repeat("trust_updated node=n1", 1500*time.Millisecond, func(e *trace.Event) { e.From, e.To = e.To, e.To+1 })},
	breach{"X1", "handshakes", tooLittle, change("handshake_started node=n0 from_time=1s", func(e *trace.Event) { e.Incarnation = 0 })},
	breach{"X1", "handshakes", tooMuch, change("handshake_started node=n0 from_time=2s", func(e *trace.Event) { e.Incarnation = 1 })},
	breach{"H15", "validity", tooMuch, repeat("envelope_delivered node=n1 type=HELLO", 1500*time.Millisecond)},
	breach{"H16", "validity", tooMuch, repeat("envelope_delivered node=n0 type=STATE_UPDATE", 1500*time.Millisecond)},
	breach{"H16", "validity", tooLittle, repeat("envelope_delivered node=n0 type=STATE_UPDATE", 2500*time.Millisecond, func(e *trace.Event) {
		e.Kind, e.Reason, e.Layer = trace.EnvelopeDropped, trace.Replay, trace.Node
	})},
)

// A session tells n0 that n1 has restarted.
var _ = doctored(handshakePair+strings.Replace(n0Initiates, "}]", `},
	{ from = "n1", to = "n0", arrivals = "periodic", start = "500ms", interval = "1s" }]`, 1)+`session = { enabled = true }
fault = [{ kind = "crash", nodes = ["n1"], at = "1s", until = "1100ms" }]`,
	breach{"H9", "handshakes", tooLittle, both(remove("envelope_sent type=HELLO #2"), remove("handshake_started node=n0 #2"))},
	breach{"H9", "handshakes", tooMuch, rewrite("envelope_sent node=n1 type=RTT_OPEN from_time=1s", `"incarnation":2`, `"incarnation":1`)},
	breach{"X1", "handshakes", tooMuch, repeat("envelope_sent node=n1 type=HELLO_ACK", 995*time.Millisecond)},
)

// n1 loses its key, and n0 overrides.
var _ = doctored(handshakePair+`handshake = { auto = "all" }
traffic = [{ from = "n1", to = "n0", arrivals = "periodic", start = "1500ms", interval = "1s" }]
fault = [{ kind = "crash", nodes = ["n1"], at = "1s", until = "1100ms", lose = "identity" }]
action = [{ at = "2s", node = "n0", kind = "override", peer = "n1" }]`,
	breach{"H17", "validity", tooMuch, asAccepted("envelope_dropped reason=identity_conflict")},
	breach{"H18", "validity", tooMuch, func(p *tape) {
		drop := *p.find("envelope_dropped reason=identity_conflict")
		repeat("envelope_dropped reason=identity_conflict", 0, func(e *trace.Event) { e.Kind, e.Peer = trace.TrustUpdated, drop.Origin })(p)
	}},
	breach{"X3", "validity", tooMuch, asAccepted("envelope_dropped reason=bad_signature")},
	breach{"X3", "validity", tooMuch, change("node_up lose=identity", func(e *trace.Event) { e.Lose = trace.LoseState })},
	breach{"X3", "validity", tooLittle, asRefused("envelope_delivered node=n0 from_time=2500ms", trace.BadSignature)},
	breach{"H19", "handshakes", tooLittle, removeEffectsOf("action")},
)

// n1 replays what it forwards.
var _ = doctored(`duration = "3s"
topology = { kind = "line", nodes = 3 }
link = { latency = "10ms" }
trust = { on_replay = "malicious" }
traffic = [{ kind = "handshakes", from = "n0", to = "n2", arrivals = "periodic", interval = "1s", count = 1 }]
adversary = [{ nodes = ["n1"], behaviour = "replay" }]`,
	breach{"H18", "validity", tooLittle, ranWith("trust.on_replay=drop")},
)

func externalHello(at, node, id, more string) string {
	return `{ at = "` + at + `", node = "` + node + `", kind = "submit", peer = "n1", type = "HELLO", payload = '{"cip":"1.0","msg_id":"00000000-0000-4000-8000-00000000000` + id +
		`","payload":{},"receiver":{"agent_id":"n1"},"sender":{"agent_id":"n0"},` + more + `"timestamp":"2025-01-01T00:00:01Z","type":"HELLO"}' },`
}

// External messages in the name of n0: an unsigned one, one from n2, and one with a wrong signature.
var _ = doctored(`duration = "3s"
topology = { kind = "line", nodes = 3 }
handshake = { auto = "neighbours" }
action = [`+externalHello("1s", "n0", "1", "")+externalHello("1500ms", "n2", "2", "")+externalHello("2s", "n0", "3", `"sign":{"signature":"AAAA"},`)+`]`,
	breach{"H5", "handshakes", tooLittle, remove("envelope_sent type=HELLO_ACK from_time=1s")},
	breach{"H5", "handshakes", tooMuch, repeat("envelope_sent type=HELLO_ACK from_time=1s", 0)},
	breach{"W1", "validity", tooLittle, asRefused("envelope_delivered type=HELLO from_time=1s", trace.UnknownType)},
	breach{"W1", "validity", tooMuch, asAccepted("envelope_dropped reason=unknown_type")},
	breach{"H14", "validity", tooLittle, asRefused("envelope_delivered type=HELLO from_time=1s", trace.BadSignature)},
	breach{"H14", "validity", tooMuch, asAccepted("envelope_dropped reason=bad_signature")},
)

// n1 is down until the third message of n0's proposal. n0 restarts before it resends the next one.
var _ = doctored(handshakePair+quickRetries+`knowledge = { facts = [{ id = "f1", known_by = "*" }] }
traffic = [{ kind = "facts", from = "n0", to = "n1", arrivals = "periodic", start = "100ms", interval = "1s", count = 2 }]
fault = [{ kind = "crash", nodes = ["n1"], at = "1ms", until = "600ms" }, { kind = "crash", nodes = ["n0", "n1"], at = "1105ms", until = "1150ms", lose = "nothing" }]`,
	breach{"K6", "retries", tooLittle, remove("envelope_sent type=FACT_PROPOSE #3")},
	breach{"K6", "retries", tooLittle, ranWith("handshake.retry=101ms")},
	breach{"K6", "retries", tooMuch, ranWith("handshake.backoff=299ms")},
	breach{"K6", "retries", tooMuch, repeat("envelope_sent type=FACT_PROPOSE #3", 100*time.Millisecond)},
	breach{"K6", "retries", tooMuch, repeat("envelope_sent type=FACT_PROPOSE #4", 100*time.Millisecond)},
)

// Entries expire between announcements. n0 keeps its entry for n1 in the first crash, but not in the second.
var _ = doctored(handshakePair+`registry = { start = "none", announce_interval = "2s", expire = "1s" }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", start = "100ms", interval = "400ms" }]
fault = [{ kind = "crash", nodes = ["n0"], at = "200ms", until = "300ms", lose = "nothing" }, { kind = "crash", nodes = ["n0"], at = "2300ms", until = "2400ms", lose = "state" }]`,
	breach{"P2", "registry", tooLittle, change("node_up incarnation=3", func(e *trace.Event) { e.Lose = trace.LoseNothing })},
	breach{"P1", "registry", tooMuch, change("node_up incarnation=2", func(e *trace.Event) { e.Lose = trace.LoseState })},
	breach{"P1", "registry", tooLittle, asRefused("envelope_delivered type=ANNOUNCE", trace.UnknownType)},
	breach{"P2", "registry", tooLittle, ranWith("registry.expire=800ms")},
	breach{"P2", "registry", tooMuch, ranWith("registry.expire=1500ms")},
	breach{"P3", "registry", tooLittle, removeEffectsOf("node_up incarnation=2")},
	breach{"P3", "registry", tooLittle, ranWith("registry.announce_interval=1h")},
	breach{"P3", "registry", tooMuch, repeat("envelope_sent node=n1 type=ANNOUNCE", time.Second)},
	breach{"P3", "registry", tooMuch, rewrite("envelope_sent type=ANNOUNCE", "agent", "router")},
)

// n1 learns n2 from an introduction, and n2 learns n1 from its HELLO.
var _ = doctored(`duration = "1s"
ties = "ordered"
topology = { kind = "star", nodes = 3 }
registry = { start = "neighbours" }
handshake = { auto = "neighbours" }
trust = { anchors = ["n0"], introductions = "meet" }
action = [{ at = "500ms", node = "n0", kind = "introduce", peer = "n1", subject = "n2" }]`,
	breach{"P1", "registry", tooLittle, ranWith("registry.start=none")},
	breach{"P1", "registry", tooLittle, repeat("envelope_sent node=n2 type=HELLO_ACK destination=n1", 0, func(e *trace.Event) {
		e.Kind, e.Reason, e.Layer = trace.EnvelopeDropped, trace.UnknownPeer, trace.Node
	})},
	breach{"P1", "registry", tooMuch, removeOnly("introduction")},
	breach{"H19", "handshakes", tooLittle, ranWith("trust.introductions=tell")},
	breach{"H19", "handshakes", tooMuch, both(removeOnly("handshake_started node=n0 #2"), change("handshake_started node=n0", func(e *trace.Event) { e.Peer++ }),
		repeat("handshake_started node=n0", 0, func(e *trace.Event) { e.Peer-- }))},
)
