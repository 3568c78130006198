package validate_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/validate"
)

func TestABurstOverloadsNoQueue(t *testing.T) {
	for span, want := range map[string]int{`stop = "2s"`: 0, `stop = "50s"`: 1, `start = "58s"`: 1} {
		s, err := load.Bytes([]byte(`version = 5
duration = "60s"
topology = { kind = "line", nodes = 2 }
link.bandwidth = "100kbit/s"
traffic = [{ from = "n0", to = "n1", rate = "20/s", size = 1000, `+span+` }]`), "s.toml")
		require.NoError(t, err)
		assert.Len(t, validate.OverloadedQueues(s), want, span)
	}
}
