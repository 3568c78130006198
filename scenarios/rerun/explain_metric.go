package rerun

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/build"
	"meshsim/scenarios/expect"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// metricExplainers says how to explain a metric that an expectation read: the first row
// with the metric, or a group that contains it, applies.
var metricExplainers = []struct {
	metrics string // separated by spaces
	explain func(*failureExplainer, expect.Read, clock.Time) error
}{
	{"traffic.sent traffic.expected traffic.requests.sent", (*failureExplainer).submitted},
	{"traffic.requests", (*failureExplainer).requests},
	{"traffic.in_time traffic.late", (*failureExplainer).late},
	{"traffic.latency_ns.min", (*failureExplainer).fastest},
	{"traffic.latency_ns", (*failureExplainer).slowest},
	{"traffic.last_delivery_ns", (*failureExplainer).lastArrival},
	{"traffic.hops", (*failureExplainer).longestPath},
	{"traffic.duplicates", (*failureExplainer).duplicates},
	{"traffic sessions.fairness", (*failureExplainer).undelivered},
	{"drops copies.dropped control.drops", (*failureExplainer).drops},
	{"copies links control", (*failureExplainer).volume},
	{"trust.missed_liars trust.met_liars", (*failureExplainer).missedLiars},
	{"handshakes trust claims sessions memory", (*failureExplainer).occurrences},
}

// read explains a metric or call.
func (q *failureExplainer) read(r expect.Read, at clock.Time) error {
	if r.Metric == "" {
		return q.call(r, at)
	}
	if explain := explainerOf(r.Metric); explain != nil {
		return explain(q, r, at)
	}
	return nil
}

// explainerOf returns what explains a metric, or nil.
func explainerOf(path string) func(*failureExplainer, expect.Read, clock.Time) error {
	for _, row := range metricExplainers {
		for metric := range strings.FieldsSeq(row.metrics) {
			if path == metric || strings.HasPrefix(path, metric+".") {
				return row.explain
			}
		}
	}
	return nil
}

// call explains route('a','b').up and similar calls.
func (q *failureExplainer) call(r expect.Read, at clock.Time) error {
	a, b := r.Args[0], r.Args[1]
	switch r.Call {
	case "route":
		return q.include(ExplainRoute(q.run, a, b, time.Duration(at)))
	case "trust":
		return q.include(ExplainTrust(q.run, a, b, time.Duration(at)))
	case "claim":
		if x, err := ExplainClaim(q.run, a); err == nil { // otherwise there is no such claim
			return q.include(x, nil)
		}
	case "node":
		return q.history("what happened to "+a, func(e *trace.Event) bool {
			return e.Node != sim.NoNode && q.run.Names[e.Node] == a && !e.Kind.OfEnvelope() && e.Kind != trace.RouteChanged && e.T <= at
		})
	case "session":
		return q.history("the session of "+a+" with "+b, func(e *trace.Event) bool {
			return e.Kind >= trace.SessionOpen && e.Kind <= trace.SessionClose && e.T <= at && e.Node >= 0 && e.Peer >= 0 && q.run.Names[e.Node] == a && q.run.Names[e.Peer] == b
		})
	case "fault":
		return q.history("the fault "+a, func(e *trace.Event) bool {
			return (e.Kind == trace.FaultBegin || e.Kind == trace.FaultEnd) && e.Name == a && e.T <= at
		})
	case "link":
		return q.link(r, at)
	}
	return nil
}

// include adds another explanation.
func (q *failureExplainer) include(x *Explanation, err error) error {
	if err != nil {
		return err
	}
	q.Answer = append(q.Answer, x.Answer...)
	q.Accounts = append(q.Accounts, x.Accounts...)
	return nil
}

// underWay lists the metrics that count messages which may still arrive. All others leave out
// the undecided ones: under way for no longer than the slowest of their traffic entry.
var underWay = []string{"traffic.sent", "traffic.expected", "traffic.requests.sent", "traffic.in_flight", "traffic.undecided", "traffic.waiting.links", "traffic.waiting.queues", "traffic.waiting.nodes", "traffic.waiting.sessions"}

// messages returns the messages that a metric is about, as of a time.
func (q *failureExplainer) messages(r expect.Read, at clock.Time) (*deliveryTracker, error) {
	mesh, err := q.run.Scenario.Mesh()
	if err != nil {
		return nil, err
	}
	s := (*schema.Scenario)(q.run.Scenario).WithDefaults()
	from, to := clock.Time(s.Measure.Warmup), clock.Time(s.Duration-s.Measure.Drain)
	owners := build.FlowOwners(s, mesh)
	deadline := deadlines(s, owners)
	slowest := make(map[string]time.Duration)
	for _, m := range q.deliveries.order {
		entry := owners[m.first.Flow].Entry
		slowest[entry] = max(slowest[entry], m.latency)
	}
	own := q.deliveries.only(func(m *deliveryOutcome) bool {
		e := &m.first
		origin := e.Origin
		if e.Kind == trace.SessionOffer {
			origin = e.Node
		}
		owner := owners[e.Flow]
		return e.T >= from && e.T <= to && (r.Of.Last == 0 || at.Sub(e.T) < r.Of.Last) && (r.Of.Node == sim.NoNode || r.Of.Node == origin) &&
			(r.Of.Class == "" || r.Of.Class == owner.Class) && (r.Of.Flow == "" || r.Of.Flow == owner.Entry) &&
			(r.Metric != "traffic.late" || deadline(m) > 0) && (owner.Asks || !strings.HasPrefix(r.Metric, "traffic.requests."))
	})
	own.deadline = deadline
	if !slices.Contains(underWay, r.Metric) {
		own.leaveOut(func(m *deliveryOutcome) bool {
			return m.open > 0 && at.Sub(m.first.T) <= slowest[owners[m.first.Flow].Entry]
		})
	}
	return own, nil
}

// submitted says who sent messages, and follows the last one.
func (q *failureExplainer) submitted(r expect.Read, at clock.Time) error {
	own, err := q.messages(r, at)
	if err != nil {
		return err
	}
	if len(own.order) == 0 {
		q.addAnswer("%s", ifNone(0, ""))
		return nil
	}
	groups := newDropGroups()
	for _, m := range own.order {
		groups.count(fmt.Sprintf("%s by %s", m.first.Type, own.name(m.first.Node)), 1, m.first.ID)
	}
	q.addAnswer("%s sent:", plural(groups.total, "message was", "messages were"))
	q.Answer = append(q.Answer, groups.lines("  ")...)
	return q.messageChain(own.order[len(own.order)-1].first.ID, "the last one, ")
}

// undelivered says where the missing messages were lost, and follows one from the
// largest group.
func (q *failureExplainer) undelivered(r expect.Read, at clock.Time) error {
	own, err := q.messages(r, at)
	if err != nil {
		return err
	}
	cause, byCause := strings.CutPrefix(r.Metric, "traffic.lost_by.")
	lostOnly := r.Metric == "traffic.lost" || r.Metric == "traffic.loss"
	groups := newDropGroups()
	for _, f := range own.undelivered() {
		switch open := f.open > 0; {
		case byCause && (open || f.lossOf().String() != cause):
		case open && !lostOnly:
			groups.addCause("under way at that time", f)
		case !open && !slices.Contains(underWay, r.Metric): // of a metric about those under way, nothing else matters
			groups.addLastDrop(own.eventFormatter, f)
		}
	}
	if groups.total == 0 {
		text := "every message arrived"
		if len(own.undelivered()) > 0 {
			text = "no message is missing for that reason"
		}
		q.addAnswer("%s", ifNone(len(own.order), text))
		return nil
	}
	q.addAnswer("%d of %s missing:", groups.total, plural(own.expected, "delivery is", "deliveries are"))
	q.Answer = append(q.Answer, groups.lines("  ")...)
	return q.messageChain(groups.largest().example, "one of them, ")
}

// ifNone returns the text, or that there were no messages at all.
func ifNone(n int, text string) string {
	if n == 0 {
		return "no such message was sent"
	}
	return text
}

// slowest follows the message that took longest.
func (q *failureExplainer) slowest(r expect.Read, at clock.Time) error {
	own, err := q.messages(r, at)
	if err != nil {
		return err
	}
	f := own.slowest()
	if f == nil {
		return q.undelivered(r, at)
	}
	q.addAnswer("the slowest message took %v", f.latency)
	return q.messageChain(f.first.ID, "the slowest message, ")
}

// fastest follows the message that took least time.
func (q *failureExplainer) fastest(r expect.Read, at clock.Time) error {
	return q.arrival(r, at, "the fastest message, ", func(a, b *deliveryOutcome) int { return cmp.Compare(b.fastest, a.fastest) })
}

// lastArrival follows the message that arrived last.
func (q *failureExplainer) lastArrival(r expect.Read, at clock.Time) error {
	return q.arrival(r, at, "the last message to arrive, ", func(a, b *deliveryOutcome) int { return cmp.Compare(a.last, b.last) })
}

// arrival follows the greatest of the messages that arrived.
func (q *failureExplainer) arrival(r expect.Read, at clock.Time, title string, compare func(a, b *deliveryOutcome) int) error {
	own, err := q.messages(r, at)
	if err != nil {
		return err
	}
	arrived := own.only(func(m *deliveryOutcome) bool { return m.delivered > 0 }).order
	if len(arrived) == 0 {
		return q.undelivered(r, at)
	}
	return q.messageChain(slices.MaxFunc(arrived, compare).first.ID, title)
}

// late explains lost messages and those that took too long, since both are late.
func (q *failureExplainer) late(r expect.Read, at clock.Time) error {
	own, err := q.messages(r, at)
	if err != nil {
		return err
	}
	limit := func(*deliveryOutcome) time.Duration { return r.InTime }
	if r.Metric == "traffic.late" {
		limit = own.deadline
	}
	slow := own.only(func(m *deliveryOutcome) bool { return m.delivered > 0 && m.latency > limit(m) })
	if len(slow.order) == 0 || len(own.undelivered()) > 0 {
		if err := q.undelivered(r, at); err != nil || len(slow.order) == 0 {
			return err
		}
	}
	m := slow.slowest()
	q.addAnswer("%s too late; the slowest took %v", plural(len(slow.order), "message arrived", "messages arrived"), m.latency)
	return q.messageChain(m.first.ID, "the slowest message, ")
}

// deadlines returns a function for the deadline of a message; 0 if it has none, or if that
// is for the answer to a request.
func deadlines(s *schema.Scenario, owners map[trace.Flow]build.FlowOwner) func(*deliveryOutcome) time.Duration {
	byEntry := map[string]time.Duration{}
	for _, t := range s.Traffic {
		byEntry[t.Name] = t.Deadline
	}
	return func(m *deliveryOutcome) time.Duration {
		if owner := owners[m.first.Flow]; !owner.Asks {
			return byEntry[owner.Entry]
		}
		return 0
	}
}

// longestPath follows the message that crossed most links.
func (q *failureExplainer) longestPath(r expect.Read, at clock.Time) error {
	return q.most(r, at, "the longest path", "links", func(m *deliveryOutcome) int { return m.hops })
}

// duplicates follows the message that arrived most often.
func (q *failureExplainer) duplicates(r expect.Read, at clock.Time) error {
	return q.most(r, at, "the message with most duplicates", "duplicates", func(m *deliveryOutcome) int { return m.again })
}

// most follows the message with the largest number.
func (q *failureExplainer) most(r expect.Read, at clock.Time, title, unit string, number func(*deliveryOutcome) int) error {
	own, err := q.messages(r, at)
	if err != nil || len(own.order) == 0 {
		return err
	}
	m := slices.MaxFunc(own.order, func(a, b *deliveryOutcome) int { return number(a) - number(b) })
	q.addAnswer("%s: %d %s", title, number(m), unit)
	return q.messageChain(m.first.ID, title+", ")
}
