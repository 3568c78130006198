package explain

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
	"meshsim/trace/observe"
	"meshsim/verdict/expect"
)

// crowdedLine has hidden senders, which offer more than the channel carries.
const crowdedLine = `topology = { kind = "line", nodes = 4 }
radio = { preset = "long_turbo", queue = 3, retries = 1 }
measure = { warmup = "1s" }
traffic = [{ to = "*", interval = "3s", size = 20 }, { interval = "3s", size = 20 }]
`

func checkRadioCounts(t *testing.T, seen map[string]bool) {
	for _, strategy := range []string{"managed_flood", "shortest_path"} {
		checkCounts(t, scenariotest.MustParse(t, crowdedLine+fmt.Sprintf("routing.strategy = %q", strategy)), observe.AllTraffic, seen)
	}
}

func TestCollisionRatioIsExplainedByReceiver(t *testing.T) {
	p, err := OfScenario(scenariotest.MustParse(t, crowdedLine), scenarios.Options{})
	require.NoError(t, err)
	result, err := p.Play(eventSink(func(*trace.Event) {}))
	require.NoError(t, err)
	q, radio := &failureExplainer{run: p, result: result}, result.Metrics.Radio
	require.NoError(t, q.read(expect.Read{Metric: "radio.collision_ratio"}, clock.Time(result.SimNS)))
	assert.Equal(t, fmt.Sprintf("%.0f packets collided:", radio.CollisionRatio*float64(radio.Heard)), q.Answer[0])
	assert.Contains(t, q.Answer[1], "at n")
}
