package expect

import (
	"fmt"
	"strings"
	"time"

	"meshsim/trace"
	"meshsim/trace/observe"
)

// Latencies describe the messages that were not lost, and counts of claims describe the
// claims that arrived. If much was lost, they look better than the mesh is, so they prove
// nothing unless an expectation of the scenario also looks at the losses.

// maxUnseenLoss is the percentage of losses that needs no expectation of its own.
const maxUnseenLoss = 10

// survivors describes metrics that leave out what was lost.
type survivors struct {
	metrics string                // names separated by spaces; a group stands for all in it
	checked func(lossCover) int64 // how many of those losses the scenario's expectations count
	what    string
	advice  string
	count   func(*Set, *metric) (lost, of int64)
}

const useInTime = "use traffic.in_time(…), or add an expectation about loss"

var survivorMetrics = []*survivors{
	{"traffic.latency_ns", lossCover.ofMessages, "messages were lost", useInTime,
		func(s *Set, m *metric) (lost, of int64) {
			return m.messages.Lost + s.omitsStored(m, &m.messages.LatencyNS), m.messages.Expected
		}},
	{"traffic.requests.round_trip_ns", lossCover.ofMessages, "requests were lost", useInTime,
		func(s *Set, m *metric) (lost, of int64) {
			r := &m.messages.Requests
			return r.Unanswered - r.RoundTripNS.Censored + s.omitsStored(m, &r.RoundTripNS), r.Sent
		}},
	{"radio.wait_ns", lossCover.ofRadioQueues, "packets never got on the air", "add an expectation about loss",
		func(s *Set, _ *metric) (lost, of int64) {
			sum := &s.metrics.sum
			if sum.Radio == nil {
				return 0, 0
			}
			for _, why := range radioQueueDrops {
				lost += sum.Drops[why.String()]
			}
			return lost, lost + sum.Radio.WaitNS.Count
		}},
	{"claims.received claims.pending claims.accepted claims.rejected claims.disputed claims.dropped claims.false_received claims.false_accepted claims.true_rejected claims.honest_rejected claims.decision_ns",
		lossCover.ofClaims, "claims did not arrive", "add an expectation about claims.lost",
		func(s *Set, _ *metric) (lost, of int64) {
			c := &s.metrics.sum.Claims
			// Dropping what a blocked liar sends is the defence at work. Only the claims of
			// honest senders can be overdue.
			blocked := s.metrics.sum.Drops[trace.Blocked.String()]
			return max(c.Overdue, c.Lost-blocked+overdueInFlight(c)), c.Sent
		}},
}

// omitsStored returns the number of stored messages that a mean or sum of times leaves out as if
// they were lost: unlike a message in a queue, they may never arrive. Percentiles rank them last.
func (s *Set) omitsStored(m *metric, times *trace.LatencySummary) int64 {
	if s.subjects[Stores] && (strings.HasSuffix(m.path, ".mean") || strings.HasSuffix(m.path, ".sum")) {
		return times.Censored
	}
	return 0
}

// deliveredEnvelopes is the same for envelope.latency, which also misses overdue messages.
var deliveredEnvelopes = &survivors{"", lossCover.ofMessages, "messages did not arrive", useInTime,
	func(_ *Set, m *metric) (lost, of int64) {
		t := m.messages
		return t.Lost + t.InFlight - t.Undecided, t.Expected
	}}

// survivorsOf returns what a metric of the whole run leaves out, or nil.
func survivorsOf(path string) *survivors {
	if strings.HasSuffix(path, "_ns.count") || strings.HasSuffix(path, "_ns.censored") {
		return nil
	}
	for _, v := range survivorMetrics {
		if isAmong(path, v.metrics) {
			return v
		}
	}
	return nil
}

// bias says why an expectation's metric of some messages proves nothing, or returns "".
func (v *survivors) bias(s *Set, expectation int, title string, m *metric, in observe.Part) string {
	lost, of := v.count(s, m)
	tolerated := func(unseen int64) bool { return unseen*100 <= of*maxUnseenLoss }
	if tolerated(lost) || tolerated(lost-v.checked(lossCover{s, s.lossChecksFor(expectation), v, m, in, lost})) {
		return ""
	}
	what := v.what
	if s.subjects[Stores] && isAmong(v.metrics, "traffic") { // see omitsStored
		what += " or still wait in stores"
	}
	return fmt.Sprintf("%d of %d %s, and %s does not include them; %s", lost, of, what, title, v.advice)
}

// growingCounts are the counts of claims that no further claim can lower.
const growingCounts = "claims.received claims.accepted claims.rejected claims.dropped " +
	"claims.false_received claims.false_accepted claims.true_rejected claims.honest_rejected"

// questionBiased returns the strict value of a metric that omits too many losses. A count that only
// grows is still a lower bound.
func (n *name) questionBiased(v any, bias *doubt) any {
	count, exact := v.(float64)
	if !exact || count == 0 || !isAmong(n.metric.path, growingCounts) {
		return bias
	}
	m := &n.set.machine
	m.operands = append(m.operands, operand{name: n})
	return interval{count, infinity, bias}
}

// overdueEnvelopes says why a condition on envelope.latency would fail if the overdue
// messages arrived, or returns "". Nothing is assumed about them but their age.
func (x *expectation) overdueEnvelopes(s *Set) string {
	latency := &s.metrics.sum.Traffic.LatencyNS
	if latency.Censored == 0 {
		return ""
	}
	overdue := &doubt{fmt.Sprintf("overdue messages: %d, for %v on average", latency.Censored, time.Duration(latency.CensoredMean)), unfinished}
	onArrival := func(c *condition) any {
		for _, n := range c.names {
			if !strings.HasPrefix(n.path, "envelope.") {
				continue
			}
			defer func(get func() any) { n.get = get }(n.get)
			n.get = fixed(overdue)
			if n.path == "envelope.latency" {
				n.get = fixed(interval{float64(latency.CensoredMean), infinity, overdue})
			}
		}
		truth, _ := c.peek(s, false)
		return truth
	}
	if (x.guard == nil || onArrival(x.guard) == true) && onArrival(x.cond) == false {
		return overdue.why
	}
	return ""
}
