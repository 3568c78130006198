package trace

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestSetPoolAgainstAMap(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		size := rapid.SampledFrom([]int{1, 65, 600, 1500, 100_000}).Draw(t, "size")
		pool := NewSetPool(size)
		for range 3 { // the second and third time in memory that was used
			set, want := pool.Lend(), map[uint32]bool{}
			step := rapid.IntRange(1, size).Draw(t, "step")
			count := rapid.IntRange(0, 3*longestList).Draw(t, "count")
			for i := range count {
				n := uint32(i * step % size)
				require.True(t, pool.Add(set, n) != want[n])
				if want[n] = true; i%3 == 0 {
					n = uint32(i / 2 * step % size)
					pool.Remove(set, n)
					delete(want, n)
				}
			}
			for i := range 2 * count {
				n := uint32(i * step % size)
				require.True(t, pool.Has(set, n) == want[n])
			}
			pool.Return(set)
		}
	})
}
