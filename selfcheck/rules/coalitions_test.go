//go:build full

package rules

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

// Each rule accepts the run of a built-in scenario, and reports a doctored one.
func TestRejoinsAreChecked(t *testing.T) {
	t.Parallel()
	events := func(change func(*trace.Event)) func(*replay) {
		return func(r *replay) {
			for i := range r.Events {
				change(&r.Events[i])
			}
		}
	}
	delay := func(kind trace.Kind, by time.Duration) func(*replay) {
		return events(func(e *trace.Event) {
			if e.Kind == kind && e.T > 0 {
				e.T = e.T.Add(by)
			}
		})
	}
	runs := map[string][]string{
		"whitewashing": {`duration="16s"`},
	}
	for name, c := range map[string]struct {
		scenario string
		rule     func(*replay) *finding
		says     string
		doctor   func(*replay)
	}{
		"early start":       {"whitewashing", rejoins, "starts before", delay(trace.NodeUp, -1)},
		"late start":        {"whitewashing", rejoins, "does not start", delay(trace.NodeUp, 1)},
		"late stop":         {"whitewashing", rejoins, "still runs", delay(trace.NodeDown, 1)},
		"counted as honest": {"whitewashing", rejoins, "not among the adversaries", func(r *replay) { r.Result.Adversaries[0].Nodes = []string{"n5"} }},
	} {
		t.Run(name, func(t *testing.T) {
			s := scenariotest.Load(t, c.scenario, scenarios.WithSet(append(runs[c.scenario], `expect=[]`)...))
			ran := replayOf(t, s)
			require.Nil(t, c.rule(ran))
			c.doctor(ran)
			ran.Reindex()
			o := c.rule(ran)
			require.NotNil(t, o)
			assert.Contains(t, o.What, c.says)
		})
	}
}
