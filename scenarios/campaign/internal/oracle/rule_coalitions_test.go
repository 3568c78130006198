package oracle

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/internal/scenariotest"
	"meshsim/trace"
	"meshsim/trust"
)

// Each rule accepts the run of a built-in scenario, and reports a doctored one.
func TestCollusionRejoinsAndRateLimitAreChecked(t *testing.T) {
	t.Parallel()
	events := func(change func(*trace.Event)) func(*record) {
		return func(r *record) {
			for i := range r.Events {
				change(&r.Events[i])
			}
		}
	}
	retype := func(from, to string) func(*record) {
		return events(func(e *trace.Event) {
			if e.Type == from {
				e.Type = to
			}
		})
	}
	delay := func(kind trace.Kind, by time.Duration) func(*record) {
		return events(func(e *trace.Event) {
			if e.Kind == kind && e.T > 0 {
				e.T = e.T.Add(by)
			}
		})
	}
	runs := map[string][]string{
		"collusion":    {`traffic[0].domain=""`, `traffic[0].count=2`},
		"whitewashing": {`duration="16s"`},
		"rate-limit":   {`duration="3s"`},
	}
	for name, c := range map[string]struct {
		scenario string
		rule     func(*record) *objection
		says     string
		doctor   func(*record)
	}{
		"proposal not backed": {"collusion", collusion, "does not back", retype("FACT_CONFIRM", "FACT_CHALLENGE")},
		"claim not backed":    {"collusion", collusion, "does not back", retype("LIP_EVIDENCE", "LIP_REJECT")},
		"accomplice accused":  {"collusion", collusion, "holds evidence", events(func(e *trace.Event) { e.Evidence = trace.Evidence(trust.Conflict) })},
		"early start":         {"whitewashing", rejoins, "starts before", delay(trace.NodeUp, -1)},
		"late start":          {"whitewashing", rejoins, "does not start", delay(trace.NodeUp, 1)},
		"late stop":           {"whitewashing", rejoins, "still runs", delay(trace.NodeDown, 1)},
		"counted as honest":   {"whitewashing", rejoins, "not among the adversaries", func(r *record) { r.result.Adversaries[0].Nodes = []string{"n5"} }},
		"limit too strict":    {"rate-limit", rateLimit, "is within its rate limit", func(r *record) { r.scenario.Routing.RateBurst = 21 }},
		"limit too lax":       {"rate-limit", rateLimit, "exceeds its rate limit", func(r *record) { r.scenario.Routing.RateBurst = 19 }},
		"no limit":            {"rate-limit", rateLimit, "there is no limit", func(r *record) { r.scenario.Routing.RateLimit = 0 }},
	} {
		t.Run(name, func(t *testing.T) {
			s := scenariotest.Load(t, c.scenario, scenarios.WithSet(append(runs[c.scenario], `expect=[]`)...))
			ran, found, _ := Examine(s, nil, Options{})
			require.Empty(t, found)
			require.Nil(t, c.rule(ran.record))
			c.doctor(ran.record)
			ran.record.reindex()
			o := c.rule(ran.record)
			require.NotNil(t, o)
			assert.Contains(t, o.what, c.says)
		})
	}
}
