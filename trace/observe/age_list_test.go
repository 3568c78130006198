package observe

import (
	"math"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
)

// The list gives the ages of a plain slice, also where their sum exceeds 64 bits, and keeps no
// room for work that has finished.
func TestAgeListAgainstSlice(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		const now = clock.Time(math.MaxInt64 - 1)
		unit := rapid.SampledFrom([]clock.Time{1, now / 200}).Draw(t, "unit")
		var leaf tally
		list := &leaf.moving
		var open []clock.Time
		most := 0
		for range 300 {
			if len(open) > 0 && rapid.Bool().Draw(t, "finish") {
				i := rapid.IntRange(0, len(open)-1).Draw(t, "which")
				leaf.addWork(movingWork, open[i], -1)
				open = slices.Delete(open, i, i+1)
			} else {
				open = append(open, unit*clock.Time(rapid.IntRange(0, 200).Draw(t, "began")))
				leaf.addWork(movingWork, open[len(open)-1], 1)
			}
			if rapid.IntRange(0, 9).Draw(t, "review") == 9 {
				leaf.moveCutoff(movingWork, unit*clock.Time(rapid.IntRange(0, 200).Draw(t, "earlier cutoff")))
			}
			most = max(most, len(open))
		}
		require.LessOrEqual(t, len(list.times), 2*most+17)
		cutoff := unit * clock.Time(rapid.IntRange(0, 200).Draw(t, "cutoff"))
		var ages []time.Duration
		for _, began := range open {
			if began < cutoff {
				ages = append(ages, now.Sub(began))
			}
		}
		require.EqualValues(t, len(open)-len(ages), list.since(cutoff))
		next := clock.Never
		for _, began := range open {
			if began >= cutoff {
				next = min(next, began+1)
			}
		}
		require.Equal(t, next, list.nextOlderThan(0, cutoff))
		var undecided ageList // of another flow, at any age
		for _, began := range rapid.SliceOfN(rapid.IntRange(0, 200), 0, 9).Draw(t, "undecided") {
			undecided.add(unit*clock.Time(began), 1)
		}
		leaf.moveCutoff(movingWork, cutoff)
		overdue := list.union(&undecided).censored(now)
		require.Equal(t, summarize(new(Histogram), censoredAt(ages)), summarize(new(Histogram), overdue))
	})
}

// A flow with long paths has undecided work that is older than the overdue work of another.
func TestOverdueAgesSkipOlderUndecidedWork(t *testing.T) {
	var sum tally
	near, far := tally{sums: []*tally{&sum}}, tally{sums: []*tally{&sum}}
	for _, began := range []clock.Time{20, 40, 60, 90} {
		near.addWork(movingWork, began, 1)
	}
	for _, began := range []clock.Time{10, 30, 35, 70} {
		far.addWork(movingWork, began, 1)
	}
	near.moveCutoff(movingWork, 80)
	far.moveCutoff(movingWork, 5)
	overdue := sum.moving.censored(100)
	require.EqualValues(t, 3, overdue.n)
	require.Equal(t, []int64{80, 60, 40}, []int64{overdue.age(1), overdue.age(2), overdue.age(3)})
}

func TestAgeListMergesBackdatedWorkAtOnce(t *testing.T) {
	var list ageList
	for began := clock.Time(1000); began > 0; began-- {
		list.add(began, 1)
	}
	require.Len(t, list.tree, 1, "no backdated case rebuilds the tree")
	require.EqualValues(t, 400, list.since(601))
}

// censoredAt returns the unfinished cases with these ages. It sorts the slice.
func censoredAt(ages []time.Duration) censored {
	slices.Sort(ages)
	c := censored{n: int64(len(ages)), age: func(k int64) int64 { return int64(ages[int64(len(ages))-k]) }}
	for _, age := range ages {
		c.sum.add(int64(age))
	}
	return c
}
