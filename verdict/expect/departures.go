package expect

import "meshsim/clock"

// Whenever traffic stops, its last message ends up alone in its window, where one random loss looks like an outage.
// So a condition that must hold doesn't turn false merely because messages leave, unless it demands traffic.

// windowCounts are the metrics that are 0 in an empty window. The others are undefined there.
const windowCounts = volumes + " traffic.lost traffic.unsent traffic.in_flight traffic.undecided"

// windowView is how an evaluation reads the names of windows.
type windowView uint8

const (
	asItIs windowView = iota
	beforeDepartures
	emptied
)

// windowValue is what a name remembers of its window.
type windowValue struct {
	part    *part
	news    uint64 // of the part, when atNews was read
	atNews  any    // the value before messages left
	hasLate bool   // of in_time: a message in flight counts
}

// excuseDepartures skips the outcome at t if it is false only because messages have left since the latest news,
// and an empty window would not be false. Evaluations at unrelated events therefore change no verdict.
func (x *expectation) excuseDepartures(s *Set, t clock.Time, o outcome) outcome {
	wasUnbroken := x.unbroken && x.mustHold()
	x.unbroken = false
	isInexcusable := o == fails && (!wasUnbroken || t == x.deadline)
	if len(x.windows) == 0 || o == skipped || o == failed || isInexcusable {
		return o
	}
	for _, n := range x.windows {
		if n.hasNews(s) || !wasUnbroken {
			n.window.atNews = n.value
			if !n.read || o == undefined {
				n.window.atNews = n.get()
			}
		}
	}
	x.unbroken = o != fails || !x.cond.isFalseIn(s, beforeDepartures) && !x.cond.isFalseIn(s, emptied)
	if o == fails && x.unbroken {
		x.cond.forget()
		return skipped
	}
	return o
}

// hasNews reports whether more than departures may have changed the name since the last call.
func (n *name) hasNews(s *Set) bool {
	w := &n.window
	if w.part.changes == nil {
		return true
	}
	w.part.update(s)
	before := w.news
	w.news = w.part.changes.News()
	isEmpty := w.part.sum.Due == 0 && (!n.metric.latency || w.part.sum.LatencyNS.Count == 0)
	return w.news != before || isEmpty || doubtIn(w.atNews) != nil || n.countsOpenMessages()
}

// countsOpenMessages reports whether a message that is overdue or late affects the name. That is news at every instant.
func (n *name) countsOpenMessages() bool {
	sum := &n.window.part.sum
	return sum.InFlight > sum.Undecided || n.window.hasLate || n.metric.latency && sum.LatencyNS.Censored > sum.Lost
}

// isFalseIn evaluates the condition in another view of its windows. An error counts as false, so it excuses nothing.
func (c *condition) isFalseIn(s *Set, view windowView) bool {
	s.machine.windows = view
	truth, err := c.peek(s, false)
	s.machine.windows = asItIs
	return truth == false || err != nil
}

// viewed returns the value of a window's name in another view.
func (n *name) viewed(view windowView) any {
	switch {
	case view == beforeDepartures:
		return n.window.atNews
	case n.isMetric(windowCounts):
		return 0.0
	}
	return &doubt{noneExpected, idle}
}
