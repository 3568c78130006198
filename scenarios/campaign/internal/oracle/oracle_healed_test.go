package oracle

import (
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios/campaign/internal/swarm"
	"meshsim/scenarios/schema"
)

// Latencies become even without a change of the links, also if they come from a file and the mesh
// has Sybil identities.
func TestEvenLatencies(t *testing.T) {
	s := swarm.Draw(2512000054)
	require.IsType(t, schema.LinkFile{}, s.Topology.Kind)
	before := &Case{Mesh: must(s.Mesh())}
	require.True(t, before.hasSybils())
	setLatencies(s, evenLatency)
	m, err := s.Mesh()
	require.NoError(t, err)
	require.Len(t, m.Links, len(before.Mesh.Links))
	for _, l := range m.Links {
		if !m.Sybil(&l) {
			require.Equal(t, schema.Constant(evenLatency), l.Latency)
		}
	}
}
