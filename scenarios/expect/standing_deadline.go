package expect

import (
	"fmt"
	"time"

	"meshsim/clock"
	"meshsim/internal/core/outage"
)

// With after = "*", the next fault closes a window, and a temporary fault keeps one from opening. That must not hide a
// slow recovery, so the deadline of a fault stands even without a window. Another fault may be why the condition misses
// it. A miss therefore makes the expectation vacuous, and never fails it.
//
// The condition is not observed during a harmful fault, which can make it true by taking nodes or pairs out of it.

// standingDeadline is the deadline of one fault. Its zero value is no deadline.
type standingDeadline struct {
	fault    string
	from, by clock.Time

	ofFailure  bool
	awaitsHarm bool // the condition may be slow to show a failure, and has not been false since
	mustLast   bool // only negligible faults have come since, so the condition must also stay true
}

// standingDeadlines are those of one expectation.
type standingDeadlines struct {
	latest  standingDeadline // of the latest fault that is not negligible
	earlier standingDeadline // the earliest other one that is still open
	holds   bool             // the latest observation since that fault

	lastMet string // the fault of the latest deadline that was met
	unmet   string // describes the first one that was not
}

func (d *standingDeadline) exists() bool { return d.fault != "" }

func (s *standingDeadlines) isWatched() bool { return s.latest.exists() || s.earlier.exists() }

// watchStanding observes the condition at an instant outside any window.
func (x *expectation) watchStanding(s *Set, t clock.Time) {
	o := x.evaluate(s)
	if o == fails || o == holds && x.scrutinize(s) == nil {
		x.standing.observe(t, o == holds)
	}
}

// observe takes the value of the condition at t into account.
func (s *standingDeadlines) observe(t clock.Time, holds bool) {
	if !s.isWatched() {
		return
	}
	s.expire(t)
	s.holds = holds
	for _, d := range [...]*standingDeadline{&s.earlier, &s.latest} {
		switch {
		case !d.exists():
		case !holds && t > d.by:
			s.miss(d, fmt.Sprintf("the condition was false at %v, after the deadline of the fault %q, "+
				"and only a fault that costs no packet excuses that", rounded(time.Duration(t)), d.fault))
		case !holds:
			d.awaitsHarm = false
		case !d.mustLast && !d.awaitsHarm:
			s.meet(d)
		}
	}
}

// expire decides the deadlines before t.
func (s *standingDeadlines) expire(t clock.Time) {
	for _, d := range [...]*standingDeadline{&s.earlier, &s.latest} {
		switch {
		case !d.exists() || t <= d.by:
		case !s.holds:
			s.miss(d, d.untimed())
		case d.mustLast:
			d.awaitsHarm = false
		default:
			s.meet(d)
		}
	}
}

func (d *standingDeadline) untimed() string {
	return fmt.Sprintf("nothing was timed after the fault %q at %v, because another fault or the end of the run came "+
		"before the condition was seen to recover within %v", d.fault, rounded(time.Duration(d.from)), d.by.Sub(d.from))
}

func (s *standingDeadlines) meet(d *standingDeadline) {
	s.lastMet = d.fault
	*d = standingDeadline{}
}

func (s *standingDeadlines) miss(d *standingDeadline, why string) {
	if s.unmet == "" {
		s.unmet = why
	}
	*d = standingDeadline{}
}

// retire makes way for the deadline of a new fault. The latest one then needs the condition at only one instant.
func (s *standingDeadlines) retire() {
	switch {
	case !s.latest.exists():
	case s.holds && !s.latest.awaitsHarm:
		s.meet(&s.latest)
	case s.earlier.exists(): // whatever meets that one meets both
		s.earlier.awaitsHarm = s.earlier.awaitsHarm || s.latest.awaitsHarm
	default:
		s.earlier = s.latest
		s.earlier.mustLast = false
	}
	s.latest = standingDeadline{}
}

// renewStanding follows the beginning or end of a fault at t. active already includes that change.
func (x *expectation) renewStanding(active activeFaults, by opener, t clock.Time) {
	s := &x.standing
	s.expire(t)
	if by.severity == outage.Negligible {
		return
	}
	if s.latest.from == t && !s.latest.ofFailure && active.harmful > 0 { // one fault has taken over from another
		s.latest = standingDeadline{}
	}
	s.retire()
	s.holds = false

	isFailure := by.severity.IsFailure()
	isLast := active.harmful == 0 && (active.mild == 0 || !by.severity.IsHarmless())
	if isFailure || isLast && (by.isEnd || by.isEndless) {
		s.latest = standingDeadline{
			fault: by.fault, from: t, by: t.Add(x.Limit), ofFailure: isFailure,
			awaitsHarm: isFailure && !x.cond.breaksAtOnce(),
			mustLast:   x.Form == Settles && active.harmful+active.mild == 0,
		}
	}
}

// breaksAtOnce reports whether a failure that harms the condition does so immediately, as it does with routes.
func (c *condition) breaksAtOnce() bool { return c.declared && c.inputs.routes && !c.inputs.traffic }

// finish decides the remaining deadlines at the end of the run. One that lies beyond the end is waived if its fault
// merely recurred, and has met its previous deadline. Otherwise no run could end soon after a recurring fault.
func (s *standingDeadlines) finish(end clock.Time) {
	s.expire(end + 1)
	s.retire()
	if d := &s.earlier; d.exists() && d.fault != s.lastMet {
		s.miss(d, d.untimed())
	}
}
