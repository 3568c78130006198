package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

func TestValidateLintsEveryValueOfALargeSweepAndSaysSo(t *testing.T) {
	testsize.FullOnly(t)
	const grid = `version = 5
duration = "9s"
traffic = [{ from = "n0", to = "n5", rate = "1/s" }]
[sweep.vary]
"routing.max_hops" = [20, 19, 18, 17, 16, 2]
"link.latency" = ["1ms", "2ms", "3ms", "4ms", "5ms", "6ms"]
`
	for nodes, isLimited := range map[string]bool{"20": false, "500": true} {
		scenario(t, "s.toml", "topology = { kind = 'line', nodes = "+nodes+" }\n"+grid)
		got := meshsim("scenario", "validate", "s.toml", "--deny-warnings")
		assert.Equal(t, exitVacuous, got.status)
		assert.Contains(t, got.unwrapped(), "routing.max_hops = 2")
		if isLimited {
			assert.Contains(t, got.unwrapped(), "in 6 of the 36 combinations")
		} else {
			assert.NotContains(t, got.unwrapped(), "combinations")
		}
	}
}
