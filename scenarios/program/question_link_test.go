package program

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/sim"
)

func TestNeighboursAreRepeatedOnlyAfterAChange(t *testing.T) {
	h := &Host{costs: []time.Duration{4, 5}}
	h.env.Names, h.env.Neighbours = []string{"a", "b", "c"}, []sim.NodeID{1, 2}
	h.env.Contacts = new(mesh.NewContactList([]sim.NodeID{1}))
	require.Equal(t, `,"neighbours":[{"id":"b","latency_ns":4},{"id":"c","away":true,"latency_ns":5}]`, string(h.appendNeighbours(nil, true)))
	next := func() string {
		h.question = nil
		h.addChangedNeighbours()
		return string(h.question)
	}
	require.Empty(t, next())
	h.env.Contacts.Set(1, false)
	require.Equal(t, `,"neighbours":[]`, next())
	h.env.Contacts.Set(2, true)
	require.Equal(t, `,"neighbours":[{"id":"c","latency_ns":5}]`, next())
	require.Empty(t, next())
}

func TestETXIsNotReportedAsLatency(t *testing.T) {
	h := &Host{costs: []time.Duration{4}}
	h.env.Neighbours = []sim.NodeID{1}
	require.Equal(t, `,"latency_ns":4`, string(h.appendLink(nil, 0)))
	h.env.Latency = func(_, _ sim.NodeID) time.Duration { return 9 }
	require.Equal(t, `,"latency_ns":9,"cost_ns":4`, string(h.appendLink(nil, 0)))
}
