package selfcheck

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/fuzz/oracle"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/trace"
)

// dropAs turns an event into a drop by a link, without further effects.
func dropAs(query string, reason trace.Reason) doctor {
	return func(p *tape) {
		e := p.find(query)
		gone := p.withEffects(e, clock.Never)
		delete(gone, e.Seq)
		e.Kind, e.Layer, e.Reason = trace.EnvelopeDropped, trace.Wire, reason
		p.events = slices.DeleteFunc(p.events, func(e trace.Event) bool { return gone[e.Seq] })
	}
}

// builtWith replaces the mesh by that of other settings.
func builtWith(settings ...string) doctor {
	return func(p *tape) {
		p.settings = settings
		p.run()
		p.mesh = must(topology.New(must(load.With(p.scenario, scenarios.WithSet(settings...)))))
	}
}

// A link with everything that may happen to a packet, between an uplink and a downlink that fill.
var _ = doctored(`duration = "6s"
topology = { kind = "line", nodes = 2 }
node_defaults = { uplink = { bandwidth = "130kbit/s", queue = "2000B" }, downlink = { bandwidth = "90kbit/s", queue = 2 } }
traffic = [{ from = "n0", to = "n1", rate = "40/s", size = { uniform = [1, 1100] } }]
[link]
latency = { lognormal = { median = "10ms", sigma = 0.5 } }
loss = "5%"
burst_loss = { p = "5%", r = "30%", good = "1%", bad = "80%" }
bandwidth = "100kbit/s"
queue = 2
duplicate = "20%"
corrupt = "10%"
reorder = "10%"
mtu = 1000
header = 40
fifo = true`,
	breach{"N3", "wires", tooLittle, ranWith("link.mtu=900")},
	breach{"N3", "wires", tooMuch, ranWith("link.mtu=1100")},
	breach{"N5", "wires", tooLittle, ranWith("link.queue=1")},
	breach{"N5", "wires", tooMuch, ranWith("link.queue=3")},
	breach{"N5", "wires", tooLittle, ranWith(`node_defaults.uplink={ bandwidth = "130kbit/s", queue = "1900B" }`)},
	breach{"N5", "wires", tooMuch, ranWith(`node_defaults.uplink={ bandwidth = "130kbit/s", queue = "2100B" }`)},
	breach{"N5", "wires", tooLittle, ranWith(`node_defaults.downlink={ bandwidth = "90kbit/s", queue = 1 }`)},
	breach{"N5", "wires", tooMuch, ranWith(`node_defaults.downlink={ bandwidth = "90kbit/s", queue = 3 }`)},
	breach{"N8", "wires", tooLittle, ranWith("link.loss=2%")},
	breach{"N8", "wires", tooMuch, ranWith("link.loss=8%")},
	breach{"N8", "wires", tooLittle, ranWith(`link.burst_loss={ p = "5%", r = "90%", good = "1%", bad = "80%" }`)},
	breach{"N8", "wires", tooLittle, ranWith("link.corrupt=5%")},
	breach{"N8", "wires", tooMuch, ranWith("link.corrupt=15%")},
	breach{"N8", "wires", tooLittle, ranWith("link.duplicate=15%")},
	breach{"N8", "wires", tooMuch, ranWith("link.duplicate=25%")},
	breach{"N9", "wires", tooLittle, ranWith("link.reorder=5%")},
	breach{"N9", "wires", tooLittle, ranWith("link.header=41")},
	breach{"N9", "wires", tooMuch, ranWith("link.fifo=false")},
	breach{"N9", "wires", tooMuch, change("envelope_transmitted", func(e *trace.Event) { e.Arrive -= 10 })},
	breach{"N11", "wires", tooLittle, ranWith(`node_defaults.downlink={ bandwidth = "89kbit/s", queue = 2 }`)},
	breach{"N11", "wires", tooMuch, ranWith(`node_defaults.downlink={ bandwidth = "91kbit/s", queue = 2 }`)},
	breach{"N12", "wires", tooLittle, ranWith("traffic[0].size={ uniform = [0, 1100] }")},
	breach{"N12", "wires", tooMuch, change("envelope_transmitted", func(e *trace.Event) { e.Size++ })},
	breach{"N13", "wires", tooLittle, builtWith("link.mtu=999")},
	breach{"N13", "wires", tooMuch, builtWith("link.queue=3")},
)

// Overloaded queues with a policy. One of them is throttled, cut, and loses its sender.
var _ = doctored(`duration = "4s"
topology = { kind = "star", nodes = 3 }
link = { bandwidth = "100kbit/s", queue = 20, queue_policy = "codel" }
links = [{ from = "n0", to = "n2", queue = 3, queue_policy = "drop_random" }]
traffic = [{ from = "n0", to = "each", rate = "80/s", size = 200 }]
fault = [
  { kind = "link_set", links = ["n0-n1"], at = "1s", until = "1500ms", set = { bandwidth = "50kbit/s", latency = "5ms" } },
  { kind = "link_down", links = ["n0-n1"], at = "2s", until = "2001ms" },
  { kind = "crash", nodes = ["n0"], at = "3s", until = "3001ms" },
]`,
	breach{"N6", "wires", tooLittle, ranWith("link.queue_policy=drop_random")},
	breach{"N6", "wires", tooMuch, ranWith("links[0].queue_policy=codel")},
	breach{"N6", "wires", tooMuch, dropAs("envelope_transmitted peer=n1 #5", trace.QueueFull)},
	breach{"N7", "wires", tooLittle, shift("envelope_transmitted peer=n2 #5", time.Microsecond)},
	breach{"N7", "wires", tooMuch, shift("envelope_transmitted peer=n2 #5", -time.Microsecond)},
	breach{"N7", "order", tooMuch, shift("envelope_transmitted peer=n1 #8", 20*time.Millisecond)},
	breach{"N7", "wires", tooLittle, ranWith(`fault[0].set.bandwidth=49kbit/s`)},
	breach{"N10", "wires", tooLittle, shift("envelope_dropped reason=node_down #3", time.Millisecond)},
)

// A drop-tail link with a backlog that is throttled, stalled, cut, and loses its sender.
var _ = doctored(`duration = "6s"
topology = { kind = "line", nodes = 2 }
link = { bandwidth = "77kbit/s", latency = { uniform = ["1ms", "90ms"] }, duplicate = "20%", loss = "10%", fifo = true }
traffic = [{ from = "n0", to = "n1", rate = "40/s", size = 300 }]
fault = [
  { kind = "link_set", links = ["n0-n1"], at = "1s", until = "2s", set = { bandwidth = "13kbit/s" } },
  { kind = "link_set", links = ["n0-n1"], at = "1200ms", until = "1500ms", set = { bandwidth = "0bit/s" } },
  { kind = "link_down", links = ["n0-n1"], at = "3s", until = "3001ms" },
  { kind = "crash", nodes = ["n0"], at = "4s", until = "4001ms" },
  { kind = "isolate", nodes = ["n1"], at = "5s", until = "5001ms" },
]`,
	breach{"N7", "wires", tooLittle, remove("transmission_rescheduled")},
	breach{"N7", "wires", tooMuch, change("envelope_transmitted #9", func(e *trace.Event) { e.Start-- })},
	breach{"N10", "wires", tooLittle, shift("envelope_dropped reason=link_down", 1)},
	breach{"N10", "wires", tooLittle, remove("envelope_dropped reason=node_down")},
	breach{"N10", "wires", tooLittle, remove("envelope_dropped reason=partition")},
	breach{"N10", "wires", tooMuch, both(dropAs("envelope_delivered", trace.LinkIsDown), shift("envelope_dropped reason=link_down", -time.Millisecond))},
)

// One fault after another on a line. A packet takes 10 ms for each hop.
var _ = doctored(`duration = "2s"
topology = { kind = "line", nodes = 3 }
link = { latency = "10ms" }
routing = { strategy = "flood" }
node = [{ id = "n2", start = "5ms" }]
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "100ms" }]
fault = [
  { kind = "crash", nodes = ["n1"], at = "250ms", until = "450ms", lose = "state" },
  { kind = "pause", nodes = ["n2"], at = "500ms", until = "550ms" },
  { kind = "partition", groups = [["n0"], ["*"]], oneway = true, at = "600ms", until = "650ms" },
  { kind = "link_down", links = ["n1->n2"], at = "815ms", until = "850ms", every = "1s" },
  { kind = "hold", links = ["n0->n1"], at = "950ms", until = "1150ms" },
  { kind = "clog", links = ["n0->n1"], at = "1250ms", until = "1350ms", delay = "7ms" },
  { kind = "flap", links = ["n0-n1"], at = "1400ms", until = "1700ms", outages = [{ link = "n0-n1", at = "1450ms", until = "1550ms" }] },
]`,
	breach{"N1", "outages", tooLittle, ranWith("fault[0].at=251ms")},
	breach{"N1", "outages", tooLittle, ranWith("fault[1].until=549ms")},
	breach{"N1", "outages", tooLittle, ranWith("fault[3].every=2s")},
	breach{"N1", "outages", tooLittle, ranWith("fault[0].lose=nothing")},
	breach{"N1", "outages", tooLittle, remove("link_up from_time=1500ms")},
	breach{"N1", "outages", tooMuch, ranWith("node[0].start=4ms")},
	breach{"N1", "outages", tooMuch, ranWith(`fault[3].links=["n1-n2"]`)},
	breach{"N2", "outages", tooMuch, ranWith(`fault[2].groups=[["n1"], ["*"]]`, "traffic[0].start=1ms")},
	breach{"N2", "wires", tooMuch, ranWith(`fault[2].groups=[["n2"], ["*"]]`)},
	breach{"N2", "outages", tooLittle, dropAs("envelope_transmitted", trace.Partition)},
	breach{"N2", "wires", tooLittle, dropAs("envelope_transmitted", trace.LinkIsDown)},
	breach{"N4", "wires", tooLittle, ranWith(`fault[4].links=["n1->n0"]`)},
	breach{"N4", "wires", tooMuch, shift("envelope_transmitted from_time=1150ms #2", time.Millisecond)},
	breach{"N9", "wires", tooLittle, ranWith("fault[5].delay=8ms")},
	breach{"N11", "outages", tooLittle, shift("envelope_delivered", 1)},
	breach{"N11", "outages", tooMuch, shift("envelope_delivered", -1)},
	breach{"N11", "wires", tooLittle, remove("envelope_delivered")},
	breach{"N11", "wires", tooLittle, shift("envelope_delivered from_time=550ms", 1)},
	breach{"N12", "wires", tooLittle, remove("envelope_transmitted from_time=1150ms")},
	breach{"N12", "wires", tooMuch, repeat("envelope_transmitted", 0)},
	breach{"N14", "outages", tooMuch, repeat("envelope_forwarded", 300*time.Millisecond)},
	breach{"N14", "outages", tooLittle, dropAs("envelope_transmitted #3", trace.NodeIsDown)},
)

var _ = doctored(`duration = "1s"
topology = { kind = "random", nodes = 12, p = "30%", connected = false }`,
	breach{"N15", "shape", tooLittle, builtWith("topology.p=10%")},
	breach{"N15", "shape", tooMuch, builtWith("topology.p=35%")},
)

// The entries name the nodes in order, although two of them have default ids.
var _ = doctored(`duration = "1s"
topology = { kind = "random", nodes = 5, p = "60%" }
node = [{ id = "z" }, { id = "n0", key = "y" }, { id = "a", label = "n2" }, { id = "n1" }, { id = "m" }]`,
	breach{"N15", "shape", tooMuch, builtWith("topology.p=100%")},
)

var _ = doctored(`duration = "1s"
topology = { kind = "small_world", nodes = 12, k = 4, rewire = "20%" }`,
	breach{"N15", "shape", tooMuch, builtWith("topology.rewire=40%")},
)

// moveContact changes the first contact that both begins and ends during the run.
func moveContact(start, end clock.Time) doctor {
	return func(p *tape) {
		p.mesh.Contacts = slices.Clone(p.mesh.Contacts)
		c := &p.mesh.Contacts[slices.IndexFunc(p.mesh.Contacts, func(c world.Contact) bool { return c.Start > 0 && c.End < clock.Never })]
		c.Start, c.End = c.Start+start, c.End+end
	}
}

var _ = doctored(`duration = "60s"
topology = { kind = "field", nodes = 4, area = "100m", range = "30m" }
mobility = [{ kind = "random_waypoint", speed = ["5m/s", "9m/s"], pause = ["0s", "3s"] }]`,
	breach{"N16", "tracks", tooLittle, builtWith(`mobility[0].speed=["5m/s", "8.999m/s"]`)},
	breach{"N16", "tracks", tooLittle, builtWith(`mobility[0].nodes=["n1"]`)},
	breach{"N16", "tracks", tooMuch, builtWith(`mobility[0].pause=["0s", "2999ms"]`)},
	breach{"N16", "tracks", tooMuch, builtWith("topology.area=101m")},
	breach{"N17", "tracks", tooLittle, moveContact(2000, 0)},
	breach{"N17", "tracks", tooMuch, moveContact(0, 2000)},
)

// A run may be cut off in its first instant, while packets wait without an event.
func TestWiresAcceptARunOfOneInstant(t *testing.T) {
	t.Parallel()
	s := must(load.Bytes([]byte(`version = 5
duration = "1s"
topology = { kind = "line", nodes = 2 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "100ms" }]
fault = [{ kind = "hold", links = ["n0->n1"], at = "0s" }]`), "instant.toml"))
	c, found, _ := oracle.Examine(s, []oracle.Oracle{named(t, "wires")}, oracle.Options{CutAfter: 1})
	assert.Zero(t, inspect(c).End())
	assert.Zero(t, found)
}
