package program

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/sim"
)

func TestETXIsNotReportedAsLatency(t *testing.T) {
	h := &Host{costs: []time.Duration{4}}
	h.env.Neighbours = []sim.NodeID{1}
	require.Equal(t, `,"latency_ns":4`, string(h.appendLink(nil, 0)))
	h.env.Latency = func(_, _ sim.NodeID) time.Duration { return 9 }
	require.Equal(t, `,"latency_ns":9,"cost_ns":4`, string(h.appendLink(nil, 0)))
}
