package features_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

// radioMesh returns a LoRa mesh in which node a sends one message at 1 min. A link is written as
// "a b 130dB" with its path loss, as "a > b" if it is one-way, or as "a b wire".
func radioMesh(strategy, to string, links ...string) string {
	text := fmt.Sprintf(`version = 5
name = "relays"
duration = "2m"
[topology]
kind = "links"
[radio]
preset = "long_fast"
[routing]
strategy = %q
[[traffic]]
from = "a"
to = %q
arrivals = "periodic"
interval = "1s"
start = "1m"
count = 1
size = 40
`, strategy, to)
	for _, link := range links {
		switch w := strings.Fields(link); {
		case w[1] == ">":
			text += fmt.Sprintf("[[links]]\nfrom = %q\nto = %q\n", w[0], w[2])
		case len(w) == 2:
			text += fmt.Sprintf("[[links]]\nbetween = [%q, %q]\n", w[0], w[1])
		case w[2] == "wire":
			text += fmt.Sprintf("[[links]]\nbetween = [%q, %q]\nwired = true\n", w[0], w[1])
		default:
			text += fmt.Sprintf("[[links]]\nbetween = [%q, %q]\npath_loss = %q\n", w[0], w[1], w[2])
		}
	}
	return text
}

// roles returns the override that gives the nodes a, b, … these roles.
func roles(all ...string) []string {
	nodes := make([]string, len(all))
	for i, role := range all {
		nodes[i] = fmt.Sprintf(`{id="%c",role=%q}`, 'a'+i, role)
	}
	return []string{"node=[" + strings.Join(nodes, ",") + "]"}
}

// framesOf lists the frames of a message type in order, as "a*" if radiated, or "ab" if unicast.
func framesOf(events []trace.Event, typ string) (frames []string) {
	ofType := map[trace.EnvelopeID]bool{}
	for _, e := range events {
		switch {
		case e.Kind == trace.EnvelopeSent && e.Type == typ:
			ofType[e.ID] = true
		case e.Kind != trace.RadioFrame || e.Ack || !ofType[e.ID]:
		case e.Peer == sim.Everyone:
			frames = append(frames, fmt.Sprintf("%c*", 'a'+e.Node))
		default:
			frames = append(frames, fmt.Sprintf("%c%c", 'a'+e.Node, 'a'+e.Peer))
		}
	}
	return frames
}

func TestStrategiesOnRadios(t *testing.T) {
	line := []string{"a b", "b c"}
	shortcut := []string{"a > c", "a b", "b c"}
	// b hears a faintly and c hears it well, so b relays first. Only c reaches d.
	kite := []string{"a b 151dB", "a c", "b c", "c d"}
	rare := []string{"routing.hello_interval=20s", "routing.advertise_interval=40s", "radio.preset=ieee802154"}
	for _, c := range []struct {
		name, text string
		set        []string
		frames     string
		delivered  int64
	}{
		{"flood: one frame per node", radioMesh("flood", "*", line...), nil, "a* b* c*", 2},
		{"flood: the destination is silent", radioMesh("flood", "c", line...), nil, "a* b*", 1},
		{"flood: mute", radioMesh("flood", "*", line...), roles("client", "mute", "client"), "a*", 1},
		{"flood: a mute origin", radioMesh("flood", "c", line...), roles("mute", "client", "client"), "a* b*", 1},
		{"flood: gateways", radioMesh("flood", "d", "a b", "b c wire", "c d"), []string{"radio.collisions=false"}, "a* c* b*", 1},
		{"gossip: only the chosen", radioMesh("gossip", "*", line...), nil, "ab bc", 2},
		{"gossip: one frame for several", radioMesh("gossip", "*", "a b", "a c", "a d"), []string{"routing.fanout=2"}, "a*", 2},
		{"shortest_path: no one-way link", radioMesh("shortest_path", "c", shortcut...), nil, "ab bc", 1},
		{"shortest_path: the reverse is down", radioMesh("shortest_path", "c", "a c", "a b", "b c"),
			[]string{`fault=[{kind="link_down",links=["c->a"],at="1s"}]`}, "ab bc", 1},
		{"shortest_path: wires cost less", radioMesh("shortest_path", "c", "a c", "a b wire", "b c wire"), nil, "", 1},
		{"shortest_path: a broadcast", radioMesh("shortest_path", "*", line...), nil, "a* b* c*", 2},
		{"contact_graph: no one-way link", radioMesh("contact_graph", "c", shortcut...), nil, "ab bc", 1},
		{"epidemic: no one-way link", radioMesh("epidemic", "c", shortcut...), rare[2:], "ab bc", 1},
		{"link_state: no one-way link", radioMesh("link_state", "c", shortcut...), rare, "ab bc", 1},
		{"distance_vector: no one-way link", radioMesh("distance_vector", "c", shortcut...), rare, "ab bc", 1},
		{"adaptive: a broadcast", radioMesh("adaptive", "*", line...), nil, "a* b* c*", 2},
		{"adaptive: a one-way link", radioMesh("adaptive", "b", "a > b"), nil, "ab", 1},

		{"managed: the far client cancels the near one", radioMesh("managed_flood", "*", kite...), []string{"routing.managed.window=[1,65536]"}, "a* b*", 2},
		{"managed: a router goes first", radioMesh("managed_flood", "d", kite...), roles("client", "client", "router", "client"), "a* c*", 1},
		{"managed: routers never cancel", radioMesh("managed_flood", "d", kite...),
			append(roles("client", "router", "router", "client"), "routing.managed.window=[1,65536]"), "a* b* c*", 1},
		{"managed: a direct message is sent once", radioMesh("managed_flood", "b", line...), nil, "a*", 1},
		{"managed: repeats without a relay", radioMesh("managed_flood", "*", line...), roles("client", "mute", "client"), "a* a* a*", 1},
		{"managed: no repeats", radioMesh("managed_flood", "b", "a > b"), []string{"routing.managed.repeats=0"}, "a*", 1},
		{"managed: a router's own repeats end", radioMesh("managed_flood", "c", line...), roles("router", "client", "client"), "a* b*", 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, events := scenariotest.Events(t, c.text, c.set...)
			assert.Equal(t, c.frames, strings.Join(framesOf(events, "MESSAGE"), " "))
			assert.Equal(t, c.delivered, messagesDelivered(events))
			assert.Equal(t, scenarios.Passed, r.Verdict)
		})
	}
}

func messagesDelivered(events []trace.Event) (n int64) {
	for _, e := range events {
		if e.Kind == trace.EnvelopeDelivered && e.Type == "MESSAGE" {
			n++
		}
	}
	return n
}

// b relays first. Its altered copy must neither cancel c's relay nor pass for an acknowledgement.
func TestATampererSilencesNobody(t *testing.T) {
	set := roles("client", "router", "client", "client")
	kite := radioMesh("managed_flood", "d", "a b", "a c", "b c", "c d")
	_, events := scenariotest.Events(t, kite, set...)
	assert.Equal(t, []string{"a*", "b*"}, framesOf(events, "MESSAGE"), "an honest relay cancels")

	set = append(set, `adversary=[{nodes=["b"],behaviour="tamper",share="100%"}]`)
	_, events = scenariotest.Events(t, kite, set...)
	assert.Equal(t, []string{"a*", "b*", "c*"}, framesOf(events, "MESSAGE"))
	assert.Equal(t, int64(1), messagesDelivered(events))

	_, events = scenariotest.Events(t, radioMesh("managed_flood", "d", "a b", "b c", "c d"), set...)
	assert.Equal(t, []string{"a*", "b*", "a*", "a*"}, framesOf(events, "MESSAGE"))
}

// c is hidden from a, and keeps b's channel busy.
func TestAFlooderJams(t *testing.T) {
	r, events := scenariotest.Events(t, radioMesh("direct", "b", "a b", "b c"),
		`adversary=[{nodes=["c"],behaviour="flood",rate="1/s"}]`, "routing.max_hops=1")
	assert.Zero(t, messagesDelivered(events))
	assert.Positive(t, r.Metrics.Drops["collision"])
}

func TestJitterDelaysARelay(t *testing.T) {
	relayed := func(jitter string) time.Duration {
		r, _ := scenariotest.Events(t, radioMesh("flood", "c", "a b", "b c"), "routing.jitter="+jitter)
		return time.Duration(r.Metrics.Traffic.LatencyNS.Max)
	}
	none := relayed("0")
	some, more := relayed("2.5")-none, relayed("25")-none
	assert.Positive(t, some)
	assert.Less(t, some, 682*time.Millisecond*5/2)
	assert.InDelta(t, 10*some, more, float64(50*time.Millisecond))
}

// In a room, one hello answers all new neighbours, where wires would need one for each.
func TestHellosAreRadiated(t *testing.T) {
	const nodes = 8
	text := fmt.Sprintf("version = 5\nduration = \"50s\"\n[topology]\nkind = \"full\"\nnodes = %d\n", nodes)
	_, events := scenariotest.Events(t, text, "radio.preset=short_fast", "routing.strategy=link_state", "routing.hello_interval=1m", "routing.advertise_interval=5m")
	hellos := framesOf(events, "ROUTE_HELLO")
	assert.Regexp(t, `^(.\*)+$`, strings.Join(hellos, ""))
	assert.Less(t, len(hellos), nodes*(nodes-1))
}

// repeater is a node that radiates each new envelope.
type repeater struct{ seen map[trace.EnvelopeID]bool }

func (n repeater) Step(_ clock.Time, in *mesh.Input, out *mesh.Outbox) {
	switch e := in.Envelope; {
	case e == nil:
	case n.seen[e.ID]:
		out.Drop(e, trace.Duplicate)
	default:
		n.seen[e.ID] = true
		out.Cancel(e.ID) // nothing is queued yet
		out.Radiate(e, mesh.Air{Window: 4})
	}
}

func TestRadiateFloodsOverWires(t *testing.T) {
	wired := strings.Replace(radioMesh("flood", "c", "a b", "b c", "b d"), "[radio]\npreset = \"long_fast\"\n", "", 1)
	s, err := load.Bytes([]byte(wired), "x.toml")
	require.NoError(t, err)
	r := scenariotest.Run(t, s, scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) {
		if env.Names[env.Self] != "b" {
			return nil, nil
		}
		return repeater{map[trace.EnvelopeID]bool{}}, nil
	}})
	assert.Equal(t, int64(1), r.Metrics.Traffic.Delivered)
	assert.Equal(t, int64(1), r.Metrics.Drops["no_route"], "d gets a copy")
	assert.Zero(t, r.Metrics.Drops["duplicate"], "the previous hop gets none")
}

// beacon is a protocol that repeats a beacon until it hears that of another node.
type beacon struct {
	delay time.Duration
	own   trace.EnvelopeID
	heard []mesh.Signal
}

func (*beacon) Types() []string { return []string{"BEACON"} }

func (b *beacon) Tell(c *mesh.Context, in *mesh.Input) {
	if in.Kind == mesh.Start {
		b.own = c.Radiate("BEACON", mesh.NewBytes([]byte("here")), mesh.Air{Delay: b.delay, Repeats: 2, RepeatAfter: time.Second})
	}
}

func (b *beacon) Take(c *mesh.Context, _ *mesh.Envelope, _ sim.NodeID) trace.Reason {
	b.heard = append(b.heard, c.Signal())
	c.Cancel(b.own)
	return trace.NoReason
}

func TestAProtocolRadiatesAndCancels(t *testing.T) {
	beacons := []*beacon{{}, {delay: 10 * time.Second}}
	s, err := load.Bytes([]byte(radioMesh("direct", "b", "a b 130dB")), "x.toml")
	require.NoError(t, err)
	r := scenariotest.Run(t, s, scenarios.Options{NewProtocols: func(env world.NodeEnv) ([]mesh.Protocol, error) {
		return []mesh.Protocol{beacons[env.Self]}, nil
	}})
	assert.Empty(t, beacons[0].heard)
	require.Len(t, beacons[1].heard, 1)
	assert.Equal(t, mesh.Signal{Radio: true, RSSI: -110_000, SNR: 4_021}, beacons[1].heard[0])
	assert.Equal(t, int64(1), r.Metrics.Drops["cancelled"])
	assert.Equal(t, int64(2), r.Metrics.Drops["duplicate"], "the repeats")
}
