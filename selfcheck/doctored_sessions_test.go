package selfcheck

import (
	"time"

	"meshsim/trace"
)

const sessionPair = `topology = { kind = "line", nodes = 2 }
routing = { strategy = "flood" }
`

// A slow reader, small queues, fragments and a message on the control channel.
var _ = doctored(sessionPair+`duration = "1s"
link = { latency = "10ms", duplicate = "10%" }
session = { enabled = true, window = 4, max_queue = 3, block_timeout = "30ms", read_interval = "25ms", mtu = 1000 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "11ms", size = 700, count = 20 }]
action = [{ at = "70ms", node = "n0", kind = "submit", peer = "n1", type = "HCP_HELLO" }]`,
	breach{"S1", "segments", tooLittle, remove("envelope_sent type=RTT_OPEN")},
	breach{"S1", "segments", tooMuch, ranWith("session.enabled=false")},
	breach{"S2", "segments", tooLittle, rewrite(`envelope_sent has="control"`, `"control"`, `"state"`)},
	breach{"S2", "segments", tooMuch, change("session_offer #2", func(e *trace.Event) { e.Channel = "control" })},
	breach{"S2", "channel_order", tooMuch, shift("session_deliver channel=state #2", -30*time.Millisecond)},
	breach{"S3", "segments", tooLittle, remove("envelope_sent type=RTT_ACK")},
	breach{"S3", "segments", tooMuch, repeat("envelope_sent type=RTT_ACK #3", time.Microsecond)},
	breach{"S3", "segments", tooMuch, rewrite("envelope_sent type=RTT_ACK #2", `"ack":\d+`, `"ack":9`)},
	breach{"S4", "segments", tooLittle, ranWith("session.window=3")},
	breach{"S4", "segments", tooMuch, ranWith("session.window=5")},
	breach{"S4", "segments", tooMuch, ranWith("session.read_interval=24ms")},
	breach{"S5", "queues", tooLittle, ranWith("session.max_queue=2")},
	breach{"S5", "queues", tooMuch, ranWith("session.max_queue=4")},
	breach{"S5", "queues", tooMuch, ranWith("session.overflow=drop_oldest")},
	breach{"S6", "queues", tooLittle, ranWith("session.block_timeout=31ms")},
	breach{"S6", "queues", tooMuch, ranWith("session.block_timeout=29ms")},
	breach{"S10", "session_once", tooMuch, repeat("session_deliver", 0)},
	breach{"S13", "segments", tooLittle, ranWith("session.mtu=999")},
	breach{"S13", "segments", tooMuch, ranWith("session.mtu=1500")},
	breach{"S4", "segments", tooLittle, ranWith("session.read_interval=26ms")},
	breach{"S14", "segments", tooLittle, removeOnly("session_deliver")},
	breach{"S14", "segments", tooMuch, shift("session_deliver", -time.Millisecond)},
	breach{"S14", "session_once", tooMuch, repeat("session_deliver #2", time.Millisecond)},
)

// A bulk transfer over a lossy link, with an outage that only timeouts can bridge.
var _ = doctored(sessionPair+`duration = "2s"
link = { latency = "20ms", loss = "3%" }
session = { enabled = true, max_queue = 200, rto_min = "100ms", heartbeat_timeout = "2s" }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "100us", size = 1000, count = 150 }]
fault = [{ kind = "link_down", links = ["n0-n1"], at = "300ms", until = "700ms" }]`,
	breach{"L1", "segments", tooLittle, rewrite(`envelope_sent has="retry_echo"`, `"retry_echo":\d+`, `"retry_echo":1`)},
	breach{"L1", "segments", tooMuch, rewrite(`envelope_sent has="retry":`, `"retry":`, `"retry":1`)},
	breach{"L2", "segments", tooLittle, ranWith("session.rto_min=150ms")},
	breach{"S11", "sessions", tooLittle, ranWith("session.on_reconnect=clear", "session.heartbeat_timeout=300ms")},
	breach{"L3", "segments", tooLittle, remove("session_retransmit from_time=500ms")},
	breach{"L3", "segments", tooMuch, ranWith("session.rto_max=150ms")},
	breach{"L4", "segments", tooLittle, ranWith("session.fast_retransmit=false")},
	breach{"L6", "segments", tooLittle, remove(`envelope_sent has="seq":13,`)},
	breach{"L6", "segments", tooMuch, ranWith("session.congestion=none")},
)

// A transfer that the pacer spreads out, and a packet that a later one overtakes.
var _ = doctored(sessionPair+`duration = "1s"
link = { latency = "20ms" }
session = { enabled = true, max_queue = 200 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "100us", size = 1000, count = 60 }, { from = "n0", to = "n1", arrivals = "periodic", interval = "500us", start = "500ms", count = 2 }]
fault = [{ kind = "link_down", links = ["n0-n1"], at = "499ms", until = "500100us" }]`,
	breach{"L7", "segments", tooLittle, shift("envelope_sent type=RTT_DATA from_time=81ms", time.Microsecond)},
	breach{"L7", "segments", tooMuch, shift("envelope_sent type=RTT_DATA from_time=81ms", -time.Microsecond)},
	breach{"L4", "segments", tooMuch, shift("session_retransmit", -time.Microsecond)},
	breach{"L2", "segments", tooMuch, shift("session_retransmit", -10*time.Millisecond)},
)

// An outage closes the session while messages wait for room. Only with clear do they stop waiting.
var _ = doctored(sessionPair+`duration = "1s"
link = { latency = "10ms" }
session = { enabled = true, heartbeat = "50ms", heartbeat_timeout = "200ms", window = 2, max_queue = 1, on_reconnect = "clear" }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "20ms" }]
fault = [{ kind = "link_down", links = ["n0-n1"], at = "500ms" }]`,
	breach{"S6", "sessions", tooLittle, change("session_drop reason=disconnected", func(e *trace.Event) { e.Why, e.T = "timeout", e.T+1 })},
)

// An outage closes the session with segments in flight, but with room in its queue.
var _ = doctored(sessionPair+`duration = "2s"
link = { latency = "10ms" }
session = { enabled = true, heartbeat = "50ms", heartbeat_timeout = "200ms" }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "70ms" }]
fault = [{ kind = "link_down", links = ["n0-n1"], at = "500ms", until = "1s" }]`,
	breach{"S11", "segments", tooLittle, ranWith("session.on_reconnect=clear")},
)

// An operator disconnects the session while a segment is in flight, so it reopens with a new attempt.
var _ = doctored(sessionPair+`duration = "1s"
link = { latency = "10ms" }
session = { enabled = true }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "70ms" }]
action = [
  { at = "495ms", node = "n1", kind = "disconnect", peer = "n0" },
  { at = "700ms", node = "n1", kind = "reconnect", peer = "n0" },
]`,
	breach{"L5", "segments", tooLittle, remove("session_retransmit from_time=700ms")},
	breach{"L5", "segments", tooMuch, repeat("envelope_delivered type=RTT_DATA #6", 400*time.Millisecond)},
)

// An outage closes the session, then an operator does, then both ends restart, and n1 blocks n0.
var _ = doctored(sessionPair+`duration = "4s"
ties = "ordered"
link = { latency = "10ms" }
session = { enabled = true, heartbeat = "50ms", heartbeat_timeout = "200ms", reconnect_min = "40ms", window = 2, max_queue = 1, block_timeout = "250ms" }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "70ms" }, { from = "n0", to = "n1", arrivals = "periodic", interval = "1ms", start = "650ms", count = 3 }]
fault = [
  { kind = "link_down", links = ["n0-n1"], at = "500ms", until = "1s" },
  { kind = "crash", nodes = ["n1"], at = "2s", until = "2010ms", lose = "state" },
  { kind = "crash", nodes = ["n0"], at = "2500ms", until = "2519ms", lose = "nothing" },
  { kind = "crash", nodes = ["n0"], at = "3s", until = "3009ms", lose = "state" },
]
action = [
  { at = "1500ms", node = "n1", kind = "disconnect", peer = "n0" },
  { at = "1700ms", node = "n1", kind = "reconnect", peer = "n0" },
  { at = "3500ms", node = "n1", kind = "block", peer = "n0" },
]`,
	breach{"S7", "queues", tooLittle, ranWith("session.heartbeat=51ms")},
	breach{"S7", "queues", tooMuch, ranWith("session.heartbeat=49ms")},
	breach{"S8", "queues", tooLittle, ranWith("session.heartbeat_timeout=201ms")},
	breach{"S8", "queues", tooMuch, ranWith("session.heartbeat_timeout=199ms")},
	breach{"S9", "queues", tooLittle, ranWith("session.reconnect_min=41ms")},
	breach{"S9", "queues", tooMuch, ranWith("session.reconnect_max=80ms")},
	breach{"S9", "queues", tooMuch, ranWith("session.jitter=0%")},
	breach{"S10", "segments", tooLittle, repeat("envelope_delivered type=RTT_DATA #2", time.Millisecond)},
	breach{"S10", "segments", tooMuch, repeat("envelope_delivered type=RTT_DATA", 400*time.Millisecond)},
	breach{"S11", "segments", tooMuch, repeat("session_open", 0, func(e *trace.Event) { e.Kind, e.Why = trace.SessionDrop, "lost" })},
	breach{"S11", "session_once", tooMuch, repeat("session_deliver from_time=1900ms", 200*time.Millisecond)},
	breach{"S12", "queues", tooLittle, removeOnly("session_close reason=blocked")},
	breach{"S12", "queues", tooMuch, repeat("session_deliver from_time=3400ms", 200*time.Millisecond, func(e *trace.Event) { e.Kind = trace.SessionOffer })},
	breach{"S15", "queues", tooLittle, removeOnly("session_close node=n0 reason=peer")},
	breach{"S15", "queues", tooLittle, rewrite(`envelope_sent type=RTT_OPEN has="attempt":2`, `"attempt":2`, `"attempt":1`)},
	breach{"S15", "queues", tooMuch, repeat("session_open", time.Millisecond)},
	breach{"S16", "segments", tooLittle, remove("envelope_sent type=RTT_CLOSE from_time=2s")},
	breach{"S16", "segments", tooLittle, rewrite("envelope_sent node=n0 from_time=2519ms", `"incarnation":2}}`, `"incarnation":0}}`)},
	breach{"S16", "segments", tooMuch, rewrite("envelope_sent node=n0 from_time=3s", `"incarnation":0}}`, `"incarnation":2}}`)},
)

// Operators disconnect and reconnect sessions while the nodes are paused. The second disconnect finds
// no open session, and so leaves no event between the inputs that have waited with it.
var _ = doctored(sessionPair+`duration = "2s"
link = { latency = "10ms" }
session = { enabled = true, reconnect_min = "40ms" }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "30ms" }]
fault = [
  { kind = "pause", nodes = ["n1"], at = "200ms", until = "300ms" },
  { kind = "pause", nodes = ["n0"], at = "400ms", until = "700ms" },
  { kind = "pause", nodes = ["n0", "n1"], at = "900ms", until = "1s" },
]
action = [
  { at = "250ms", node = "n1", kind = "disconnect", peer = "n0" },
  { at = "600ms", node = "n0", kind = "disconnect", peer = "n1" },
  { at = "920ms", node = "n0", kind = "reconnect", peer = "n1" },
  { at = "930ms", node = "n0", kind = "disconnect", peer = "n1" },
  { at = "950ms", node = "n0", kind = "reconnect", peer = "n1" },
  { at = "950ms", node = "n1", kind = "reconnect", peer = "n0" },
]`,
	breach{"S15", "queues", tooLittle, removeOnly("session_close node=n1 reason=disconnect")},
	breach{"S15", "queues", tooLittle, remove("envelope_sent node=n0 type=RTT_OPEN from_time=1s")},
	breach{"S15", "queues", tooMuch, repeat("envelope_sent node=n0 type=RTT_OPEN from_time=700ms", 100*time.Millisecond)},
	breach{"S3", "segments", tooLittle, remove("envelope_sent node=n1 type=RTT_ACK from_time=1500ms")},
	breach{"S3", "segments", tooMuch, rewrite("envelope_sent node=n1 type=RTT_ACK from_time=1500ms", `"ack":`, `"ack":1`)},
)
