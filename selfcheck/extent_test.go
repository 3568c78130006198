package selfcheck

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/fuzz/oracle"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

// The first run has a wrong setting, and overflows the record.
func TestBugsAreFoundInRunsBeyondTheLimit(t *testing.T) {
	t.Parallel()
	s := must(load.Bytes([]byte(`version = 5
duration = "2s"
topology = { kind = "ring", nodes = 5 }
traffic = [{ rate = "20/s" }]`), "ring.toml"))
	for name, wrong := range map[string]string{
		"same_seed":  "duration=1900ms", // differs only after the prefix
		"forwarding": "routing.max_hops=1",
		"wires":      "link.latency=7ms",
		"light_cone": "link.latency=7ms",
	} {
		simulate := func(variant *schema.Scenario, o scenarios.Options) (*scenarios.Result, error) {
			if variant == s {
				variant = must(load.With(s, scenarios.WithSet(wrong)))
			}
			return run.Run(variant, o)
		}
		c, found, _ := oracle.Examine(s, []oracle.Oracle{named(t, name)}, oracle.Options{MaxEvents: 500, Simulate: simulate})
		assert.True(t, inspect(c).record.Full, name)
		assert.Equal(t, oracle.SignatureFor(named(t, name)), found.Signature)
	}
}
