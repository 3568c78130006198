package expect

import (
	"slices"
	"time"

	"meshsim/clock"
)

// Other metrics guess from a message's age whether it will still arrive. in_time states a deadline, so in
// a window it needs no guess: a message in flight counts once it has missed the deadline.

// deadlinePart is a TrafficPart that can tell which overdue messages may still arrive in time.
type deadlinePart interface {
	NotYetDue(longest time.Duration) int64
}

// stallingPart is a TrafficPart that can tell which of those messages suggest an outage.
type stallingPart interface {
	Stalled(longest time.Duration) int64
}

// unjudged counts the deliveries in flight that an exact deadline ignores.
type unjudged struct {
	tooRecent int64
	stalled   int64 // part of tooRecent
}

// hasExactDeadline reports whether the name is an in_time that ignores all messages which may still meet
// its limit. A longer limit would hide an outage during much of the window.
func (n *name) hasExactDeadline() bool {
	return n.of.Last > 0 && n.isMetric("traffic.in_time") && n.metric.limit <= n.of.Last/3
}

// inTime returns a function that reads the fraction of messages that arrived within the limit of a name.
func (p *part) inTime(s *Set, n *name) func() any {
	limit, isExact := n.metric.limit, n.hasExactDeadline()
	if !slices.Contains(p.limits, limit) {
		p.limits = append(p.limits, limit)
	}
	last, none := new(box[float64]), &doubt{noneExpected, missing}
	if p.of.Last > 0 {
		none.weight = idle
	}
	var arrived, of, open int64
	pending := &bound{work: notYetDue, count: func() int64 { return open }}
	pending.limits = func(open float64) (lo, hi float64) {
		return float64(arrived) / float64(of), (float64(arrived) + open) / float64(of)
	}
	return func() any {
		p.update(s)
		n.unjudged = unjudged{}
		arrived, of = p.source.InTime(limit)
		if source, ok := p.source.(deadlinePart); ok {
			open = source.NotYetDue(limit)
		}
		judged := of - open
		if isExact && judged < p.sum.Expected {
			n.waitedAt = s.moment
		}
		switch {
		case !p.says:
			return p.tooShort
		case of == 0:
			return none
		}
		if isExact && judged > 0 {
			n.unjudged.tooRecent = p.sum.Expected - judged
			if source, ok := p.source.(stallingPart); ok && open > 0 {
				n.unjudged.stalled = source.Stalled(limit)
			}
			return last.of(float64(arrived) / float64(judged))
		}
		if bounds := pending.value(); bounds != nil && s.numeric {
			s.censored = true
		} else if bounds != nil {
			return bounds
		}
		return last.of(float64(arrived) / float64(of))
	}
}

// watchUnjudged records what an evaluation ignored, if it held. The messages of several deadlines may
// overlap, so it keeps the largest counts.
func (x *expectation) watchUnjudged(o outcome) {
	if o != holds {
		return
	}
	x.unjudged = unjudged{}
	for _, n := range x.cond.names {
		if n.read {
			x.unjudged.tooRecent = max(x.unjudged.tooRecent, n.unjudged.tooRecent)
			x.unjudged.stalled = max(x.unjudged.stalled, n.unjudged.stalled)
		}
	}
}

// Only instants with events are evaluated. If none follows for most of a window, a message can miss its
// deadline and leave the window unseen.
const escapedNote = "messages missed the limit of in_time, but may have left the window before the next event; " +
	"lengthen the window, or send more often"

// predictEscape records when the messages that were too recent at t may begin to leave their window.
// For stays, t may precede the checks, whose first one then uses the evaluation at t.
func (x *expectation) predictEscape(s *Set, t clock.Time) {
	x.escapeAt = clock.Never
	isEarly := x.Form == Stays && t < x.from
	for _, n := range x.cond.names {
		leavesBeforeChecks := isEarly && t.Add(n.of.Last) <= x.from
		if n.waitedAt == s.moment && !leavesBeforeChecks {
			leaves := t.Add(n.of.Last - n.metric.limit)
			if isEarly { // any evaluation up to that instant replaces this one
				leaves = max(leaves, x.from+1)
			}
			x.escapeAt = min(x.escapeAt, leaves)
		}
	}
}

// watchEscape notes if that time has come without another evaluation, although the condition had to hold.
func (x *expectation) watchEscape(t clock.Time) {
	hasSettled := x.held && t > x.deadline
	mustHold := x.Form == Always || x.Form == Stays || hasSettled
	timeHasCome := x.escapeAt != 0 && t >= x.escapeAt
	if mustHold && !x.perEvent && timeHasCome {
		x.escaped = true
	}
}
