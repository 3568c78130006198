package topology_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/scenariotest"
)

// A node has what it says, or else what [node_defaults] says, if it has an entry or
// not; "unlimited" takes a default back. So do links.
func TestDefaultsOfNodesAndLinks(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(scenariotest.Ring+`[link]
mtu = 1500
burst_loss = { p = "1%", r = "20%" }
[node_defaults]
uplink = "1Mbit/s"
downlink = { bandwidth = "2Mbit/s", queue = "3kB" }
[[node]]
id = "n1"
uplink = "unlimited"
[[node]]
id = "n2"
downlink = { bandwidth = "9Mbit/s" }
[[links]]
from = "n0"
to = "n1"
mtu = 100
burst_loss = { p = "0%", r = "0%", bad = "0%" }
fifo = true
`), "x.toml")
	require.NoError(t, err)
	m, err := topology.New(s)
	require.NoError(t, err)
	up, down := schema.Access{Bandwidth: schema.MbitPerSecond}, schema.Access{Bandwidth: 2 * schema.MbitPerSecond, Queue: schema.QueueSize{Unit: schema.QueueBytes, Max: 3000}}
	for id, want := range map[string][2]schema.Access{
		"n0": {up, down}, "n1": {{}, down}, "n2": {up, {Bandwidth: 9 * schema.MbitPerSecond}}, "n4": {up, down},
	} {
		n, _ := m.Lookup(id)
		assert.Equal(t, want, [2]schema.Access{m.Nodes[n].Uplink, m.Nodes[n].Downlink}, id)
	}
	forth, back := m.Link(0, 1), m.Link(1, 0)
	assert.Equal(t, []any{int64(100), schema.BurstLoss{}, true}, []any{forth.MTU, forth.BurstLoss, forth.FIFO})
	assert.Equal(t, []any{int64(1500), schema.BurstLoss{P: 10_000_000, R: 200_000_000, Good: 0, Bad: 1_000_000_000}, false}, []any{back.MTU, back.BurstLoss, back.FIFO})
}
