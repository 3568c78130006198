package expect

import "slices"

// Other metrics guess from a message's age whether it will still arrive. in_time states a deadline, so in
// a window it needs no guess: a message in flight counts once it has missed the deadline.

// unjudged counts the deliveries in flight that an exact deadline ignores.
type unjudged struct {
	tooRecent int64
	stalled   int64 // part of tooRecent
	judged    int64 // the deliveries that it does count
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
		open = p.source.NotYetDue(limit)
		n.window.hasLate = of > p.sum.Delivered+p.sum.Lost
		tooRecent := p.sum.Expected - (of - open)
		if n.metric.ofDue {
			of += p.sum.Due - p.sum.Expected
		}
		judged := of - open
		switch {
		case !p.says:
			return p.tooShort
		case of == 0:
			return none
		}
		if isExact && judged > 0 {
			n.unjudged.tooRecent, n.unjudged.judged = tooRecent, judged
			if open > 0 {
				n.unjudged.stalled = p.source.Stalled(limit)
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
