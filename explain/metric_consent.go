package explain

import (
	"strings"

	"meshsim/clock"
	"meshsim/trace"
	"meshsim/verdict/expect"
)

// consentDecisions explains a consent counter by the decisions that it counts. It also lists the other
// decisions and the changes of the humans' states, which show why a count is too low.
func (q *failureExplainer) consentDecisions(r expect.Read, at clock.Time) error {
	decision := strings.TrimPrefix(r.Metric, "consent.")
	warmup := clock.Time(q.scenario().Measure.Warmup)
	matching := &eventRecorder{eventFormatter: q.run.formatter()}
	others := &eventRecorder{eventFormatter: q.run.formatter()}
	_, err := q.watch(at, func(e *trace.Event) {
		if e.Kind != trace.ConsentDecided || e.T < warmup {
			return
		}
		list := others
		if e.State == decision {
			list = matching
		}
		if len(list.events) < maxRecorded {
			shown := e.Clone()
			shown.Seq = e.Cause // an annotation has no number, so the step refers to the delivery that caused it
			list.events = append(list.events, shown)
		}
	})
	if err != nil {
		return err
	}
	q.Accounts = append(q.Accounts,
		matching.describe(counted("decisions counted by "+r.Metric, len(matching.events)), matching.events),
		others.describe(counted("other decisions", len(others.events)), others.events))
	return q.history("changes of the humans' states", at, func(e *trace.Event) bool {
		return e.Kind == trace.Action && e.What == "set_human"
	})
}
