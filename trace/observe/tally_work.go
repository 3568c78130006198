package observe

import (
	"slices"

	"meshsim/clock"
)

// workKind selects one of a tally's lists of open work.
type workKind int

const (
	movingWork workKind = iota // deliveries in flight
	heldWork                   // deliveries that a fault holds at the end of the run
	askingWork                 // requests without an answer
	workKinds
)

func (t *tally) work(kind workKind) *ageList {
	return [...]*ageList{movingWork: &t.moving, heldWork: &t.held, askingWork: &t.asking}[kind]
}

// clearWork empties the lists of open work.
func (t *tally) clearWork() {
	t.moving, t.held, t.asking = ageList{}, ageList{}, ageList{}
	t.cutoffs = [workKinds]clock.Time{heldWork: clock.Never}
}

// addWork adds n cases that began at a time, or removes them if n is negative. A sum ignores the call, since it has
// no cutoff that tells whether they are overdue. It gets the cases from the tally that it includes.
func (t *tally) addWork(kind workKind, began clock.Time, n int64) {
	if t.isSum {
		return
	}
	by := cases{n: n}
	if began < t.cutoffs[kind] {
		by.overdue = n
	}
	t.changeWork(kind, began, by)
}

func (t *tally) changeWork(kind workKind, began clock.Time, by cases) {
	t.work(kind).change(began, by)
	for _, sum := range t.sums {
		sum.work(kind).change(began, by)
	}
}

// moveCutoff counts the work that began before a time as overdue, and the rest as undecided.
func (t *tally) moveCutoff(kind workKind, to clock.Time) {
	list, from := t.work(kind), t.cutoffs[kind]
	t.cutoffs[kind] = to
	sign := int64(1)
	if to < from {
		from, to = to, from
		sign = -1
	}
	if to <= list.oldest() {
		return
	}
	for i, _ := slices.BinarySearch(list.times, from); i < len(list.times) && list.times[i] < to; i++ {
		if n := list.counts[i].n; n != 0 {
			t.changeWork(kind, list.times[i], cases{overdue: sign * n})
		}
	}
}

// agedCounts are the counts of open work that depend on more than its age and whether it is overdue.
type agedCounts struct {
	late              int64 // deliveries that have missed their entry's deadline
	notYetDue         int64 // overdue deliveries that have not
	requestsNotYetDue int64 // likewise
	inSessions        int64 // overdue deliveries that sessions hold; only for whole entries
}

// setAged replaces the aged counts, also in the sums.
func (t *tally) setAged(to agedCounts) {
	for _, sum := range t.sums {
		sum.aged.late += to.late - t.aged.late
		sum.aged.notYetDue += to.notYetDue - t.aged.notYetDue
		sum.aged.requestsNotYetDue += to.requestsNotYetDue - t.aged.requestsNotYetDue
		sum.aged.inSessions += to.inSessions - t.aged.inSessions
	}
	t.aged = to
}

// openBefore returns the deliveries in flight that were submitted before a time.
func (t *tally) openBefore(at clock.Time) int64 { return t.moving.before(at).n + t.held.before(at).n }

// overdueSince returns the overdue deliveries that were submitted at a time or later. With now
// minus a deadline as that time, they are the ones that may or may not be late.
func (t *tally) overdueSince(at clock.Time) int64 {
	return t.moving.overdueSince(at) + t.held.since(at)
}

// undecidedSince returns the undecided deliveries that were submitted at a time or later.
func (t *tally) undecidedSince(at clock.Time) int64 {
	return t.moving.since(at) - t.moving.overdueSince(at)
}
