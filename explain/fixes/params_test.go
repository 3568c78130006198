package fixes

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

func TestParamsAreTunedOnlyAgainstLosses(t *testing.T) {
	const text = "node_defaults.params = { mode = 'fast', retries = 2, timeout = '8s' }"
	for key, want := range map[string]any{"retries": int64(8), "timeout": "500ms"} {
		c := stubSearch(t, text, "traffic.lost == 0", func(s *schema.Scenario) Outcome {
			if s.NodeDefaults.Params[key] == want {
				return Outcome{Verdict: scenarios.Passed}
			}
			return Outcome{Verdict: scenarios.Failed, Unmet: 1, MainLoss: "partition"}
		})
		fix := c.paramFix()
		require.NotNil(t, fix, key)
		assert.Equal(t, "node_defaults.params."+key, fix.Repair[0].Name)

		c.Original.MainLoss = ""
		assert.Nil(t, c.paramFix())
	}
}
