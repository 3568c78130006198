package expect

import (
	"time"

	"meshsim/clock"
)

// samplesPerWindow is how often a condition that must hold once is evaluated while its window empties without events.
const samplesPerWindow = 10

// AfterInstant evaluates the conditions on last(…) that are due at t, unless Instant has done so. Their values
// change without events. It returns the next time at which one is due, or clock.Never.
func (s *Set) AfterInstant(t clock.Time) (next clock.Time) {
	next = clock.Never
	for _, x := range s.undecided {
		if x.verdict != "" || x.cond.longestWindow() == 0 {
			continue
		}
		if s.last < t && !x.perEvent && x.nextDue(s.last, t-1) == t {
			s.advance()
			if !x.once || x.isClear(s) { // a window that merely empties must not turn a failure into a doubt
				x.step(s, t)
			}
		}
		next = min(next, x.nextDue(s.last, t))
	}
	if s.last < t {
		s.removeDecided()
	}
	return next
}

// isClear reports whether the condition is false, or holds with proof.
func (x *expectation) isClear(s *Set) bool {
	truth, _ := x.cond.peek(s, false)
	return truth == false || truth == true && x.scrutinize(s) == nil
}

// nextDue returns the first deadline or sample after t, or clock.Never.
func (x *expectation) nextDue(lastEvent, t clock.Time) clock.Time {
	next := x.nextSample(lastEvent, t)
	latest, earlier := &x.standing.latest, &x.standing.earlier
	for _, deadline := range [...]clock.Time{x.deadline, latest.by, latest.harmShows, earlier.by, earlier.harmShows} {
		if deadline > t {
			next = min(next, deadline)
		}
	}
	return next
}

// nextSample returns the first sample after t, or clock.Never. Without samples, a condition that is true only for a while
// between two events would meet a deadline within that while, and miss a later one.
func (x *expectation) nextSample(lastEvent, t clock.Time) clock.Time {
	if !x.once || x.from == clock.Never {
		return clock.Never
	}
	interval := max(x.cond.longestWindow()/samplesPerWindow, 1)
	n := max(t, x.from-1).Sub(lastEvent)/interval + 1
	if n > samplesPerWindow {
		return clock.Never
	}
	if sample := lastEvent.Add(n * interval); sample <= x.deadline {
		return sample
	}
	return clock.Never
}

// longestWindow returns the length of the longest last(…) that the condition reads, or 0.
func (c *condition) longestWindow() (longest time.Duration) {
	for _, n := range c.names {
		longest = max(longest, n.of.Last)
	}
	return longest
}
