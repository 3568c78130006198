package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign/shard"
	"meshsim/scenarios/load"
)

func TestShardsOfCampaign(t *testing.T) {
	s, err := load.Bytes([]byte("version = 5\nduration = \"1s\"\n[topology]\nkind = \"ring\"\nnodes = 5\n[link]\nloss = \"2%\"\n[[traffic]]\nrate = \"10/s\"\n[[expect]]\nat_end = \"drops.loss < 2\"\n"), "s.toml")
	require.NoError(t, err)
	failed := func(part shard.Shard) (runs int, seeds []uint64) {
		r, err := (&Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 5, Runs: 20, Shard: part}).Run()
		require.NoError(t, err)
		for _, f := range r.Signatures {
			seeds = append(seeds, f.Seeds...)
		}
		return r.Runs, seeds
	}
	total, whole := failed(shard.Shard{})
	require.NotEmpty(t, whole)
	var all []uint64
	for i := range 3 {
		part := shard.Shard{Index: i, Total: 3}
		runs, seeds := failed(part)
		assert.Equal(t, part.Of(20), runs)
		total -= runs
		all = append(all, seeds...)
	}
	assert.Zero(t, total)
	assert.ElementsMatch(t, whole, all)
}
