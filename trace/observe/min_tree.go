package observe

import (
	"iter"

	"meshsim/clock"
)

// minTree is a segment tree of times, which are clock.Never until they are set. The second half holds the times,
// and each other element i > 0 is the minimum of elements 2i and 2i + 1.
type minTree []clock.Time

func (t *minTree) set(index int, at clock.Time) {
	for index >= len(*t)/2 {
		t.grow()
	}
	tree, i := *t, len(*t)/2+index
	for ; i > 0 && tree[i] != at; i /= 2 {
		tree[i] = at
		at = min(at, tree[i^1])
	}
}

// grow doubles the number of times.
func (t *minTree) grow() {
	times := (*t)[len(*t)/2:]
	*t = make(minTree, max(4*len(times), 2))
	for i := range *t {
		(*t)[i] = clock.Never
	}
	for i, at := range times {
		t.set(i, at)
	}
}

// next returns the first index, starting at from, whose time is before a limit, or −1.
func (t minTree) next(from int, limit clock.Time) int {
	size := len(t) / 2
	if from >= size || t[1] >= limit {
		return -1
	}
	i := size + from
	for t[i] >= limit {
		for i%2 == 1 {
			i /= 2
		}
		if i == 0 {
			return -1
		}
		i++
	}
	for i < size {
		i *= 2
		if t[i] >= limit {
			i++
		}
	}
	return i - size
}

// earliest returns the minimum of all times.
func (t minTree) earliest() clock.Time {
	if len(t) == 0 {
		return clock.Never
	}
	return t[1]
}

// before yields the indexes whose times are before a limit. The caller may set times meanwhile.
func (t *minTree) before(limit clock.Time) iter.Seq[int32] {
	return func(yield func(int32) bool) {
		for i := t.next(0, limit); i >= 0; i = t.next(i+1, limit) {
			if !yield(int32(i)) {
				return
			}
		}
	}
}

// indexSet is a set of indexes that lists its members in order, without visiting the others.
type indexSet struct{ tree minTree }

func (s *indexSet) set(index int32, isMember bool) {
	at := clock.Never
	if isMember {
		at = 0
	}
	s.tree.set(int(index), at)
}

func (s *indexSet) isEmpty() bool { return s.tree.earliest() == clock.Never }

func (s *indexSet) members() iter.Seq[int32] { return s.tree.before(clock.Never) }
