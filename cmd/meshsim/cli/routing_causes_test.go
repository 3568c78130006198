package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

func TestCauseNamesControlTrafficOnCongestedLinks(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "40s"
topology = { kind = "ring", nodes = 6 }
link.bandwidth = "1000bit/s"
routing = { strategy = "link_state", advertise_interval = "5s" }
measure = { warmup = "10s", drain = "5s" }
traffic = [{ from = "n0", to = "n1", interval = "1s", size = 10 }]
expect = [{ at_end = "traffic.delivery_ratio == 1" }]`)
	for _, queue := range []string{"link.queue=unlimited", "link.queue=2"} {
		out := meshsim("run", "s.toml", "--set", queue).stdout
		assert.Contains(t, out, "control traffic, mainly LINK_STATE", queue)
	}
	overloaded := meshsim("run", "s.toml", "--set", "link.bandwidth=100kbit/s", "--set", "traffic[0].size=20000").stdout
	assert.Contains(t, overloaded, "missing")
	assert.NotContains(t, overloaded, "control traffic")
}

func TestCauseNamesETXForALossyShortcut(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "10s"
topology.kind = "links"
links = [{ between = ["a", "b"], loss = "60%" }, { between = ["a", "c"] }, { between = ["c", "b"] }]
traffic = [{ from = "a", to = "b", rate = "5/s" }]
expect = [{ at_end = "traffic.delivery_ratio > '95%'" }]`)
	assert.Contains(t, meshsim("run", "s.toml").stdout, `routing.metric = "etx"`)
}

func TestCauseNamesETXForCorruptionAndBursts(t *testing.T) {
	testsize.FullOnly(t)
	for _, setting := range []string{`corrupt = "60%"`, `burst_loss = { p = "30%", r = "20%" }`} {
		scenario(t, "s.toml", `version = 5
duration = "10s"
topology.kind = "links"
link.loss = "0.1%"
links = [{ between = ["a", "b"], `+setting+` }, { between = ["a", "c"] }, { between = ["c", "b"] }]
traffic = [{ from = "a", to = "b", rate = "5/s" }]
expect = [{ at_end = "traffic.delivery_ratio > '95%'" }]`)
		assert.Contains(t, meshsim("run", "s.toml").stdout, "--set routing.metric=etx", setting)
	}
}
