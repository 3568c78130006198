package features_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

func TestBrokenRadioNetworksFail(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, c := range []struct {
		name, set string
		fails     int // index of an expectation
	}{
		{"hidden-terminal", "topology.range=5km", 1},
		{"hidden-terminal", "topology.range=1km", 0},
		{"hidden-terminal", "radio.collisions=false", 1},
		{"hidden-terminal", "radio.duty_cycle=1%", 0},
		{"hidden-terminal", "link.loss=10%", 0},
		{"lora-town", "routing.strategy=flood", 1},
		{"lora-town", "routing.max_hops=1", 0},
		{"lora-town", "topology.range=700m", 0},
		{"lora-town", "radio.preset=long_slow", 2},
		{"lora-town", "traffic[0].interval=30s", 2},
		{"lora-town", `fault=[{ kind = "isolate", nodes = "n0", at = "0s" }]`, 0},
		{"sensor-handshake", "topology.range=10m", 0},
		{"sensor-handshake", "radio.preset=long_fast", 2},
		{"sensor-handshake", "link.loss=90%", 0},
		{"sensor-handshake", `adversary=[{ nodes = "door", behaviour = "lie" }]`, 1},
	} {
		s := scenariotest.Load(t, c.name, scenarios.WithSet(c.set))
		assert.Equal(t, scenarios.Failed, scenariotest.Run(t, s, scenarios.Options{}).Expectations[c.fails].Verdict, "%s with %s", c.name, c.set)
	}
}

// The comment of lora-town makes this comparison.
func TestFloodCostsMoreAndReachesLessInTheTown(t *testing.T) {
	t.Parallel()
	managed := scenariotest.Run(t, scenariotest.Load(t, "lora-town"), scenarios.Options{}).Metrics
	flood := scenariotest.Run(t, scenariotest.Load(t, "lora-town", scenarios.WithSet("routing.strategy=flood")), scenarios.Options{}).Metrics
	assert.Greater(t, flood.Radio.Frames, 2*managed.Radio.Frames)
	assert.Less(t, flood.Traffic.Delivered, managed.Traffic.Delivered)
}
