package expect

import (
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/trace"
)

// Most traffic metrics leave out unsent messages, and the receivers of a broadcast that are down, so a
// crash can improve them. A condition on a ratio, a count or a window is evaluated a second time, as if
// those deliveries were lost. If it would then fail, its pass rests on an omission; see omissions.go.
// A latency of the whole run omits lost messages too, so survivors.go handles both kinds.

const unsentNote = "would fail if unsent messages and receivers that are down counted; check traffic.availability"

// omitsDeliveries reports whether the name is a metric of traffic of which less is expected than is due.
func (n *name) omitsDeliveries() bool {
	if n.metric != nil && n.metric.pairsWithUnsent != nil {
		return true
	}
	isOfMessages := n.metric != nil && n.metric.messages != nil && !n.metric.ofDue
	return isOfMessages && n.survivors == nil && n.metric.messages.Due > n.metric.messages.Expected
}

// withUnsent returns what the value v of a traffic metric would be if the omitted deliveries were lost.
// traffic.sent and traffic.expected change only if the condition also reads traffic.delivered.
func (l *metric) withUnsent(v any, readsDelivered bool) any {
	if d, undefined := v.(*doubt); undefined && d.weight == premature {
		return v
	}
	if l.pairsWithUnsent != nil {
		known, _ := intervalOf(v)
		return lowestAvailability(known.lo, l.pairsWithUnsent)
	}
	t := l.messages
	omitted := float64(t.Due - t.Expected)
	fraction := omitted / float64(t.Due-t.Undecided)
	known, _ := intervalOf(v) // 0 if it is undefined
	key := strings.TrimPrefix(l.path, "traffic.")
	switch key {
	case "delivery_ratio":
		return t.Availability
	case "connected.delivery_ratio", inTime:
		return float64(known.hi * (1 - fraction))
	case "loss":
		return (float64(t.Lost) + omitted) / (float64(t.Delivered+t.Lost) + omitted)
	case "lost", "lost_by.node_down":
		return known.lo + omitted
	case "late":
		return known.lo + float64(t.Omitted.Late)
	case "requests.unanswered":
		return known.lo + float64(t.Omitted.Unanswered)
	case "requests.timed_out":
		return known.lo + float64(t.Omitted.TimedOut)
	case "expected":
		if readsDelivered {
			return known.lo + omitted
		}
	case "sent":
		if readsDelivered {
			return known.lo + float64(t.Unsent)
		}
	}
	_, statistic, _ := strings.Cut(key, "_ns.")
	if tail, ok := ignoredTail[statistic]; ok && fraction > tail {
		return float64(clock.Never)
	}
	return v
}

// ignoredTail is the fraction of messages that may never arrive without affecting a window's latency.
var ignoredTail = map[string]float64{"p50": 0.5, "p95": 0.05, "p99": 0.01, "max": 0, "mean": toleratedPercent / 100.0}

// isFalseWithUnsent evaluates the condition as if the omitted deliveries were lost.
func (c *condition) isFalseWithUnsent(s *Set) bool {
	s.machine.countsUnsent = true
	s.machine.readsDelivered = slices.ContainsFunc(c.names, func(n *name) bool { return n.isMetric("traffic.delivered") })
	truth, _ := c.peek(s, false)
	s.machine.countsUnsent = false
	return truth == false
}

// watchUnsent records whether unsent messages would have failed an evaluation that the verdict rests on.
func (x *expectation) watchUnsent(t clock.Time, o outcome) {
	switch {
	case !x.cond.falseWithUnsent, o == skipped:
	case x.once && o != holds:
	case x.Form == Settles && t < x.deadline:
	default:
		x.failsWithUnsent = true
	}
}

// unsentFlaw says that the evaluations held only because they omit deliveries which no expectation counts, or returns "".
func (x *expectation) unsentFlaw(s *Set) string {
	if x.once && x.failsWithUnsent && !x.perEvent { // it might merely have held later
		x.failsWithUnsent = x.cond.isFalseWithUnsent(s)
	}
	omission := "unsent:" + x.Name
	isUncounted := x.omitsTooMany || x.failsWithUnsent && slices.ContainsFunc(x.cond.names, (*name).hidesUnsent)
	x.hidesUnsent = isUncounted && !s.accepts(omission)
	x.failsWithUnsent = x.failsWithUnsent || x.omitsTooMany
	if !x.hidesUnsent {
		return ""
	}
	const reason = "it held only because it omits unsent messages and receivers that are down; add an expectation on traffic.availability"
	return WithWayToAccept(reason, omission)
}

// countsUnsent reports whether the name is a metric that is meant to count the omitted deliveries of some messages.
func (n *name) countsUnsent(t *trace.ClassSummary) bool {
	isShareOfDue := n.isMetric("traffic.availability") || n.metric.ofDue
	return isShareOfDue || n.isMetric("traffic.unsent") && t.Unsent > 0
}

// hidesUnsent reports whether the name is a metric of messages whose omitted deliveries no expectation counts.
func (n *name) hidesUnsent() bool {
	if !n.isMetric("traffic") {
		return false
	}
	own := n.concern(n.part())
	messages := n.set.messagesOf(own)
	return !slices.ContainsFunc(n.set.lossChecksFor(n), func(c lossCheck) bool {
		both, overlap := intersection(own, c.concern(c.of))
		return overlap && both == own && c.countsUnsent(messages)
	})
}
