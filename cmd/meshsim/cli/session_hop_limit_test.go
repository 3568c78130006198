package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSessionOpensUnderTheHopLimitOfItsTraffic(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "10s"
topology = { kind = "line", nodes = 6 }
routing.max_hops = 2
session.enabled = true
traffic = [{ from = "n0", to = "n5", interval = "100ms", count = 5 }, { from = "n1", to = "n4", interval = "100ms", count = 5 }]
expect = [{ at_end = "traffic.delivered == 5 and session('n0', 'n5').up and not session('n1', 'n4').up" }]
`)
	for _, limit := range []string{"traffic[0].max_hops=5", `node=[{id="n0",max_hops=5}]`} {
		o := meshsim("run", "s.toml", "--json", "--set", limit)
		assert.Equal(t, "passed", document(t, o.stdout)["verdict"], limit)
		assert.Contains(t, meshsim("fuzz", "s.toml", "--runs", "1", "--set", "fuzz.sample_oracles=false", "--set", limit).stdout, "fuzz: passed", "the oracles agree")
	}
}
