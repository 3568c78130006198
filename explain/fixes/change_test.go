package fixes

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/tests/testmem"
)

// No search polls Stop while it builds a repair, so that must stay quick with many faults.
func TestRemovingAllFaultsGrowsWithTheirNumber(t *testing.T) {
	allocations := func(faults int) float64 {
		var text strings.Builder
		text.WriteString("version = 5\nduration = '2s'\ntopology = { kind = 'line', nodes = 2 }\n")
		for i := range faults {
			fmt.Fprintf(&text, "[[fault]]\nkind = 'link_down'\nlinks = ['n0-n1']\nat = '%dms'\nuntil = '%dms'\n", 2*i+1, 2*i+2)
		}
		s, err := load.Bytes([]byte(text.String()), "s.toml")
		require.NoError(t, err)
		return testmem.AllocsPerRun(1, func() { assert.Empty(t, NoFaults(s).Of(s).Faults) })
	}
	assert.Less(t, allocations(200), 15*allocations(20))
}
