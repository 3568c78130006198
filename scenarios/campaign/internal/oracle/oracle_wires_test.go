package oracle

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/trace"
)

// impaired is a link with all that may happen to a copy, behind an uplink that fills.
const impaired = `version = 1
duration = "20s"
[topology]
kind = "line"
nodes = 2
[node_defaults]
uplink = { bandwidth = "100kbit/s", queue = "2000B" }
[link]
latency = { lognormal = { median = "10ms", sigma = 0.5 } }
loss = "5%"
burst_loss = { p = "5%", r = "30%", good = "1%", bad = "80%" }
bandwidth = "120kbit/s"
queue = 2
duplicate = "20%"
corrupt = "10%"
reorder = "10%"
mtu = 1000
header = 40
fifo = true
[[traffic]]
rate = "40/s"
size = { uniform = [0, 1010] }
`

// The naive wire sees each thing that can't be, of all that the record tells.
func TestWiresSeeDoctoredEvents(t *testing.T) {
	t.Parallel()
	whole := ranCase(t, impaired)
	find := func(c *Case, is func(*trace.Event) bool) int {
		i := slices.IndexFunc(c.Events, func(e trace.Event) bool { return is(&e) })
		require.GreaterOrEqual(t, i, 0, "no such event")
		return i
	}
	dropped := func(r trace.Reason) func(*trace.Event) bool {
		return func(e *trace.Event) bool { return e.Kind == trace.EnvelopeDropped && e.Reason == r }
	}
	sent := func(copy int32) func(*trace.Event) bool {
		return func(e *trace.Event) bool { return e.Kind == trace.EnvelopeTransmitted && e.Copy == copy }
	}
	remove := func(c *Case, i int) { c.Events = slices.Delete(c.Events, i, i+1) }
	for says, doctor := range map[string]func(c *Case){
		"with an MTU of 1000 drops":                  func(c *Case) { c.Events[find(c, dropped(trace.MTU))].Size = 1000 },
		"with an MTU of 1000 accepts":                func(c *Case) { c.Events[find(c, sent(0))].Size = 1001 },
		"drops a packet although its queue":          func(c *Case) { c.Events[find(c, dropped(trace.QueueFull))].T += 1e10 },
		"an uplink enqueues a packet":                func(c *Case) { c.Events[find(c, dropped(trace.QueueFull))].Kind = trace.EnvelopeTransmitted },
		"starts transmitting":                        func(c *Case) { c.Events[find(c, sent(0))].Start++ },
		`drop reason ""; expected: "loss"`:           func(c *Case) { remove(c, find(c, dropped(trace.Loss))) },
		`drop reason ""; expected: "burst_loss"`:     func(c *Case) { remove(c, find(c, dropped(trace.BurstLoss))) },
		`drop reason "burst_loss"; expected: "loss"`: func(c *Case) { c.Events[find(c, dropped(trace.Loss))].Reason = trace.BurstLoss },
		"is corrupt: false; expected: true":          func(c *Case) { c.Events[find(c, dropped(trace.Corrupt))].Kind = trace.EnvelopeDelivered },
		"duplicates a packet: false; expected: true": func(c *Case) { remove(c, find(c, sent(1))) },
		"arrives at": func(c *Case) { c.Events[find(c, sent(0))].Arrive += 10 },
	} {
		t.Run(says, func(t *testing.T) {
			c := *whole
			c.Events = slices.Clone(whole.Events)
			doctor(&c)
			assert.Contains(t, wires(&c), says)
		})
	}
}

// backlogged is a link with a backlog that is throttled, stalled, cut, and loses its sender.
const backlogged = `version = 1
duration = "10s"
[topology]
kind = "line"
nodes = 2
[link]
bandwidth = "77kbit/s"
latency = { uniform = ["1ms", "90ms"] }
duplicate = "20%"
loss = "10%"
fifo = true
[[traffic]]
rate = "40/s"
size = 300
[[fault]]
kind = "link_set"
at = "1s"
until = "3s"
links = ["n0-n1"]
set = { bandwidth = "13kbit/s" }
[[fault]]
kind = "link_set"
at = "2s"
until = "2500ms"
links = ["n0-n1"]
set = { bandwidth = "0bit/s" }
[[fault]]
kind = "link_down"
at = "4s"
until = "4001ms"
links = ["n0-n1"]
[[fault]]
kind = "crash"
at = "6s"
until = "6001ms"
nodes = ["n0"]
[[fault]]
kind = "isolate"
at = "8s"
until = "8001ms"
nodes = ["n1"]
`

func TestWiresFollowBacklogs(t *testing.T) {
	t.Parallel()
	ranCase(t, backlogged+"[node_defaults]\nuplink = '90kbit/s'\n")
	whole := ranCase(t, backlogged)
	first := func(c *Case, kind trace.Kind, reason trace.Reason) *trace.Event {
		i := slices.IndexFunc(c.Events, func(e trace.Event) bool { return e.Kind == kind && e.Reason == reason })
		require.GreaterOrEqual(t, i, 0, "no such event")
		return &c.Events[i]
	}
	for name, d := range map[string]struct {
		says   string
		doctor func(c *Case)
	}{
		"late":      {"after a link change", func(c *Case) { first(c, trace.TransmissionRescheduled, 0).Arrive += 10 }},
		"link_down": {"despite an outage", func(c *Case) { first(c, trace.EnvelopeDropped, trace.LinkIsDown).T++ }},
		"crash":     {"despite an outage", func(c *Case) { first(c, trace.EnvelopeDropped, trace.NodeIsDown).T++ }},
		"partition": {"despite an outage", func(c *Case) { first(c, trace.EnvelopeDropped, trace.Partition).T++ }},
		"too fast": {"exceeds its bandwidth", func(c *Case) {
			e := first(c, trace.EnvelopeDelivered, 0)
			e.T = c.Events[e.Cause-1].T + 1
		}},
	} {
		t.Run(name, func(t *testing.T) {
			c := *whole
			c.Events = slices.Clone(whole.Events)
			d.doctor(&c)
			assert.Contains(t, wires(&c), d.says)
		})
	}
}
