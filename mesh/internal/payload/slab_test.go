package payload

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// TestSlab checks that a slab returns distinct zero values.
func TestSlab(t *testing.T) {
	var s Slab[int]
	seen := map[*int]bool{}
	for range 3*SlabSize + 1 {
		v := s.Take()
		require.Zero(t, *v)
		require.False(t, seen[v])
		seen[v], *v = true, 1
	}
}
