package oracle

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/topology"
	"meshsim/tests/testsize"
)

// Rare runs to which an oracle once objected, either wrongly or because of a bug that is fixed.
func TestNoFalseAlarms(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	files, err := filepath.Glob("testdata/allowed/*.toml")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	builtIn := slices.DeleteFunc(Oracles(), func(o Oracle) bool { return o.Judges == OwnNodes })
	for _, file := range files {
		s, err := load.File(nil, file)
		require.NoError(t, err)
		c, found, _ := Examine(s, builtIn, Options{})
		Release(c)
		assert.Empty(t, found.Signature, "%s: %s", file, found.Detail)
	}
}

func TestHealedFloodTakesTime(t *testing.T) {
	t.Parallel()
	s, err := load.File(nil, "testdata/allowed/floor-of-a-fault.toml", scenarios.WithSet("routing.strategy=flood", "link.latency=0s"))
	require.NoError(t, err)
	variant, _ := (&Case{Scenario: (*scenarios.Scenario)(s), Mesh: must(topology.New(s))}).healedVariant()
	assert.Positive(t, variant.Link.Latency.Least())
}
