package selfcheck

import "meshsim/trace"

// answered has direct messages from a to b, which c overhears, and broadcasts from d, which hears nobody.
const answered = `duration = "900ms"
topology = { kind = "links" }
links = [{ between = ["a", "b"] }, { between = ["a", "c"] }, { between = ["b", "c"] }, { from = "d", to = "a" }]
radio = { preset = "ieee802154" }
routing = { strategy = "managed_flood", max_hops = 4, managed = { offset = 40, window = [8, 8], repeat_after = "40ms" } }
traffic = [
  { from = "a", to = "b", arrivals = "periodic", interval = "300ms", size = 20 },
  { from = "d", to = "*", arrivals = "periodic", interval = "300ms", start = "100ms", size = 20 },
]
`

var _ = doctored(answered,
	breach{"V3", "air", tooLittle, ranWith("traffic[1].ack=false")},
	breach{"V6", "air", tooLittle, remove("envelope_forwarded injected=true")},
	breach{"V6", "air", tooMuch, change("envelope_forwarded node=c", func(e *trace.Event) { e.Injected = true })},
	breach{"V7", "air", tooLittle, remove("envelope_sent type=FLOOD_ACK")},
	breach{"V7", "air", tooMuch, change("envelope_sent type=FLOOD_ACK", func(e *trace.Event) { e.Size++ })},
	breach{"V8", "air", tooLittle, remove("envelope_dropped reason=cancelled node=c")},
	breach{"V8", "air", tooMuch, change("envelope_forwarded node=c type=FLOOD_ACK", func(e *trace.Event) { e.Reason = trace.BadSignature })},
	breach{"F3", "forwarding", tooLittle, ranWith("traffic[1].max_hops=1", "traffic[0].max_hops=1")},
)

// postponed has a late router that hears a router's relay of each broadcast.
const postponed = `duration = "900ms"
topology = { kind = "full", nodes = 3 }
node = [{ id = "n1", role = "router" }, { id = "n2", role = "router_late" }]
radio = { preset = "ieee802154" }
routing = { strategy = "managed_flood", max_hops = 4, managed = { offset = 40 } }
traffic = [{ from = "n0", to = "*", arrivals = "periodic", interval = "300ms", size = 20 }]
`

var _ = doctored(postponed,
	breach{"V9", "air", tooLittle, ranWith("routing.managed.offset=39")},
	breach{"V9", "air", tooMuch, ranWith("routing.managed.offset=41")},
)
