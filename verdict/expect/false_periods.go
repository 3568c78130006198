package expect

import (
	"slices"
	"time"

	"meshsim/clock"
)

// falsePeriods times the periods in which a condition is false during the fault that After names. They
// don't affect the verdict, which surprises users who meant to test a failover.
type falsePeriods struct {
	watched, open bool
	since         clock.Time
	longest       time.Duration
	failover      time.Duration // the longest that ended before the fault did
	noFailover    time.Duration // the longest that lasted until the fault ended, although there was a detour
	hasDetour     bool          // the route that is down now has a working path
}

// followFault starts or stops the timing. It skips conditions that any packet may change, which
// would slow down the run.
func (x *expectation) followFault(t clock.Time, ended bool) {
	o := &x.falsePeriods
	if o.open {
		o.longest = max(o.longest, t.Sub(o.since))
	}
	if o.open && o.hasDetour {
		o.noFailover = max(o.noFailover, t.Sub(o.since))
	}
	o.open = false
	o.watched = !ended && x.cond.ofProtocols && !x.cond.inputs.traffic
	if o.watched {
		x.probe = *x.cond
		x.probe.last = skipped
	} else {
		x.cond.last = skipped // the probe has overwritten the values of its names
	}
}

func (x *expectation) watchFalsePeriod(s *Set, t clock.Time) {
	o := &x.falsePeriods
	reading := x.probe.evaluate(s)
	x.coverage.observe(t, reading)
	isFalse := reading == fails
	switch {
	case isFalse && !o.open:
		o.since = t
	case !isFalse && o.open:
		o.failover = max(o.failover, t.Sub(o.since))
		o.longest = max(o.longest, o.failover)
	}
	o.open = isFalse
	o.hasDetour = isFalse && slices.ContainsFunc(x.probe.names, s.missesPath)
}

// missesPath reports whether a name has just read a route that is down, although a path joins its ends.
func (s *Set) missesPath(n *name) bool {
	from, to := slices.Index(s.nodes, any(n.args[0])), slices.Index(s.nodes, any(n.args[1]))
	if !n.readsRoutes() || min(from, to) < 0 || !s.world.Paths()[from][to] {
		return false
	}
	isUp, doubt := s.world.RouteUp(n.args[0], n.args[1])
	return !isUp && doubt == ""
}
