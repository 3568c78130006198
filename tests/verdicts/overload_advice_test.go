package verdicts

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

func TestADetourThatOverloadsALinkIsNoFix(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const thinDetour = `version = 5
duration = "20s"
topology = { kind = "links", nodes = 3 }
links = [
  { between = ["n0", "n2"], latency = "1ms", loss = "70%" },
  { between = ["n0", "n1"], latency = "2ms", bandwidth = "100kbit/s" },
  { between = ["n1", "n2"], latency = "2ms" },
]
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", rate = "10/s", size = 500 }]
expect = [{ at_end = "drops.loss == 0" }]`
	for rate, fits := range map[string]bool{"10/s": true, "28/s": false} {
		s, err := load.Bytes([]byte(thinDetour), "x.toml", scenarios.WithSet("traffic[0].rate="+rate))
		require.NoError(t, err)
		repair := campaign.Repairer{Attempts: 40}.Repair(s, scenariotest.Run(t, s, scenarios.Options{}))
		require.NotNil(t, repair, rate)
		assert.Equal(t, fits, repair.Fix != nil, "%s: %s", rate, repair)
	}
}
