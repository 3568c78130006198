package report

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// collect runs a built-in scenario before a collector.
func collect(t *testing.T, name string) (*Collector, *scenarios.Result) {
	s, err := load.File(nil, name)
	require.NoError(t, err)
	return collectScenario(t, s)
}

func collectScenario(t *testing.T, s *schema.Scenario) (*Collector, *scenarios.Result) {
	m, err := topology.New(s)
	require.NoError(t, err)
	mesh := Mesh{
		Names: m.IDs(), Duration: s.Duration, Anchors: assemble.Anchors(s, m),
		From: s.Measure.Warmup, To: s.Duration - s.Measure.Drain,
	}
	for _, l := range m.Links {
		if _, back := m.Find(l.To, l.From); l.From < l.To || !back {
			mesh.Links = append(mesh.Links, [2]int{int(l.From), int(l.To)})
		}
	}
	c := NewCollector(mesh)
	r, err := run.Run(s, scenarios.Options{Sinks: []trace.Sink{c}})
	require.NoError(t, err)
	return c, r
}

func TestPicturesOmitOnlyUndecidedMessages(t *testing.T) {
	const busy = `version = 5
duration = "5s"
topology = { kind = "full", nodes = 4 }
link.latency = "200ms"
traffic = [{ rate = "20/s" }, { from = "n0", to = "n1", rate = "20/s" }]
`
	for name, setting := range map[string]string{"healthy": "", "drain": `measure.drain = "1s"`, "backlog": `link.bandwidth = "10kbit/s"`} {
		t.Run(name, func(t *testing.T) {
			s, err := load.Bytes([]byte(busy+setting), "busy.toml")
			require.NoError(t, err)
			c, result := collectScenario(t, s)
			r := small(c.mesh.Names)
			r.Collector, r.Metrics = c, result.Metrics
			newPage([]*Run{r})
			want := decided(r.traffic()) - r.traffic().Delivered
			assert.Equal(t, name == "backlog", want > 0)
			due, got := c.deliveriesOverTime()
			assert.Equal(t, want, due.sum()-got.sum(), "in the timeline")
			var missing int64
			for _, p := range c.messages.pairs {
				missing += int64(p.due - p.got)
			}
			assert.Equal(t, want, missing, "in the matrix")
		})
	}
}

func TestLegendSaysThatUnsentMessagesCount(t *testing.T) {
	r := small([]string{"a", "b", "c", "d"})
	r.Metrics.Traffic.ClassSummary = trace.ClassSummary{Sent: 6, Expected: 6, Delivered: 6, Due: 8}
	f := r.fate()
	assert.Equal(t, percent(6, 8), f.Share)
	assert.Contains(t, f.Parts[1].What, "counted here")
}

// The page counts by itself, message by message; the metrics of the run are the model.
func TestPageAgreesWithTheResult(t *testing.T) {
	quick := map[string]bool{
		"claim-partition": true, "detour": true, "forgetful-claims": true, "heartbeat": true,
		"moon-rovers": true, "overloaded-peer": true, "web4-handshake": true,
	}
	for _, e := range load.Library() {
		t.Run(e.Name, func(t *testing.T) {
			if !quick[e.Name] {
				testsize.ExtraExample(t)
			}
			c, r := collect(t, e.Name)
			want := r.Metrics.Traffic
			c.messages.Finish()
			got := c.messages.measured.summary()
			assert.Equal(t, []int64{want.Expected, want.Delivered, want.InFlight}, []int64{got.Expected, got.Delivered, got.InFlight})
			assert.Equal(t, want.LostBy, got.LostBy)
			assert.Equal(t, want.LatencyNS.Mean, got.LatencyNS.Mean)
			if c.mesh.From > 0 { // links and drops are shown for the whole run, the warm-up included
				return
			}
			var carried, dropped int64
			for _, l := range c.links.all {
				carried += l.carried
			}
			assert.Equal(t, r.Metrics.Links.Transmissions, carried)
			for kind, over := range c.drops.by {
				dropped += over.sum()
				assert.LessOrEqual(t, over.sum(), r.Metrics.Drops[kind.reason.String()])
			}
			assert.Equal(t, r.Metrics.Copies.Dropped, dropped)
		})
	}
}
