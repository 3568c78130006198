package sim

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
)

// dispatched is one entry of the log that tests compare.
type dispatched struct {
	T     clock.Time
	Event int
}

// branchingEngine is an engine whose events each schedule one or two more, some at the
// same instant, and sometimes cancel the one scheduled last. What an event does depends
// on nothing but the seed and the events before it.
type branchingEngine struct {
	Engine[int]
	seed   Seed
	record []dispatched
	last   Ref
	total  int
}

func newBranchingEngine(seed Seed) *branchingEngine {
	b := &branchingEngine{seed: seed}
	for range 5 {
		b.schedule(0)
	}
	return b
}

func (b *branchingEngine) draw(what string, n uint64) uint64 {
	return Below(b.seed.Stream(what).Draw(Key{N: uint64(b.total)}, 0), n)
}

func (b *branchingEngine) schedule(after clock.Time) {
	b.total++
	b.last = b.At(b.Now()+after, b.total)
}

func (b *branchingEngine) do(event *int) {
	b.record = append(b.record, dispatched{b.Now(), *event})
	if b.total > 300 {
		return
	}
	if b.draw("cancel", 8) == 0 {
		b.Cancel(b.last)
	}
	for range 1 + b.draw("children", 2) {
		b.schedule(clock.Time(b.draw("gap", 4)))
	}
}

func TestSplitRunIsEquivalent(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		seed := Seed(rapid.Uint64Range(0, 1000).Draw(t, "seed"))
		const until = 100
		whole := newBranchingEngine(seed)
		require.Equal(t, StopUntil, whole.Run(Limit{Until: until}, whole.do))

		split := newBranchingEngine(seed)
		for calls := 0; split.Now() < until && calls < 10_000; calls++ {
			limit := Limit{Until: split.Now() + clock.Time(rapid.IntRange(0, 9).Draw(t, "span"))}
			limit.Until = min(limit.Until, until)
			limit.Steps = rapid.Uint64Range(0, 20).Draw(t, "steps")
			split.Run(limit, split.do)
		}
		split.Run(Limit{Until: until}, split.do)
		require.Equal(t, whole.record, split.record)
		require.Equal(t, whole.Now(), split.Now())
		require.Equal(t, whole.Steps(), split.Steps())
		require.Equal(t, whole.Len(), split.Len())
	})
}

func TestEqualTimesRunInSchedulingOrder(t *testing.T) {
	var e Engine[int]
	var order []int
	for i := range 50 {
		e.At(7, i)
	}
	e.At(3, 100)
	e.Run(Limit{Until: 7}, func(i *int) {
		order = append(order, *i)
		if *i == 10 {
			e.At(7, 50) // scheduled at the current instant: runs after all others of that instant
		}
	})
	want := []int{100}
	for i := range 51 {
		want = append(want, i)
	}
	require.Equal(t, want, order)
}

func TestRunLimits(t *testing.T) {
	tests := []struct {
		name  string
		limit Limit
		stop  Stop
		done  []int
		now   clock.Time
	}{
		{"before all", Limit{Until: 9}, StopUntil, nil, 9},
		{"the limit is inclusive", Limit{Until: 10}, StopUntil, []int{1, 2}, 10},
		{"between", Limit{Until: 15}, StopUntil, []int{1, 2}, 15},
		{"steps", Limit{Until: 15, Steps: 1}, StopSteps, []int{1}, 10},
		{"steps enough", Limit{Until: 15, Steps: 3}, StopUntil, []int{1, 2}, 15},
		{"instant", Limit{Until: 15, Instant: 1}, StopStuck, []int{1}, 10},
		{"instant enough", Limit{Until: 15, Instant: 2}, StopUntil, []int{1, 2}, 15},
		{"without end", Limit{Until: clock.Never}, StopUntil, []int{1, 2, 3}, 20},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			var e Engine[int]
			e.At(10, 1)
			e.At(10, 2)
			e.At(20, 3)
			var done []int
			do := func(i *int) { done = append(done, *i) }
			require.Equal(t, tt.stop, e.Run(tt.limit, do))
			require.Equal(t, tt.done, done)
			require.Equal(t, tt.now, e.Now())
			require.EqualValues(t, len(done), e.Steps())
			require.Equal(t, 3-len(done), e.Len())

			if e.Now() < 20 {
				e.At(20, 4) // if 3 had been popped and pushed back, 4 would run first
			}
			e.Run(Limit{Until: 30}, do)
			require.Equal(t, []int{1, 2, 3, 4}[:len(done)], done)
			require.Equal(t, clock.Time(30), e.Now())
		})
	}
}

func TestZeroDelayCycleStops(t *testing.T) {
	var e Engine[int]
	again := func(i *int) { e.At(e.Now(), *i+1) }
	e.At(5, 0)
	require.Equal(t, StopStuck, e.Run(Limit{Until: 10}, again))
	require.EqualValues(t, MaxInstant, e.Steps())
	require.Equal(t, clock.Time(5), e.Now())
	require.Equal(t, 1, e.Len(), "the next event is still there, to be reported")

	require.Equal(t, StopStuck, e.Run(Limit{Until: 10}, again), "it stays stuck")
	require.EqualValues(t, MaxInstant, e.Steps())

	require.Equal(t, StopStuck, e.Run(Limit{Until: 10, Instant: MaxInstant + 3}, again), "a larger limit lets it go on")
	require.EqualValues(t, MaxInstant+3, e.Steps())
}

// TestInstantLimitSpansCalls: the count must start anew with each instant, but not in the
// middle of one because a run was split there.
func TestInstantLimitSpansCalls(t *testing.T) {
	var e Engine[int]
	for i := range 6 {
		e.At(clock.Time(i/3), i)
	}
	limit := Limit{Until: 1, Instant: 3, Steps: 2}
	none := func(*int) {}
	require.Equal(t, []Stop{StopSteps, StopSteps, StopSteps, StopUntil},
		[]Stop{e.Run(limit, none), e.Run(limit, none), e.Run(limit, none), e.Run(limit, none)})

	e.At(1, 6)
	require.Equal(t, StopStuck, e.Run(limit, none), "the fourth event of the instant")
}

func TestAtInThePastPanics(t *testing.T) {
	var e Engine[int]
	e.Run(Limit{Until: 10}, func(*int) {})
	require.PanicsWithValue(t, "sim: event scheduled for 9ns at 10ns, in the past", func() { e.At(9, 0) })
	require.NotPanics(t, func() { e.At(10, 0) })
	require.Panics(t, func() { new(Engine[int]).At(-1, 0) })
}

func TestCancel(t *testing.T) {
	var e Engine[string]
	first, second := e.At(1, "first"), e.At(1, "second")
	e.At(1, "third")
	var done []string
	e.Run(Limit{Until: 1}, func(s *string) {
		done = append(done, *s)
		if *s == "first" {
			require.False(t, e.Cancel(first), "it is being dispatched")
			require.True(t, e.Cancel(second))
			require.False(t, e.Cancel(second))
		}
	})
	require.Equal(t, []string{"first", "third"}, done)
	require.False(t, e.Cancel(Ref{}))
}

func TestEach(t *testing.T) {
	var e Engine[int]
	for i := range 10 {
		ref := e.At(clock.Time(i), i)
		if i%3 == 0 {
			e.Cancel(ref)
		}
	}
	e.Run(Limit{Until: 4}, func(*int) {})
	got := map[clock.Time]int{}
	e.Each(func(at clock.Time, i *int) { got[at] = *i })
	require.Equal(t, map[clock.Time]int{5: 5, 7: 7, 8: 8}, got)
}

// TestHalt: Halt ends a run after the current event or, when called by OnAdvance, before
// the clock advances. The next Run continues as if nothing had happened.
func TestHalt(t *testing.T) {
	for _, atAdvance := range []bool{false, true} {
		var e Engine[int]
		for i := range 6 {
			e.At(clock.Time(i/2), i) // two at each instant
		}
		var seen []int
		if atAdvance {
			e.OnAdvance = func() {
				if len(seen) == 4 {
					e.Halt()
				}
			}
		}
		do := func(i *int) {
			if seen = append(seen, *i); !atAdvance && *i == 2 {
				e.Halt()
			}
		}
		require.Equal(t, StopHalted, e.Run(Limit{Until: 9}, do))
		want := 3
		if atAdvance {
			want = 4
		}
		require.Len(t, seen, want)
		require.Equal(t, clock.Time(1), e.Now())
		e.OnAdvance = nil
		require.Equal(t, StopUntil, e.Run(Limit{Until: 9}, do))
		require.Equal(t, []int{0, 1, 2, 3, 4, 5}, seen)
		require.Equal(t, clock.Time(9), e.Now())
	}
}

// TestOnAdvance: OnAdvance is called at the end of each instant, once, however the run is
// split.
func TestOnAdvance(t *testing.T) {
	for _, split := range [][]clock.Time{{10}, {0, 3, 4, 10}} {
		var e Engine[int]
		e.At(0, 0)
		e.At(3, 1)
		e.At(3, 2)
		e.At(7, 3)
		var left []clock.Time
		e.OnAdvance = func() { left = append(left, e.Now()) }
		for _, until := range split {
			e.Run(Limit{Until: until}, func(*int) {})
		}
		require.Subset(t, left, []clock.Time{0, 3, 7})
		require.IsIncreasing(t, left)
	}
}

func TestCompactKeepsTheOrder(t *testing.T) {
	t.Parallel()
	const burst = 2 * minCompacted
	run := func(compact bool) (order []int, tree int) {
		var e Engine[int]
		for i := range burst {
			e.At(clock.Time(i*7%100), i)
		}
		note := func(ev *int) { order = append(order, *ev) }
		if e.Run(Limit{Until: 95}, note); compact {
			e.Compact()
		}
		e.At(97, burst)
		e.Run(Limit{Until: clock.Never}, note)
		return order, len(e.queue.tree)
	}
	want, large := run(false)
	got, small := run(true)
	require.Len(t, want, burst+1)
	require.Equal(t, want, got)
	require.Less(t, small, large/8)
}
