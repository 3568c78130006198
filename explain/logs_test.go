package explain_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/explain"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// loggingRun returns a run in which each node ticks every 100 ms and may log 10 lines per tick.
// With crash, n1 panics at 2 s.
func loggingRun(t *testing.T, text string, logs, crash bool) *explain.RecordedRun {
	o := scripted(func(env world.NodeEnv) script {
		ticks := 0
		return func(c *mesh.Context, in mesh.InputKind, _ []byte, _ sim.NodeID) {
			if in != mesh.Start && in != mesh.Timer {
				return
			}
			if crash && env.Self == 1 && ticks == 20 {
				panic("broken")
			}
			c.Event(fmt.Sprint("tick", ticks%4), ticks)
			for i := 0; logs && i < 10; i++ {
				c.Event(trace.LogEventType, trace.LogLine{Level: "WARN", Message: "a <line>", Attrs: fmt.Sprintf("tick=%d i=%d", ticks, i)})
			}
			c.Report("ticks", float64(ticks))
			ticks++
			c.Wake(100*time.Millisecond, 0)
		}
	})
	s, err := load.Bytes([]byte(text), "five.toml", scenarios.WithNodes(o))
	require.NoError(t, err)
	p, err := explain.OfScenario(s, scenarios.Options{})
	require.NoError(t, err)
	return p
}

func TestLogs(t *testing.T) {
	p := loggingRun(t, fiveNodes, true, true)
	lines, err := explain.Logs(p, "n1")
	require.NoError(t, err)
	require.Len(t, lines, 200)
	last := lines[199]
	assert.Equal(t, explain.LogLine{T: clock.Time(1900 * time.Millisecond), Seq: last.Seq, Node: "n1", Level: "WARN", Message: "a <line>", Attrs: "tick=19 i=9"}, last)
	assert.Equal(t, []string{"the run ended in a panic; `explain` shows it"}, p.Notes)

	all, err := explain.Logs(p, "")
	require.NoError(t, err)
	assert.GreaterOrEqual(t, len(all), 1000)
	_, err = explain.Logs(p, "n9")
	assert.ErrorContains(t, err, "n9")
}

// explainedSteps returns the log lines and the other steps in the explanation of a failure.
func explainedSteps(t *testing.T, p *explain.RecordedRun) (logs, others []string) {
	x, err := explain.ExplainFailure(p)
	require.NoError(t, err)
	for _, chain := range x.Accounts {
		for _, step := range chain.Steps {
			if strings.Contains(step.Text, " logs ") {
				logs = append(logs, step.Text)
			} else {
				others = append(others, step.Text)
			}
		}
	}
	return logs, others
}

func TestLogLinesDoNotDisplaceOtherEvents(t *testing.T) {
	_, want := explainedSteps(t, loggingRun(t, fiveNodes, false, true))
	logs, others := explainedSteps(t, loggingRun(t, fiveNodes, true, true))
	assert.Equal(t, want, others)
	require.Len(t, logs, 8)
	assert.Equal(t, "n1 logs WARN a <line> tick=19 i=9", logs[7])
}

func TestFailedExpectationShowsLogsOfItsNode(t *testing.T) {
	logs, _ := explainedSteps(t, loggingRun(t, fiveNodes+"[[expect]]\nat_end = \"program('n2').ticks < 0\"\n", true, false))
	assert.Contains(t, logs, "310 times, last: n2 logs WARN a <line> tick=30 i=9", "each node has one distinct line")
}
