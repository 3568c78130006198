package features_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

// radioRoom has five radios in range of each other, whose frames take 29 ms.
type radioRoom struct {
	radio    string // further keys of [radio], each after a comma
	interval string
	more     string
}

func (n radioRoom) run(t *testing.T, strategy, expr string) *scenarios.Result {
	to := "*"
	if strategy == "shortest_path" {
		to = "random"
	}
	return scenariotest.Run(t, scenariotest.MustParse(t, fmt.Sprintf(`topology = { kind = "field", nodes = 5, area = "1km", range = "5km" }
radio = { preset = "short_turbo", slot = "1ms", turnaround = "10us"%s }
routing = { strategy = %q }
traffic = [{ to = %q, interval = %q, size = 40 }]
expect = [{ at_end = %q }]
%s`, n.radio, strategy, to, n.interval, expr, n.more)), scenarios.Options{NoDigest: true})
}

// Each expectation stands alone, so that no other one can excuse it.
func TestBrokenChannelsDoNotPass(t *testing.T) {
	testsize.FullOnly(t)
	const (
		delivery = "traffic.delivery_ratio > 0.85; traffic.loss < 0.15; traffic.lost < 10; traffic.in_time('2s') > 0.85; " +
			"traffic.latency_ns.p95 < '2s'; traffic.latency_ns.mean < '1s'; last('5s').traffic.delivery_ratio > 0.85"
		queues = "; radio.wait_ns.p95 < '600ms'; radio.wait_ns.mean < '300ms'; radio.busy.max < 0.5; " +
			"link('n0', 'n1').wait_max_ns < '1s'; link('n0', 'n1').queue_max < 4"
		jammer = `adversary = [{ nodes = "n4", behaviour = "flood", rate = "500/s", start = "%s" }]`
	)
	for _, strategy := range []string{"managed_flood", "flood", "shortest_path"} {
		healthy := radioRoom{interval: "3s"}
		if strategy == "shortest_path" { // enough messages to use every link
			healthy.interval = "700ms"
		}
		for expr := range strings.SplitSeq(delivery+queues, "; ") {
			assert.Equal(t, scenarios.Passed, healthy.run(t, strategy, expr).Verdict, "%s, healthy: %s", strategy, expr)
		}
		for name, c := range map[string]struct {
			room  radioRoom
			exprs string
		}{
			"overloaded":            {radioRoom{interval: "40ms"}, delivery + queues},
			"without a queue limit": {radioRoom{radio: `, queue = "unlimited"`, interval: "40ms"}, delivery + queues},
			"ALOHA":                 {radioRoom{radio: `, access = "aloha"`, interval: "100ms"}, delivery + "; radio.collision_ratio < 0.1"},
			"beyond the duty cycle": {radioRoom{radio: `, duty_cycle = "0.001%"`, interval: "1s"}, delivery + "; radio.wait_ns.max < '1h'"},
			"jammed":                {radioRoom{radio: `, access = "aloha"`, interval: "1s", more: fmt.Sprintf(jammer, "2s")}, delivery + "; radio.busy.max < 0.5"},
			"with a node far away":  {radioRoom{interval: "1s", more: `node = [{ id = "n3", gain = "-60dB" }]`}, delivery},
		} {
			for expr := range strings.SplitSeq(c.exprs, "; ") {
				r := c.room.run(t, strategy, expr)
				assert.NotEqual(t, scenarios.Passed, r.Expectations[0].Verdict, "%s, %s: %s", strategy, name, expr)
			}
		}
	}
}

// channelExpectations has an expectation for each radio metric that is not a volume, and a channel
// that violates it.
var channelExpectations = []struct {
	exprs  string
	broken radioRoom
}{
	{"radio.wait_ns.p95 < '600ms'; radio.busy.mean < 0.5; radio.busy.max < 0.5; radio.duty.mean < 0.1; radio.duty.max < 0.1", radioRoom{interval: "40ms"}},
	{"radio.worst_hour_duty < 0.9975", radioRoom{interval: "40ms"}}, // the unmeasured rest of the hour is 0.9972
	{"radio.collision_ratio < 0.2", radioRoom{radio: `, access = "aloha"`, interval: "100ms"}},
	{"radio.retries < 15; radio.frames_per_message < 1.5", radioRoom{radio: ", retries = 3", interval: "1s", more: `link = { loss = "50%" }`}},
}

func TestRadioMetricsShowABrokenChannel(t *testing.T) {
	testsize.FullOnly(t)
	healthy := radioRoom{radio: ", retries = 3", interval: "3s"}
	for _, row := range channelExpectations {
		for expr := range strings.SplitSeq(row.exprs, "; ") {
			assert.Equal(t, scenarios.Passed, healthy.run(t, "shortest_path", expr).Expectations[0].Verdict, "healthy: %s", expr)
			assert.NotEqual(t, scenarios.Passed, row.broken.run(t, "shortest_path", expr).Expectations[0].Verdict, "broken: %s", expr)
		}
	}
}

func TestSilentChannelsProveNothing(t *testing.T) {
	down := radioRoom{interval: "1s", more: `fault = [{ kind = "crash", nodes = "*", at = "0s" }]`}
	for expr := range strings.SplitSeq("radio.collision_ratio < 0.1; radio.duty.max < 0.01; radio.busy.mean < 0.25; radio.frames < 9; "+
		"radio.retries == 0; radio.air_ns < '1s'; radio.frames_per_message < 9; radio.wait_ns.p95 < '1s'", "; ") {
		assert.Equal(t, scenarios.Vacuous, down.run(t, "flood", expr).Expectations[0].Verdict, expr)
	}
	walled := radioRoom{interval: "1s", more: `fault = [{ kind = "isolate", nodes = ["n0", "n1", "n2", "n3"], at = "0s" }]`}
	for _, expr := range []string{"radio.collision_ratio < 0.1", "drops.collision == 0", "drops.half_duplex == 0"} {
		r := walled.run(t, "flood", expr)
		assert.Positive(t, r.Metrics.Radio.Frames)
		assert.Equal(t, scenarios.Vacuous, r.Expectations[0].Verdict, expr)
	}
}

// A relay of managed flooding waits for many air times, even on an idle channel. The last message is
// slower than the fastest delivery, and is more than 1 % of the deliveries.
func TestGraceTimeIncludesTheBackOff(t *testing.T) {
	s := scenariotest.MustParse(t, `topology = { kind = "line", nodes = 6 }
radio = { preset = "short_turbo", slot = "10ms" }
routing = { strategy = "managed_flood", managed = { window = [8, 8], offset = 50, repeats = 0 } }
traffic = [{ from = "n0", to = "*", arrivals = "periodic", interval = "4s", start = "1s", size = 40 }]`)
	m := scenariotest.Run(t, s, scenarios.Options{}).Metrics.Traffic
	assert.Greater(t, m.InFlight, int64(1))
	assert.Equal(t, m.InFlight, m.Undecided)
}
