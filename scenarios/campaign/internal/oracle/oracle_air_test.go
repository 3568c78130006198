package oracle

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// crowded has two hidden senders, n0 and n2. n1 hears n2 9 dB louder, and sends too.
const crowded = `version = 2
duration = "150ms"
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
const relayed = `version = 2
duration = "400ms"
topology = { kind = "full", nodes = 4 }
node = [{ id = "n1", role = "router" }, { id = "n3", role = "mute" }]
radio = { preset = "ieee802154" }
routing = { strategy = "managed_flood", managed = { repeat_after = "1ms" } }
traffic = [{ from = ["n0", "n3"], to = "*", interval = "50ms", size = 20 }]
`

// ranRadios runs a scenario that the oracle air accepts.
func ranRadios(t *testing.T, text string, set ...string) *Case {
	t.Helper()
	s, err := scenarios.LoadBytes([]byte(text), "radios.toml", scenarios.WithSet(set...))
	require.NoError(t, err)
	c, found, _ := Examine(s, []Oracle{{Name: "air", Check: air}}, Options{})
	require.Empty(t, found.Signature, found.Detail)
	return c
}

func TestAllOraclesAcceptRadios(t *testing.T) {
	t.Parallel()
	ranCase(t, crowded)
	ranCase(t, relayed)
}

// The oracle takes its expectations from the scenario, so it objects if a correct run is checked
// against other settings. Most settings are changed in both directions.
func TestAirRejectsOtherSettings(t *testing.T) {
	t.Parallel()
	for _, row := range []struct{ text, ran, claimed, says string }{
		{crowded, "", "radio.header=12", "[U2]"},
		{crowded, "", "radio.frame=100", "[U2]"},
		{crowded, "", "radio.bitrate=251kbit/s", "[U2]"},
		{crowded, "", "radio.ack=6", "[U2]"},
		{crowded, "", "radio.power=0.002dBm", "powers, gains and path loss give"},
		{crowded, "", "radio.turnaround=191us", "[U5]"},
		{crowded, "radio.access=aloha", "radio.access=slotted", "[U5]"},
		{crowded, "radio.access=aloha", "radio.access=csma", "under CSMA while it hears"},
		{crowded, "", "radio.access=aloha", "[U4]"},
		{crowded, "", "radio.slot=319us", "not a multiple of radio.slot"},
		{crowded, "", "radio.window=[7,32]", "ends its back-off"},
		{crowded, "", "radio.window=[8,8]", "ends its back-off"},
		{crowded, "radio.senses=unlimited", "radio.senses=2", "busy senses; radio.senses = 2"},
		{crowded, "", "radio.senses=unlimited", "gives up on a busy channel"},
		{crowded, "radio.queue=unlimited", "radio.retries=2", "gives up event"},
		{crowded, "radio.queue=unlimited radio.retries=2", "radio.retries=1", "[U"},
		{crowded, "radio.retries=0", "radio.retries=1", "[U8]"},
		{crowded, "", "radio.retries=0", "sends an acknowledgement, but radio.retries = 0"},
		{crowded, "", "radio.queue=1", "[U10] n"},
		{crowded, "", "radio.queue=3", "finds its queue full"},
		{crowded, "radio.capture=9dB", "radio.capture=9.001dB", "expected: collision"},
		{crowded, "radio.capture=9.001dB", "radio.capture=9dB", "expected: a reception"},
		{crowded, "", "radio.lock=false", "expected: a reception"},
		{crowded, "radio.lock=false", "radio.lock=true", "and radio.lock = true"},
		{crowded, "", "radio.collisions=false", "because radio.collisions = false"},
		{crowded, "radio.collisions=false", "radio.collisions=true", "[U6]"},
		{crowded, "", "radio.duty_cycle=0.001%", "radio.duty_cycle allows 36ms"},
		{crowded, "radio.duty_cycle=0.001%", "radio.duty_cycle=0.0012%", "[U9]"},
		{relayed, "", "routing.managed.repeats=0", "no envelope waiting"},
		{relayed, "", "routing.managed.repeat_after=20ms", "[V3]"},
		{relayed, "routing.strategy=flood", "routing.strategy=managed_flood", "[V"},
		{relayed, "routing.managed.repeats=0 node=[]", "routing.managed.offset=300", "[V1]"},
		{relayed, "", "routing.managed.window=[2,4]", "[V1]"},
		{relayed, "", `routing.managed.snr=["10dB","90dB"]`, "[V1]"},
		{relayed, "routing.jitter=9", "routing.jitter=1", "[V1]"},
	} {
		t.Run(row.ran+" as "+row.claimed, func(t *testing.T) {
			c := ranRadios(t, row.text, strings.Fields(row.ran)...)
			c.record.Scenario = must(c.Scenario.With(scenarios.WithSet(row.claimed)))
			assert.Contains(t, air(c), row.says)
		})
	}
}

func TestAirSeesDoctoredRuns(t *testing.T) {
	t.Parallel()
	find := func(c *Case, matches func(*trace.Event) bool) *trace.Event {
		i := slices.IndexFunc(c.Events, func(e trace.Event) bool { return matches(&e) })
		require.GreaterOrEqual(t, i, 0)
		return &c.Events[i]
	}
	first := func(c *Case, kind trace.Kind, reason trace.Reason) *trace.Event {
		return find(c, func(e *trace.Event) bool { return e.Kind == kind && e.Reason == reason })
	}
	erase := func(e *trace.Event) { *e = trace.Event{Kind: trace.Evicted, Seq: e.Seq, T: e.T} }
	for _, row := range []struct {
		name, text, says string
		change           func(*Case)
	}{
		{"a frame is too long", crowded, "[U2]", func(c *Case) { first(c, trace.RadioFrame, 0).Arrive++ }},
		{"a packet is too loud", crowded, "the link's level at the commit", func(c *Case) { first(c, trace.EnvelopeTransmitted, 0).RSSI++ }},
		{"a collision blames no frame", crowded, "blames the events", func(c *Case) { first(c, trace.RadioMissed, trace.Collision).Because = nil }},
		{"a collision goes unnoticed", crowded, "expected: collision, because it overlaps frame #", func(c *Case) { erase(first(c, trace.RadioMissed, trace.Collision)) }},
		{"a radio receives while it sends", crowded, "expected: half_duplex", func(c *Case) {
			erase(find(c, func(e *trace.Event) bool { return e.Reason == trace.HalfDuplex && e.Copies == 1 }))
		}},
		{"a frame passes a wall", crowded, "had no radio link to it", func(c *Case) {
			erase(find(c, func(e *trace.Event) bool { return e.Kind == trace.LinkUp && e.Node == 2 }))
		}},
		{"an acknowledgement is missing", crowded, "gets no acknowledgement", func(c *Case) { erase(find(c, func(e *trace.Event) bool { return e.Ack })) }},
		{"a crash keeps the queue", crowded, "doesn't drop the packet", func(c *Case) {
			for i := range c.Events {
				if e := &c.Events[i]; e.Reason == trace.NodeIsDown && e.Layer == trace.Wire && e.Node == 0 {
					erase(e)
				}
			}
		}},
		{"a radio stops sending", crowded, "has not sent an envelope by 150ms", func(c *Case) {
			sent := first(c, trace.EnvelopeSent, 0)
			for i := sent.Seq; i < uint64(len(c.Events)); i++ {
				erase(&c.Events[i])
			}
		}},
		{"a link loses without a setting", relayed, "[U7]", func(c *Case) {
			e := first(c, trace.EnvelopeDelivered, 0)
			e.Kind, e.Layer, e.Reason = trace.EnvelopeDropped, trace.Wire, trace.Loss
		}},
		{"a hearer gets no packet", relayed, "gets no packet", func(c *Case) { erase(first(c, trace.EnvelopeTransmitted, 0)) }},
		{"a packet has no outcome", relayed, "neither receives nor loses it", func(c *Case) { erase(first(c, trace.EnvelopeDropped, trace.Duplicate)) }},
		{"a relay cancels nothing", relayed, "doesn't cancel", func(c *Case) { erase(first(c, trace.EnvelopeDropped, trace.Cancelled)) }},
		{"a forged relay cancels", relayed, "altered the duplicate", func(c *Case) {
			for i := range c.Events {
				if e := &c.Events[i]; e.Kind == trace.EnvelopeForwarded {
					e.Misdeed = trace.Altered
				}
			}
		}},
		{"a mute node relays", relayed, "its role is mute", func(c *Case) { c.Mesh.Nodes[2].Role = "mute" }},
		{"a client doesn't relay", relayed, "doesn't relay", func(c *Case) { c.Mesh.Nodes[3].Role = "" }},
		{"a router cancels", relayed, "its role is router", func(c *Case) { c.Mesh.Nodes[2].Role = "router" }},
	} {
		t.Run(row.name, func(t *testing.T) {
			c := ranRadios(t, row.text)
			row.change(c)
			c.record.Reindex()
			assert.Contains(t, air(c), row.says)
			assert.Positive(t, c.evidence.seq)
		})
	}
}

// Generated runs are shorter than the hour of the duty cycle.
func TestAirFollowsTheDutyCycleForHours(t *testing.T) {
	t.Parallel()
	c := ranRadios(t, `version = 2
duration = "4h"
topology = { kind = "line", nodes = 2 }
radio = { preset = "long_slow", duty_cycle = "1%", retries = 1 }
traffic = [{ to = "each", interval = "5m", size = 40 }]
`)
	assert.Positive(t, c.Result.Metrics.Drops["duty_cycle"])
	assert.Greater(t, c.Result.Metrics.Traffic.Delivered, int64(40))
}

func TestOtherOraclesKnowRadios(t *testing.T) {
	t.Parallel()
	c := ranRadios(t, relayed)
	c.Mesh.Nodes[2].Radio = false
	assert.Contains(t, cleanFlood(c), "3 nodes with a radio, sent 4 frames")

	c = ranRadios(t, relayed)
	c.Mesh.Links[0].Radio = false // a wire would save the packet to the previous hop
	c.Mesh.Links[3].Radio, c.Mesh.Links[6].Radio, c.Mesh.Links[9].Radio = false, false, false
	assert.Contains(t, cleanFlood(c), "sent 12 packets")

	c = ranRadios(t, relayed, `topology={ kind = "field", nodes = 4, area = "100m", range = "60m" }`, "radio.shadowing=3dB")
	require.Empty(t, tracks(c))
	c.Scenario.Nodes[0].Gain = new(-30 * schema.DB)
	assert.Contains(t, tracks(c), "is up at")
}
