package expect

import "meshsim/clock"

// The last few messages of a flow may all arrive by luck. So a condition that was false isn't met merely because
// all other messages have left its window.

// A window holds only leftovers once it has had no news for this many tenths of its length.
const leftoverTenths = 9

// ignoreLeftovers skips the outcome at t if the condition has been false, and now holds only for leftovers.
func (x *expectation) ignoreLeftovers(s *Set, t clock.Time, o outcome) outcome {
	if len(x.windows) == 0 || !x.once && x.Form != Settles {
		return o
	}
	hasNews, hasLeftovers, readsOnlyVolumes := false, false, true
	for _, n := range x.windows {
		silence, length := n.silence(s, t), clock.Time(n.of.Last)
		hasNews = hasNews || silence == 0
		hasLeftovers = hasLeftovers || length/10*leftoverTenths < silence && silence < length
		readsOnlyVolumes = readsOnlyVolumes && n.isMetric(volumes)
	}
	turnsTrue := o == holds && x.awaitsProof && !x.mustHold()
	mayBeLuck := turnsTrue && hasLeftovers && !hasNews && t != x.deadline
	if mayBeLuck && !(readsOnlyVolumes && x.cond.isTrueIn(s, emptied)) { // such a condition waits for traffic to stop
		x.cond.forget()
		return skipped
	}
	if o == holds || o == fails {
		x.awaitsProof = o == fails
	}
	return o
}

// silence returns for how long only departures have changed the name's window.
func (n *name) silence(s *Set, t clock.Time) clock.Time {
	w := &n.window
	if w.part.changes == nil {
		return 0
	}
	w.part.update(s)
	if news := w.part.changes.News(); news != w.latestNews {
		w.latestNews = news
		w.latestNewsAt = t
	}
	return t - w.latestNewsAt
}

// isTrueIn evaluates the condition in another view of its windows.
func (c *condition) isTrueIn(s *Set, view windowView) bool {
	s.machine.windows = view
	truth, _ := c.peek(s, false)
	s.machine.windows = asItIs
	return truth == true
}
