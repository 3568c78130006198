package run

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/core/exprsyntax"
	"meshsim/internal/core/metricdef"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// warnOfUndelivered warns if many messages were not delivered, and no expectation is about them.
// A warning about a single flow has the key of its entry.
func (r *execution) warnOfUndelivered(res *Result) {
	t := &res.Metrics.Traffic
	missed := float64(r.expects.UncheckedDeliveries(t)) / float64(max(t.Due-t.Undecided, 1))
	if missed > maxUndelivered {
		const text = " of the messages were not delivered, and no expectation checks that; add one on traffic.availability"
		res.warn("undelivered", percent(missed)+text)
		return
	}
	for i, entry := range r.Scenario.Traffic { // a small flow vanishes in the total
		flow := t.Flows[entry.Name]
		due := flow.Due - flow.Undecided
		if !isDead(due-flow.Delivered, due) {
			continue
		}
		alone := trace.TrafficSummary{
			ClassSummary: flow,
			Flows:        map[string]trace.ClassSummary{entry.Name: flow},
			Classes:      map[string]trace.ClassSummary{entry.Class: flow},
		}
		if missed := r.expects.UncheckedDeliveries(&alone); isDead(missed, due) {
			text := fmt.Sprintf("%d of %d messages of the traffic %q were not delivered, and no expectation checks that; "+
				"add one on its availability", missed, due, entry.Name)
			res.add(Notice{Warning: Warning{"undelivered", text}, Key: schema.ElementPath("traffic", i)})
			return
		}
	}
}

// isDead reports whether a flow has missed most of its deliveries, and over 2√due, which few messages can't do by chance.
func isDead(missed, due int64) bool { return 2*missed > due && missed*missed > 4*due }

// noteDeadFlows names the dead flows in the first passed expectation that counts the deliveries of all flows together.
// Its limit has accepted those losses, so they get no warning.
func (r *execution) noteDeadFlows(res *Result) {
	t := &res.Metrics.Traffic
	var dead []string
	for _, entry := range r.Scenario.Traffic {
		flow := t.Flows[entry.Name]
		if due := flow.Due - flow.Undecided; isDead(due-flow.Delivered, due) {
			dead = append(dead, fmt.Sprintf("%q delivered %d of %d", entry.Name, flow.Delivered, due))
		}
	}
	due := t.Due - t.Undecided
	if len(dead) == 0 || isDead(due-t.Delivered, due) {
		return
	}
	if len(dead) > maxDeadFlows {
		dead = append(dead[:maxDeadFlows], fmt.Sprintf("%d more are dead", len(dead)-maxDeadFlows))
	}
	poolsFlows := func(use exprsyntax.Use) bool {
		return metricdef.PoolsFlows(use.Name) && metricdef.CountsDeliveries(metricdef.PathOf(use.Name))
	}
	for i := range res.Expectations {
		if x := &res.Expectations[i]; x.Verdict == Passed && slices.ContainsFunc(exprsyntax.UsesIn(x.Expr), poolsFlows) {
			x.Note = strings.TrimPrefix(x.Note+"; the total hides a dead flow: "+strings.Join(dead, ", "), "; ")
			return
		}
	}
}

const maxDeadFlows = 3
