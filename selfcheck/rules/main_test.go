//go:build full

package rules

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/testsize"
)

func TestMain(m *testing.M) { testsize.Main(m, os.LookupEnv) }

// replayOf runs a scenario, which must not violate an invariant.
func replayOf(t *testing.T, s *schema.Scenario) *replay {
	t.Helper()
	m, err := topology.New(s)
	require.NoError(t, err)
	r := record.New(s, m)
	r.Result, err = run.Run(s, r.Options(scenarios.Options{}))
	require.NoError(t, err)
	require.NotEqual(t, scenarios.Failed, r.Result.Verdict)
	return newReplay(r)
}
