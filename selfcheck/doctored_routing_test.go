package selfcheck

import (
	"time"

	"meshsim/sim"
	"meshsim/trace"
)

// dropsInstead turns the handling of a packet into a drop.
func dropsInstead(query string, reason trace.Reason) doctor {
	return change(query, func(e *trace.Event) {
		e.Kind, e.Layer, e.Reason, e.Copies = trace.EnvelopeDropped, trace.Node, reason, 0
	})
}

// handlesInstead turns a drop into a delivery or a forward.
func handlesInstead(query string, kind trace.Kind) doctor {
	return change(query, func(e *trace.Event) { e.Kind, e.Layer, e.Reason, e.Copies = kind, trace.NoLayer, trace.NoReason, 1 })
}

// misroutes gives a packet to another neighbour.
func misroutes(query string, to sim.NodeID) doctor {
	return change(query, func(e *trace.Event) { e.Peer = to })
}

// reroutes changes the next hop of a route.
func reroutes(query string, next sim.NodeID) doctor {
	return change(query, func(e *trace.Event) { e.Next = next })
}

// becomesRoute turns an event into a route change.
func becomesRoute(to, next sim.NodeID) func(*trace.Event) {
	return func(e *trace.Event) { e.Kind, e.Destination, e.Next, e.Metric = trace.RouteChanged, to, next, 25e6 }
}

// ranLosing runs the scenario with another loss in its first fault, but reports the original one.
func ranLosing(lose string, reported trace.StateLoss) doctor {
	return both(ranWith("fault[0].lose="+lose), change("node_up incarnation=2", func(e *trace.Event) { e.Lose = reported }))
}

const routingRing = `duration = "4s"
topology = { kind = "ring", nodes = 4 }
link = { latency = "10ms" }
`

var _ = doctored(routingRing+`routing = { strategy = "shortest_path" }
ties = "ordered"
traffic = [{ from = "n0", to = "n2", start = "100ms", rate = "2/s", arrivals = "periodic" }]
fault = [{ kind = "link_down", links = ["n0-n1"], at = "1s", until = "2s" }, { kind = "link_set", links = ["n1-n2"], at = "3s", set = { latency = "11ms" } }]
handshake = { auto = "neighbours" }
action = [{ at = "3500ms", node = "n0", kind = "block", peer = "n3" }]`,
	breach{"F1", "forwarding", tooLittle, dropsInstead("envelope_delivered type=MESSAGE", trace.NoRoute)},
	breach{"F1", "forwarding", tooMuch, handlesInstead("envelope_forwarded", trace.EnvelopeDelivered)},
	breach{"F2", "forwarding", tooLittle, dropsInstead("envelope_forwarded", trace.Loop)},
	breach{"F2", "forwarding", tooMuch, change("envelope_forwarded", func(e *trace.Event) { e.Path = []sim.NodeID{0, 2, 0, 1} })},
	breach{"F3", "forwarding", tooLittle, ranWith("routing.max_hops=1")},
	breach{"F3", "healed", tooLittle, ranWith("routing.max_hops=1")},
	breach{"Q1", "rate_limit", tooLittle, dropsInstead("envelope_forwarded", trace.RateLimited)},
	breach{"F4", "forwarding", tooLittle, dropsInstead("envelope_forwarded", trace.Blocked)},
	breach{"F6", "forwarding", tooLittle, ranWith("routing.strategy=direct")},
	breach{"R4", "forwarding", tooLittle, misroutes("envelope_transmitted node=n0 from_time=3s", 1)},
	breach{"R4", "forwarding", tooMuch, change("envelope_sent type=MESSAGE", func(e *trace.Event) { e.Copies = 2 })},
	breach{"R8", "forwarding", tooLittle, remove("route_changed node=n0 destination=n2")},
	breach{"R8", "forwarding", tooLittle, remove("route_changed node=n0 destination=n2 from_time=3s")},
	breach{"R8", "forwarding", tooLittle, remove("route_changed from_time=3500ms")},
	breach{"R8", "forwarding", tooMuch, repeat("route_changed", 0)},
	breach{"R16", "forwarding", tooMuch, remove("route_changed node=n1 destination=n3 from_time=2s")},
)

var _ = doctored(routingRing+`routing = { strategy = "direct" }
traffic = [{ from = "n0", to = "each", start = "100ms", rate = "1/s", count = 1 }]`,
	breach{"R1", "forwarding", tooMuch, misroutes("envelope_transmitted", 2)},
	breach{"R1", "healed", tooMuch, ranWith("routing.strategy=flood")},
	breach{"R1", "healed", tooLittle, ranWith("link.loss=100%")},
	breach{"F5", "forwarding", tooLittle, ranWith("registry.start=none")},
	breach{"F6", "forwarding", tooMuch, handlesInstead("envelope_dropped reason=no_route", trace.EnvelopeForwarded)},
)

var _ = doctored(routingRing+`registry = { start = "neighbours" }
traffic = [{ from = "n0", to = "n2", start = "100ms", rate = "1/s", count = 1, arrivals = "periodic" }]`,
	breach{"F5", "forwarding", tooMuch, ranWith("registry.start=all")},
)

var _ = doctored(routingRing+`routing = { strategy = "static", file = "testdata/routes.csv" }
traffic = [{ from = "n0", to = "n2", start = "100ms", rate = "1/s", count = 1 }]`,
	breach{"R5", "forwarding", tooMuch, misroutes("envelope_transmitted", 1)},
	breach{"R5", "healed", tooLittle, ranWith("routing.max_hops=1")},
)

var _ = doctored(`duration = "2s"
topology = { kind = "full", nodes = 4 }
link = { latency = "10ms" }
routing = { strategy = "flood", seen_max = 2, max_hops = 2 }
traffic = [{ from = "n0", to = "*", start = "100ms", rate = "5/s", arrivals = "periodic" }]
fault = [{ kind = "crash", nodes = ["n1"], at = "1112ms", until = "1114ms", lose = "nothing" }, { kind = "crash", nodes = ["n2"], at = "1312ms", until = "1314ms", lose = "state" }]`,
	breach{"F3", "forwarding", tooMuch, ranWith("routing.max_hops=3")},
	breach{"F3", "hop_limit", tooMuch, change("envelope_delivered node=n1", func(e *trace.Event) { e.Path = []sim.NodeID{0, 2, 3, 1} })},
	breach{"F7", "forwarding", tooLittle, remove("envelope_forwarded")},
	breach{"F7", "clean_flood", tooLittle, ranWith("routing.max_hops=1")},
	breach{"F7", "forwarding", tooMuch, repeat("envelope_sent", 0, func(e *trace.Event) { e.Kind = trace.EnvelopeDelivered })},
	breach{"F9", "forwarding", tooMuch, handlesInstead("envelope_dropped reason=duplicate", trace.EnvelopeDelivered)},
	breach{"F9", "no_revisit", tooMuch, handlesInstead("envelope_dropped reason=duplicate", trace.EnvelopeDelivered)},
	breach{"F9", "forwarding", tooLittle, ranLosing("state", trace.LoseNothing)},
	breach{"F10", "forwarding", tooLittle, dropsInstead("envelope_delivered", trace.Duplicate)},
	breach{"F10", "refusals", tooLittle, both(remove("envelope_forwarded"), dropsInstead("envelope_delivered", trace.Duplicate))},
	breach{"F11", "forwarding", tooMuch, dropsInstead("envelope_delivered node=n2 from_time=1314ms", trace.Duplicate)},
	breach{"R2", "forwarding", tooMuch, misroutes("envelope_transmitted node=n1", 0)},
	breach{"R2", "forwarding", tooLittle, ranWith("routing.fanout=2")},
	breach{"R2", "clean_flood", tooMuch, ranWith("link.duplicate=50%")},
)

var _ = doctored(`duration = "1s"
topology = { kind = "full", nodes = 5 }
link = { latency = "10ms" }
routing = { strategy = "gossip", fanout = 2, seen_max = 2, max_hops = 3, rate_limit = "100/s", rate_burst = 3 }
traffic = [{ from = "n0", to = "*", start = "100ms", rate = "400/s", arrivals = "periodic", count = 40 }]
fault = [{ kind = "crash", nodes = ["n1"], at = "151ms", until = "152ms", lose = "nothing" }]`,
	breach{"F11", "forwarding", tooLittle, ranWith("routing.seen_max=100")},
	breach{"R3", "forwarding", tooLittle, ranWith("routing.fanout=1")},
	breach{"R3", "forwarding", tooMuch, ranWith("routing.fanout=3")},
	breach{"Q1", "rate_limit", tooLittle, ranWith("routing.rate_burst=2")},
	breach{"Q1", "rate_limit", tooMuch, ranWith("routing.rate_limit=110/s")},
	breach{"Q1", "rate_limit", tooMuch, ranLosing("state", trace.LoseNothing)},
)

var _ = doctored(routingRing+`routing = { strategy = "flood" }
handshake = { auto = "neighbours" }
traffic = [{ from = "n0", to = "n2", start = "1s", rate = "1/s", arrivals = "periodic" }]
adversary = [{ behaviour = "tamper", nodes = ["n1"], share = "100%" }]
action = [{ at = "1500ms", node = "n3", kind = "block", peer = "n2" }, { at = "2500ms", node = "n3", kind = "block", peer = "n0" }]`,
	breach{"F4", "forwarding", tooMuch, handlesInstead("envelope_dropped node=n3 reason=blocked type=MESSAGE", trace.EnvelopeForwarded)},
	breach{"F8", "forwarding", tooMuch, handlesInstead("envelope_dropped node=n3 reason=blocked from_time=3s", trace.EnvelopeForwarded)},
	breach{"F8", "blocked", tooMuch, handlesInstead("envelope_dropped node=n3 reason=blocked from_time=3s", trace.EnvelopeForwarded)},
	breach{"F8", "forwarding", tooLittle, dropsInstead("envelope_delivered type=MESSAGE", trace.Blocked)},
	breach{"F10", "forwarding", tooMuch, handlesInstead("envelope_dropped reason=bad_signature", trace.EnvelopeDelivered)},
)

var _ = doctored(routingRing+`routing = { strategy = "link_state", hello_interval = "100ms", advertise_interval = "200ms" }
handshake = { auto = "neighbours" }
traffic = [{ from = "n0", to = "n2", start = "500ms", rate = "1/s", count = 1, arrivals = "periodic" }]
fault = [{ kind = "crash", nodes = ["n1"], at = "1s", until = "2500ms", lose = "state" }]
action = [{ at = "3s", node = "n0", kind = "block", peer = "n3" }]`,
	breach{"R6", "routes", tooLittle, remove("route_changed node=n0 destination=n2")},
	breach{"R6", "routes", tooMuch, repeat("route_changed node=n0 from_time=1s", 50*time.Millisecond)},
	breach{"R6", "forwarding", tooMuch, misroutes("envelope_transmitted type=MESSAGE", 3)},
	breach{"R11", "forwarding", tooMuch, handlesInstead("envelope_delivered type=LINK_STATE", trace.EnvelopeForwarded)},
	breach{"R11", "forwarding", tooLittle, dropsInstead("envelope_delivered type=LINK_STATE", trace.UnknownPeer)},
	breach{"R12", "routes", tooLittle, remove("envelope_sent node=n0 has=\"origin\":\"n0\" has=\"links\":[{\"cost_ns\":10000000,\"to\":\"n3\"}] from_time=1s")},
	breach{"R14", "routes", tooMuch, shift("route_changed node=n0", -time.Millisecond)},
	breach{"R16", "routes", tooLittle, reroutes("route_changed node=n0 destination=n2", 3)},
	breach{"R17", "routes", tooLittle, ranWith("routing.hello_interval=101ms")},
	breach{"R17", "routes", tooMuch, repeat("envelope_sent type=ROUTE_HELLO", time.Millisecond)},
	breach{"R17", "routes", tooLittle, rewrite("envelope_sent node=n1 type=ROUTE_HELLO from_time=2s", `"seqno":\d+`, `"seqno":1`)},
	breach{"R18", "routes", tooLittle, ranWith("routing.advertise_interval=300ms")},
	breach{"R18", "routes", tooMuch, rewrite(`envelope_sent node=n0 has="origin":"n2" from_time=500ms`, `"links":\[`, `${0}{"cost_ns":1,"to":"n0"},`)},
	breach{"R22", "routes", tooMuch, repeat("envelope_sent node=n0 has=\"origin\":\"n2\" from_time=500ms", 0)},
	breach{"R18", "routes", tooLittle, rewrite("envelope_sent node=n0 type=LINK_STATE from_time=2500ms", `"age_ns":\d+`, `"age_ns":7`)},
)

var _ = doctored(routingRing+`routing = { strategy = "link_state", hello_interval = "100ms", advertise_interval = "400ms", periodic = true }
fault = [{ kind = "crash", nodes = ["n1"], at = "1s", until = "2s" }]`,
	breach{"R14", "routes", tooMuch, ranWith("routing.periodic=false")}, // a database is sent during the first batch
)

var _ = doctored(routingRing+`routing = { strategy = "distance_vector", hello_interval = "100ms", advertise_interval = "200ms" }
ties = "ordered"
traffic = [{ from = "n0", to = "n2", start = "500ms", rate = "1/s", count = 1, arrivals = "periodic" }]
fault = [{ kind = "crash", nodes = ["n0"], at = "900ms", until = "1100ms", lose = "state" }, { kind = "link_down", links = ["n0-n1"], at = "1s", until = "2s" }]`,
	breach{"R7", "routes", tooLittle, remove("route_changed node=n0 destination=n2")},
	breach{"R7", "routes", tooMuch, change("route_changed node=n0 destination=n2", func(e *trace.Event) { e.Metric-- })},
	breach{"R7", "forwarding", tooMuch, misroutes("envelope_transmitted type=MESSAGE", 3)},
	breach{"R7", "loop_free", tooMuch, reroutes("route_changed node=n1 destination=n2", 0)},
	breach{"R14", "routes", tooLittle, shift("envelope_sent node=n2 type=DISTANCE_VECTOR #3", time.Millisecond)},
	breach{"R19", "routes", tooLittle, ranWith("routing.advertise_interval=300ms")},
	breach{"R19", "routes", tooMuch, ranWith("routing.advertise_interval=100ms")},
	breach{"R20", "routes", tooLittle, remove("envelope_sent type=SEQNO_REQUEST")},
	breach{"R20", "routes", tooMuch, rewrite("envelope_sent type=SEQNO_REQUEST", `"seqno":\d+`, `${0}0`)},
	breach{"R23", "routes", tooMuch, repeat("envelope_sent type=SEQNO_REQUEST", 0)},
)

var _ = doctored(`duration = "3s"
topology = { kind = "line", nodes = 3 }
link = { latency = "10ms" }
routing = { strategy = "distance_vector", hello_interval = "100ms", advertise_interval = "100ms" }
handshake = { auto = "neighbours" }
fault = [{ kind = "crash", nodes = ["n0"], at = "500ms", until = "600ms", lose = "state" }, { kind = "link_set", links = ["n1-n2"], at = "550ms", set = { latency = "15ms" } },
	{ kind = "partition", groups = [["n0"], ["*"]], at = "2s" }]
action = [{ at = "1500ms", node = "n2", kind = "block", peer = "n1" }]`,
	breach{"R9", "routes", tooMuch, repeat("envelope_delivered node=n0 type=DISTANCE_VECTOR from_time=600ms", time.Microsecond, becomesRoute(2, 1))},
	breach{"R9", "routes", tooLittle, remove("route_changed node=n0 destination=n2 from_time=600ms")},
	breach{"R10", "routes", tooMuch, reroutes("route_changed node=n2 from_time=1500ms", 1)},
	breach{"R10", "routes", tooLittle, remove("route_changed node=n2 from_time=1500ms")},
	breach{"R12", "routes", tooMuch, shift("route_changed node=n0 from_time=2s", -time.Millisecond)},
)

// The link's mtu lets hellos pass, but no adverts. The routes must outlive their last advert.
var _ = doctored(`duration = "2s"
topology = { kind = "line", nodes = 2 }
link = { latency = "10ms" }
routing = { strategy = "link_state", hello_interval = "100ms", advertise_interval = "100ms" }
fault = [{ kind = "link_set", links = ["n0-n1"], at = "1s", set = { mtu = 70 } }]`,
	breach{"R13", "routes", tooLittle, repeat("route_changed", 1400*time.Millisecond, func(e *trace.Event) { e.Next = sim.NoNode })},
)

// For a second, the link passes hellos but no adverts, so n2 misses the change of n0-n1.
var _ = doctored(`duration = "3s"
topology = { kind = "line", nodes = 3 }
link = { latency = "10ms" }
routing = { strategy = "link_state", hello_interval = "100ms" }
fault = [{ kind = "link_set", links = ["n1-n2"], at = "900ms", until = "1900ms", set = { mtu = 70 } },
	{ kind = "link_down", links = ["n0-n1"], at = "1s" }]`,
	breach{"R22", "routes", tooLittle, remove("envelope_sent type=LINK_STATE from_time=1500ms")},
	breach{"R22", "routes", tooMuch, repeat("envelope_sent type=LINK_STATE from_time=1500ms", 0)},
	breach{"R22", "routes", tooLittle, rewrite("envelope_sent type=ROUTE_HELLO from_time=1s", `"sum":"\w+"`, `"sum":"00000000"`)},
)

// n0 needs a new sequence number from n1, but its request gets no further than n2.
var _ = doctored(routingRing+`routing = { strategy = "distance_vector", hello_interval = "100ms" }
fault = [{ kind = "link_down", links = ["n0-n1"], at = "1s" },
	{ kind = "link_set", links = ["n1-n2"], at = "1s", until = "1600ms", set = { loss = "100%" } }]`,
	breach{"R23", "routes", tooLittle, remove("envelope_sent node=n2 type=SEQNO_REQUEST from_time=1300ms")},
	breach{"R23", "routes", tooMuch, repeat("envelope_sent node=n2 type=SEQNO_REQUEST from_time=1300ms", 0)},
)

// An advert with two links has 117 bytes.
var _ = doctored(`duration = "4s"
topology = { kind = "line", nodes = 3 }
link = { latency = "10ms", mtu = 116 }
routing = { strategy = "link_state" }`,
	breach{"R18", "routes", tooLittle, ranWith("link.mtu=117")},
)

const routingSinkhole = routingRing + `adversary = [{ behaviour = "sinkhole", nodes = ["n1"], at = "1s", until = "2s" }]
traffic = [{ from = "n0", to = "n2", start = "100ms", rate = "20/s", arrivals = "periodic" }]
`

var _ = doctored(routingSinkhole+`routing = { strategy = "distance_vector", hello_interval = "200ms", advertise_interval = "400ms" }`,
	breach{"A4", "forgeries", tooLittle, ranWith("adversary[0].at=1100ms")},
	breach{"A4", "forgeries", tooMuch, ranWith("adversary[0].until=2100ms")},
	breach{"A4", "forgeries", tooMuch, ranWith("adversary[0].every=2s")},
)

var _ = doctored(routingRing+`routing = { strategy = "link_state", hello_interval = "200ms", advertise_interval = "400ms" }
adversary = [{ behaviour = "sinkhole", nodes = ["n0", "n2"], at = "1s", until = "2s" }]`,
	breach{"A4", "forgeries", tooLittle, rewrite("envelope_sent node=n0 from_time=1s", `"n2"`, `"n3"`)},
	breach{"A4", "forgeries", tooMuch, rewrite("envelope_sent node=n0 from_time=2s", `"cost_ns":\d+`, `"cost_ns":1`)},
)

var _ = doctored(routingSinkhole+`routing = { strategy = "adaptive", ack_timeout = "110ms" }
ties = "ordered"
fault = [{ kind = "crash", nodes = ["n0"], at = "3010ms", until = "3020ms", lose = "nothing" }]`,
	breach{"A4", "adaptive", tooLittle, ranWith("adversary[0].at=1100ms")},
	breach{"D1", "adaptive", tooLittle, dropsInstead("envelope_forwarded", trace.NoRoute)},
	breach{"D1", "adaptive", tooMuch, change("envelope_sent type=MESSAGE from_time=900ms", func(e *trace.Event) { e.Copies = 2 })},
	breach{"D2", "adaptive", tooLittle, misroutes("envelope_transmitted node=n0 from_time=900ms", 3)},
	breach{"D2", "adaptive", tooMuch, ranWith("routing.ack_timeout=500ms")},
	breach{"D3", "adaptive", tooMuch, removeOnly("envelope_delivered node=n1 type=ROUTE_ACK")},
	breach{"D3", "adaptive", tooLittle, remove("envelope_sent node=n1 type=ROUTE_ACK")},
	breach{"D4", "adaptive", tooLittle, remove("envelope_sent node=n2 type=ROUTE_ACK")},
	breach{"D4", "adaptive", tooMuch, repeat("envelope_sent type=ROUTE_ACK", 0)},
	breach{"D5", "adaptive", tooLittle, ranLosing("state", trace.LoseNothing)},
	breach{"D5", "adaptive", tooMuch, change("node_up incarnation=2", func(e *trace.Event) { e.Lose = trace.LoseState })},
)

var _ = doctored(`duration = "1s"
ties = "random"
topology = { kind = "full", nodes = 5 }
routing = { strategy = "flood", max_hops = 1 }
node = [{ id = "n0", uplink = { bandwidth = "1Gbit/s" } }]
traffic = [{ from = "n0", to = "*", rate = "100/s" }, { from = "n1", to = "*", rate = "10/s" }]`,
	breach{"R21", "forwarding", tooLittle, ranWith("ties=ordered")},
	breach{"R21", "forwarding", tooMuch, misroutes("envelope_transmitted node=n1", 4)},
)

var _ = doctored(`duration = "20s"
topology = { kind = "field", nodes = 5, area = "1km", range = "5km" }
radio = { preset = "long_fast" }
routing = { strategy = "link_state", hello_interval = "10s", advertise_interval = "30s" }
node_defaults = { start = { uniform = ["0s", "5s"] } }`,
	breach{"R17", "routes", tooLittle, remove("envelope_dropped reason=cancelled")},
)
