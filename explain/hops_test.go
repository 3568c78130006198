package explain_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
)

func TestOutOfHopsIsExplainedByThePacketsThatMetTheLimit(t *testing.T) {
	const cutRing = `version = 5
duration = "10s"
topology = { kind = "ring", nodes = 8 }
routing = { strategy = "flood", max_hops = 4 }
knowledge.facts = [{ id = "charter", known_by = "*" }]
fault = [{ kind = "partition", groups = [["n1"], ["n2"]], at = "2.5s" }]
`
	for traffic, want := range map[string]string{
		`kind = "claims", to = "n2"`: "dropped (hop_limit)",
		`to = "*"`:                   "4 packets were dropped (hop_limit)", // none of the broadcasts that arrived
	} {
		entry := `traffic = [{ from = "n0", arrivals = "periodic", interval = "1s", count = 7, ` + traffic + " }]"
		p, err := explain.OfScenario(expecting(t, cutRing+entry, "traffic.out_of_hops == 0"), scenarios.Options{})
		require.NoError(t, err)
		x, err := explain.ExplainFailure(p)
		require.NoError(t, err)
		assert.Contains(t, textOf(x), want)
	}
}
