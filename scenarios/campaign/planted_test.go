//go:build planted

package campaign

import (
	"errors"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/tests/planted/bugs"
)

// Some bugs that one of the first drawn scenarios shows are found, made small and
// explained. All others take the command in ./plants.
func TestPlantedBugsAreFound(t *testing.T) {
	t.Parallel()
	defer func() { bugs.Bug = bugs.None }()
	for bug, want := range map[bugs.Kind]struct {
		seed sim.Seed // the first one
		by   Signature
		says string
	}{
		bugs.FloodBack:        {1, "oracle forwarding", "has no usable next hop"},
		bugs.RttvarOrder:      {1, "oracle segments", "timeout"},
		bugs.LinkDownDelivers: {1, "oracle outages", "delivers a packet while it is down"},
		bugs.DuplicateDraw:    {21, "oracle wires", "plans an arrival"}, // as late as its original
		bugs.MapRange:         {1, "oracle forwarding", "digest "},
	} {
		bugs.Bug = bug
		r, err := (&Campaign{AllOracles: allOracles, Seed: want.seed, Runs: 40, FailFast: true}).Run()
		require.NoError(t, err)
		require.NotEmpty(t, r.Signatures, want.by)
		first := r.Signatures[0]
		require.Equal(t, want.by, first.Signature, first.Detail)
		if bug == bugs.FloodBack {
			require.Greater(t, len(nodeIDs(first.first)), 20, "one failure must be large, to test the shrinker")
		}
		failing := Failing(first.Signature, nil)
		if bug == bugs.MapRange { // forwarding sees the wrong order first, but a rerun must show it too
			first.Signature = "oracle same_seed"
			failing = retried(Failing(first.Signature, nil))
		}
		small, err := Shrinker{Attempts: 300, Failing: failing}.Shrink(first.first)
		require.NoError(t, err)
		mesh, err := topology.New(small.Scenario)
		require.NoError(t, err)
		assert.LessOrEqual(t, len(mesh.Nodes), 6, "bug %d", bug)
		assert.LessOrEqual(t, len(small.Scenario.Faults), 3, "bug %d", bug)
		small.Scenario.Record = &schema.Record{Failure: string(first.Signature)}
		why, ok, err := ExplainOracle(small.Scenario, allOracles, scenarios.Options{})
		for i := 0; bug == bugs.MapRange && errors.Is(err, explain.ErrNothingFailed) && i < 3; i++ { // see retried
			why, ok, err = ExplainOracle(small.Scenario, allOracles, scenarios.Options{})
		}
		require.NoError(t, err)
		require.True(t, ok)
		assert.Contains(t, why.Answer[0], want.says)
		if bug != bugs.MapRange { // of which two runs more may happen to have the same events
			assert.NotEmpty(t, why.Accounts, want.by)
		}
	}
}

// It isn't parallel, because the active bug is global.
func TestPlantedBugViolatesAnInvariantWithoutSelfChecks(t *testing.T) {
	defer func() { bugs.Bug = bugs.None }()
	bugs.Bug = bugs.HopLimit
	s := must(load.Bytes([]byte(`duration = "10s"
topology = { kind = "ring", nodes = 6 }
routing = { strategy = "shortest_path", max_hops = 4 }
traffic = [{ from = "n0", to = "n1", rate = "20/s" }]`), "ring.toml"))
	c := &Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 1, Runs: 40, Faults: true, FaultKinds: []string{"link_down"}, FailFast: true}
	require.False(t, c.hasOracles())
	r := must(c.Run())
	require.Len(t, r.Signatures, 1)
	assert.Equal(t, Signature("invariant hop_limit"), r.Signatures[0].Signature)
	c.Scenario, c.AllOracles = (*scenarios.Scenario)(withSampling(s, false)), allOracles
	c.Seed, c.Runs = sim.Seed(r.Signatures[0].Seeds[0]), 1
	assert.Contains(t, must(c.Run()).Signatures[0].Detail, "; in that run, ")
}

// It isn't parallel, because the active bug is global.
func TestPlantedBugsAreFoundInAPacedRun(t *testing.T) {
	defer func() { bugs.Bug = bugs.None }()
	s, err := load.File(os.DirFS("../../tests/testdata/rare"), "reach.toml")
	require.NoError(t, err)
	for bug, rule := range map[bugs.Kind]string{
		bugs.OneLieConvicts: "[T27]", bugs.ForgivenConvicts: "[T27]", bugs.EquivocationIgnored: "[T27]", bugs.HearsayCited: "[C10]",
	} {
		bugs.Bug = bug
		r, err := (&Campaign{Scenario: (*scenarios.Scenario)(withSampling(s, false)), AllOracles: allOracles, Seed: 1, Runs: 1}).Run()
		require.NoError(t, err)
		if name := bugs.Names()[bug-1]; assert.NotEmpty(t, r.Signatures, name) {
			assert.Contains(t, r.Signatures[0].Detail, rule, name)
		}
	}
}

// retried repeats a check that passes by chance. Two runs of a small scenario often iterate over
// a map in the same order, and the shrinker would then reject a good candidate.
func retried(failing func(*schema.Scenario, bool) Signature) func(*schema.Scenario, bool) Signature {
	return func(s *schema.Scenario, faultless bool) Signature {
		for range 20 {
			if signature := failing(s, faultless); signature != "" {
				return signature
			}
		}
		return ""
	}
}
