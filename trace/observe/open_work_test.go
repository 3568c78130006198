package observe

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
)

func TestOpenWorkAgainstAList(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		const now = clock.Never - 1 // so that the sums need more than 64 bits
		var d durations
		var starts []clock.Time
		var slowest time.Duration
		for range rapid.IntRange(0, 60).Draw(t, "steps") {
			if i := rapid.IntRange(-2*len(starts)-1, len(starts)-1).Draw(t, "finish"); i >= 0 {
				took := rapid.Int64Range(0, 10).Draw(t, "took")
				d.open.remove(starts[i])
				d.finished.Add(took)
				starts, slowest = slices.Delete(starts, i, i+1), max(slowest, time.Duration(took))
			} else {
				starts = append(starts, now-clock.Time(rapid.IntRange(0, 20).Draw(t, "age")))
				d.open.add(starts[len(starts)-1])
			}
		}
		grace := time.Duration(rapid.IntRange(0, 20).Draw(t, "grace"))
		var ages []time.Duration
		for _, start := range starts {
			if age := now.Sub(start); age > grace || age > slowest {
				ages = append(ages, age)
			}
		}
		require.Equal(t, summarize(&d.finished, censoredAt(ages)), d.summary(grace, now))
	})
}
