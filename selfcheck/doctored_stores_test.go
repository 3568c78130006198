package selfcheck

import (
	"math"
	"slices"
	"time"

	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/trace"
	"meshsim/trace/observe"
)

// storeLimits configures the invariant "store" for scenarios that limit all stores alike, in messages.
func storeLimits(r *record.Run) *observe.StoreConfig {
	s, size := r.Scenario.StoreSettings(), observe.StoreSize{Messages: math.MaxInt64, Bytes: math.MaxInt64}
	if s.Size.Unit == schema.QueueCopies {
		size.Messages = s.Size.Max
	}
	c := &observe.StoreConfig{Sizes: slices.Repeat([]observe.StoreSize{size}, len(r.Mesh.Nodes)), Lifetime: s.Lifetime}
	if r.Scenario.Routing.Strategy == "spray_and_wait" {
		c.Copies = s.Copies
	}
	return c
}

// carrying returns a line of three nodes in which n0 has four messages for n2 before its link comes up at 1 s.
func carrying(strategy, more string) string {
	return `duration = "10s"
topology = { kind = "line", nodes = 3 }
routing = { strategy = "` + strategy + `" }
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "100ms", count = 4 }]
[[fault]]
kind = "link_down"
links = ["n0<->n1"]
at = "0s"
until = "1s"
` + more
}

// n2 hears nothing until 4 s, so n1 repeats its offers, and its messages expire.
var _ = doctored(carrying("epidemic", `[[fault]]
kind = "isolate"
nodes = ["n2"]
at = "0s"
until = "4s"
[store]
size = 3
lifetime = "3s"
retry = "400ms"`),
	breach{"B1", "stores", tooLittle, ranWith("store.size=2")},
	breach{"B1", "stores", tooLittle, ranWith("store.drop=newest")},
	breach{"B1", "stores", tooMuch, ranWith("store.size=4")},
	breach{"B1", "store", tooMuch, ranWith("store.size=4")},
	breach{"B2", "stores", tooLittle, ranWith("store.lifetime=3001ms")},
	breach{"B2", "stores", tooLittle, remove("envelope_dropped node=n1 reason=expired #3")},
	breach{"B2", "stores", tooMuch, ranWith("store.lifetime=2999ms")},
	breach{"B2", "store", tooLittle, ranWith("store.lifetime=9s")},
	breach{"B4", "stores", tooMuch, change("envelope_dropped node=n1 peer=n2 type=STORE_OFFER has=bytes", func(e *trace.Event) { e.Peer = 0 })},
	breach{"B6", "stores", tooLittle, remove("envelope_sent node=n0 type=STORE_OFFER from_time=1s")},
	breach{"B6", "stores", tooLittle, rewrite("envelope_sent node=n0 type=STORE_OFFER from_time=1s", `\[\{.*?\},`, "[")},
	breach{"B7", "stores", tooLittle, rewrite("envelope_sent node=n1 type=STORE_WANT has=ids", `"ids":.*\],`, "")},
	breach{"B7", "stores", tooMuch, repeat("envelope_sent node=n1 type=STORE_WANT has=ids", time.Second)},
	breach{"B8", "stores", tooLittle, remove("envelope_forwarded node=n0")},
	breach{"B8", "stores", tooMuch, repeat("envelope_forwarded node=n0", 0)},
	breach{"B9", "stores", tooLittle, remove("envelope_sent node=n2 type=STORE_OFFER #3")},
	breach{"B9", "stores", tooLittle, ranWith("store.retry=401ms")},
	breach{"B9", "stores", tooMuch, shift("envelope_sent node=n2 type=STORE_OFFER #3", -400*time.Millisecond)},
)

// n1 crashes twice while it holds the messages, and n0 blocks n2 for a while.
var _ = doctored(carrying("epidemic", `[[fault]]
kind = "link_down"
links = ["n1<->n2"]
at = "0s"
until = "6s"
[[fault]]
kind = "crash"
nodes = ["n1"]
at = "3s"
until = "3500ms"
lose = "nothing"
[[fault]]
kind = "crash"
nodes = ["n1"]
at = "4s"
until = "4500ms"
lose = "state"
[link]
duplicate = "100%"
[handshake]
[[action]]
kind = "block"
node = "n0"
peer = "n2"
at = "500ms"
[[action]]
kind = "override"
node = "n0"
peer = "n2"
at = "2s"`),
	breach{"B3", "stores", tooLittle, change("envelope_dropped node=n2 type=MESSAGE reason=duplicate", func(e *trace.Event) { e.Kind, e.Reason, e.Layer = trace.EnvelopeDelivered, 0, 0 })},
	breach{"B3", "store", tooLittle, repeat("envelope_delivered node=n2 type=MESSAGE", 0)},
	breach{"B3", "stores", tooMuch, change("envelope_delivered node=n2 type=MESSAGE", func(e *trace.Event) { e.Kind, e.Reason, e.Layer = trace.EnvelopeDropped, trace.Duplicate, trace.Node })},
	breach{"B4", "stores", tooLittle, remove("envelope_sent node=n0 type=STORE_OFFER from_time=2s")},
	breach{"B5", "stores", tooLittle, ranWith("fault[2].lose=state")},
	breach{"B5", "stores", tooMuch, ranWith("fault[3].lose=nothing")},
	breach{"B5", "conservation", tooMuch, repeat("envelope_dropped node=n1 reason=node_down", 0)},
	breach{"B6", "stores", tooLittle, remove("envelope_sent node=n0 type=STORE_OFFER from_time=4500ms")},
	breach{"B6", "stores", tooMuch, rewrite("envelope_sent node=n0 type=STORE_OFFER from_time=4500ms", `\[(\{.*?\},)`, "[$1$1")},
)

// n0 sends its messages over a slow link, which then fails and returns.
var _ = doctored(carrying("epidemic", `[[fault]]
kind = "link_down"
links = ["n0<->n1"]
at = "5s"
until = "6s"
[link]
bandwidth = "100kbit/s"`),
	breach{"B14", "stores", tooMuch, shift("envelope_forwarded node=n0 #2", -time.Microsecond)},
	breach{"B14", "stores", tooLittle, remove("envelope_forwarded node=n0 #2")},
	breach{"B15", "stores", tooMuch, rewrite("envelope_sent node=n1 type=STORE_WANT has=ids", `^\{`, `{"held":"1111",`)},
	breach{"B15", "stores", tooLittle, rewrite("envelope_sent node=n1 type=STORE_OFFER from_time=6s", `"incarnation":1`, `"incarnation":2`)},
)

// broadcasting returns a scenario with one broadcast.
func broadcasting(strategy string) string {
	return `duration = "2s"
topology = { kind = "line", nodes = 3 }
routing = { strategy = "` + strategy + `" }
traffic = [{ from = "n0", to = "*", arrivals = "periodic", interval = "1s", start = "1s", count = 1 }]`
}

var _ = doctored(broadcasting("epidemic"),
	breach{"B10", "stores", tooLittle, ranWith("routing.strategy=spray_and_wait")},
	breach{"B10", "stores", tooLittle, remove("envelope_forwarded node=n1 copies=0")},
	breach{"B10", "earliest", tooLittle, ranWith("routing.strategy=direct")},
	breach{"B6", "earliest", tooLittle, ranWith("link.mtu=150")},
)

var _ = doctored(broadcasting("spray_and_wait"), breach{"B10", "stores", tooMuch, ranWith("routing.strategy=epidemic")})

var _ = doctored(carrying("spray_and_wait", "[store]\ncopies = 3"),
	breach{"B11", "stores", tooLittle, ranWith("store.copies=2")},
	breach{"B11", "stores", tooLittle, change("store_put node=n0 copies=2", func(e *trace.Event) { e.Copies = 1 })},
	breach{"B11", "stores", tooMuch, change("store_put node=n1", func(e *trace.Event) { e.Copies = 2 })},
	breach{"B11", "store", tooMuch, ranWith("store.copies=4")},
)

// n1 meets n2 twice, and then restarts with its predictabilities.
var _ = doctored(carrying("prophet", `[[fault]]
kind = "link_down"
links = ["n1<->n2"]
at = "200ms"
until = "400ms"
[[fault]]
kind = "crash"
nodes = ["n1"]
at = "3s"
until = "4s"
lose = "nothing"
[store.prophet]
typical = "1s"`),
	breach{"B12", "stores", tooLittle, ranWith("store.prophet.encounter=69%")},
	breach{"B12", "stores", tooLittle, ranWith("store.prophet.gamma=99%")},
	breach{"B12", "stores", tooLittle, remove("envelope_sent node=n1 type=STORE_TABLE from_time=4s")},
	breach{"B12", "stores", tooMuch, ranWith("store.prophet.beta=91%")},
	breach{"B12", "stores", tooMuch, ranWith("store.prophet.first=51%")},
)

var _ = doctored(carrying("contact_graph", ""),
	breach{"B13", "stores", tooLittle, ranWith("routing.max_hops=1")},
	breach{"B13", "stores", tooMuch, shift("store_put node=n0 copies=0", -time.Millisecond)},
	breach{"B13", "earliest", tooLittle, ranWith("routing.max_hops=1")},
)
