package run

import (
	"fmt"
	"slices"

	"meshsim/internal/core/exprsyntax"
	"meshsim/internal/core/metricdef"
	"meshsim/internal/core/strategy"
	"meshsim/internal/output/human"
	"meshsim/internal/validate"
	"meshsim/scenarios/expect"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// addLoopWarnings warns if a check on a loop counter passed although messages may have looped. A node that
// refuses to send a message back drops it as no_route, and a node that gets it back drops it as a duplicate.
func (r *execution) addLoopWarnings(res *Result) {
	results := r.expects.Results()
	i := slices.IndexFunc(results, passedOnLoopCounter)
	if i < 0 || !r.mayRelayOnSinglePaths() {
		return
	}
	for _, reason := range []trace.Reason{trace.NoRoute, trace.Duplicate} {
		cause := reason.String()
		isChecked := validate.IsAnswered(r.Scenario, "loop:"+cause)
		if losses := r.unicastLosses(&res.Metrics, reason); losses != "" && !isChecked {
			res.warn("loop:"+cause, fmt.Sprintf("%q passed, but %s, which is how a routing loop can end; "+
				"the loop counters miss that, so also check traffic.lost_by.%s", results[i].Name, losses, cause))
		}
	}
}

func passedOnLoopCounter(x expect.Result) bool {
	return x.Verdict == Passed && slices.ContainsFunc(exprsyntax.UsesIn(x.Expr), func(use exprsyntax.Use) bool {
		path := metricdef.PathOf(use.Name)
		return path == "drops.loop" || path == "traffic.lost_by.loop"
	})
}

// mayRelayOnSinglePaths is true for all custom routing, since its choices are unknown.
func (r *execution) mayRelayOnSinglePaths() bool {
	s := strategy.Of(r.Scenario.Routing.Strategy)
	isCustom := r.Options.NewPolicy != nil || r.Options.NewNode != nil
	return isCustom || s.SinglePath && !s.OneHop
}

// unicastLosses describes the unicast messages that a drop reason kept from arriving. It returns "" if there are none.
func (r *execution) unicastLosses(m *trace.Summary, reason trace.Reason) string {
	lost := m.Traffic.LostTo(reason.ExactCause())
	for _, t := range r.Scenario.Traffic {
		if t.To.How == schema.ToAll {
			broadcasts := m.Traffic.Flows[t.Name]
			lost -= broadcasts.LostTo(reason.ExactCause())
		}
	}
	switch {
	case lost > 0:
		return fmt.Sprintf("%s lost as %s", human.Plural(lost, "message was", "messages were"), reason)
	case m.Sessions.Stalled > 0 && m.Drops[reason.String()] > 0: // a session retries instead of losing them
		return fmt.Sprintf("sessions stalled and packets were dropped as %s", reason)
	}
	return ""
}
