package fixes

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

func TestProgramsAndHostsSpendTheirFewRunsOnTheTrigger(t *testing.T) {
	const fourFaults = `version = 5
duration = "10s"
topology = { kind = "ring", nodes = 5 }
link.queue = 100
routing = { strategy = "link_state", seen_max = 4096, advertise_interval = "8s" }
fault = [
  { kind = "crash", nodes = "n1", at = "1s" },
  { kind = "crash", nodes = "n2", at = "2s" },
  { kind = "crash", nodes = "n3", at = "3s" },
  { name = "harmful", kind = "crash", nodes = "n4", at = "4s" },
]
`
	run := func(s *schema.Scenario) Outcome {
		if NoFaults(s).Touches(Change{Kind: Fault, Name: "harmful"}) {
			return Outcome{Verdict: scenarios.Failed, Unmet: 1, Events: 100_000}
		}
		return Outcome{Verdict: scenarios.Passed, Events: 100_000}
	}
	for _, node := range []string{`exec = ["app"], mode = "app"`, `go = "app"`} {
		s, err := load.Bytes([]byte(fourFaults+`node = [{ id = "n0", `+node+` }]`), "net.toml")
		require.NoError(t, err, node)
		c := &Search{Written: s, Scenario: s, Original: run(s), Run: run, Budget: Budget{6, 10_000_000}}
		found := c.Find(nil)
		require.NotEmpty(t, found.Trials, node)
		assert.Equal(t, "harmful", found.Trials[0].Repair[0].Name, node)
	}
}
