package run_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/tests/scenariotest"
)

func TestMeasuredWarnings(t *testing.T) {
	const (
		replies = `topology = { kind = "line", nodes = 2 }
radio = { preset = "long_fast", duty_cycle = "1%" }
traffic = [{ kind = "requests", from = "n0", to = "n1", arrivals = "periodic", interval = "60s", size = 10, reply_size = 220 }]
`
		sensors = `duration = "6h"
topology = { kind = "full", nodes = 10 }
radio.preset = "long_fast"
routing = { strategy = "direct" }
traffic = [{ from = { all_but = ["n0"] }, to = "n0", arrivals = "periodic", interval = "15m", size = 20 }]
`
		adverts = `duration = "1m"
topology = { kind = "grid", rows = 3, columns = 3 }
radio.preset = "wifi"
routing = { strategy = "link_state", hello_interval = "2s", advertise_interval = "5s" }
`
		relays = `duration = "1h"
topology = { kind = "full", nodes = 10 }
radio = { preset = "long_fast", access = "aloha" }
routing = { strategy = "flood" }
traffic = [{ from = "n0", to = "*", arrivals = "periodic", interval = "15m", size = 20 }]
`
	)
	for _, c := range []struct{ text, want string }{
		{replies + `duration = "10m"`, "n1 sent for 3.32 % of the time, and at that rate would exceed radio.duty_cycle (1 % of an hour)"},
		{replies + `duration = "1h"`, "radio.duty_cycle (1 % of an hour) dropped 42 packets"},
		{replies + `duration = "1h"` + "\n" + `expect = [{ at_end = "drops.duty_cycle > 0" }]`, ""},
		{strings.Replace(replies, "1%", "10%", 1) + `duration = "10m"`, ""},
		{strings.Replace(replies, "size = 10,", `size = 10, start = "60m",`, 1) + `duration = "70m"`, "would exceed radio.duty_cycle"},
		{strings.Replace(replies, "size = 10,", "size = 10, count = 1,", 1) + `duration = "10s"`, ""},
		{strings.Replace(replies, "size = 10,", "size = 10, count = 4,", 1) + `duration = "10m"`, ""},
		{sensors, `exactly the same instant, which real nodes rarely do; spread them out, for example with phase = "random"`},
		{strings.Replace(sensors, `"periodic"`, `"periodic", phase = "random"`, 1), ""},
		{strings.Replace(sensors, `"periodic", interval = "15m"`, `"poisson", interval = "2m"`, 1) + `radio.access = "aloha"`, ""},
		{sensors + `expect = [{ at_end = "radio.collision_ratio > 0" }]`, ""},
		{relays, ""},
		{adverts, ""},
		{adverts + "radio.retries = 0\n" + `traffic = [{ from = ["n1", "n3", "n5", "n7"], to = "n4", arrivals = "periodic", interval = "100ms", start = "20s", size = 40 }]`, "exactly the same instant"},
		{`duration = "6h"
topology = { kind = "line", nodes = 2 }
radio = { preset = "long_fast", access = "aloha" }
routing.strategy = "prophet"
traffic = [{ from = "n0", to = "n1", interval = "10m", size = 20 }]`, ""}, // its timers vary at random
	} {
		s, err := load.File(scenariotest.Files("x.toml", "version = 5\n"+c.text), "x.toml")
		require.NoError(t, err)
		res := scenariotest.Run(t, s, scenarios.Options{NoDigest: true})
		var got []string
		for _, w := range run.Measured(res.AllWarnings) {
			if w.Kind != "undelivered" { // a consequence of the problems tested here
				got = append(got, w.Text)
			}
		}
		assert.Subset(t, res.Warnings, got)
		assert.Subset(t, scenariotest.MeasuredWarnings(res), got)
		if c.want == "" {
			assert.Empty(t, got, c.text)
		} else if assert.Len(t, got, 1, c.text) {
			assert.Contains(t, got[0], c.want)
		}
	}
}
