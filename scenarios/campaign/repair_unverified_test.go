package campaign

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain/fixes"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/tests/testsize"
)

func TestSkippedVerificationSaysSo(t *testing.T) {
	testsize.FullOnly(t)
	s, err := load.Bytes([]byte(`version = 5
duration = "4s"
topology = { kind = "ring", nodes = 4 }
routing.max_hops = 1
traffic = [{ from = "n0", to = "n1", interval = "1s" }]
fault = [{ name = "cut", kind = "link_down", links = "n0-n1", at = "1s" }]
expect = [{ at_end = "traffic.out_of_hops == 0" }]`), "net.toml")
	require.NoError(t, err)
	verifies := func(*fixes.Trial) (bool, int64) { return true, 0 }
	for name, test := range map[string]struct {
		shrinker   Shrinker
		unverified bool
	}{
		"skipped":             {Shrinker{generated: 1}, true},
		"verified":            {Shrinker{generated: 1, verify: verifies}, false},
		"no generated faults": {Shrinker{}, false},
	} {
		shrinker := test.shrinker
		shrinker.Attempts = 20
		shrinker.redraw = func(sim.Seed) *schema.Scenario { return fixes.NoFaults(s).Of(s) }
		shrunk, err := shrinker.Shrink(s)
		require.NoError(t, err)
		evidence := shrunk.Repair.advice().Evidence
		require.NotNil(t, evidence, name)
		assert.Equal(t, test.unverified, strings.Contains(evidence.String(), "other faults"), name)

		small := shrunk.Scenario
		small.Record = recordRun(small, "", nil)
		small.Record.Repair = shrunk.Repair.store(small, shrunk.found.ID)
		assert.Equal(t, test.unverified, strings.Contains(string(small.TOML()), "unverified"), name)

		saved, err := load.Bytes(small.TOML(), "net.fail.toml")
		require.NoError(t, err)
		failed, err := run.Run(saved, scenarios.Options{})
		require.NoError(t, err)
		assert.Equal(t, evidence, Repairer{}.Repair(saved, failed).advice().Evidence, name)
	}
}
