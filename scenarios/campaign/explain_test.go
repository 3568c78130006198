package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/schema"
)

const happy = `version = 5
duration = "1s"
topology = { kind = "line", nodes = 2 }
traffic = [{ rate = "10/s" }]
`

// An oracle is asked again about what its record says that it objected to.
func TestExplainOracleOfAPass(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(happy), "happy.toml")
	require.NoError(t, err)
	_, ok, err := ExplainOracle(s, allOracles, scenarios.Options{})
	assert.False(t, ok, "it has no record")
	assert.NoError(t, err)
	s.Record = &schema.Record{Failure: "oracle wires"}
	_, ok, err = ExplainOracle(s, allOracles, scenarios.Options{})
	assert.True(t, ok)
	assert.ErrorIs(t, err, explain.ErrNothingFailed)
	_, ok, err = ExplainOracle(s, allOracles, scenarios.Options{Stop: func() bool { return true }})
	assert.True(t, ok)
	assert.ErrorIs(t, err, rerun.ErrInterrupted)
}
