package selfcheck

import (
	"slices"
	"strings"

	"meshsim/trace"
)

// crowded has two hidden senders, n0 and n2. n1 hears n2 9 dB louder, and sends too.
const crowded = `duration = "150ms"
topology = { kind = "line", nodes = 3 }
links = [{ between = ["n1", "n2"], path_loss = "91dB" }]
radio = { preset = "ieee802154", queue = 2, senses = 3, retries = 1 }
routing = { strategy = "direct" }
traffic = [
  { from = ["n0", "n2"], to = "n1", interval = "6ms", size = 60 },
  { from = "n1", to = "n0", interval = "15ms", size = 200 },
]
fault = [
  { kind = "crash", nodes = ["n0"], at = "100ms", until = "105ms" },
  { kind = "link_down", links = ["n1-n2"], at = "120ms", until = "130ms" },
]
`

// relayed is a managed flood among four nodes that all hear each other.
const relayed = `duration = "400ms"
topology = { kind = "full", nodes = 4 }
node = [{ id = "n1", role = "router" }, { id = "n3", role = "mute" }]
radio = { preset = "ieee802154" }
routing = { strategy = "managed_flood", managed = { repeat_after = "1ms" } }
traffic = [{ from = ["n0", "n3"], to = "*", interval = "50ms", size = 20 }]
`

var _ = doctored(crowded,
	breach{"U1", "air", tooLittle, change("envelope_transmitted", func(e *trace.Event) { e.RSSI-- })},
	breach{"U1", "air", tooMuch, builtWith("radio.power=0.002dBm")},
	breach{"U2", "air", tooLittle, ranWith("radio.bitrate=251kbit/s")},
	breach{"U2", "air", tooLittle, ranWith("radio.ack=4")},
	breach{"U2", "air", tooMuch, ranWith("radio.header=12")},
	breach{"U2", "air", tooMuch, ranWith("radio.frame=100")},
	breach{"U4", "air", tooLittle, ranWith("radio.slot=321us")},
	breach{"U4", "air", tooLittle, ranWith("radio.senses=2")},
	breach{"U4", "air", tooLittle, ranWith("radio.sensing=129us")},
	breach{"U4", "air", tooMuch, ranWith("radio.sensing=127us")},
	breach{"U4", "air", tooLittle, ranWith("radio.spacing=641us")},
	breach{"U4", "air", tooMuch, ranWith("radio.spacing=639us")},
	breach{"U4", "air", tooMuch, ranWith("radio.senses=unlimited")},
	breach{"U4", "air", tooMuch, ranWith("radio.window=[7,32]")},
	breach{"U4", "air", tooMuch, ranWith("radio.window=[8,8]")},
	breach{"U4", "air", tooMuch, ranWith("radio.access=aloha")},
	breach{"U4", "radio", tooMuch, repeat("radio_frame", 0, func(e *trace.Event) { e.Copies = 0 })},
	breach{"U5", "air", tooLittle, ranWith("radio.turnaround=193us")},
	breach{"U5", "air", tooMuch, ranWith("radio.turnaround=191us")},
	breach{"U6", "air", tooMuch, ranWith("radio.lock=false")},
	breach{"U6", "air", tooMuch, ranWith("radio.collisions=false")},
	breach{"U6", "air", tooMuch, change("radio_missed reason=collision", func(e *trace.Event) { e.Because = nil })},
	breach{"U6", "air", tooMuch, change("radio_missed reason=half_duplex copies=1", func(e *trace.Event) { e.Reason = trace.Collision })},
	breach{"U6", "radio", tooMuch, ranWith("radio.collisions=false")},
	breach{"U8", "air", tooLittle, ranWith("radio.retries=0")},
	breach{"U8", "air", tooLittle, remove("radio_frame ack=true")},
	breach{"U9", "air", tooLittle, ranWith("radio.duty_cycle=0.001%")},
	breach{"U10", "air", tooLittle, ranWith("radio.queue=1")},
	breach{"U10", "air", tooLittle, silence("envelope_sent")},
	breach{"U10", "air", tooMuch, ranWith("radio.queue=3")},
	breach{"U11", "air", tooLittle, remove("envelope_dropped reason=node_down layer=wire node=n0")},
	breach{"U11", "air", tooMuch, dropAs("radio_frame", trace.NodeIsDown)},
)

var _ = doctored(strings.Replace(crowded, "queue = 2", `queue = 2, access = "slotted", capture = "9dB", lock = false, duty_cycle = "0.001%"`, 1),
	breach{"U5", "air", tooMuch, ranWith("radio.access=aloha")},
	breach{"U6", "air", tooLittle, ranWith("radio.capture=9.001dB")},
	breach{"U9", "radio", tooMuch, ranWith("radio.duty_cycle=0.0012%")},
	breach{"U9", "air", tooMuch, ranWith("radio.duty_cycle=0.0012%")},
)

// lossyWiFi needs many retries.
const lossyWiFi = `version = 5
duration = "200ms"
topology = { kind = "line", nodes = 3 }
link = { loss = "50%" }
radio = { preset = "wifi" }
traffic = [{ interval = "20ms", size = 200 }]
`

// wifiWithoutDoubling has the values of the preset, but its window doesn't double on retries.
const wifiWithoutDoubling = `radio={ bitrate = "6Mbit/s", preamble = "24us", frame = 1536, header = 64, ack = 14, ` +
	`power = "20dBm", noise = "-94dBm", sensitivity = "-82dBm", slot = "9us", turnaround = "16us", ` +
	`window = [32, 64], senses = "unlimited", retries = 6, queue = 500 }`

var _ = doctored(lossyWiFi, breach{"U4", "air", tooMuch, ranWith(wifiWithoutDoubling)})

var _ = doctored(strings.Replace(crowded, "queue = 2", "queue = 2, retry_window = 2", 1),
	breach{"U8", "air", tooLittle, ranWith("radio.retry_window=3")},
	breach{"U8", "air", tooMuch, ranWith("radio.retry_window=1")},
)

var _ = doctored(strings.Replace(crowded, "queue = 2", `queue = "unlimited"`, 1)+`link = { loss = "30%", corrupt = "30%", mtu = 200, burst_loss = { p = "10%", r = "50%" } }`,
	breach{"U7", "air", tooLittle, ranWith("link.loss=60%")},
	breach{"U8", "air", tooMuch, ranWith("radio.retries=2")},
	breach{"U7", "air", tooLittle, ranWith("link.mtu=199")},
	breach{"U7", "air", tooMuch, ranWith("link.loss=1%")},
	breach{"U7", "air", tooMuch, ranWith("link.corrupt=1%")},
	breach{"U7", "air", tooMuch, ranWith(`link.burst_loss={ p = "10%", r = "99%" }`)},
)

var _ = doctored(relayed,
	breach{"U3", "air", tooLittle, remove("envelope_transmitted")},
	breach{"U3", "air", tooLittle, remove("envelope_dropped reason=duplicate")},
	breach{"U3", "air", tooMuch, repeat("envelope_transmitted", 0)},
	breach{"V1", "air", tooLittle, ranWith("routing.jitter=9")},
	breach{"V1", "air", tooMuch, ranWith("routing.managed.window=[2,4]")},
	breach{"V1", "air", tooMuch, ranWith(`routing.managed.snr=["10dB","90dB"]`)},
	breach{"V2", "air", tooLittle, remove("envelope_dropped reason=cancelled")},
	breach{"V2", "air", tooMuch, change("envelope_forwarded node=n1", func(e *trace.Event) { e.Misdeed = trace.Altered })},
	breach{"V2", "air", tooMuch, func(p *tape) { p.mesh.Nodes[2].Role = "router" }},
	breach{"V3", "air", tooLittle, ranWith("routing.managed.repeats=0")},
	breach{"V3", "air", tooLittle, ranWith("routing.managed.repeat_after=1001us")},
	breach{"V3", "air", tooMuch, ranWith("routing.managed.repeats=9")},
	breach{"V4", "air", tooLittle, ranWith("node[0].role=mute")},
	breach{"V4", "air", tooMuch, ranWith("node[1].role=client")},
)

var _ = doctored(strings.Replace(relayed, `{ kind = "full", nodes = 4 }`, `{ kind = "field", nodes = 4, area = "100m", range = "60m" }`, 1),
	breach{"U1", "tracks", tooLittle, builtWith("topology.range=20m")},
	breach{"U1", "tracks", tooMuch, builtWith("topology.range=120m")},
)

var _ = doctored(strings.Replace(relayed, `"managed_flood", managed = { repeat_after = "1ms" }`, `"flood"`, 1),
	breach{"V5", "clean_flood", tooLittle, ranWith("routing.max_hops=1")},
	breach{"V5", "clean_flood", tooMuch, ranWith("routing.strategy=managed_flood", "routing.managed={repeats=9,repeat_after=\"1ms\"}")},
)

// Relays with jitter join a full queue.
var _ = doctored(`duration = "100ms"
topology = { kind = "line", nodes = 3 }
radio = { preset = "ieee802154", queue = 1, collisions = false }
routing = { strategy = "flood", jitter = 5 }
traffic = [{ from = ["n0", "n2"], to = "*", arrivals = "periodic", interval = "9ms", size = 60 }]`,
	breach{"U10", "air", tooMuch, ranWith("radio.queue=2")},
)

// silence removes all packets and frames after an event.
func silence(query string) doctor {
	return func(p *tape) {
		last := p.find(query).Seq
		p.events = slices.DeleteFunc(p.events, func(e trace.Event) bool { return e.Seq > last && e.ID != trace.EnvelopeID{} })
	}
}
