package sim

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
	"meshsim/tests/testmem"
)

// listQueue is the reference model of queue: a list that insertion keeps sorted.
type listQueue []listEntry

type listEntry struct {
	t     clock.Time
	value int
	ref   Ref
}

// push inserts behind everything that is due at the same time or earlier.
func (l *listQueue) push(e listEntry) {
	at := 0
	for at < len(*l) && (*l)[at].t <= e.t {
		at++
	}
	*l = slices.Insert(*l, at, e)
}

// queueMachine drives a queue and its reference model. It uses few different times, so
// that many are equal.
type queueMachine struct {
	queue  queue[int]
	list   listQueue
	stale  []Ref
	values int
}

func (m *queueMachine) Push(t *rapid.T) {
	for range rapid.IntRange(1, 8).Draw(t, "count") {
		at := clock.Time(rapid.IntRange(0, 6).Draw(t, "time"))
		m.values++
		m.list.push(listEntry{at, m.values, put(&m.queue, at, m.values)})
	}
}

func (m *queueMachine) Pop(t *rapid.T) {
	at, ok := peek(&m.queue)
	require.Equal(t, len(m.list) > 0, ok)
	if !ok {
		t.Skip("empty")
	}
	first := m.list[0]
	m.list = m.list[1:]
	m.stale = append(m.stale, first.ref)
	require.Equal(t, first.t, at)
	require.Equal(t, first.value, take(&m.queue))
}

func (m *queueMachine) Peek(t *rapid.T) {
	at, ok := peek(&m.queue)
	require.Equal(t, len(m.list) > 0, ok)
	if ok {
		require.Equal(t, m.list[0].t, at)
	}
}

func (m *queueMachine) Cancel(t *rapid.T) {
	if len(m.list) == 0 {
		t.Skip("empty")
	}
	i := rapid.IntRange(0, len(m.list)-1).Draw(t, "which")
	require.True(t, m.queue.cancel(m.list[i].ref))
	m.stale = append(m.stale, m.list[i].ref)
	m.list = slices.Delete(m.list, i, i+1)
}

func (m *queueMachine) CancelStale(t *rapid.T) {
	for _, r := range append(m.stale, Ref{}, Ref{slot: 1 << 20, seq: 1}) {
		require.False(t, m.queue.cancel(r), "%+v was popped or cancelled before", r)
	}
}

// Check compares all waiting events, not only the next one.
func (m *queueMachine) Check(t *rapid.T) {
	require.Equal(t, len(m.list), m.queue.len())
	require.Equal(t, len(m.list)+len(m.queue.free)+int(min(m.queue.hole, 1)), int(m.queue.used), "a slot is lost or used twice")
	want, got := map[int]clock.Time{}, map[int]clock.Time{}
	for _, e := range m.list {
		want[e.value] = e.t
	}
	m.queue.each(func(at clock.Time, value *int) { got[*value] = at })
	require.Equal(t, want, got)
}

func TestQueueAgainstSortedList(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := &queueMachine{}
		t.Repeat(rapid.StateMachineActions(m))
		for len(m.list) > 0 {
			m.Pop(t)
		}
		m.Peek(t)
	})
}

// TestQueueOfEverySize: every number of leaves in the last level of the tree is tried.
func TestQueueOfEverySize(t *testing.T) {
	s := Seed(7).Stream("test/queue")
	for n := range 400 {
		var q queue[int]
		var list listQueue
		for i := range n {
			at := clock.Time(Below(s.Draw(Key{N: uint64(i), Source: uint64(n)}, 0), 100))
			list.push(listEntry{at, i, put(&q, at, i)})
		}
		for _, want := range list {
			at, ok := peek(&q)
			require.True(t, ok)
			require.Equal(t, want.t, at, "%d events", n)
			require.Equal(t, want.value, take(&q), "%d events", n)
		}
	}
}

func TestQueueOrdersTheWholeRangeOfTime(t *testing.T) {
	var q queue[string]
	put(&q, clock.Never, "never")
	put(&q, clock.Never-1, "last")
	put(&q, 0, "first")
	for _, want := range []string{"first", "last", "never"} {
		_, ok := peek(&q)
		require.True(t, ok)
		require.Equal(t, want, take(&q))
	}
}

// TestQueueReusesCancelledSlots: a timer that is set and cancelled over and over must not
// make the queue grow.
func TestQueueReusesCancelledSlots(t *testing.T) {
	var q queue[int]
	put(&q, 1, 0)
	for i := range 10_000 {
		require.True(t, q.cancel(put(&q, clock.Time(1000+i), i)))
	}
	require.Equal(t, 1, q.len())
	require.Less(t, cap(q.events), 8)
}

func put[E any](q *queue[E], at clock.Time, ev E) Ref { return q.push(at, &ev) }

// peek returns the time of the first event, as Run finds it.
func peek[E any](q *queue[E]) (clock.Time, bool) {
	q.closeHole()
	t := q.first()
	return t, t >= 0
}

// take pops the event that peek found.
func take[E any](q *queue[E]) (ev E) {
	q.pop(&ev)
	return ev
}

// TestQueueReleasesPointers: a free slot must not keep alive what its event pointed to.
func TestQueueReleasesPointers(t *testing.T) {
	var q queue[*int]
	popped, cancelled := put(&q, 1, new(int)), put(&q, 2, new(int))
	peek(&q)
	take(&q)
	q.cancel(cancelled)
	peek(&q)
	require.Nil(t, q.events[popped.slot])
	require.Nil(t, q.events[cancelled.slot])
}

func TestQueuePushLimit(t *testing.T) {
	var q queue[int]
	q.pushes = maxPushes - 1
	last := put(&q, 2, 22)
	require.PanicsWithValue(t, "sim: a run is limited to 1099511627776 events", func() { put(&q, 3, 33) })
	at, ok := peek(&q)
	require.True(t, ok)
	require.Equal(t, clock.Time(2), at)
	require.True(t, q.cancel(last))
	require.False(t, q.cancel(last), "the key of an empty slot has the same number")

	q.pushes = maxPushes // the free slot must not make room for one more
	require.Panics(t, func() { put(&q, 3, 33) })
}

func TestQueueDoesNotAllocateInSteadyState(t *testing.T) {
	var q queue[event48]
	gap := eventGaps()
	for i := range 1000 {
		put(&q, clock.Time(gap[i]), event48{})
	}
	i := 0
	cycle := func() {
		i++
		at, _ := peek(&q)
		ev := take(&q)
		put(&q, at+clock.Time(gap[i%len(gap)]), ev)
		q.cancel(put(&q, at+clock.Time(gap[i%len(gap)]), ev))
	}
	for range 5000 {
		cycle() // until tree, events and free list have grown
	}
	require.Zero(t, testmem.AllocsPerRun(5000, cycle))
}

func TestRefsSurviveCompaction(t *testing.T) {
	var e Engine[int]
	var refs []Ref
	for round := range clock.Time(2) {
		for range minCompacted {
			e.At(round, 0)
		}
		refs = append(refs, e.At(10, 1), e.At(10, 2))
		e.Run(Limit{Until: round}, func(*int) {})
		e.Compact()
		require.Less(t, len(e.queue.tree), minCompacted)
	}
	for _, r := range refs {
		require.True(t, e.Cancel(r))
		require.False(t, e.Cancel(r))
	}
	require.Zero(t, e.Len())
}
