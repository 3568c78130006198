package observe

import (
	"cmp"
	"math/bits"
	"slices"
	"sort"
	"time"

	"meshsim/clock"
)

// ageList counts open work by the time at which it began. Expectations may ask at every
// instant how much of a growing backlog is older than some age, so updates and queries take
// logarithmic time: the sums are kept in a Fenwick tree. The zero ageList is empty.
type ageList struct {
	times  []clock.Time // ascending
	counts []int64      // for each time
	tree   []ageSum     // element i − 1 sums the i & −i times that end with time i − 1
	total  int64
	idle   int // times whose count is 0
	first  int // no earlier time has a case

	// Paused senders resume one after another, each with old times. Inserting these singly would
	// take quadratic time, so they wait here until the list is read or extended.
	backdated []ageChange
}

// ageChange is a change in the number of cases that began at a time.
type ageChange struct {
	began clock.Time
	n     int64
}

// ageSum is a number of cases, and the sum of the times at which they began.
type ageSum struct {
	n     int64
	began wideSum
}

func (s *ageSum) plus(o ageSum) {
	s.n += o.n
	s.began.plus(o.began)
}

// casesAt returns the sum of n cases that began at t. A negative n gives its complement.
func casesAt(t clock.Time, n int64) ageSum {
	s := ageSum{n: n}
	s.began.hi, s.began.lo = bits.Mul64(uint64(t), uint64(n))
	if n < 0 {
		s.began.hi -= uint64(t)
	}
	return s
}

// add adds n cases that began at t, or removes them if n is negative.
func (a *ageList) add(t clock.Time, n int64) {
	a.total += n
	i, found := slices.BinarySearch(a.times, t)
	if !found && i < len(a.times) {
		a.backdated = append(a.backdated, ageChange{t, n})
		return
	}
	if !found {
		a.merge()
		i = len(a.times)
		a.extend(t)
	}
	if a.counts[i] == 0 {
		a.idle--
		a.first = min(a.first, i)
	}
	if a.counts[i] += n; a.counts[i] == 0 {
		a.idle++
	}
	change := casesAt(t, n)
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
	a.times, a.counts = append(a.times, t), append(a.counts, 0)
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
	for i, n := range a.counts[from:] {
		if n == 0 {
			a.idle--
		} else {
			changes = append(changes, ageChange{a.times[from+i], n})
		}
	}
	a.times, a.counts, a.tree, a.backdated = a.times[:from], a.counts[:from], a.tree[:from], nil
	slices.SortStableFunc(changes, byTime)
	for _, c := range changes {
		a.total -= c.n // add counts it again
		a.add(c.began, c.n)
	}
}

// compact removes the times without cases.
func (a *ageList) compact() {
	kept := 0
	for i, n := range a.counts {
		if n != 0 {
			a.times[kept], a.counts[kept] = a.times[i], n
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
		s := casesAt(a.times[i-1], a.counts[i-1])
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
	for a.counts[a.first] == 0 {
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

// nextOlderThan returns when a case may next exceed an age, or clock.Never.
func (a *ageList) nextOlderThan(age time.Duration, now clock.Time) clock.Time {
	switch older := a.before(now - clock.Time(age)).n; older {
	case a.total:
		return clock.Never
	case 0:
		return a.oldest().Add(age + 1)
	default:
		return a.after(older).Add(age + 1)
	}
}

// after returns when the case began that follows the n oldest. There must be one, and the list must be merged.
func (a *ageList) after(n int64) clock.Time {
	i := 0
	for step := 1 << bits.Len(uint(len(a.tree))); step > 0; step /= 2 {
		if i+step <= len(a.tree) && a.tree[i+step-1].n <= n {
			i += step
			n -= a.tree[i-1].n
		}
	}
	return a.times[i]
}

// overdueWork is the overdue part of several lists.
type overdueWork []overdueList

// overdueList is the cases of a list that began before a time.
type overdueList struct {
	list   *ageList
	cutoff clock.Time
}

// before returns the overdue cases that began before t.
func (w overdueWork) before(t clock.Time) (s ageSum) {
	for _, l := range w {
		s.plus(l.list.before(min(l.cutoff, t)))
	}
	return s
}

// censored returns the overdue cases with their ages at a time. open holds these cases and the undecided ones.
func (w overdueWork) censored(now clock.Time, open *ageList) censored {
	all := w.before(clock.Never)
	if all.n == 0 {
		return censored{}
	}
	c := censored{n: all.n, sum: casesAt(now, all.n).began}
	c.sum.minus(all.began)
	open.merge()
	undecided := int(open.total - all.n)
	c.age = func(k int64) int64 {
		// Each step visits every list, so the search covers only the undecided cases that may precede the kth overdue one.
		skipped := sort.Search(undecided, func(i int) bool { return w.before(open.after(k-1+int64(i))+1).n >= k })
		return int64(now - open.after(k-1+int64(skipped)))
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
			both.add(t, list.counts[i])
		}
	}
	return both
}
