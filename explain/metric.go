package explain

import (
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/scenarios/effective"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
	"meshsim/verdict/expect"
)

// metricExplainer explains the value that a metric had at a time.
type metricExplainer func(*failureExplainer, expect.Read, clock.Time) error

// metricExplainers says how to explain a metric that an expectation read: the first row
// with the metric, or a group that contains it, applies.
var metricExplainers = []struct {
	metrics string // separated by spaces
	explain metricExplainer
}{
	{"traffic.outage_ns", (*failureExplainer).outage},
	{"traffic.worst_pair_ratio", ofTraffic((*failureExplainer).worstPair)},
	{"traffic.sent", ofTraffic((*failureExplainer).submitted)},
	{"traffic.availability traffic.unsent traffic.due", (*failureExplainer).availability},
	{"traffic.expected", ofTraffic((*failureExplainer).expected)},
	{"traffic.delivered traffic.latency_ns.count", ofTraffic((*failureExplainer).delivered)},
	{"traffic.lost traffic.loss traffic.lost_by", ofTraffic((*failureExplainer).lost)},
	{"traffic.in_flight traffic.undecided traffic.waiting sessions.stalled", ofTraffic((*failureExplainer).inFlight)},
	{"traffic.requests", ofTraffic((*failureExplainer).requests)},
	{"traffic.in_time traffic.late", ofTraffic((*failureExplainer).late)},
	{"traffic.latency_ns.min", ofTraffic((*failureExplainer).fastest)},
	{"traffic.latency_ns.censored traffic.latency_ns.censored_mean", ofTraffic((*failureExplainer).censored)},
	{"traffic.latency_ns", ofTraffic((*failureExplainer).percentile)},
	{"traffic.last_delivery_ns", ofTraffic((*failureExplainer).lastArrival)},
	{"traffic.hops", ofTraffic((*failureExplainer).longestPath)},
	{"traffic.duplicates", ofTraffic((*failureExplainer).duplicates)},
	{"traffic.redelivered", ofTraffic((*failureExplainer).redelivered)},
	{"traffic.out_of_hops", (*failureExplainer).outOfHops},
	{"claims.unsent claims.honest_unsent", (*failureExplainer).unsentClaims},
	{"claims.decided_ratio", (*failureExplainer).undecidedClaims},
	{"traffic sessions.fairness", ofTraffic((*failureExplainer).undelivered)},
	{"store.peak store.peak_bytes", (*failureExplainer).storePeak},
	{"store.overhead_ratio", (*failureExplainer).overhead},
	{"store", (*failureExplainer).storeCounts},
	{"radio.collision_ratio", (*failureExplainer).collisions},
	{"radio.frames radio.acks radio.retries", (*failureExplainer).framesBySender},
	{"radio.worst_hour_duty", (*failureExplainer).worstHour},
	{"radio", (*failureExplainer).channelLoad},
	{"drops copies.dropped control.drops", (*failureExplainer).drops},
	{"copies links control data control_bytes", (*failureExplainer).volume},
	{"trust.distrust_ns claims.decision_ns claims.send_to_decision_ns memory.sync_latency_ns", (*failureExplainer).protocolTimes},
	{"trust.levels trust.false_blocked trust.met trust.met_liars trust.missed_liars", (*failureExplainer).pairs},
	{"trust.attacker_pairs trust.met_attackers trust.blocked_attackers trust.trusted_liars", (*failureExplainer).pairs},
	{"trust.eclipse_ratio", pairsOf("trust.trusted_liars")},
	{"trust.detection_ratio trust.exposed_ratio", pairsOf("trust.blocked_attackers", "trust.trusted_liars")},
	{"trust.trusted_ratio", pairsOf("trust.levels.trusted")},
	{"trust.false_positive_ratio", pairsOf("trust.false_blocked")},
	{"trust.converged trust.converged_at_ns", (*failureExplainer).convergence},
	{"trust.judged_lies trust.tolerated_lies", (*failureExplainer).lies},
	{"memory.behind memory.completeness", (*failureExplainer).memoryNodes},
	{"consent", (*failureExplainer).consentDecisions},
	{"mobility", (*failureExplainer).contacts},
	{"handshakes trust claims sessions memory", (*failureExplainer).occurrences},
}

// contacts explains a mobility metric by the changes of the links.
func (q *failureExplainer) contacts(expect.Read, clock.Time) error {
	return q.history("changes of links", clock.Never, func(e *trace.Event) bool { return e.Kind == trace.LinkUp || e.Kind == trace.LinkDown })
}

// pairsOf explains a ratio by the pairs that some other metrics count.
func pairsOf(metrics ...string) metricExplainer {
	return func(q *failureExplainer, r expect.Read, at clock.Time) error {
		for _, metric := range metrics {
			count := expect.Read{Metric: metric, Miss: r.Miss}
			if metric != pairCountOf(r.Metric) { // it falls as the ratio rises
				count.Miss = -r.Miss
			}
			n, err := q.listPairs(count, at)
			if err != nil {
				return err
			}
			q.addAnswer("%s counts %s", metric, human.PlainPlural(n, "pair", "pairs"))
		}
		return nil
	}
}

// undecidedClaims explains claims.decided_ratio by the claims that lower it.
func (q *failureExplainer) undecidedClaims(r expect.Read, at clock.Time) error {
	for _, metric := range []string{"claims.pending", "claims.disputed", "claims.dropped", "claims.overdue"} {
		if err := q.occurrences(expect.Read{Metric: metric, Miss: -r.Miss}, at); err != nil {
			return err
		}
	}
	return nil
}

// read explains a metric or call.
func (q *failureExplainer) read(r expect.Read, at clock.Time) error {
	if r.Metric == "" {
		return q.call(r, at)
	}
	if !strings.HasPrefix(r.Metric, "traffic.") {
		r.Of = observe.AllTraffic
	}
	if key, ok := strings.CutPrefix(r.Metric, "traffic.connected."); ok {
		r.Metric, r.Of = "traffic."+key, observe.Part{Node: sim.NoNode, Honest: true, Connected: true}
	}
	if explain := explainerOf(r.Metric); explain != nil {
		return explain(q, r, at)
	}
	return nil
}

// explainerOf returns what explains a metric, or nil.
func explainerOf(path string) metricExplainer {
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
	if a == b && (r.Call == "route" || r.Call == "trust") { // as in a loop over all pairs
		return nil
	}
	switch r.Call {
	case "route":
		return q.include(ExplainRoute(q.run, a, b, time.Duration(at)))
	case "trust":
		return q.include(explainTrust(q.run, a, b, time.Duration(at), !isAdversary(q.result, b))) // nobody wants a liar trusted
	case "claim":
		if x, err := ExplainClaim(q.run, a); err == nil { // otherwise there is no such claim
			return q.include(x, nil)
		}
	case "node":
		return q.nodeHistory(a, r.Field, at)
	case "session":
		if s := effective.Session(q.scenario()); s.Enabled {
			q.addOnce("a session closes after receiving nothing for session.heartbeat_timeout = " + s.HeartbeatTimeout.String())
		}
		return q.history("events of "+a+"'s session with "+b, at, func(e *trace.Event) bool {
			return e.Kind >= trace.SessionOpen && e.Kind <= trace.SessionClose && e.Node >= 0 && e.Peer >= 0 && q.run.Names[e.Node] == a && q.run.Names[e.Peer] == b
		})
	case "fault":
		return q.history("fault "+a, at, func(e *trace.Event) bool { return isOfFault(e) && e.Name == a })
	case "link":
		return q.link(r, at)
	}
	return nil
}

// nodeHistory explains a field of node(id) by the node's events.
func (q *failureExplainer) nodeHistory(id, field string, at clock.Time) error {
	wentDown := false
	err := q.history("events at "+id, at, func(e *trace.Event) bool {
		if e.Node == sim.NoNode || q.run.Names[e.Node] != id {
			return false
		}
		wentDown = wentDown || e.Kind == trace.NodeDown
		return !ofPacket(e) && e.Kind != trace.RouteChanged
	})
	if err == nil && field == "up" && !wentDown { // its handshakes would only bury the cause
		q.Hints.Limit(q.Accounts[len(q.Accounts)-1].Title, 0)
	}
	return err
}

// include adds another explanation, except for the lines that the answer already has.
func (q *failureExplainer) include(x *Explanation, err error) error {
	if err != nil {
		return err
	}
	if x.Hints.Lead != "" {
		x.Answer[0] = x.Hints.Lead
	}
	q.Answer = append(q.Answer, where(x.Answer, func(line string) bool { return !slices.Contains(q.Answer, line) })...)
	q.Accounts = append(q.Accounts, x.Accounts...)
	q.Hints.Sections = append(q.Hints.Sections, x.Hints.Sections...)
	return nil
}
