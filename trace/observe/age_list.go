package observe

import (
	"cmp"
	"math/bits"
	"slices"
	"time"

	"meshsim/clock"
)

// ageList counts open work, and the overdue part of it, by the time at which it began. Expectations
// may ask at every instant how much of a growing backlog is older than some age, so updates and queries
// take logarithmic time: the sums are kept in a Fenwick tree. The zero ageList is empty.
type ageList struct {
	times   []clock.Time // ascending
	counts  []cases      // for each time
	tree    []ageSum     // element i − 1 sums the i & −i times that end with time i − 1
	total   int64
	overdue int64 // part of total
	idle    int   // times without cases
	first   int   // no earlier time has a case

	// Paused senders resume one after another, each with old times. Inserting these singly would
	// take quadratic time, so they wait here until the list is read or extended.
	backdated []ageChange
}

// cases is a number of open cases, or a change in that number.
type cases struct {
	n       int64
	overdue int64 // part of n
}

// ageChange is a change in the cases that began at a time.
type ageChange struct {
	began clock.Time
	cases
}

// ageSum is a number of cases, and the sum of the times at which the overdue ones began.
type ageSum struct {
	cases
	began wideSum
}

func (s *ageSum) plus(o ageSum) {
	s.n += o.n
	s.overdue += o.overdue
	s.began.plus(o.began)
}

// at returns the sum of cases that all began at t.
func (c cases) at(t clock.Time) ageSum { return ageSum{c, product(t, c.overdue)} }

// add adds n cases that began at t and are not overdue, or removes them if n is negative.
func (a *ageList) add(t clock.Time, n int64) { a.change(t, cases{n: n}) }

// change changes the cases that began at t.
func (a *ageList) change(t clock.Time, by cases) {
	a.total += by.n
	a.overdue += by.overdue
	i, found := slices.BinarySearch(a.times, t)
	if !found && i < len(a.times) {
		a.backdated = append(a.backdated, ageChange{t, by})
		return
	}
	if !found {
		a.merge()
		i = len(a.times)
		a.extend(t)
	}
	count := &a.counts[i]
	if count.n == 0 {
		a.idle--
		a.first = min(a.first, i)
	}
	count.n += by.n
	count.overdue += by.overdue
	if count.n == 0 {
		a.idle++
	}
	change := by.at(t)
	for i++; i <= len(a.tree); i += i & -i {
		a.tree[i-1].plus(change)
	}
	// Only a new time compacts the list, so that a broadcast keeps its place while a node
	// takes it off a link and forwards it.
	if !found && 2*a.idle > len(a.times)+16 {
		a.compact()
	}
}

// extend adds a latest time, without cases.
func (a *ageList) extend(t clock.Time) {
	a.times, a.counts = append(a.times, t), append(a.counts, cases{})
	a.idle++
	a.rebuild(len(a.times) - 1)
}

// merge applies the backdated changes: it takes off all later times, and adds both in order.
func (a *ageList) merge() {
	if len(a.backdated) == 0 {
		return
	}
	byTime := func(x, y ageChange) int { return cmp.Compare(x.began, y.began) }
	changes := a.backdated
	from, _ := slices.BinarySearch(a.times, slices.MinFunc(changes, byTime).began)
	for i, count := range a.counts[from:] {
		if count.n == 0 {
			a.idle--
		} else {
			changes = append(changes, ageChange{a.times[from+i], count})
		}
	}
	a.times, a.counts, a.tree, a.backdated = a.times[:from], a.counts[:from], a.tree[:from], nil
	slices.SortStableFunc(changes, byTime)
	for _, c := range changes {
		a.total -= c.n // change counts it again
		a.overdue -= c.overdue
		a.change(c.began, c.cases)
	}
}

// compact removes the times without cases.
func (a *ageList) compact() {
	kept := 0
	for i, count := range a.counts {
		if count.n != 0 {
			a.times[kept], a.counts[kept] = a.times[i], count
			kept++
		}
	}
	a.times, a.counts, a.idle, a.first = a.times[:kept], a.counts[:kept], 0, 0
	a.rebuild(0)
}

// rebuild computes the tree from an index on.
func (a *ageList) rebuild(from int) {
	a.tree = a.tree[:from]
	for i := from + 1; i <= len(a.times); i++ {
		s := a.counts[i-1].at(a.times[i-1])
		for step := 1; step < i&-i; step *= 2 {
			s.plus(a.tree[i-step-1])
		}
		a.tree = append(a.tree, s)
	}
}

// oldest returns when the oldest case began, or clock.Never.
func (a *ageList) oldest() clock.Time {
	if a.total == 0 {
		return clock.Never
	}
	a.merge()
	for a.counts[a.first].n == 0 {
		a.first++
	}
	return a.times[a.first]
}

// before returns the cases that began before t.
func (a *ageList) before(t clock.Time) (s ageSum) {
	if t <= a.oldest() { // a healthy network has no old work
		return s
	}
	for i, _ := slices.BinarySearch(a.times, t); i > 0; i -= i & -i {
		s.plus(a.tree[i-1])
	}
	return s
}

// since returns the number of cases that began at t or later.
func (a *ageList) since(t clock.Time) int64 { return a.total - a.before(t).n }

// overdueSince returns the number of overdue cases that began at t or later.
func (a *ageList) overdueSince(t clock.Time) int64 {
	if a.overdue == 0 {
		return 0
	}
	return a.overdue - a.before(t).overdue
}

// nextOlderThan returns when a case may next exceed an age, or clock.Never.
func (a *ageList) nextOlderThan(age time.Duration, now clock.Time) clock.Time {
	switch older := a.before(now - clock.Time(age)).n; older {
	case a.total:
		return clock.Never
	case 0:
		return a.oldest().Add(age + 1)
	default:
		return a.after(older, func(c cases) int64 { return c.n }).Add(age + 1)
	}
}

// after returns when the case began that follows the n oldest, among those that count selects.
// There must be one, and the list must be merged.
func (a *ageList) after(n int64, count func(cases) int64) clock.Time {
	i := 0
	for step := 1 << bits.Len(uint(len(a.tree))); step > 0; step /= 2 {
		if i+step <= len(a.tree) && count(a.tree[i+step-1].cases) <= n {
			i += step
			n -= count(a.tree[i-1].cases)
		}
	}
	return a.times[i]
}

// censored returns the overdue cases with their ages at a time.
func (a *ageList) censored(now clock.Time) censored {
	if a.overdue == 0 {
		return censored{}
	}
	c := censored{n: a.overdue, sum: product(now, a.overdue)}
	c.sum.minus(a.before(clock.Never).began)
	c.age = func(k int64) int64 {
		return int64(now - a.after(k-1, func(c cases) int64 { return c.overdue }))
	}
	return c
}

// union returns a list with the cases of both. It may be a itself.
func (a *ageList) union(b *ageList) *ageList {
	if b.total == 0 {
		return a
	}
	both := new(ageList)
	for _, list := range []*ageList{a, b} {
		list.merge()
		for i, t := range list.times {
			both.change(t, list.counts[i])
		}
	}
	return both
}
