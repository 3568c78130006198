package observe

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/trace"
)

// openWork holds the start times of unfinished cases, in ascending order. Expectations ask
// for the overdue ones at every instant, which takes only a binary search.
type openWork struct {
	starts []clock.Time
	sum    wideSum // of starts
}

func (w *openWork) len() int64 { return int64(len(w.starts)) }

// before returns the number of cases that began before t.
func (w *openWork) before(t clock.Time) int {
	i, _ := slices.BinarySearch(w.starts, t)
	return i
}

func (w *openWork) add(start clock.Time) {
	w.starts = slices.Insert(w.starts, w.before(start+1), start)
	w.sum.add(int64(start))
}

// remove removes one case with this start time. It closes the gap from the nearer end, so
// that removing the oldest or the newest case takes no copying.
func (w *openWork) remove(start clock.Time) {
	first, last := w.before(start), w.before(start+1)-1
	if first < len(w.starts)-1-last {
		copy(w.starts[1:], w.starts[:first])
		w.starts = w.starts[1:]
	} else {
		w.starts = slices.Delete(w.starts, last, last+1)
	}
	w.sum.minus(wideSum{lo: uint64(start)})
}

// change adds a case if sign is positive, and otherwise removes it.
func (w *openWork) change(start clock.Time, sign int64) {
	if sign > 0 {
		w.add(start)
	} else {
		w.remove(start)
	}
}

// olderThan returns the number of cases whose age exceeds a limit.
func (w *openWork) olderThan(limit time.Duration, now clock.Time) int64 {
	return int64(w.before(now - clock.Time(limit)))
}

// nextOlderThan returns when the age of another case will exceed a limit, or clock.Never.
func (w *openWork) nextOlderThan(limit time.Duration, now clock.Time) clock.Time {
	older := w.olderThan(limit, now)
	if older == w.len() {
		return clock.Never
	}
	return w.starts[older].Add(limit + 1)
}

// durations is a distribution of times together with its unfinished cases.
type durations struct {
	finished Histogram
	open     openWork
}

// summary censors the open cases, except for young ones: those that are within the grace
// period and no older than the slowest finished case.
func (d *durations) summary(grace time.Duration, now clock.Time) trace.LatencySummary {
	return d.censoring(d.open.olderThan(d.youngAge(grace), now), now)
}

func (d *durations) youngAge(grace time.Duration) time.Duration {
	return min(grace, time.Duration(d.finished.Percentile(100)))
}

// nextCensored returns when summary will censor another open case, or clock.Never.
func (d *durations) nextCensored(grace time.Duration, now clock.Time) clock.Time {
	if d.open.len() == 0 {
		return clock.Never
	}
	return d.open.nextOlderThan(d.youngAge(grace), now)
}

// censoring returns the summary with the n oldest open cases as the censored ones.
func (d *durations) censoring(n int64, now clock.Time) trace.LatencySummary {
	starts := d.open.starts
	c := censored{n: n, age: func(k int64) int64 { return int64(now - starts[k-1]) }}
	c.sum = product(now, n)
	for _, start := range starts[n:] {
		c.sum.add(int64(start))
	}
	c.sum.minus(d.open.sum)
	return summarize(&d.finished, c)
}
