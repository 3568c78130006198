package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSummaryTellsWhatIsAssumed(t *testing.T) {
	scenario(t, "my.toml", `version = 5
duration = "1s"
[topology]
kind = "line"
nodes = 2
[[traffic]]
name = "chat"
interval = "100ms"
`)
	const routing = "\n  routing     shortest_path (idealised: every node knows the whole topology)\n"
	const arrivals = "\n  sending     the traffic \"chat\" sends at random times (poisson), every 100ms on average\n"
	got := meshsim("run", "my.toml").stdout
	assert.Contains(t, got, routing)
	assert.Contains(t, got, arrivals)
	for _, kind := range []string{"poisson", "periodic"} {
		assert.NotContains(t, meshsim("run", "my.toml", "--set", "traffic[0].arrivals="+kind).stdout, "sending ", "it is told")
	}
	assert.NotContains(t, meshsim("run", "my.toml", "--set", "routing.strategy=flood").stdout, "routing ")

	write(t, "more.toml", "[[traffic]]\ninterval = \"2s\"\n[[traffic]]\ninterval = \"3s\"\narrivals = \"periodic\"\n")
	write(t, "my.toml", "include = [\"more.toml\"]\n"+read(t, "my.toml"))
	assert.Contains(t, meshsim("run", "my.toml").stdout,
		"\n  sending     the traffic \"chat\" and 1 more send at random times (poisson); their intervals are averages\n")
}
