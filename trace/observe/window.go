package observe

import (
	"cmp"
	"math"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/trace"
)

// WindowKeys are the keys of ClassSummary that a window has.
var WindowKeys = []string{"sent", "expected", "delivered", "delivery_ratio", "in_flight", "undecided", "lost", "loss", "latency_ns", "unsent", "due", "availability"}

// window counts the messages that were submitted during the last so many seconds. A message
// that outlasts the window must not escape it: its loss counts when it happens, and its latency
// counts while it is overdue and when it arrives.
type window struct {
	length  time.Duration
	limits  []time.Duration
	entries int64 // how many traffic entries have had messages in it

	cohorts []cohort // oldest first
	sum     cohort

	news     uint64     // counts the messages that were due, arrived or were lost
	newsAt   clock.Time // when the latest of them was
	nextLate clock.Time // when a message may next become overdue or miss a limit, as of the last Fill

	arrivals []arrival       // oldest first
	sorted   []time.Duration // their latencies; nil until a percentile is read
	took     wideSum         // of these
}

// cohort is the messages that were submitted at one instant.
type cohort struct {
	at                              clock.Time
	sent, expected, delivered, lost int64
	unsent, excused                 int64
	older                           int64   // part of lost: submitted before the window, and lost at this instant
	inTime                          []int64 // deliveries within each of the limits; nil until there is one
}

type arrival struct {
	at      clock.Time
	latency time.Duration
}

// start returns the first instant of the window that ends now.
func (w *window) start(now clock.Time) clock.Time { return now - clock.Time(w.length) + 1 }

// middle returns the first instant of the newer half of the window that ends now.
func (w *window) middle(now clock.Time) clock.Time { return max(0, now-clock.Time(w.length/2)) }

// perEntry returns the expected deliveries of an average entry. If each entry tolerated
// a share of the sum, twenty entries would excuse twenty times as much.
func (w *window) perEntry() int64 { return w.sum.expected / max(w.entries, 1) }

// advance removes what is too old for the window that ends now.
func (w *window) advance(now clock.Time) {
	start := w.start(now)
	for ; len(w.cohorts) > 0 && w.cohorts[0].at < start; w.cohorts = w.cohorts[1:] {
		c := &w.cohorts[0]
		w.sum.sent -= c.sent
		w.sum.expected -= c.expected
		w.sum.delivered -= c.delivered
		w.sum.unsent -= c.unsent
		w.sum.excused -= c.excused
		w.sum.lost -= c.lost
		for i, n := range c.inTime {
			w.sum.inTime[i] -= n
		}
	}
	for ; len(w.arrivals) > 0 && w.arrivals[0].at < start; w.arrivals = w.arrivals[1:] {
		latency := w.arrivals[0].latency
		w.took.minus(wideSum{lo: uint64(latency)})
		if w.sorted != nil {
			end := w.sortedEnd(latency)
			w.sorted = slices.Delete(w.sorted, end-1, end)
		}
	}
}

// sortedEnd returns the index behind the latencies up to a value. Equal values change at their
// end, so that constant latencies move no memory.
func (w *window) sortedEnd(latency time.Duration) int {
	i, _ := slices.BinarySearch(w.sorted, latency+1)
	return i
}

// find returns the messages that were submitted at a time, or nil if they have left the window.
func (w *window) find(t clock.Time) *cohort {
	i, found := slices.BinarySearchFunc(w.cohorts, t, func(c cohort, t clock.Time) int { return cmp.Compare(c.at, t) })
	if !found {
		return nil
	}
	return &w.cohorts[i]
}

// latest returns the cohort of the present instant, and creates it if needed.
func (w *window) latest(now clock.Time) *cohort {
	w.advance(now)
	if n := len(w.cohorts); n == 0 || w.cohorts[n-1].at != now {
		w.cohorts = append(w.cohorts, cohort{at: now})
	}
	return &w.cohorts[len(w.cohorts)-1]
}

// cohortAt is like find, but creates the cohort if it would be the latest.
func (w *window) cohortAt(t clock.Time) *cohort {
	if n := len(w.cohorts); n == 0 || w.cohorts[n-1].at <= t {
		return w.latest(t)
	}
	return w.find(t)
}

func (w *window) noteNews(t clock.Time) {
	w.news++
	w.newsAt = max(w.newsAt, t)
}

// excuse counts unsent messages that were due at a time, and deliveries that are not expected.
func (w *window) excuse(at clock.Time, unsent, deliveries int64) {
	if c := w.cohortAt(at); c != nil {
		w.noteNews(at)
		c.unsent += unsent
		c.excused += deliveries
		w.sum.unsent += unsent
		w.sum.excused += deliveries
	}
}

// expect counts messages that were due at a time, and their expected deliveries.
func (w *window) expect(at clock.Time, messages, deliveries int64) {
	if c := w.cohortAt(at); c != nil {
		w.noteNews(at)
		c.sent += messages
		c.expected += deliveries
		w.sum.sent += messages
		w.sum.expected += deliveries
	}
}

func (w *window) deliver(now clock.Time, latency time.Duration) {
	w.advance(now)
	w.noteNews(now)
	w.arrivals = append(w.arrivals, arrival{now, latency})
	w.took.add(int64(latency))
	if w.sorted != nil {
		w.sorted = slices.Insert(w.sorted, w.sortedEnd(latency), latency)
	}
	c := w.find(now.Add(-latency))
	if c == nil {
		return
	}
	c.delivered++
	w.sum.delivered++
	if c.inTime == nil {
		c.inTime = make([]int64, len(w.limits))
	}
	countInTime(c.inTime, w.limits, latency)
	countInTime(w.sum.inTime, w.limits, latency)
}

// lose counts lost deliveries of a message, or takes them back if n is negative.
func (w *window) lose(sent, now clock.Time, n int64) {
	w.advance(now)
	w.noteNews(now)
	c := w.find(sent)
	if c == nil {
		c = w.latest(now)
		n = max(n, -c.older) // the loss that is taken back may have left the window too
		c.older += n
		c.expected += n
		w.sum.expected += n
	}
	c.lost += n
	w.sum.lost += n
}

func (w *window) total() (int64, wideSum) { return int64(len(w.arrivals)), w.took }

func (w *window) ranked(rank int64) int64 {
	if w.sorted == nil {
		for _, a := range w.arrivals {
			w.sorted = append(w.sorted, a.latency)
		}
		slices.Sort(w.sorted)
	}
	return int64(w.sorted[rank-1])
}

// latency returns the summary of the window's latencies. Lost messages never arrive, so they
// rank behind the overdue ones.
func (w *window) latency(overdue censored) trace.LatencySummary {
	lost := w.sum.lost
	if lost == 0 {
		return summarize(w, overdue)
	}
	all := censored{n: overdue.n + lost, sum: product(math.MaxInt64, lost)}
	all.sum.plus(overdue.sum)
	all.age = func(k int64) int64 {
		if k <= lost {
			return math.MaxInt64
		}
		return overdue.age(k - lost)
	}
	return summarize(w, all)
}
