package features_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

// missRecorder keeps the latest cause of each missed receiver.
type missRecorder map[int]string

func (missRecorder) ReadsAnnotations() {}

func (m missRecorder) Emit(e *trace.Event) {
	if e.Kind == trace.EnvelopeDelivered { // a delayed broadcast arrives after it was reported as missed
		delete(m, int(e.Node))
	}
	if e.Kind == trace.DeliveryMissed {
		for _, receiver := range e.Voices {
			m[int(receiver)] = e.MissCause().String()
		}
	}
}

func TestEachMissedReceiverHasItsOwnCause(t *testing.T) {
	const (
		line  = `topology = { kind = "line", nodes = 5 };`
		ring  = `topology = { kind = "ring", nodes = 5 };`
		flood = `routing.strategy = "flood";`
		radio = `radio.preset = "short_fast";`
		lossy = `links = [{ between = ["n3", "n4"], loss = "100%" }];`
		crash = `fault = [{ kind = "crash", nodes = "n0", at = "2000100us" }];`
	)
	for _, c := range []struct {
		name, text, to string
		want           missRecorder
		drops          string // a reason that must count in drops
	}{
		{"two sides", line + flood + lossy + crash, "*", missRecorder{0: "node_down", 4: "loss"}, ""},
		{"crashed dead end", line + flood + `links = [{ between = ["n2", "n3"], loss = "100%" }]; link.latency = "1ms";` + crash, "n4", missRecorder{4: "loss"}, ""},
		{"short memory", line + flood + lossy + crash + `routing.seen_max = 1`, "*", missRecorder{0: "node_down", 4: "loss"}, ""},
		{"nearest of two", `topology = { kind = "ring", nodes = 6 };` + flood + `links = [{ between = ["n2", "n3"], loss = "100%" }];` + crash, "*", missRecorder{0: "node_down", 3: "loss", 4: "loss", 5: "node_down"}, ""},
		{"hop limit", line + `routing.max_hops = 1`, "*", missRecorder{3: "hop_limit", 4: "hop_limit"}, "hop_limit"},
		{"blackhole", line + `adversary = [{ nodes = "n2", behaviour = "blackhole" }]`, "*", missRecorder{3: "adversary", 4: "adversary"}, "adversary"},
		{"delayed, then lost", line + lossy + `adversary = [{ nodes = "n2", behaviour = "delay", by = "1s" }]`, "*", missRecorder{4: "loss"}, ""},
		{"mute", line + flood + `node = [{ id = "n3", role = "mute" }]`, "*", missRecorder{4: "mute"}, "mute"},
		{"mute, unicast", line + flood + `node = [{ id = "n2", role = "mute" }]`, "n4", missRecorder{4: "mute"}, "mute"},
		{"mute beside a fault", ring + flood + `node = [{ id = "n0", role = "mute" }]; links = [{ between = ["n2", "n3"], loss = "100%" }]`, "n4", missRecorder{4: "loss"}, ""},
		{"blocked", line + flood + `action = [{ at = "1s", node = "n3", kind = "block", peer = "n4" }]`, "*", missRecorder{4: "blocked"}, ""},
		{"wall", line + flood + radio + `fault = [{ kind = "partition", groups = [["n4"], ["*"]], at = "1s" }]`, "*", missRecorder{4: "partition"}, "partition"},
		{"store without room", line + `routing.strategy = "epidemic"; store.lifetime = "2s"; node = [{ id = "n3", store = "1B" }]`, "*", missRecorder{4: "buffer_full"}, "buffer_full"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := scenariotest.MustParse(t, strings.ReplaceAll(c.text, ";", "\n")+`
				traffic = [{ from = "n1", to = "`+c.to+`", arrivals = "periodic", start = "2s", interval = "1s", count = 1, size = 20 }]`)
			got := missRecorder{}
			traced := scenariotest.Run(t, s, scenarios.Options{Sinks: []trace.Sink{got}})
			require.Equal(t, c.want, got)

			want := map[string]int64{}
			for _, cause := range c.want {
				want[cause]++
			}
			for _, cause := range trace.LossCauses() {
				assert.Equal(t, want[cause.String()], traced.Metrics.Traffic.LostBy.Of(cause), cause.String())
			}
			assert.Equal(t, want["hop_limit"] > 0, strings.Contains(strings.Join(traced.Warnings, "\n"), "routing.max_hops = 1 cost 2 of the 2 lost deliveries"))
			if c.drops != "" {
				assert.Positive(t, traced.Metrics.Drops[c.drops])
			}
			plain := scenariotest.Run(t, s, scenarios.Options{SecondCore: true})
			assert.Equal(t, traced.Digest, plain.Digest)
			assert.Equal(t, traced.Metrics, plain.Metrics)
		})
	}
}

func TestGossipThatSkipsANeighbourBlamesNoDrop(t *testing.T) {
	r := scenariotest.Run(t, scenariotest.MustParse(t, `topology = { kind = "star", nodes = 6 }
		routing = { strategy = "gossip", fanout = 1 }
		fault = [{ kind = "crash", nodes = "n5", at = "0s" }]
		traffic = [{ from = "n0", to = "n1", rate = "10/s" }]`), scenarios.Options{})
	require.Positive(t, r.Metrics.Drops["node_down"])
	assert.Equal(t, r.Metrics.Traffic.Lost, r.Metrics.Traffic.LostBy.Of(trace.Unreached))
}

func TestAStoppedPacketCountsOnce(t *testing.T) {
	const down = `fault = [{ kind = "link_down", links = ["n1-n2"], at = "1s" }];`
	for _, c := range []struct{ text, reason string }{
		{`routing.strategy = "flood"; node = [{ id = "n1", role = "mute" }]`, "mute"},
		{down + `routing.strategy = "adaptive"`, "link_down"},
		{`fault = [{ kind = "isolate", nodes = "n0", at = "1s" }]; routing.strategy = "flood"; radio.preset = "short_fast"`, "partition"},
	} {
		m := runAtEnd(t, `topology = { kind = "line", nodes = 3 }
			traffic = [{ from = "n0", to = "n2", arrivals = "periodic", start = "2s", interval = "1s", count = 3, size = 20 }]
			`+strings.ReplaceAll(c.text, ";", "\n")).Metrics
		assert.EqualValues(t, 3, m.Drops[c.reason], c.text)
		assert.EqualValues(t, 3, m.Copies.Dropped, c.text)
		assert.Equal(t, m.Copies.Created, m.Copies.Delivered+m.Copies.Dropped, c.text)
	}
}
