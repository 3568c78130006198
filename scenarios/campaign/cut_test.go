package campaign_test

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/topology"
	"meshsim/tests/testsize"
)

func TestPermanentCutsRevealBadBackups(t *testing.T) {
	testsize.FullOnly(t)
	const withCuts = `fuzz.kinds=["default", "permanent_cut"]`
	for name, cause := range map[string]string{
		"never": "routing.dead_interval",
		"lossy": "n2 – n3",
		"long":  "routing.max_hops",
		"town":  "10.0.0.7 – fe80::1-b",
	} {
		t.Run(name, func(t *testing.T) {
			file := "../cuts/" + name
			c, r := judgeRecovery(t, file, 1, withCuts)
			require.Equal(t, 1, r.Failed)
			c.Attempts = 80
			require.NoError(t, c.Save(r, t.TempDir()))
			f := r.Signatures[0]
			require.Len(t, f.Faults, 1)
			assert.Contains(t, f.Faults[0], "permanent ")
			fix := cmp.Or(f.Repair.Fix, f.Repair)
			assert.Equal(t, cause, fix.Causes[0].Name)

			shrunk, err := load.File(nil, f.File)
			require.NoError(t, err)
			mesh, err := topology.New(shrunk)
			require.NoError(t, err)
			assert.GreaterOrEqual(t, len(mesh.Pairs()), len(mesh.Nodes), "shrinking keeps the only cycle")

			_, repaired := judgeRecovery(t, file, 1, append(fix.OriginalSet, withCuts)...)
			assert.Zero(t, repaired.Failed)
			assert.False(t, repaired.Undecided())
			assert.Equal(t, 4, repaired.Faults.Injected["permanent_cut"])
		})
	}
}
