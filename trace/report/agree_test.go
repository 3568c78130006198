package report

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/testkit/testsize"
	"meshsim/scenarios"
	"meshsim/trace"
)

// collect runs a built-in scenario before a collector.
func collect(t *testing.T, name string) (*Collector, *scenarios.Result) {
	s, err := scenarios.Load(nil, name)
	require.NoError(t, err)
	m, err := s.Mesh()
	require.NoError(t, err)
	mesh := Mesh{
		Names: m.IDs(), Duration: s.Duration, Anchors: s.Anchors(m),
		From: s.Measure.Warmup, To: s.Duration - s.Measure.Drain,
	}
	for _, l := range m.Links {
		if _, back := m.Find(l.To, l.From); l.From < l.To || !back {
			mesh.Links = append(mesh.Links, [2]int{int(l.From), int(l.To)})
		}
	}
	c := NewCollector(mesh)
	r, err := s.Run(scenarios.Options{Sinks: []trace.Sink{c}})
	require.NoError(t, err)
	return c, r
}

// The page counts by itself, message by message; the metrics of the run are the model.
func TestPageAgreesWithTheResult(t *testing.T) {
	quick := map[string]bool{
		"claim-partition": true, "detour": true, "forgetful-claims": true, "heartbeat": true, "liars-partition": true,
		"moon-rovers": true, "overloaded-peer": true, "routing-geant": true, "slander-relayed": true, "swizzle": true,
		"web4-handshake": true,
	}
	for _, e := range scenarios.Library() {
		t.Run(e.Name, func(t *testing.T) {
			if !quick[e.Name] {
				testsize.FullOnly(t)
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
