package expect

import (
	"fmt"
	"slices"
	"time"

	"meshsim/internal/text/human"
	"meshsim/trace"
	"meshsim/verdict/outage"
)

// A value may be exact by its definition, and still leave out something that a check on it is meant to catch.
// Where meshsim knows that, a strict evaluation sees only a bound of the value, or no value at all. A check that
// rests on it is then vacuous. The scenario can accept the omission by name, or count the omitted part itself.

// Omission describes what some metrics may leave out in a run.
type Omission struct {
	Name      string                 // for allow_warnings
	Affects   func(path string) bool // of a metric
	CountedBy []string               // an expectation on one of these metrics sees the omitted part

	// Reason says what has been left out so far, and what to do about it. It returns "" if nothing has.
	Reason func() string

	OnlyAtEnd      bool // Reason is about the whole run
	IsLowerBound   bool // otherwise the metrics are unknown
	VoidsFailures  bool // the metrics can't fail a check either
	FollowsOutages bool // an outage can cause it in any mesh
}

// omission is what one name may leave out.
type omission struct {
	Omission

	// bounds returns the range of the true value for a given v. Without it, the value is unknown.
	bounds func(v interval) (lo, hi float64)
}

func atLeast(v interval) (lo, hi float64) { return v.lo, infinity }

// findOmissions gives each name the omissions that the scenario neither accepts nor counts.
func (s *Set) findOmissions() {
	ofWorld := s.world.Omissions()
	isSettled := func(o omission) bool { return s.accepts(o.Name) || slices.ContainsFunc(o.CountedBy, s.ReadsMetric) }
	find := func(x *expectation) {
		for _, n := range x.cond.names {
			n.omissions = slices.DeleteFunc(n.possibleOmissions(x, ofWorld), isSettled)
			x.cond.questionable = x.cond.questionable || len(n.omissions) > 0
		}
	}
	for _, x := range s.all {
		find(x)
		if x.converged != nil {
			find(x.converged)
		}
	}
}

func (s *Set) accepts(omission string) bool { return s.allows != nil && s.allows(omission) }

// possibleOmissions returns what a name in an expectation may leave out.
func (n *name) possibleOmissions(x *expectation, ofWorld []Omission) (all []omission) {
	if n.constant {
		return nil
	}
	if n.call != nil && n.call.reports() {
		return []omission{n.staleReport(x)}
	}
	path := n.metricPath()
	if path == "" {
		return nil
	}
	for _, o := range ofWorld {
		switch {
		case !o.Affects(path):
		case o.IsLowerBound:
			all = append(all, omission{o, atLeast})
		default:
			all = append(all, omission{Omission: o})
		}
	}
	switch {
	case path == "traffic.duplicates":
		all = append(all, n.redeliveries())
	case path == "traffic.hops.max":
		all = append(all, n.longRoutes())
	case path == "claims.sent":
		all = append(all, n.unsentClaims())
	case path == "trust.trusted_ratio":
		all = append(all, n.downNodes())
	case n.hasExactDeadline():
		all = append(all, n.stalledMessages(x.Name))
	}
	return all
}

// metricPath returns the path of the name's metric for all traffic, or "" if it is no metric.
func (n *name) metricPath() string {
	switch {
	case n.timing != nil:
		return outage.Metric
	case n.metric != nil:
		return n.metric.path
	case n.path == "envelope.latency":
		return n.path
	}
	return ""
}

// staleReport is the omission of a program's report. One that is meant to show the recovery from any fault must be recent at the end.
func (n *name) staleReport(x *expectation) omission {
	reason := func() string {
		var limit time.Duration
		if x.followsAll && n.set.metrics.ended {
			limit = x.Limit
		}
		return n.set.world.StaleReport(n.args[0], n.args[1], limit)
	}
	return omission{Omission: Omission{Name: "stale_report:" + x.Name, Reason: reason}}
}

func (n *name) redeliveries() omission {
	count := func() int64 { return n.metric.messages.Redelivered }
	reason := func() string {
		if count() == 0 {
			return ""
		}
		repeats := human.Plural(count(), "repeated delivery", "repeated deliveries")
		return "traffic.duplicates counts only discarded packets, so it misses " + repeats + "; check traffic.redelivered"
	}
	return omission{
		Omission{Name: "redelivered", CountedBy: []string{"traffic.redelivered"}, Reason: reason, FollowsOutages: true},
		func(v interval) (lo, hi float64) { return v.lo, v.hi + float64(count()) },
	}
}

var hopLimitCounters = []string{"traffic.out_of_hops", "traffic.lost_by.hop_limit", "drops.hop_limit"}

// longRoutes is the omission of traffic.hops.max, which the hop limit caps. Floods and broadcasts are meant to end there.
func (n *name) longRoutes() omission {
	reason := func() string {
		count := n.metric.messages.OutOfHops
		if count == 0 || !n.set.world.UsesOnePath() || n.set.world.HasBroadcasts() {
			return ""
		}
		return "traffic.hops.max omits " + human.Plural(count, "message", "messages") +
			" that ran out of hops; raise the hop limit, or check traffic.out_of_hops"
	}
	var countedBy []string
	for _, x := range n.set.all {
		for _, other := range x.cond.names {
			isOfOtherFlow := other.of.Flow != "" && other.of.Flow != n.of.Flow
			if other.metric != nil && slices.Contains(hopLimitCounters, other.metric.path) && !isOfOtherFlow {
				countedBy = append(countedBy, other.metric.path)
			}
		}
	}
	return omission{Omission{Name: "hop_limit", CountedBy: countedBy, Reason: reason}, atLeast}
}

func (n *name) unsentClaims() omission {
	count := func() int64 { return n.set.metrics.sum.Claims.Unsent }
	reason := func() string {
		if count() == 0 {
			return ""
		}
		return "claims.sent omits " + human.Plural(count(), "claim", "claims") + " whose sender was down or paused; check claims.unsent"
	}
	countedBy := []string{"claims.unsent", "claims.honest_unsent", "claims.decided_ratio"}
	return omission{
		Omission{Name: "unsent_claims", CountedBy: countedBy, Reason: reason, FollowsOutages: true},
		func(v interval) (lo, hi float64) { return v.lo, v.hi + float64(count()) },
	}
}

// downNodes is the omission of trust.trusted_ratio. The running nodes stand for the mesh only while they are a majority.
func (n *name) downNodes() omission {
	t := &n.set.metrics.sum.Trust
	reason := func() string {
		if 2*t.Down < t.Honest {
			return ""
		}
		return fmt.Sprintf("trust.trusted_ratio omits %d of the %d honest nodes, because they are down", t.Down, t.Honest)
	}
	return omission{
		Omission{Name: "down_nodes", Reason: reason, FollowsOutages: true},
		func(v interval) (lo, hi float64) { return trace.Ratio(t.Levels.Trusted, t.Honest*(t.Honest-1)), v.hi },
	}
}

// stalledMessages is the omission of an exact deadline; see deadline.go.
func (n *name) stalledMessages(expectation string) omission {
	reason := func() string {
		if n.unjudged.stalled == 0 {
			return ""
		}
		overdue := human.Plural(n.unjudged.stalled, "overdue message", "overdue messages")
		return "in_time did not evaluate " + overdue + ", and nothing sent later had arrived; shorten its limit, or extend duration"
	}
	return omission{
		Omission{Name: "stalled:" + expectation, Reason: reason, FollowsOutages: true},
		func(v interval) (lo, hi float64) {
			judged := float64(n.unjudged.judged)
			return float64(v.lo*judged) / (judged + float64(n.unjudged.stalled)), v.hi
		},
	}
}

// withOmissions returns what is known about the true value of a name that has just been read as v.
func (n *name) withOmissions(v any) any {
	m := &n.set.machine
	for _, o := range n.omissions {
		known, isNumber := intervalOf(v)
		switch {
		case !isNumber:
			return v
		case !m.strict && !o.VoidsFailures:
			continue
		case o.OnlyAtEnd && !n.set.metrics.ended, o.FollowsOutages && m.excusesOutages:
			continue
		}
		reason := o.Reason()
		if reason == "" {
			continue
		}
		cause := &doubt{WithWayToAccept(reason, o.Name), unfinished}
		m.omission = cause
		if o.bounds == nil {
			return cause
		}
		lo, hi := o.bounds(known)
		v = interval{lo, hi, heavier(known.cause, cause)}
	}
	return v
}

// WithWayToAccept adds to the reason for a vacuous check how a scenario accepts the named omission.
func WithWayToAccept(reason, omission string) string {
	return fmt.Sprintf("%s. To accept this, add %q to allow_warnings", reason, omission)
}

// restsOnlyOnOutages reports whether a vacuous expectation would pass but for omissions that any outage can cause.
func (x *expectation) restsOnlyOnOutages(s *Set) bool {
	if x.hidesUnsent {
		return true
	}
	followsOutages := func(n *name) bool {
		return slices.ContainsFunc(n.omissions, func(o omission) bool { return o.FollowsOutages })
	}
	if x.perEvent || !slices.ContainsFunc(x.cond.names, followsOutages) || x.cond.flaw() != "" {
		return false
	}
	doubted, _ := x.cond.peek(s, true)
	s.machine.excusesOutages = true
	excused, _ := x.cond.peek(s, true)
	s.machine.excusesOutages = false
	return doubted != true && excused == true
}

// IsVacuousOn reports whether a vacuous expectation reads one of some metrics. It must be called after End.
func (s *Set) IsVacuousOn(isMetric func(path string) bool) bool {
	reads := func(n *name) bool { return n.metricPath() != "" && isMetric(n.metricPath()) }
	return slices.ContainsFunc(s.all, func(x *expectation) bool { return x.verdict == Vacuous && slices.ContainsFunc(x.cond.names, reads) })
}
