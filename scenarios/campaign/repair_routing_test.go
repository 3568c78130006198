package campaign_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/tests/testsize"
)

func TestARoutingProtocolMayFixAMeshWithLightTraffic(t *testing.T) {
	testsize.FullOnly(t)
	s, err := load.Bytes([]byte(`version = 5
duration = "40s"
topology = { kind = "ring", nodes = 50 }
routing.max_hops = 50
traffic = [{ from = "n0", to = "n2", rate = "1/s", start = "25s", stop = "35s" }]
fault = [{ kind = "partition", groups = [["n1"], ["n2"]], at = "5s" }]
expect = [{ at_end = "traffic.availability == 1" }]`), "ring.toml")
	require.NoError(t, err)
	r, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	fix := campaign.Repairer{}.Repair(s, r).Fix
	require.NotNil(t, fix)
	assert.Equal(t, []string{"routing.strategy=link_state"}, fix.Set)
}
