package validate_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/tests/scenariotest"
)

// The lint of air time takes the mean of sizes that are drawn, from a file too.
func TestSizesCountInAirTime(t *testing.T) {
	t.Parallel()
	for size, warns := range map[string]bool{"{ exponential = 1000 }": true, "{ empirical = \"s.csv\" }": true, "{ uniform = [1, 3] }": false} {
		s, err := load.Reader(scenariotest.Files("s.csv", "size,weight\n0,1\n2000,1\n"), strings.NewReader(scenariotest.Ring+"[radio]\npreset = \"long_fast\"\nduty_cycle = \"0.1%\"\n"+scenariotest.Messages+"from = \"n0\"\nto = \"n1\"\nrate = \"20/s\"\nsize = "+size+"\n"), "x.toml")
		require.NoError(t, err)
		assert.Equal(t, warns, len(run.InputWarnings(s)) > 0, "%s: %v", size, run.InputWarnings(s))
	}
}
