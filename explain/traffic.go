package explain

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/verdict/expect"
)

// ofTraffic adapts a function that explains a traffic metric from its deliveries.
func ofTraffic(explain func(*failureExplainer, *deliveries) error) metricExplainer {
	return func(q *failureExplainer, r expect.Read, at clock.Time) error {
		d, err := q.deliveries(r, at)
		if err != nil {
			return err
		}
		if len(d.sent)+d.decided() == 0 {
			q.addAnswer("no matching message was sent")
			return nil
		}
		return explain(q, d)
	}
}

// listGroups adds a heading and the groups below it, and follows a message of the largest.
func (q *failureExplainer) listGroups(groups *dropGroups, heading string) error {
	id, lines := groups.largest().example, groups.lines("  ")
	if q.isRepeat(example{id, strings.Join(lines, "\n")}) {
		q.addAnswer("%s, as listed above", heading)
		return nil
	}
	q.addAnswer("%s:", heading)
	q.Answer = append(q.Answer, lines...)
	return q.messageChain(id, "for example, ")
}

// submitted says who sent messages.
func (q *failureExplainer) submitted(d *deliveries) error {
	groups := newDropGroups()
	for _, m := range d.sent {
		groups.count(fmt.Sprintf("%s by %s", m.Type, d.name(m.Origin)), 1, m.ID)
	}
	if groups.total == 0 {
		q.addAnswer("no matching message was sent")
		return nil
	}
	q.addGroups(groups, "%s sent:", human.PlainPlural(groups.total, "message was", "messages were"))
	return q.messageChain(d.sent[len(d.sent)-1].ID, "the last one, ")
}

// expected says what became of all expected deliveries.
func (q *failureExplainer) expected(d *deliveries) error {
	q.addAnswer("%s expected: %d arrived, %d lost, %d in flight", human.PlainPlural(d.decided()+total(d.undecided), "delivery is", "deliveries are"),
		len(d.arrived), total(d.lost), total(d.overdue)+total(d.undecided))
	return q.submitted(d)
}

// delivered says how many deliveries happened, and what became of the others.
func (q *failureExplainer) delivered(d *deliveries) error {
	q.addAnswer("%s", human.PlainPlural(len(d.arrived), "delivery was made", "deliveries were made"))
	return q.undelivered(d)
}

// undelivered explains the deliveries that count against the delivery ratio.
func (q *failureExplainer) undelivered(d *deliveries) error {
	return q.listMissing(d, d.lost, d.overdue)
}

// worstPair explains traffic.worst_pair_ratio by the missing deliveries of that pair.
func (q *failureExplainer) worstPair(d *deliveries) error {
	from, to := d.read.Args[0], d.read.Args[1]
	if from == "" { // the metric had no value
		return nil
	}
	isOfPair := func(m *message) bool { return m.Origin == q.run.numberOf(from) && m.Destination == q.run.numberOf(to) }
	d.arrived = where(d.arrived, func(a arrival) bool { return isOfPair(a.message) })
	d.lost = where(d.lost, func(x missing) bool { return isOfPair(x.message) })
	d.overdue = where(d.overdue, func(x missing) bool { return isOfPair(x.message) })
	q.addAnswer("the worst pair is from %s to %s", from, to)
	return q.undelivered(d)
}

func (q *failureExplainer) lost(d *deliveries) error {
	cause, byCause := strings.CutPrefix(d.read.Metric, "traffic.lost_by.")
	var lost []missing
	for _, x := range d.lost {
		x.receivers = where(x.receivers, func(receiver sim.NodeID) bool { return !byCause || x.Cause(receiver).String() == cause })
		if x.n = len(x.receivers); x.n > 0 {
			lost = append(lost, x)
		}
	}
	return q.listMissing(d, lost, nil)
}

// listMissing says where lost deliveries were lost, and how many overdue ones there are.
func (q *failureExplainer) listMissing(d *deliveries, lost, overdue []missing) error {
	groups := d.groupMissing(lost, overdue)
	switch {
	case groups.total > 0:
		heading := fmt.Sprintf("%d of %s missing", groups.total, human.PlainPlural(d.decided(), "delivery is", "deliveries are"))
		if others := total(d.lost) - total(lost); others > 0 {
			deliveries := human.PlainPlural(d.decided(), "delivery was", "deliveries were")
			heading = fmt.Sprintf("%d of %s lost this way, and %d in other ways", groups.total, deliveries, others)
		}
		if q.isRepeat(example{groups.largest().example, heading}) {
			return nil
		}
		q.controlLoad(d, lost, overdue)
		if err := q.listGroups(groups, heading); err != nil {
			return err
		}
		q.congestion(d, lost, overdue)
	case len(d.lost)+len(d.overdue) > 0:
		q.addAnswer("%s counts none of the missing deliveries", d.read.Metric)
	case len(d.undecided) > 0:
		q.addOnce("every message arrived, except those too recent to count")
	default:
		q.addOnce("every message arrived")
	}
	return nil
}

func (d *deliveries) groupMissing(lost, inFlight []missing) *dropGroups {
	groups := newDropGroups()
	for _, x := range lost {
		path := d.plan.pathText(x.message, d.at, d.obstacle(x.message))
		for _, receiver := range x.receivers {
			cause := d.lossCause(x.message, receiver)
			if x.Cause(receiver) == trace.Expired.LossCause() && d.plan != nil {
				cause = "expired" // at all its holders at once
			}
			if x.Data.stall != nil {
				cause += "; the session's last drop was " + d.dropCause(x.Data.stall)
			}
			groups.countUnder(x.Cause(receiver).String(), cause+path, 1, x.ID)
		}
	}
	for _, x := range inFlight {
		what := "still in flight"
		if x.Stored() > 0 {
			what = "still in a store" + d.plan.pathText(x.message, d.at, d.obstacle(x.message))
		} else if x.Carried {
			what = "not delivered by the nodes that carry it in their own envelopes"
		} else if drop := d.stuck[nodePair{x.Origin, x.Destination}]; drop != nil && x.InSession {
			what += " in a session, whose last drop was " + d.dropCause(drop)
		}
		groups.count(what, int64(x.n), x.ID)
	}
	return groups
}

// inFlight lists the deliveries that are under way, or the part of them that a metric counts.
func (q *failureExplainer) inFlight(d *deliveries) error {
	list, what := slices.Concat(d.overdue, d.undecided), "in flight"
	switch d.read.Metric {
	case "traffic.undecided":
		list, what = d.undecided, "undecided"
	case "traffic.waiting.sessions":
		list, what = where(list, func(x missing) bool { return x.InSession }), "in sessions"
	case "sessions.stalled":
		list, what = where(list, func(x missing) bool { return x.InSession }), "stalled in sessions"
		list, _ = splitYoungest(list, total(list)-int(d.metrics.Summary().Sessions.Stalled))
	case "traffic.waiting.links", "traffic.waiting.queues", "traffic.waiting.nodes":
		list, what = where(list, func(x missing) bool { return !x.InSession }), "in flight outside sessions"
		there := field(&trace.Summary{Traffic: trace.TrafficSummary{ClassSummary: d.summary}}, d.read.Metric).Int()
		q.addAnswer("%s waiting at the place that this metric counts", human.PlainPlural(there, "delivery is", "deliveries are"))
	}
	if len(list) == 0 {
		q.addAnswer("no message is %s", what)
		return nil
	}
	return q.listGroups(d.groupMissing(nil, list), human.PlainPlural(total(list), "delivery is ", "deliveries are ")+what)
}

// censored explains the cases that rank last among latencies.
func (q *failureExplainer) censored(d *deliveries) error {
	if d.read.Of.Last == 0 { // only a window ranks lost messages
		return q.listMissing(d, nil, d.overdue)
	}
	return q.undelivered(d)
}

// percentile explains a latency by the slowest delivery, or by the censored cases if it depends
// on them.
func (q *failureExplainer) percentile(d *deliveries) error {
	percent := percentileOf(d.read.Metric)
	if d.summary.LatencyNS.Known(percent) {
		if err := q.slowest(d); err != nil || percent > 0 || d.summary.LatencyNS.Censored == 0 || len(d.arrived) == 0 {
			return err
		}
		return q.censored(d) // they limit what is known of the mean
	}
	q.addAnswer("the value is only a lower bound, because it depends on a message that has not arrived")
	return q.censored(d)
}

// percentileOf returns which percentile a metric is: 100 for a maximum, 0 for other numbers.
func percentileOf(metric string) int64 {
	return map[string]int64{".p50": 50, ".p95": 95, ".p99": 99, ".max": 100}[path.Ext(metric)]
}

func byLatency(a, b arrival) int { return cmp.Compare(a.latency(), b.latency()) }

func (q *failureExplainer) slowest(d *deliveries) error {
	if len(d.arrived) == 0 {
		return q.undelivered(d)
	}
	return q.followSlowest("the slowest message took", slices.MaxFunc(d.arrived, byLatency))
}

// followSlowest says how long a message took, after the given words, and follows it.
func (q *failureExplainer) followSlowest(words string, a arrival) error {
	return q.followSlow(fmt.Sprintf("%s %v", words, a.latency()), a.latency(), func() error {
		return q.messageChain(a.message.ID, "the slowest message, ")
	})
}

func (q *failureExplainer) fastest(d *deliveries) error {
	return q.extreme(d, "the fastest message, ", func(a, b arrival) int { return byLatency(b, a) })
}

func (q *failureExplainer) lastArrival(d *deliveries) error {
	return q.extreme(d, "the last message to arrive, ", func(a, b arrival) int { return cmp.Compare(a.at, b.at) })
}

func (q *failureExplainer) longestPath(d *deliveries) error {
	q.addAnswer("the longest path has %d hops", d.summary.Hops.Max)
	return q.extreme(d, "the message with the longest path, ", func(a, b arrival) int { return cmp.Compare(a.hops, b.hops) })
}

// extreme follows the message with the greatest arrival, or says why none arrived.
func (q *failureExplainer) extreme(d *deliveries, title string, compare func(a, b arrival) int) error {
	if len(d.arrived) == 0 {
		return q.undelivered(d)
	}
	return q.messageChain(slices.MaxFunc(d.arrived, compare).message.ID, title)
}

// duplicates follows the message that arrived most often.
func (q *failureExplainer) duplicates(d *deliveries) error {
	m := slices.MaxFunc(d.sent, func(a, b *message) int { return cmp.Compare(a.Duplicates, b.Duplicates) })
	q.addAnswer("%s in all, including those of session segments", human.PlainPlural(d.summary.Duplicates, "duplicate", "duplicates"))
	if m.Duplicates == 0 {
		return nil
	}
	q.addAnswer("the message with the most duplicates has %d", m.Duplicates)
	return q.messageChain(m.ID, "the message with the most duplicates, ")
}

// outOfHops shows the packets that met the limit, or the missing deliveries if those say more. It also works
// without any message, because the metric includes facts, claims and handshakes.
func (q *failureExplainer) outOfHops(r expect.Read, at clock.Time) error {
	d, err := q.deliveries(r, at)
	if err != nil {
		return err
	}
	n := d.summary.OutOfHops
	if len(d.sent)+d.decided() == 0 && n == 0 {
		q.addAnswer("no matching message was sent")
		return nil
	}
	if n == d.summary.LostBy[trace.HopLimit] {
		d.read.Metric = "traffic.lost_by.hop_limit"
		return q.lost(d)
	}
	q.addAnswer("%s may have run out of hops", human.PlainPlural(n, "delivery", "deliveries"))
	if q.run.Scenario.Routing.Stores() && len(d.lost)+len(d.overdue) > 0 {
		return q.undelivered(d)
	}
	isMissing := map[trace.EnvelopeID]bool{}
	for _, x := range slices.Concat(d.lost, d.overdue) {
		isMissing[x.ID] = true
	}
	return q.dropsWhere("hop_limit", func(e *trace.Event) bool {
		isSentOnce := e.Flow.Name != "" && !e.Segment()
		return e.Reason == trace.HopLimit && (!isSentOnce || isMissing[e.ID])
	})
}

// redelivered follows the message that was delivered again most often.
func (q *failureExplainer) redelivered(d *deliveries) error {
	q.addAnswer("%s", human.PlainPlural(d.summary.Redelivered, "delivery was repeated", "deliveries were repeated"))
	m := slices.MaxFunc(d.sent, func(a, b *message) int { return cmp.Compare(a.Repeats, b.Repeats) })
	if m.Repeats == 0 {
		return nil
	}
	q.addAnswer("a node forgets a message's id in a restart that loses state, or after routing.seen_max newer ones")
	reached := map[sim.NodeID]bool{}
	return q.history("the deliveries of one such message, and its receivers' restarts", clock.Never, func(e *trace.Event) bool {
		delivers := e.ID == m.ID && isDelivery(e)
		reached[e.Node] = reached[e.Node] || delivers
		return delivers || e.Kind == trace.NodeUp && reached[e.Node]
	})
}

// late explains the deliveries that missed a deadline, or the time of in_time.
func (q *failureExplainer) late(d *deliveries) error {
	limit := func(m *message) time.Duration {
		if d.read.Metric != "traffic.late" {
			return d.read.InTime
		}
		if owner := d.owners[m.Flow]; !owner.Asks { // otherwise the deadline is for the answer
			return d.deadlines[owner.Entry]
		}
		return 0
	}
	expired := func(x missing) bool { return limit(x.message) > 0 && d.at.Sub(x.Sent) > limit(x.message) }
	groups := d.groupMissing(where(d.lost, func(x missing) bool { return limit(x.message) > 0 }), where(slices.Concat(d.overdue, d.undecided), expired))
	slow := where(d.arrived, func(a arrival) bool { return limit(a.message) > 0 && a.latency() > limit(a.message) })
	isSum := d.read.Metric == "traffic.late" && groups.total > 0 && len(slow) > 0
	hasOmitted := d.read.OfDue && q.addOmitted(d)
	if total := int(groups.total) + len(slow); isSum || total == 0 && !hasOmitted { // otherwise the lines below say it all
		q.addAnswer("%s late", human.PlainPlural(total, "delivery is", "deliveries are"))
	}
	if groups.total > 0 {
		if err := q.listGroups(groups, human.PlainPlural(groups.total, "delivery is", "deliveries are")+" missing"); err != nil {
			return err
		}
	}
	if len(slow) == 0 {
		return nil
	}
	count := human.PlainPlural(len(slow), "message arrived", "messages arrived")
	return q.followSlowest(count+" too late; the slowest took", slices.MaxFunc(slow, byLatency))
}
