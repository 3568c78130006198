package features_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/tests/scenariotest"
)

// traffic.connected omits a message only if every path that it could take crosses a harmful adversary.
func TestConnectedFollowsTheForwardingGraph(t *testing.T) {
	t.Parallel()
	const radio = "radio.preset = \"short_fast\"\n"
	line := linked("a-b", "b-z") + "fault = [{ at = \"0s\", kind = \"link_down\", links = \"b-z\" }]\n"
	ring := linked("a-b", "b-z", "a-m", "m-z") + radio + "node = [{ id = \"m\", role = \"mute\" }, { id = \"a\" }, { id = \"b\" }, { id = \"z\" }]\n"
	for name, c := range map[string]struct {
		text, behaviour string
		counted         bool
	}{
		"blackhole":                 {line, `"blackhole"`, false},
		"tamperer":                  {line, "\"tamper\"\nshare = \"10%\"", false},
		"delayer":                   {line, "\"delay\"\nby = \"1ms\"", true},
		"replayer":                  {line, `"replay"`, true},
		"grayhole without drops":    {line, "\"grayhole\"\nshare = \"0%\"", true},
		"blackhole in a warm-up":    {line + "measure.warmup = \"2s\"\n", "\"blackhole\"\nuntil = \"1s\"", true},
		"mute detour":               {ring + "routing.strategy = \"flood\"\n", `"blackhole"`, false},
		"role without effect":       {ring, `"blackhole"`, true},
		"one-way detour":            {linked("a-b", "b-z", "a>z"), `"blackhole"`, true},
		"detour towards the origin": {linked("a-b", "b-z", "z>a"), `"blackhole"`, false},
		"one-way radio detour":      {linked("a-b", "b-z", "a>z") + radio, `"blackhole"`, false},
	} {
		s := scenariotest.MustParse(t, c.text+`traffic = [{ from = "a", to = "z", arrivals = "periodic", interval = "1s", start = "3s", count = 3, size = 40 }]
expect = [{ at_end = "traffic.connected.expected == 3" }]
[[adversary]]
nodes = "b"
behaviour = `+c.behaviour)
		assert.Equal(t, c.counted, scenariotest.Run(t, s, scenarios.Options{}).Expectations[0].Verdict == scenarios.Passed, name)
	}
}
