package oracle

import (
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios/campaign/internal/swarm"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// Latencies become even without a change of the links, also if they come from a file.
func TestEvenLatencies(t *testing.T) {
	for name, seed := range map[string]sim.Seed{"from a file": 2512000054, "and with sybils": 2512000003} {
		t.Run(name, func(t *testing.T) {
			s := swarm.Draw(seed)
			require.IsType(t, schema.LinkFile{}, s.Topology.Kind)
			links := len(must(s.Mesh()).Links)
			setLatencies(s, evenLatency)
			m, err := s.Mesh()
			require.NoError(t, err)
			require.Len(t, m.Links, links)
			for _, l := range m.Links {
				if !m.Sybil(&l) {
					require.Equal(t, schema.Constant(evenLatency), l.Latency)
				}
			}
		})
	}
}
