package sim

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
)

func TestAppendAndRepeatGiveTheOrderOfAt(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		delays := rapid.SliceOfN(rapid.Int64Range(0, 3), 1, 7).Draw(t, "delays")
		appends := rapid.SliceOfN(rapid.Bool(), 1, 5).Draw(t, "appends")
		repeats := rapid.SliceOfN(rapid.Bool(), 1, 5).Draw(t, "repeats")
		run := func(mixed bool) (order, left []int) {
			e := Engine[int]{OnRepeat: func(ev *int, n int) { *ev += n }}
			e.At(0, 0)
			n := 0
			e.Run(Limit{Until: clock.Never, Steps: 5 * laneChunkLen}, func(ev *int) {
				order = append(order, *ev, int(e.Now()), e.Len())
				for range 3 {
					n++
					switch at := e.Now() + clock.Time(delays[n%len(delays)]); {
					case !mixed || !appends[n%len(appends)]:
						e.At(at, n)
					case !repeats[n%len(repeats)] || !e.Repeat(at):
						*e.Append(at) = n
					}
				}
			})
			e.Each(func(_ clock.Time, ev *int) { left = append(left, *ev) })
			slices.Sort(left)
			return order, left
		}
		order, left := run(false)
		mixedOrder, mixedLeft := run(true)
		require.Equal(t, order, mixedOrder)
		require.Equal(t, left, mixedLeft)
	})
}

func TestRepetitionsTakeNoEntries(t *testing.T) {
	t.Parallel()
	var e Engine[int]
	require.False(t, e.Repeat(1), "there is no event")
	e.Append(1)
	require.True(t, e.Repeat(1))
	require.True(t, e.Repeat(1))
	require.False(t, e.Repeat(2))
	require.Equal(t, []int{3, 1}, []int{e.Len(), e.lane.written})
}
