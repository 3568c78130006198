package expect

import (
	"path"
	"slices"

	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/metricdef"
	"meshsim/trace/observe"
)

// A message is missing if it was lost or never sent. This file finds how many missing messages no expectation
// counts. Both the warning "undelivered" and the verdicts on latencies (survivors.go) rest on that number.

// TooManyMissing reports whether so many deliveries are missing that an expectation must count them.
func TooManyMissing(missing, due int64) bool { return missing*100 > due*toleratedPercent }

const toleratedPercent = 10

// shortfall counts the missing ones among some deliveries.
type shortfall struct {
	lost   int64
	unsent int64 // their sender, or the receiver of a broadcast, was down
	due    int64 // all that are decided
}

// shortfallOf counts overdue deliveries as lost.
func shortfallOf(t *trace.ClassSummary) shortfall {
	return shortfall{lost: t.Expected - t.Undecided - t.Delivered, unsent: t.Due - t.Expected, due: t.Due - t.Undecided}
}

// UncheckedDeliveries returns how many of a finished run's missing deliveries no expectation counts,
// in one flow or, if that is "", in all traffic.
func (s *Set) UncheckedDeliveries(t *trace.TrafficSummary, flow string) int64 {
	var checks []lossCheck
	for _, c := range s.lossChecks {
		if c.key != "while" && !s.all[c.expectation].passedBeforeFault {
			checks = append(checks, lossCheck{c.name, c.concern(c.of)})
		}
	}
	unchecked := func(in observe.Part, messages trace.ClassSummary) int64 {
		left := lossCover{s, checks, in, &messages, shortfallOf}.uncounted()
		return left.lost + left.unsent
	}
	total := unchecked(observe.AllTraffic, t.ClassSummary)
	if flow == "" {
		return total
	}
	return min(total, unchecked(observe.Part{Flow: flow, Node: sim.NoNode}, t.Flows[flow]))
}

// lossCover compares the missing messages of a part of the traffic with what some checks count.
// Where counts can't tell which messages they share, it assumes the fewest.
type lossCover struct {
	*Set
	checks   []lossCheck
	in       observe.Part
	messages *trace.ClassSummary // of that part
	missing  func(*trace.ClassSummary) shortfall
}

// uncounted returns the missing messages that none of the checks counts.
func (c lossCover) uncounted() shortfall {
	left := c.missing(c.messages)
	if left.lost+left.unsent == 0 || len(c.checks) == 0 {
		return left
	}
	c.summary()
	if !c.metrics.ended { // the summary has only the groups that expressions read
		c.world.FillSummary(&c.metrics.sum, c.metrics.latency)
	}
	left.lost = max(left.lost-c.largestSum(c.countedLosses), 0)
	left.unsent = max(left.unsent-c.largestSum(c.countedUnsent), 0)
	return left
}

// family says by what a part selects its messages. Different parts of one family share none.
type family struct{ class, flow, node, honest, connected bool }

// largestSum adds up the counts of checks that share no message, such as those on different flows,
// and returns the largest such sum.
func (c lossCover) largestSum(count func([]*name, *trace.ClassSummary) int64) (most int64) {
	var parts []observe.Part
	byPart := map[observe.Part][]*name{}
	for _, check := range c.checks {
		if byPart[check.of] == nil {
			parts = append(parts, check.of)
		}
		byPart[check.of] = append(byPart[check.of], check.name)
	}
	sums := map[family]int64{}
	for _, of := range parts {
		f := family{of.Class != "", of.Flow != "", of.Node != sim.NoNode, of.Honest, of.Connected}
		sums[f] += max(c.shared(of, func(t *trace.ClassSummary) int64 { return count(byPart[of], t) }), 0)
		most = max(most, sums[f])
	}
	return most
}

// countedUnsent returns how many of the unsent ones among some messages several metrics count.
func (c lossCover) countedUnsent(checks []*name, t *trace.ClassSummary) int64 {
	if slices.ContainsFunc(checks, func(n *name) bool { return n.countsUnsent(t) || n.isAbsoluteCount(t) }) {
		return c.missing(t).unsent
	}
	return 0
}

// isAbsoluteCount reports whether the name counts deliveries, and its expression relates it to no total
// that omits unsent messages.
func (n *name) isAbsoluteCount(t *trace.ClassSummary) bool {
	const sentTotals = "traffic.sent traffic.expected traffic.connected.expected traffic.requests.sent"
	isCount := n.isMetric("traffic.delivered traffic.connected.delivered") ||
		n.isMetric("traffic.requests.answered") && t.Requests.Sent > 0
	isTotal := func(other *name) bool { return other.isMetric(sentTotals) }
	return isCount && !slices.ContainsFunc(n.set.all[n.expectation].cond.names, isTotal)
}

// countedLosses returns how many of the losses among some messages several metrics count together.
func (c lossCover) countedLosses(checks []*name, t *trace.ClassSummary) (n int64) {
	for _, cause := range trace.LossCauses() {
		var most int64
		for _, check := range checks {
			most = max(most, c.countedWithCause(check.metric.path, cause, t))
		}
		n += most
	}
	for _, check := range checks {
		n = max(n, c.countedBy(check.metric.path, t))
	}
	return n
}

// countedBy returns how many of the losses among some messages a metric counts, whatever their cause.
func (c lossCover) countedBy(check string, t *trace.ClassSummary) int64 {
	if !metricdef.CountsDeliveries(check) {
		return 0
	}
	lost := c.missing(t).lost
	switch check {
	case "traffic.late": // only of entries with a deadline
		return min(lost, t.Late+t.NotYetDue)
	case "traffic.requests.timed_out":
		return min(lost, t.Requests.TimedOut+t.Requests.NotYetDue)
	case "traffic.requests.answered", "traffic.requests.unanswered":
		return min(lost, t.Requests.Unanswered)
	}
	return lost
}

// countedWithCause is countedBy for the losses with one cause. Session queues and the rate
// limit share a cause, so each covers only as many as it counts.
func (c lossCover) countedWithCause(check string, cause trace.LossCause, t *trace.ClassSummary) int64 {
	sum, lost := &c.metrics.sum, t.LostBy.Of(cause)
	switch {
	case cause == trace.Overflow && check == "sessions.overflow":
		return min(lost, sum.Sessions.Overflow)
	case cause == trace.Overflow && (check == "drops.rate_limited" || check == "copies.dropped"):
		return lost - min(lost, sum.Sessions.Overflow)
	case check == "sessions.lost" && (cause == trace.SessionEnd || cause == trace.NodeIsDown.LossCause()):
		return min(lost, sum.Sessions.Lost)
	case check == "copies.dropped" && sum.Drops[cause.String()] > 0,
		isAmong(check, "drops traffic.lost_by") && path.Ext(check) == "."+cause.String():
		return lost
	}
	return 0
}

// shared applies a count to the messages that are in both the cover's part and another.
func (c lossCover) shared(other observe.Part, count func(*trace.ClassSummary) int64) int64 {
	both, overlap := intersection(c.in, other)
	switch {
	case !overlap:
		return 0
	case both == c.in:
		return count(c.messages)
	}
	if t := c.messagesOf(both); t != nil {
		return count(t)
	}
	if t := c.messagesOf(other); t != nil {
		return count(c.messages) + count(t) - count(&c.metrics.sum.Traffic.ClassSummary)
	}
	return 0
}

// messagesOf returns the numbers of a part, or nil if it would have had to be followed from the start.
func (s *Set) messagesOf(of observe.Part) *trace.ClassSummary {
	followed := slices.ContainsFunc(s.parts, func(p *part) bool { return p.of == of })
	if !followed && (of.Honest || of.Node != sim.NoNode) {
		return nil
	}
	p := s.part(of)
	if !followed {
		s.follow(p)
	}
	p.source.Fill(&p.sum, true)
	return &p.sum
}

// intersection returns the messages that are in both parts, and whether there can be any.
func intersection(a, b observe.Part) (observe.Part, bool) {
	both := observe.Part{
		Class: max(a.Class, b.Class), Flow: max(a.Flow, b.Flow), Node: max(a.Node, b.Node),
		Honest: a.Honest || b.Honest, Connected: a.Connected || b.Connected,
	}
	within := func(p observe.Part) bool {
		return (p.Class == "" || p.Class == both.Class) && (p.Flow == "" || p.Flow == both.Flow) && (p.Node == sim.NoNode || p.Node == both.Node)
	}
	return both, within(a) && within(b)
}
